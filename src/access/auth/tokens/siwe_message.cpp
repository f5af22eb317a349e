// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/tokens/siwe_message.hpp"

#include <algorithm>

#include "access/auth/tokens/uri.hpp"
#include "base/encoding/url_parts.hpp"
#include "base/hex.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::auth {
namespace {

constexpr std::string_view kSiweGreeting = " wants you to sign in with your Ethereum account:";

class SiweLines {
 public:
  explicit SiweLines(std::string_view text) : rest_(text) {}

  bool is_at_end() const { return !rest_; }
  bool next_starts_with(std::string_view prefix) const { return rest_ && rest_->starts_with(prefix); }

  // Consumes a line and returns what follows the prefix. Returns nothing at the end or if the prefix is missing.
  std::optional<std::string_view> read(std::string_view prefix = "") {
    ++number_;
    if (!next_starts_with(prefix)) return std::nullopt;
    const std::string_view text = rest_->substr(prefix.size());
    const std::size_t end = text.find('\n');
    if (end == text.npos) rest_.reset();
    else rest_ = text.substr(end + 1);
    return text.substr(0, end);
  }

  std::unexpected<Error> expected(std::string_view what) const {
    return fail(Code::bad_request, "not an EIP-4361 message: line {} must be {}", number_, what);
  }

 private:
  std::optional<std::string_view> rest_;
  int number_ = 0;
};

bool is_siwe_nonce(std::string_view text) {
  return text.size() >= 8 && std::ranges::all_of(text, [](char c) {
           return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
         });
}

Result<TimeMs> read_siwe_time(SiweLines& lines, std::string_view prefix) {
  const auto time = parse_rfc3339(lines.read(prefix).value_or(""));
  if (!time) return lines.expected(fmt::format("\"{}\" and an RFC 3339 time", prefix));
  return *time;
}

Result<void> read_siwe_preamble(SiweLines& lines, SiweMessage& message) {
  std::string_view origin = lines.read().value_or("");
  const bool has_greeting = origin.ends_with(kSiweGreeting);
  if (has_greeting) origin.remove_suffix(kSiweGreeting.size());
  if (const UrlParts parts(origin); is_uri_scheme(parts.scheme)) {
    message.scheme = parts.scheme;
    origin = parts.after_scheme;
  }
  if (!has_greeting || !is_host_and_port(origin)) return lines.expected(fmt::format("\"DOMAIN{}\"", kSiweGreeting));
  message.domain = origin;

  const std::string_view address = lines.read().value_or("");
  message.account = fixed_from_hex<Address::kSize>(address).value_or(Address());
  if (address != checksum_address(Suite::standard, message.account))
    return lines.expected("an address with its EIP-55 checksum");

  if (lines.read() != "") return lines.expected("empty");
  const auto statement = lines.read();
  if (!statement || printable(*statement) != *statement) return lines.expected("empty or a printable statement");
  const bool has_statement = !statement->empty() || lines.next_starts_with("\n");
  if (has_statement && lines.read() != "") return lines.expected("empty");
  return {};
}

Result<void> read_siwe_required_fields(SiweLines& lines, SiweMessage& message) {
  message.uri = lines.read("URI: ").value_or("");
  if (!is_uri(message.uri)) return lines.expected("\"URI: \" and a URI");
  if (lines.read("Version: ") != "1") return lines.expected("\"Version: 1\"");
  const auto chain_id = parse_int<std::uint64_t>(lines.read("Chain ID: ").value_or(""));
  if (!chain_id) return lines.expected("\"Chain ID: \" and a decimal number");
  message.chain_id = *chain_id;
  message.nonce = lines.read("Nonce: ").value_or("");
  if (!is_siwe_nonce(message.nonce)) return lines.expected("\"Nonce: \" and at least 8 letters or digits");
  message.issued_ms = TRY(read_siwe_time(lines, "Issued At: "));
  return {};
}

Result<void> read_siwe_optional_fields(SiweLines& lines, SiweMessage& message) {
  if (lines.next_starts_with("Expiration Time: ")) message.expires_ms = TRY(read_siwe_time(lines, "Expiration Time: "));
  if (lines.next_starts_with("Not Before: ")) message.not_before_ms = TRY(read_siwe_time(lines, "Not Before: "));
  if (lines.next_starts_with("Request ID: ") && !is_uri_segment(*lines.read("Request ID: ")))
    return lines.expected("\"Request ID: \" and URI path characters");
  if (lines.is_at_end()) return {};
  if (lines.read() != "Resources:") return lines.expected("an optional field in the standard order, or absent");
  while (!lines.is_at_end())
    if (!is_uri(lines.read("- ").value_or(""))) return lines.expected("\"- \" and a URI");
  return {};
}

}  // namespace

Result<SiweMessage> parse_siwe_message(std::string_view text) {
  if (text.size() > kSiweBytesMax) return fail(Code::bad_request, "the message is longer than {} bytes", kSiweBytesMax);
  if (text.contains('\r')) return fail(Code::bad_request, "not an EIP-4361 message: lines must end with LF, not CRLF");
  SiweLines lines(text);
  SiweMessage message;
  TRY(read_siwe_preamble(lines, message));
  TRY(read_siwe_required_fields(lines, message));
  TRY(read_siwe_optional_fields(lines, message));
  return message;
}

}  // namespace hanse::auth
