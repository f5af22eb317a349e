// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Bytes as a journal or a cluster gives them back: what decodes has one form, and no size in it is believed.
#include "base/fuzz_target.hpp"
#include "storage/kv/tikv/overlay.hpp"

namespace hanse::kv::tikv {
namespace {

void check_version(BytesView input) {
  const auto version = decode_version(input);
  if (!version) return;
  CHECK(equal(encode_version(*version), input));
  CHECK(less(versions_from(version->space, version->key, version->sequence), input));
  CHECK(less(input, behind_versions(version->space, version->key)));
  CHECK(less(input, before_versions(version->space, successor(version->key))));
}

void check_batch(BytesView input) {
  auto batch = Batch::decode(1, to_bytes(input));
  if (!batch) return;
  Bytes again;
  for (const Change& change : (*batch)->changes) append_change(again, change);
  CHECK(equal(again, input));
  Overlay overlay;
  overlay.add(std::move(*batch));
  for (bool is_gone = false; !is_gone;) is_gone = overlay.remove_oldest(3, [](const Change&) {});
  CHECK(overlay.bytes() == 0 && overlay.range({}, Bytes{0xff}, 1, 1).empty());
}

}  // namespace

FUZZ_TARGET(tikv_stored_form) {
  check_version(input);
  check_batch(input);
  if (const auto piece = decode_piece(input, 1)) CHECK(equal(encode_piece(*piece, 1), input));
  if (const auto id = decode_identity(input)) CHECK(equal(encode_identity(*id), input));
  if (const auto horizon = decode_horizon(input)) CHECK(equal(encode_horizon(*horizon), input));
  if (const auto gap = decode_gap(input)) CHECK(equal(encode_gap(*gap), input) && is_in_gap({&*gap, 1}, gap->last));
  if (const auto progress = decode_progress(input)) CHECK(equal(encode_progress(*progress), input));
}

}  // namespace hanse::kv::tikv
