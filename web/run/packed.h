// web/run/packed.h: texts that travel in links: compressed, in letters that an address may have.
//
// Deflate (RFC 1951) in base64url (RFC 4648, 5). Does not: know what the texts are.

#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace web {

/// In zlib's format a header and a checksum surround it; then it is quick rather than small.
std::string deflated(std::string_view text, bool in_zlib_format);

std::string packed(std::string_view text);

/// Nothing if `letters` are not what packed() makes, or stand for more than `most` bytes.
std::optional<std::string> unpacked(std::string_view letters, size_t most);

}  // namespace web
