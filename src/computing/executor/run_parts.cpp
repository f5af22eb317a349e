// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/run_parts.hpp"

#include <algorithm>

namespace hanse::executor {
namespace {

constexpr int kConflictRoundsMax = 2;
constexpr std::uint64_t kSpeculatedBlocksMax = 2;  // more than one, so that a slow part still reaches the cut

struct Task {
  Part part;
  std::optional<PartResult> result;  // none: the part has to run
};

// Runs the tasks that have no result, and returns the gas of the heaviest.
Result<std::uint64_t> run_round(const BlockContext& context, std::span<const Transaction* const> transactions,
                                const state::StateReader& parent, const ForEach& for_each, SharedBudget* shared,
                                std::span<Task> tasks) {
  std::vector<Task*> pending;
  for (Task& task : tasks)
    if (!task.result) pending.push_back(&task);
  std::vector<Result<std::uint64_t>> gas(pending.size());
  for_each(pending.size(), [&](std::size_t i) {
    auto result = run_part(context, transactions, parent, pending[i]->part, shared);
    if (!result) {
      gas[i] = pass(result);
      return;
    }
    std::uint64_t sum = 0;
    for (const Receipt& receipt : result->receipts) sum += receipt.gas_used;
    gas[i] = sum;
    pending[i]->result = std::move(*result);
  });
  std::uint64_t heaviest = 0;
  for (const auto& one : gas) {
    if (!one) return one;
    heaviest = std::max(heaviest, *one);
  }
  return heaviest;
}

state::Conflicts conflicts_of(std::span<const Task> tasks) {
  std::vector<const state::ReadWriteSet*> sets;
  for (const Task& task : tasks) sets.push_back(&task.result->read_write_set);
  return state::find_conflicts(sets);
}

// One task for each component. A task that conflicts with none keeps its result.
std::vector<Task> merged(std::vector<Task> tasks, const state::Conflicts& conflicts) {
  std::vector<Task> components;
  std::vector<std::size_t> moved_to(tasks.size());
  for (std::size_t i = 0; i < tasks.size(); ++i) {
    if (conflicts.component_of[i] == i) {
      moved_to[i] = components.size();
      components.push_back(std::move(tasks[i]));
      continue;
    }
    auto& [part, result] = components[moved_to[conflicts.component_of[i]]];
    const Part& other = tasks[i].part;
    const auto middle = part.indices.insert(part.indices.end(), other.indices.begin(), other.indices.end());
    std::ranges::inplace_merge(part.indices, middle);
    part.begins_block |= other.begins_block;
    result.reset();
  }
  return components;
}

// How many transactions the block keeps, given results without conflicts. None: a part stopped too early to tell.
std::optional<std::size_t> kept_count(const GroupConfig& config, std::span<const Task> tasks, std::size_t count) {
  std::vector<const Receipt*> receipts(count);
  for (const auto& [part, result] : tasks)
    for (std::size_t i = 0; i < result->indices.size(); ++i) receipts[result->indices[i]] = &result->receipts[i];
  BlockBudget budget(config);
  for (std::size_t index = 0; index < count; ++index) {
    if (receipts[index] == nullptr) return std::nullopt;
    if (!budget.admits(index, *receipts[index])) return index;
  }
  return count;
}

// Parts that ran transaction `cut` or a later one have to run again up to there. They touch a subset of their keys, so
// no new conflict can arise. Transaction `cut` runs and is undone, as in serial order, because that can leave a trace:
// the diff erases an empty account of the genesis block once anything has touched it.
void cut_at(std::size_t cut, std::span<Task> tasks) {
  for (auto& [part, result] : tasks) {
    if (result->indices.empty() || result->indices.back() < cut) continue;
    std::erase_if(part.indices, [cut](std::uint32_t index) { return index > cut; });
    part.drops_last = !part.indices.empty() && part.indices.back() == cut;
    result.reset();
  }
}

}  // namespace

Result<PartsOutcome> run_parts(const BlockContext& context, std::span<const Transaction* const> transactions,
                               const state::StateReader& parent, std::vector<std::vector<std::uint32_t>> partition,
                               const ForEach& for_each) {
  std::vector<Task> tasks;
  tasks.reserve(partition.size());
  for (auto& indices : partition) tasks.push_back({.part = {.indices = std::move(indices)}});
  tasks.push_back({.part = {.begins_block = true}});  // on its own, so that a conflict with it repeats one part only

  PartsOutcome outcome;
  SharedBudget speculation(*context.config, kSpeculatedBlocksMax);
  std::size_t repeats = 0;
  for (int round = 0;; ++round) {
    const auto gas = run_round(context, transactions, parent, for_each, &speculation, tasks);
    if (!gas) return pass(gas);
    outcome.critical_path_gas += *gas;
    const state::Conflicts conflicts = conflicts_of(tasks);
    if (conflicts.component_count == tasks.size()) break;
    outcome.contended.insert(outcome.contended.end(), conflicts.accounts.begin(), conflicts.accounts.end());
    tasks = merged(std::move(tasks), conflicts);
    for (const auto& [part, result] : tasks) {
      if (part.indices.size() == transactions.size()) return outcome;
      if (!result) repeats += part.indices.size();
    }
    if (round == kConflictRoundsMax || repeats > transactions.size() || speculation.is_exceeded()) return outcome;
  }

  const auto kept = kept_count(*context.config, tasks, transactions.size());
  if (!kept) return outcome;
  if (*kept < transactions.size()) {
    cut_at(*kept, tasks);
    const auto gas = run_round(context, transactions, parent, for_each, nullptr, tasks);
    if (!gas) return pass(gas);
    outcome.critical_path_gas += *gas;
  }
  for (Task& task : tasks) outcome.results.push_back(std::move(*task.result));
  return outcome;
}

}  // namespace hanse::executor
