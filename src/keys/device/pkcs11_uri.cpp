// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/device/pkcs11_uri.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <ranges>

#include "base/config_file.hpp"
#include "base/encoding/percent_coding.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"

namespace hanse {
namespace {

using Attributes = decltype(DeviceUri::path);

constexpr std::array<std::string_view, 5> kQueryNames{"module-path", "pin-source", "x-sessions", "x-timeout-ms",
                                                      "x-probe-ms"};
constexpr std::array<std::string_view, 8> kTokenNames{"token",   "manufacturer", "model", "serial",
                                                      "slot-id", "object",       "id",    "type"};
constexpr std::uint64_t kTimeoutMsMin = 50, kTimeoutMsMax = 600'000, kProbeMsMin = 100, kProbeMsMax = 86'400'000;

Result<std::string> decode_attribute(std::string_view text, std::string_view name) {
  if (has_valid_percent_escapes(text)) return percent_decode(text);
  return fail(Code::bad_config, "URI attribute {} has a % that is not followed by two hex digits", name);
}

Result<void> check_name(const std::string& name, std::span<const std::string_view> names, std::string_view place) {
  if (std::ranges::find(names, name) != names.end()) return {};
  if (name == "pin-value")
    return fail(Code::bad_config, "a URI must not contain a PIN; save the PIN in a file and use pin-source");
  const bool is_word = name.size() <= 24 && name.find_first_not_of("abcdefghijklmnopqrstuvwxyz-") == name.npos;
  return fail(Code::bad_config, "unknown URI attribute {} {} the '?'; expected one of {}",
              is_word ? '"' + name + '"' : "(name not shown)", place, fmt::join(names, ", "));
}

Result<Attributes> attributes_of(std::string_view text, char separator, std::span<const std::string_view> names) {
  Attributes all;
  for (const auto piece : std::views::split(text, separator)) {
    const std::string_view pair = trimmed({piece.begin(), piece.end()});
    if (pair.empty()) continue;
    const std::size_t sign = pair.find('=');
    if (sign == pair.npos) return fail(Code::bad_config, "each URI attribute must have the form NAME=VALUE");
    const std::string name = in_lower_case(trimmed(pair.substr(0, sign)));
    TRY(check_name(name, names, separator == ';' ? "before" : "after"));
    const std::string_view written = trimmed(pair.substr(sign + 1));
    if (written.contains('='))
      return fail(Code::bad_config,
                  "URI attribute {} has a second '='; separate attributes with ';' before the '?' and with '&' after "
                  "it, and escape '=' in a value as %3D",
                  name);
    auto value = TRY(decode_attribute(written, name));
    if (!all.emplace(name, std::move(value)).second) return fail(Code::bad_config, "duplicate URI attribute {}", name);
  }
  return all;
}

Result<std::string> absolute_path(std::string_view value, std::string_view name) {
  if (has_scheme(value, "file")) value = trimmed(value).substr(5);
  while (value.starts_with("///")) value.remove_prefix(2);
  if (!value.starts_with('/') || value.contains('\0'))
    return fail(Code::bad_config, "URI attribute {} must be an absolute file path", name);
  return std::string(value);
}

Result<std::uint64_t> number_of(const Attributes& all, std::string_view name, std::uint64_t fallback, std::uint64_t min,
                                std::uint64_t max) {
  const auto found = all.find(name);
  if (found == all.end()) return fallback;
  if (const auto number = number_in(found->second, min, max)) return *number;
  return fail(Code::bad_config, "URI attribute {} must be a number from {} to {}", name, min, max);
}

Result<void> read_query(std::string_view text, DeviceUri& uri) {
  auto query = TRY(attributes_of(text, '&', kQueryNames));
  uri.module_path = TRY(absolute_path(query["module-path"], "module-path"));
  if (query.contains("pin-source")) uri.pin_file = TRY(absolute_path(query.at("pin-source"), "pin-source"));
  uri.sessions = TRY(number_of(query, "x-sessions", uri.sessions, 1, DeviceUri::kSessionsMax));
  const auto timeout = TRY(number_of(query, "x-timeout-ms", uri.timeout.count(), kTimeoutMsMin, kTimeoutMsMax));
  const auto probe = TRY(number_of(query, "x-probe-ms", uri.probe_interval.count(), kProbeMsMin, kProbeMsMax));
  uri.timeout = std::chrono::milliseconds(timeout);
  uri.probe_interval = std::chrono::milliseconds(probe);
  return {};
}

}  // namespace

bool has_scheme(std::string_view text, std::string_view scheme) {
  return in_lower_case(trimmed(text).substr(0, scheme.size() + 1)) == std::string(scheme) + ':';
}

Result<DeviceUri> parse_device_uri(std::string_view text, std::string_view scheme,
                                   std::span<const std::string_view> names) {
  if (!has_scheme(text, scheme)) return fail(Code::bad_config, "the URI must start with {}:", scheme);
  if (text.size() > DeviceUri::kSizeMax) return fail(Code::bad_config, "the URI is too long ({} bytes)", text.size());
  text = trimmed(text).substr(scheme.size() + 1);
  const std::size_t mark = text.find('?');
  auto path = TRY(attributes_of(text.substr(0, mark), ';', names));
  if (mark == text.npos)
    return fail(Code::bad_config,
                "the URI is missing ?module-path=/path/to/library.so; in a shell, put the whole URI in quotes");
  DeviceUri uri{.path = std::move(path)};
  TRY(read_query(text.substr(mark + 1), uri));
  if (format_device_uri(uri, scheme).size() > DeviceUri::kSizeMax) return fail(Code::bad_config, "the URI is too long");
  return uri;
}

Result<DeviceUri> parse_pkcs11_uri(std::string_view text, std::string_view default_id) {
  auto uri = TRY(parse_device_uri(text, "pkcs11", kTokenNames));
  if (!default_id.empty() && !uri.path.contains("object")) uri.path.try_emplace("id", default_id);
  if (!uri.path.contains("object") && !uri.path.contains("id"))
    return fail(Code::bad_config, "the URI does not identify a key; add object=LABEL or id=%01");
  TRY(number_of(uri.path, "slot-id", 0, 0, std::numeric_limits<std::uint64_t>::max()));
  uri.path.erase("type");  // Tools print it, but the operation determines the object class.
  return uri;
}

std::string format_device_uri(const DeviceUri& uri, std::string_view scheme) {
  std::vector<std::string> path;
  path.reserve(uri.path.size());
  for (const auto& [name, value] : uri.path) path.push_back(name + '=' + percent_encode(value, "/"));
  std::string text =
      fmt::format("{}:{}?module-path={}", scheme, fmt::join(path, ";"), percent_encode(uri.module_path, "/"));
  if (!uri.pin_file.empty()) text += "&pin-source=" + percent_encode(uri.pin_file, "/");
  const DeviceUri usual;
  if (uri.sessions != usual.sessions) text += fmt::format("&x-sessions={}", uri.sessions);
  if (uri.timeout != usual.timeout) text += fmt::format("&x-timeout-ms={}", uri.timeout.count());
  if (uri.probe_interval != usual.probe_interval) text += fmt::format("&x-probe-ms={}", uri.probe_interval.count());
  return text;
}

}  // namespace hanse
