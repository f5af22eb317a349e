// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/approval_status.hpp"

#include <algorithm>
#include <ranges>
#include <set>

#include "fabric/lifecycle/approvals.hpp"
#include "fabric/lifecycle/transaction_contents.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kApprovalBlocksMax = 200;
constexpr std::int64_t kPastSequencesMax = 1'000;

class ApprovalReader {
 public:
  ApprovalReader(const ViewPtr& view, const std::vector<std::string>& msp_ids)
      : rows_(*view), simulation_(view, ""), msp_ids_(msp_ids) {}

  void add_committed() {
    for (const std::string& name : records_.names({kLifecycle})) {
      const auto definition = records_.committed(name);
      if (!definition) continue;
      status_.definitions.push_back(status_of(*definition, true));
      for (std::int64_t age = 0; age < std::min(definition->sequence, kPastSequencesMax); ++age)
        for (const std::string& key : LifecycleRecords::approval_keys(name, definition->sequence - age))
          settled_hashes_.insert(digest_of(key));
    }
  }

  void add_own(const std::string& msp_id) {
    for (const std::string& record : records_.names(implicit_scope(msp_id))) {
      const std::string name = record.substr(0, record.rfind('#'));
      if (auto approval = records_.approved(msp_id, name, next_sequence(name))) add_pending(std::move(*approval));
    }
  }

  void add_from_blocks() {
    const auto locations = pending_locations();
    status_.is_complete = locations.size() <= kApprovalBlocksMax;
    for (const auto& [number, indexes] : locations | std::views::reverse | std::views::take(kApprovalBlocksMax)) {
      const auto block = rows_.decoded<Block>(rows_.block(number).value_or(""));
      for (const std::uint64_t index : indexes) {
        if (block.data && index < block.data->envelopes.size()) add_from_envelope(block.data->envelopes[index]);
        else status_.is_complete = false;
      }
    }
  }

  Result<ApprovalStatus> finish() && {
    TRY(rows_.status());
    TRY(simulation_.finish());
    std::ranges::stable_sort(status_.definitions, {},
                             [](const DefinitionStatus& one) { return std::string_view(one.definition.name); });
    return std::move(status_);
  }

 private:
  std::int64_t next_sequence(const std::string& name) {
    return std::min(records_.sequence(name), std::numeric_limits<std::int64_t>::max() - 1) + 1;
  }

  // Returns the transactions, by block, that wrote a part of an approval whose sequence has not been committed.
  std::map<std::uint64_t, std::set<std::uint64_t>> pending_locations() {
    std::map<std::uint64_t, std::set<std::uint64_t>> locations;
    for (const std::string& msp_id : msp_ids_) {
      const std::string prefix = row_key(RowTag::state, implicit_scope(msp_id));
      rows_.scan(prefix, [&](std::string_view key, std::string_view value) {
        if (settled_hashes_.contains(key.substr(prefix.size()))) return true;
        const Version version = rows_.decoded<StateRow>(value).version;
        locations[version.block].insert(version.tx);
        return true;
      });
    }
    return locations;
  }

  void add_from_envelope(std::string_view envelope) {
    const std::vector<std::string> arguments = read_contents(envelope).arguments;
    if (arguments.size() != 2) return;
    if (auto definition = decode<DefinitionArgs>(arguments[1])) add_pending(with_defaults(std::move(*definition)));
  }

  void add_pending(DefinitionArgs definition) {
    definition.source.reset();
    if (definition.sequence != next_sequence(definition.name) || !seen_.insert(encode(definition)).second) return;
    DefinitionStatus status = status_of(definition, false);
    if (std::ranges::any_of(status.organisations, &OrganisationApproval::agrees))
      status_.definitions.push_back(std::move(status));
  }

  DefinitionStatus status_of(const DefinitionArgs& definition, bool is_committed) {
    DefinitionStatus status{definition, is_committed};
    for (const std::string& msp_id : msp_ids_) {
      auto differences = records_.mismatches(msp_id, definition);
      const bool has_approval = std::erase(differences, kApprovalType) == 0;
      status.organisations.push_back({msp_id, has_approval, std::move(differences)});
    }
    return status;
  }

  RowReader rows_;
  Simulation simulation_;
  LifecycleRecords records_{simulation_};
  const std::vector<std::string>& msp_ids_;
  std::set<std::string, std::less<>> settled_hashes_;  // The key hashes of approvals of committed sequences.
  std::set<std::string> seen_;
  ApprovalStatus status_;
};

}  // namespace

Result<ApprovalStatus> read_approval_status(const ViewPtr& view, const std::vector<std::string>& msp_ids,
                                            const std::string& own_msp_id) {
  ApprovalReader reader(view, msp_ids);
  reader.add_committed();
  reader.add_own(own_msp_id);
  reader.add_from_blocks();
  return std::move(reader).finish();
}

}  // namespace hanse::fabric
