// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/kv_store.hpp"

namespace hanse::kv {

Result<Values> Snapshot::get_all(std::span<const Bytes> keys) const {
  Values values;
  for (const Bytes& key : keys) values.push_back(TRY(get(key)));
  return values;
}

Result<void> Snapshot::scan_reverse(BytesView, BytesView, const std::function<bool(BytesView, BytesView)>&) const {
  return fail(Code::not_supported, "this database cannot scan in descending order");
}

}  // namespace hanse::kv
