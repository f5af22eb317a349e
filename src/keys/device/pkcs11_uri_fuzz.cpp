// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "keys/device/pkcs11_uri.hpp"

// Any text as a URI: refused, or one with an absolute library that is written and read as itself.
FUZZ_TARGET(pkcs11_uri) {
  using namespace hanse;
  const auto uri = parse_pkcs11_uri(as_text(input));
  if (!uri) return;
  CHECK(uri->module_path.starts_with('/') && uri->sessions >= 1 && uri->sessions <= DeviceUri::kSessionsMax);
  const auto again = parse_pkcs11_uri(format_device_uri(*uri, "pkcs11"));
  CHECK(again && *again == *uri);
}
