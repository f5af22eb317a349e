// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/matching/accepted_rows.hpp"

namespace hanse::reconcile {

bool AcceptedRows::take(Record record) {
  if (reasons_.empty()) return false;
  auto found = reasons_.find(record.position_id());
  if (found == reasons_.end() && record.side() == kFile) {
    found = reasons_.find(record.id());
    if (found != reasons_.end() && !used_ids_.insert(found->first).second) found = reasons_.end();
  }
  if (found != reasons_.end()) {
    results_.add(RowClass::accepted, record, found->second);
    return true;
  }
  if (record.side() == kChain) return false;
  const std::string prefix = record.content_id() + "-";
  const auto next = reasons_.lower_bound(prefix);
  if (next == reasons_.end() || !next->first.starts_with(prefix)) return false;
  candidates_.add(record.bytes());
  return true;
}

Result<void> AcceptedRows::finish(const std::function<void(Record)>& visit) {
  return candidates_.for_each([&](std::string_view item) {
    const Record record(item);
    const std::string prefix = record.content_id() + "-";
    for (auto id = reasons_.lower_bound(prefix); id != reasons_.end() && id->first.starts_with(prefix); ++id) {
      if (!used_ids_.insert(id->first).second) continue;
      results_.add(RowClass::accepted, record, id->second);
      return Result<void>();
    }
    visit(record);
    return Result<void>();
  });
}

}  // namespace hanse::reconcile
