// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The URI of a key on a token (RFC 7512), and its syntax for other kinds of devices:
//   pkcs11:token=bank;object=node0?module-path=/usr/lib/vendor.so&pin-source=/etc/hanse/pin
// Whoever follows one loads the library that it names, so it must come from the operator and from nobody else. No error
// repeats a value: a PIN may stand where it should not.
#pragma once

#include <chrono>
#include <map>
#include <span>
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace hanse {

struct DeviceUri {
  static constexpr std::size_t kSizeMax = 4096, kSessionsMax = 64;

  std::map<std::string, std::string, std::less<>> path;  // which token and key: names in lower case, values decoded
  std::string module_path;                               // absolute
  std::string pin_file;                                  // absolute; empty: there is none
  std::size_t sessions = 4;                              // x-sessions: so many signatures are made at once
  std::chrono::milliseconds timeout{3000};               // x-timeout-ms: then the device counts as gone
  std::chrono::milliseconds probe_interval{2000};        // x-probe-ms: between test signatures of an idle key

  bool operator==(const DeviceUri&) const = default;
};

// Whether the text begins with that scheme, in any case and after any blanks.
bool has_scheme(std::string_view text, std::string_view scheme);

// Parses a URI whose path may have only the attributes in `names`. Errors: bad_config.
Result<DeviceUri> parse_device_uri(std::string_view text, std::string_view scheme,
                                   std::span<const std::string_view> names);
// Parses a pkcs11: URI, which must name a key by `object` or `id` unless there is a default. Errors: bad_config.
Result<DeviceUri> parse_pkcs11_uri(std::string_view text, std::string_view default_id = {});

// Returns one line of ASCII that parses to the same URI.
std::string format_device_uri(const DeviceUri& uri, std::string_view scheme);

}  // namespace hanse
