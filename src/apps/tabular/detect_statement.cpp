// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/tabular/detect.hpp"
#include "apps/tabular/plain_decimal.hpp"

namespace hanse::tabular {
namespace {

bool has_swift_tag(std::string_view text, std::string_view tag) {
  for (std::size_t at = text.find(tag); at != text.npos; at = text.find(tag, at + 1))
    if (at == 0 || static_cast<unsigned char>(text[at - 1]) <= ' ' || text.substr(0, at).ends_with("{4:")) return true;
  return false;
}

// The header is 01,SENDER,RECEIVER,YYMMDD,…,2/ and its last field is the version.
bool starts_like_bai2(std::string_view text) {
  std::string_view line = trimmed(text.substr(0, text.find_first_of("\r\n")));
  if (!line.starts_with("01,") || !(line.contains(",2/") || line.ends_with(",2") || line.ends_with(",/"))) return false;
  for (int field = 0; field < 3; ++field) line.remove_prefix(line.find(',') + 1);
  return line.find(',') == 6 && is_digit_string(line.substr(0, 6));
}

}  // namespace

std::optional<Format> detect_statement(std::string_view text) {
  text = trimmed(text).substr(0, 32 << 10);
  if (text.starts_with("OFXHEADER") || (text.starts_with('<') && text.contains("<OFX>"))) return Format::ofx;
  if (text.starts_with('<') && text.contains("BkToCstmr")) return Format::camt;
  if (starts_like_bai2(text)) return Format::bai2;
  text = text.substr(0, 1024);
  if (has_swift_tag(text, ":20:") && (has_swift_tag(text, ":25:") || has_swift_tag(text, ":25P:")))
    return Format::mt940;
  return std::nullopt;
}

}  // namespace hanse::tabular
