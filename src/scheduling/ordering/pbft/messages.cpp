// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/ordering/pbft/messages.hpp"

#include "protocol/bound_hash.hpp"

namespace hanse::ordering::pbft {
namespace {

template <class T>
Hash digest(const GroupName& group, std::string_view tag, const T& signed_part) {
  return bound_hash_of(group.suite, tag, group.chain_id, group.group_id, signed_part);
}

}  // namespace

Hash prepare_digest(const GroupName& group, const Prepare& vote) { return digest(group, "hanse.prepare.v1", vote); }
Hash claim_list_digest(const GroupName& group, const ClaimList& list) {
  return digest(group, "hanse.view-change.v1", list);
}
Hash pre_prepare_digest(const GroupName& group, const PrePrepare& message) {
  return digest(group, "hanse.pre-prepare.v1", message);
}
Hash new_view_digest(const GroupName& group, const NewView& message) {
  return digest(group, "hanse.new-view.v1", message);
}

}  // namespace hanse::ordering::pbft
