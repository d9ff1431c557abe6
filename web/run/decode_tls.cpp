// TLS in words, record by record, as an onlooker sees it: what is sealed stays so.

#include <algorithm>

#include "sim/net/tls_message.h"
#include "web/run/decode.h"

namespace web {
namespace decode_tls {
namespace {

namespace tls = sim::net::tls;

class Decoder final : public StreamDecoder {
 public:
  void feed(Side side, uint64_t offset, std::string_view bytes, Decoding& out) override {
    std::string& held = held_[static_cast<size_t>(side)];
    uint64_t at = offset - held.size();
    held += bytes;
    while (held.size() >= tls::kRecordHeaderBytes) {
      const tls::RecordHeader header = tls::decode_record_header(held);
      const size_t length = tls::kRecordHeaderBytes + header.length;
      if (held.size() < length) return;
      Part part = part_of(side, header, held[length - 1]);
      part.begin = at;
      part.end = at += length;
      out.say(side, part.begin, at, part.text + ", " + std::to_string(header.length) + " bytes");
      out.add(side, std::move(part));
      held.erase(0, length);
    }
  }

 private:
  static Part part_of(Side side, const tls::RecordHeader& header, char last_byte) {
    switch (static_cast<tls::ContentType>(header.type)) {
      case tls::ContentType::kHandshake:
        // TLS 1.3 seals all later messages.
        return {Part::kHead, side == Side::kClient ? "ClientHello" : "ServerHello"};
      case tls::ContentType::kAlert:
        return {Part::kFailure, tls::alert_text(static_cast<tls::Alert>(last_byte))};
      case tls::ContentType::kChangeCipherSpec:
        return {Part::kControl, "ChangeCipherSpec"};
      case tls::ContentType::kApplicationData:
        return {Part::kHead, "sealed record"};
    }
    return {Part::kFailure, "not TLS"};
  }

  std::string held_[2];  // the beginning of a record, by side
};

}  // namespace
}  // namespace decode_tls

std::unique_ptr<StreamDecoder> tls_decoder_for(std::string_view first, Decoding& out) {
  if (!first.starts_with("\x16\x03")) return nullptr;
  out.protocol = "TLS";
  return std::make_unique<decode_tls::Decoder>();
}

}  // namespace web
