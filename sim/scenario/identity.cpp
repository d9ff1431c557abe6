#include "sim/scenario/identity.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/scenario/scenario.h"

namespace sim::scenario::identity {
namespace {

/// Beside the defaults of knobs. A new key that changes what runs is added here.
constexpr std::string_view kKeysThatRun[] = {"until",      "topology",   "workloads",
                                             "kubernetes", "manifests",  "policy",
                                             "faults",     "invariants", "expose"};

/// The files of the gallery as they were while links carried the hash of a whole file.
struct ReleasedFile {
  uint64_t text_hash;
  uint64_t identity;
};
constexpr ReleasedFile kReleasedFiles[] = {
    {0xbd78b36f728acc2e, 0xbc0b3925ba84c597},  // docker/cpu-throttle
    {0x739d95654fb13df3, 0xc572222fdcc6f2b7},  // docker/layers
    {0x1b5a32135029bd1d, 0x931252a07aaee3ec},  // docker/oom-kill
    {0xa0635bb649920ce9, 0x032ad461f92bfe36},  // edge/offline
    {0xfef16356db380dcc, 0x0ffccf3f4d97001a},  // go/channel
    {0x21f7ac3def1fed78, 0xfd705b0989cf2b01},  // go/cond
    {0x20ef8395f2a35504, 0xe05750b750cde58f},  // go/context
    {0x01b45d8ce133dfe6, 0x2f0f1bca5e01844b},  // go/deadlock
    {0x43589d427f6bae5d, 0x530b316658b5198e},  // go/dining-philosophers
    {0xe15a8f9c8eb67ba2, 0x6ed8a4eeb5df299f},  // go/errgroup
    {0xf67ea0b49f6a36e5, 0x08eb9b1fb40042f0},  // go/mutex
    {0xe412c181d516f86c, 0x0bdc64b455055ca8},  // go/pipeline
    {0x3037849e3e78ebb6, 0xf86da9ec38281889},  // go/prime-sieve
    {0x6c2b56a432dd5f4f, 0x2ee0b8ccc6e0a9d4},  // go/rate-limit
    {0xa752b17359e25b9e, 0xa478f132f5b35444},  // go/rwmutex
    {0x2f8a70a796660c68, 0x42a869c9d5ac5a04},  // go/select
    {0x4b340f117ed8bb07, 0x8b1baeefdb9a1ed2},  // go/threads-vs-goroutines
    {0x01301f5588af0d41, 0xee4bfb3abc40233b},  // go/waitgroup
    {0x3c9074c76b542ede, 0x62b0dfa1c115fd85},  // go/worker-pool
    {0x50277ec29b4ab0b4, 0xb076d14a635411fc},  // grpc/deadlines
    {0xd6fb29e32d4fe16d, 0x38ed3bdcdfb818af},  // grpc/greeter
    {0x67c38d04e81f5826, 0x6a38bd7780651c42},  // grpc/streaming
    {0xeed8a3022a278ae7, 0x6a7536d254e83aeb},  // http2/multiplexing
    {0x73dc6350255cefb7, 0x844df60334c14386},  // k8s/autoscale
    {0xde395242bbf502fb, 0x6a972ce6babf6bf3},  // k8s/crash-loop
    {0x2ca95a3ba91ad199, 0x3d6e7909b222b2b6},  // k8s/drain-with-pdb
    {0x1a0a1d92dfbd087f, 0xb07ed2c1bc41460a},  // k8s/high-availability
    {0x59b4edfd3b5ddfeb, 0xdd498680ff05e680},  // k8s/list-pods
    {0x33446943a8b57aa8, 0x88ffe4ec63ca2658},  // k8s/rolling-update
    {0x098e71fcf336994c, 0x1e98a6b7c63e509f},  // k8s/scale
    {0x05ff6c37f90aa00a, 0x76eb270fb32bfd10},  // k8s/scheduler-xray
    {0xb89be1ba7716735c, 0x81c5b8531843ec47},  // k8s/self-healing
    {0x412f1098e58d994d, 0xf4c0d4ee8635c365},  // net/http-hello
    {0xa3ad86b07f906155, 0x68c3b3d87c2b5f69},  // net/mtls
    {0x783bc3a882372c7f, 0x409284143a45ae3e},  // net/packet-loss
};

void append(std::string& out, const yaml::Node& node) {
  out += fmt::format("{}:{}{}:{}(", node.key.size(), node.key, node.text.size(), node.text);
  for (const yaml::Node& child : node.children) append(out, child);
  out += ')';
}

}  // namespace
}  // namespace sim::scenario::identity

namespace sim::scenario {

std::uint64_t identity_of(const yaml::Node& root) {
  std::string runs;
  for (const std::string_view key : identity::kKeysThatRun) {
    if (const yaml::Node* part = root.find(key)) identity::append(runs, *part);
  }
  if (const yaml::Node* knobs = root.find("knobs")) {
    for (const yaml::Node& knob : knobs->children) {
      runs += knob.key + "=";
      identity::append(runs, *knob.find("default"));
    }
  }
  return identity_hash(runs);
}

bool has_identity(const Scenario& scenario, std::uint64_t hash) {
  if (hash == scenario.identity || hash == scenario.text_hash) return true;
  return std::ranges::any_of(identity::kReleasedFiles, [&](const identity::ReleasedFile& file) {
    return file.text_hash == hash && file.identity == scenario.identity;
  });
}

}  // namespace sim::scenario
