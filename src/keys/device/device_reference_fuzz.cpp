// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "keys/device/device_reference.hpp"
#include "keys/key_file.hpp"

// Any text as the file of a key in a device: refused, or one that is written and read as itself. The reader of keys
// that come from others never makes a device of it.
FUZZ_TARGET(device_reference, .per_byte = 64, .fixed = 256u << 10) {
  using namespace hanse;
  const auto reference = parse_device_reference(as_text(input));
  if (!reference) return;
  const auto again = parse_device_reference(format_device_reference(*reference));
  CHECK(again && *again == *reference && !key_from_pem(as_text(input)));
}

// Any answer of a device, for any digest and key: what is taken holds, in the one form that the wire allows.
FUZZ_TARGET(device_signature, .per_byte = 64, .fixed = 8u << 20) {
  using namespace hanse;
  if (input.size() < 1 + Hash::kSize + 2 * PublicKey::kSize) return;
  const Suite suite = input[0] % 2 == 0 ? Suite::standard : Suite::sm;
  const Hash digest = Hash::of(input.subspan(1));
  const PublicKey key = PublicKey::of(input.subspan(1 + Hash::kSize));
  const auto wire = wire_signature(suite, key, digest, FixedBytes<64>::of(input.last(64)));
  if (!wire) return;
  const auto signer = recover(suite, digest, *wire);
  CHECK(signer && *signer == key);
}
