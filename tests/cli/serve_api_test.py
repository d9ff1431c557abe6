"""A served API server: the guard reads HTTP/2, and no list is too long for the session."""

import http.client
import json
import socket
import struct
import subprocess
import time
import unittest

from serve_test import HELD, SECONDS, ServeTest, receive, receive_all

API = """
title: An API server
topology: {nodes: [{name: cp}]}
workloads: [{on: cp, image: "orrery/kube-apiserver:1"}]
expose: [{node: cp, port: 6443, protocol: http}]
"""


class Http2GuardTest(ServeTest):
    PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"

    @staticmethod
    def frame(kind, flags, stream, payload):
        return len(payload).to_bytes(3, "big") + struct.pack("!BBI", kind, flags, stream) + payload

    def test_curl_gets_403_with_the_reason(self):
        served = self.serve(API, "--record", "session.json", listening=1)
        for field, answer in {
            "Host: cp:6443": "^ok 200 2$",
            "Origin: http://localhost:3000": "^ok 200 2$",
            "Host: site.example": 'the Host is "site.example".*\n 403 2$',
            "Origin: http://site.example": 'the Origin is "http://site.example".*\n 403 2$',
        }.items():
            got = subprocess.check_output(
                [
                    "curl",
                    "-sS",
                    "--noproxy",
                    "*",
                    "--http2-prior-knowledge",
                    "-H",
                    field,
                    "-w",
                    " %{http_code} %{http_version}",
                    f"http://127.0.0.1:{served.ports[6443]}/healthz",
                ],
                text=True,
                timeout=SECONDS,
            )
            self.assertRegex(got, answer)
        self.check_replay("session.json", served.stop()[1])

    def test_a_later_request_is_read_however_it_is_packed_and_cut(self):
        served = self.serve(API, listening=1)
        get = b"\x82\x86\x04\x08/healthz\x01\x02cp"
        # The first puts the name `origin` into the table; the second names it by its index, 62.
        first = self.frame(1, 0x05, 1, get + b"\x40\x06origin\x09http://cp")
        padded_with_priority = self.frame(1, 0x29, 3, b"\x02" + bytes(5) + get + b"\x7e" + bytes(2))
        continued = self.frame(9, 0x04, 3, b"\x13http://site.example")
        with served.connect(6443) as client:
            client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

            def body_after(request):
                for byte in request:
                    client.sendall(bytes([byte]))
                    time.sleep(0.001)
                while True:
                    head = receive(client, 9)
                    payload = receive(client, int.from_bytes(head[:3], "big"))
                    if head[3] == 0 and payload:
                        return payload

            self.assertEqual(body_after(self.PREFACE + self.frame(4, 0, 0, b"") + first), b"ok")
            self.assertIn(
                b'the Origin is "http://site.example"', body_after(padded_with_priority + continued)
            )
            self.assertEqual(receive_all(client), self.frame(7, 0, 0, struct.pack("!II", 3, 0)))


class LongListTest(ServeTest):
    def test_a_list_of_300_megabytes_comes_whole_and_the_session_goes_on(self):
        served = self.serve(API, "--speed", "100", listening=1)
        client = http.client.HTTPConnection("127.0.0.1", served.ports[6443], timeout=SECONDS)
        self.addCleanup(client.close)
        path = "/api/v1/namespaces/default/configmaps"
        data = {"text": "<" * 1_000_000}  # six bytes each in the server's JSON
        names = [f"map-{number:02}" for number in range(50)]
        for name in names:
            body = json.dumps({"metadata": {"name": name}, "data": data})
            client.request("POST", path, body, {"Content-Type": "application/json"})
            answer = client.getresponse()
            self.assertEqual(answer.status, 201, answer.read()[:200])

        def whole(objects):
            return [each["metadata"]["name"] for each in objects if each["data"] == data]

        client.request("GET", path)
        listed = json.load(client.getresponse())
        self.assertEqual((listed["kind"], whole(listed["items"])), ("ConfigMapList", names))
        client.request("GET", path + "?watch=true&timeoutSeconds=1")
        lines = client.getresponse().read().splitlines()
        self.assertEqual(whole(json.loads(line)["object"] for line in lines), names)
        self.assertEqual(served.stop()[0], HELD)


if __name__ == "__main__":
    unittest.main()
