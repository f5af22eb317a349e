// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>

#include "apps/tabular/detect.hpp"
#include "apps/tabular/plain_decimal.hpp"

namespace hanse::tabular {
namespace {

bool has_swift_tag(std::string_view text, std::string_view tag) {
  for (std::size_t at = text.find(tag); at != text.npos; at = text.find(tag, at + 1))
    if (at == 0 || static_cast<unsigned char>(text[at - 1]) <= ' ' || text.substr(0, at).ends_with("{4:")) return true;
  return false;
}

// Some banks omit field 20. The account and the opening balance must then start lines, outside any quoted CSV field.
bool starts_like_mt940(std::string_view text) {
  if (!has_swift_tag(text, ":25:") && !has_swift_tag(text, ":25P:")) return false;
  if (has_swift_tag(text, ":20:")) return true;
  for (const std::string_view balance : {":60F:C", ":60F:D", ":60M:C", ":60M:D"}) {
    const std::size_t at = text.find(balance);
    if (at == text.npos || at == 0 || (text[at - 1] != '\n' && text[at - 1] != '\r')) continue;
    if (!text.substr(0, at).contains('"') && is_digit_string(text.substr(at + balance.size(), 6))) return true;
  }
  return false;
}

// The header is 01,SENDER,RECEIVER,YYMMDD,HHMM,ID,LENGTH,SIZE,2/ and its last field is the version, 2 or 3.
bool starts_like_bai2(std::string_view text) {
  std::string_view line = trimmed(text.substr(0, text.find_first_of("\r\n")));
  if (!line.starts_with("01,")) return false;
  for (int field = 0; field < 3; ++field) line.remove_prefix(line.find(',') + 1);
  if (line.find(',') != 6 || !is_digit_string(line.substr(0, 6))) return false;
  if (line.contains(",2/") || line.ends_with(",2") || line.ends_with(",/")) return true;
  line = line.substr(0, line.find('/'));
  return line.ends_with(",3") && std::ranges::count(line, ',') == 5 && is_digit_string(line.substr(7, 4));
}

bool has_ofx_tag(std::string_view text) {
  for (std::size_t at = text.find("<OFX"); at != text.npos; at = text.find("<OFX", at + 1)) {
    const std::string_view rest = trimmed(text.substr(at + 4));
    if (rest.starts_with('>') || rest.starts_with("xmlns")) return true;
  }
  return false;
}

}  // namespace

std::optional<Format> detect_statement(std::string_view text) {
  text = trimmed(text).substr(0, 32 << 10);
  if (text.starts_with("OFXHEADER") || (text.starts_with('<') && has_ofx_tag(text))) return Format::ofx;
  if (text.starts_with('<') && text.contains("BkToCstmr")) return Format::camt;
  if (starts_like_bai2(text)) return Format::bai2;
  if (starts_like_mt940(text.substr(0, 1024))) return Format::mt940;
  return std::nullopt;
}

}  // namespace hanse::tabular
