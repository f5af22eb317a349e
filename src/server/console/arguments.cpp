// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/arguments.hpp"

#include <charconv>
#include <cmath>
#include <ranges>

#include "base/config_file.hpp"
#include "base/encoding/percent_coding.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"
#include "crypto/suite.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::console {
namespace {

constexpr std::size_t kNameSizeMax = 200, kSecretSizeMax = 4'000, kTextSizeMax = 4u << 20;
constexpr std::uint64_t kWholeMax = 1ull << 53;
constexpr std::string_view kPrivateUploads[] = {"file", "more_files", "lookups", "rules_file"};

Result<Json> checked_text(std::string_view text, std::size_t size_max, bool is_one_line) {
  if (text.size() > size_max) return fail(Code::too_large, "must be at most {} bytes", size_max);
  if (!is_utf8(text)) return fail(Code::bad_encoding, "invalid UTF-8");
  if (is_one_line && std::ranges::any_of(text, [](unsigned char c) { return c < ' ' || c == 0x7f; }))
    return fail(Code::bad_encoding, "must not contain line breaks or other control characters");
  return text;
}

Result<Json> checked_hex(std::string_view text, std::optional<std::size_t> size) {
  const auto bytes = TRY(from_hex(text));
  if (size && bytes.size() != size) return fail(Code::bad_hex, "expected {} bytes of hex, got {}", *size, bytes.size());
  return to_hex0x(bytes);
}

Result<Json> checked_decimal(std::string_view text) {
  double number = 0;
  const auto [end, error] = std::from_chars(text.begin(), text.end(), number);
  if (error != std::errc() || end != text.end() || !std::isfinite(number))
    return fail(Code::bad_request, "must be a number, such as 0.5");
  return number;
}

Result<Json> checked(const Json& given, const Field& field) {
  const std::string whole = given.is_string() ? given.get<std::string>() : json_text(given);
  const std::string_view text = trimmed(whole);
  if (given.is_structured() && field.kind != Kind::list && field.kind != Kind::text)
    return fail(Code::bad_request, "must be a single value");
  switch (field.kind) {
    case Kind::name:
      return checked_text(text, kNameSizeMax, true);
    case Kind::text:
      return checked_text(whole, kTextSizeMax, false);
    case Kind::secret:
      return checked_text(whole, kSecretSizeMax, true);
    case Kind::choice:
      if (std::ranges::count(choices_of(field), in_lower_case(text)) != 0) return in_lower_case(text);
      return fail(Code::bad_request, "must be one of {}", fmt::join(choices_of(field), ", "));
    case Kind::number:
    case Kind::count:
      if (const auto number = number_in(text, 0, kWholeMax)) return *number;
      return fail(Code::bad_request, "must be an integer from 0 to {}", kWholeMax);
    case Kind::decimal:
      return checked_decimal(text);
    case Kind::flag:
      if (const std::string word = in_lower_case(text); word == "true" || word == "false") return word == "true";
      return fail(Code::bad_request, "must be true or false");
    case Kind::address:
      if (const std::string wrong = wrong_checksum(text); !wrong.empty()) return fail(Code::bad_request, "{}", wrong);
      return checked_hex(text, Address::kSize);
    case Kind::hash:
      return checked_hex(text, Hash::kSize);
    case Kind::data:
      return checked_hex(text, std::nullopt);
    case Kind::list:
      break;
  }
  auto list = parse_json(text);
  return !list || list->is_array() ? list : fail(Code::bad_request, "must be a JSON array");
}

std::string form_decode(std::string_view text) {
  std::string spaced(text);
  std::ranges::replace(spaced, '+', ' ');
  return percent_decode(spaced);
}

}  // namespace

Result<Arguments> Arguments::check(Json given, std::span<const Field> fields) {
  if (!given.is_object()) return fail(Code::bad_request, "the arguments must be a JSON object");
  Arguments arguments;
  for (const Field& field : fields) {
    const std::string name(field.name);
    const Json value = std::move(given[name]);
    given.erase(name);
    auto good = value.is_null() ? value : checked(value, field);
    if (!good) return fail(Code::bad_request, "{}: {}", name, good.error().text);
    if (field.required && (good->is_null() || *good == "")) return fail(Code::bad_request, "{} is required", name);
    if (!good->is_null()) arguments.values_[name] = std::move(*good);
  }
  if (given.empty()) return arguments;
  return fail(Code::bad_request, "unknown argument {}; valid arguments: {}",
              printable(given.begin().key().substr(0, kNameSizeMax)),
              fmt::join(fields | std::views::transform(&Field::name), ", "));
}

const Json& Arguments::operator[](std::string_view name) const {
  static const Json absent;
  const auto found = values_.find(name);
  return found == values_.end() ? absent : *found;
}

std::string Arguments::text(std::string_view name) const { return has(name) ? (*this)[name].get<std::string>() : ""; }

std::int64_t Arguments::number_or(std::string_view name, std::int64_t otherwise) const {
  return has(name) ? (*this)[name].get<std::int64_t>() : otherwise;
}

Json Arguments::summary(std::span<const Field> fields) const {
  Json summary = Json::object();
  for (const Field& field : fields) {
    if (!has(field.name) || field.kind == Kind::secret) continue;
    const Json& value = (*this)[field.name];
    const std::string whole = value.is_string() ? text(field.name) : json_text(value);
    if (field.name == "values" && whole.contains("\"password\"")) continue;  // A task's misplaced password.
    const bool is_shown = whole.size() <= kNameSizeMax && std::ranges::count(kPrivateUploads, field.name) == 0;
    // An upload's digest is that of the file, so that an auditor can compare the two.
    const Bytes content = field.kind == Kind::data ? from_hex(whole).value_or(Bytes()) : to_bytes(whole);
    summary[field.name] = is_shown ? value : Json("sha256:" + to_hex(sha256(content)));
  }
  return summary;
}

Json parse_query(std::string_view query) {
  Json values = Json::object();
  for (const auto part : std::views::split(query, '&')) {
    const std::string_view pair(part.begin(), part.end());
    const std::size_t sign = std::min(pair.find('='), pair.size());
    if (!pair.empty())
      values[form_decode(pair.substr(0, sign))] = form_decode(pair.substr(std::min(sign + 1, pair.size())));
  }
  return values;
}

std::vector<std::string> choices_of(const Field& field) { return split(field.choices, ' '); }

}  // namespace hanse::console
