// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/query/couchdb_value.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>

#include "base/encoding/utf8.hpp"
#include "codec/json_depth.hpp"
#include "fabric/query/document.hpp"

namespace hanse::fabric {
namespace {

constexpr int kGoDepthMax = 10'000;
constexpr std::size_t kEscapeSize = 6;  // \uXXXX
constexpr std::string_view kReplacementUtf8 = "\xef\xbf\xbd";
constexpr std::string_view kCouchDbSuffix = ", couchdb";

// Returns true if the text starts with the escape of one of the 1,024 surrogates from `first` on.
bool starts_with_surrogate(std::string_view text, unsigned first) {
  if (text.size() < kEscapeSize || !text.starts_with("\\u")) return false;
  unsigned unit = 0;
  std::from_chars(&text[2], &text[kEscapeSize - 1] + 1, unit, 16);
  return unit >= first && unit < first + 0x400;
}

// Go reads U+FFFD for each byte of invalid UTF-8 and for each unpaired surrogate.
std::string replace_malformed_text(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const auto lead = static_cast<unsigned char>(text.front());
    std::size_t size = 1;
    bool is_valid = true;
    if (lead >= 0x80) {
      size = lead >= 0xf0 ? 4 : lead >= 0xe0 ? 3 : 2;
      is_valid = is_utf8(text.substr(0, size));
      if (!is_valid) size = 1;
    } else if (starts_with_surrogate(text, 0xd800)) {
      is_valid = starts_with_surrogate(text.substr(kEscapeSize), 0xdc00);
      size = is_valid ? 2 * kEscapeSize : kEscapeSize;
    } else if (starts_with_surrogate(text, 0xdc00)) {
      is_valid = false;
      size = kEscapeSize;
    } else if (text.starts_with("\\\\")) {
      size = 2;
    }
    out += is_valid ? text.substr(0, size) : kReplacementUtf8;
    text.remove_prefix(std::min(size, text.size()));
  }
  return out;
}

// Go before 1.22 wrote \u0008 and \u000c instead of \b and \f.
void append_go_string(std::string& out, std::string_view text) {
  constexpr std::string_view kEscaped = "\"\\\b\f\n\r\t", kLetters = "\"\\bfnrt";
  out += '"';
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (const std::size_t known = kEscaped.find(c); known != std::string_view::npos) {
      out += '\\';
      out += kLetters[known];
    } else if (static_cast<unsigned char>(c) < ' ' || c == '<' || c == '>' || c == '&') {
      out += fmt::format("\\u{:04x}", static_cast<unsigned char>(c));
    } else if (c == '\xe2' && (text.substr(i, 3) == "\u2028" || text.substr(i, 3) == "\u2029")) {
      i += 2;
      out += text[i] == '\xa8' ? "\\u2028" : "\\u2029";
    } else {
      out += c;
    }
  }
  out += '"';
}

// A positive number as its shortest digits, and the power of ten of the first digit.
struct ShortestDecimal {
  explicit ShortestDecimal(double number) {
    std::array<char, 32> buffer{};
    const char* end = std::to_chars(buffer.begin(), buffer.end(), number, std::chars_format::scientific).ptr;
    const char* mark = std::find(buffer.cbegin(), end, 'e');
    digits.assign(buffer.cbegin(), mark);
    std::erase(digits, '.');
    std::from_chars(mark + (mark[1] == '+' ? 2 : 1), end, exponent);
  }

  // Go and CouchDB both use JavaScript's notation.
  std::string text() const {
    const auto count = static_cast<int>(digits.size());
    if (exponent < -6 || exponent >= 21)
      return fmt::format("{}{}{}e{:+}", digits.front(), count > 1 ? "." : "", digits.substr(1), exponent);
    if (exponent < 0) return "0." + std::string(-exponent - 1, '0') + digits;
    if (count <= exponent + 1) return digits + std::string(exponent + 1 - count, '0');
    return digits.substr(0, exponent + 1) + "." + digits.substr(exponent + 1);
  }

  std::string digits;
  int exponent = 0;
};

std::string couchdb_number(double number) {
  if (number == 0) return "0";  // CouchDB reads Go's -0 as an integer.
  ShortestDecimal decimal(std::abs(number));
  // CouchDB's parser, Jiffy, computes a subnormal number without a decimal point as digit * 10^exponent.
  if (!std::isnormal(number) && decimal.digits.size() == 1) {
    const double product = (decimal.digits.front() - '0') * std::pow(10.0, decimal.exponent);
    if (product == 0) return "0.0";
    decimal = ShortestDecimal(product);
  }
  return (number < 0 ? "-" : "") + decimal.text();
}

// It keeps its own stack, because the object may be too deep for recursion.
std::string encode_as_go(const Json& object) {
  struct Open {
    const Json* container;
    Json::const_iterator next;
  };
  std::string out = "{";
  std::vector<Open> open{{&object, object.begin()}};
  while (!open.empty()) {
    auto& [container, next] = open.back();
    if (next == container->end()) {
      out += container->is_object() ? '}' : ']';
      open.pop_back();
      continue;
    }
    if (next != container->begin()) out += ',';
    if (container->is_object()) {
      append_go_string(out, next.key());
      out += ':';
    }
    const Json& item = *next;
    ++next;
    if (item.is_structured()) {
      out += item.is_object() ? '{' : '[';
      open.push_back({&item, item.begin()});
    } else if (item.is_string()) {
      append_go_string(out, item.get_ref<const std::string&>());
    } else {
      out += item.is_number() ? couchdb_number(item.get<double>()) : item.dump();
    }
  }
  return out;
}

}  // namespace

std::optional<Json> parse_couchdb_object(std::string_view value) {
  // Unlike Go, the parser would skip a byte-order mark and stop at a zero byte. Both reject numbers that overflow.
  const std::size_t start = value.find_first_not_of(" \t\r\n");
  if (start == value.npos || value[start] != '{' || value.contains('\0') || exceeds_json_depth(value, kGoDepthMax))
    return std::nullopt;
  Json object = Json::parse(std::string_view(replace_malformed_text(value)), nullptr, false);
  if (!object.is_object()) return std::nullopt;
  return std::optional<Json>(std::in_place, std::move(object));
}

std::optional<std::string> reencode_as_couchdb(std::string_view value) {
  const auto object = parse_couchdb_object(value);
  if (!object) return std::nullopt;
  return encode_as_go(*object);
}

std::string couchdb_value(std::string value) {
  auto reencoded = reencode_as_couchdb(value);
  return reencoded ? std::move(*reencoded) : std::move(value);
}

Json to_couchdb_document(std::string_view key, std::string_view value) {
  return to_document(key, reencode_as_couchdb(value).value_or(""));
}

// The fields are selected first, because re-encoding a subnormal number twice can change it.
std::string select_couchdb_fields(std::string value, const FieldNames& names) {
  const auto object = parse_couchdb_object(value);
  if (!object) return select_fields(to_document("", ""), names) == "{}" ? "{}" : std::move(value);
  if (exceeds_json_depth(value, kJsonDepthMax)) return "{}";
  return couchdb_value(select_fields(*object, names));
}

std::string couchdb_collation() { return collation_version().append(kCouchDbSuffix); }

bool is_couchdb_collation(std::string_view collation) { return collation.ends_with(kCouchDbSuffix); }

}  // namespace hanse::fabric
