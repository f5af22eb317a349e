// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/run_parts.hpp"

#include <algorithm>

#include "computing/executor/parallel_proofs.hpp"

namespace hanse::executor {
namespace {

constexpr int kConflictRoundsMax = 2;
constexpr std::uint64_t kSpeculatedBlocksMax = 2;  // more than one, so that a slow part still reaches the cut

struct Task {
  Part part;
  std::optional<PartResult> result;  // none: the part has to run
};

// Runs the tasks that have no result, and returns the gas of the heaviest.
Result<std::uint64_t> run_round(const RunRound& run, SharedBudget* shared, std::span<Task> tasks) {
  std::vector<const Part*> pending;
  for (const Task& task : tasks)
    if (!task.result) pending.push_back(&task.part);
  auto results = TRY(run(pending, shared));
  CHECK(results.size() == pending.size());
  std::uint64_t heaviest = 0;
  auto next = results.begin();
  for (Task& task : tasks) {
    if (task.result) continue;
    task.result = std::move(*next++);
    std::uint64_t sum = 0;
    for (const Receipt& receipt : task.result->receipts) sum += receipt.gas_used;
    heaviest = std::max(heaviest, sum);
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

// Checks that the results cover exactly the first `kept` transactions. Only a faulty remote executor fails this.
bool cover_exactly(std::span<const Task> tasks, std::size_t kept) {
  std::size_t count = 0;
  for (const auto& [part, result] : tasks) {
    if (!result->indices.empty() && result->indices.back() >= kept) return false;
    count += result->indices.size();
  }
  return count == kept;
}

}  // namespace

Result<PartsOutcome> run_parts(const BlockContext& context, std::span<const Transaction* const> transactions,
                               const state::StateReader& parent, std::vector<std::vector<std::uint32_t>> partition,
                               const ForEach& for_each) {
  const auto run = [&](std::span<const Part* const> parts, SharedBudget* shared) -> Result<std::vector<PartResult>> {
    std::vector<Result<PartResult>> ran(parts.size());
    for_each(parts.size(), [&](std::size_t i) {
      ran[i] = run_with_parallel_proofs(context, &for_each,
                                        [&] { return run_part(context, transactions, parent, *parts[i], shared); });
    });
    std::vector<PartResult> results;
    results.reserve(ran.size());
    for (auto& one : ran) {
      if (!one) return pass(one);
      results.push_back(std::move(*one));
    }
    return results;
  };
  return run_rounds(*context.config, transactions.size(), std::move(partition), run);
}

Result<PartsOutcome> run_rounds(const GroupConfig& config, std::size_t count,
                                std::vector<std::vector<std::uint32_t>> partition, const RunRound& run) {
  std::vector<Task> tasks;
  tasks.reserve(partition.size());
  for (auto& indices : partition) tasks.push_back({.part = {.indices = std::move(indices)}});
  tasks.push_back({.part = {.begins_block = true}});  // on its own, so that a conflict with it repeats one part only

  PartsOutcome outcome;
  SharedBudget speculation(config, kSpeculatedBlocksMax);
  std::size_t repeats = 0;
  for (int round = 0;; ++round) {
    outcome.critical_path_gas += TRY(run_round(run, &speculation, tasks));
    const state::Conflicts conflicts = conflicts_of(tasks);
    if (conflicts.component_count == tasks.size()) break;
    outcome.contended.insert(outcome.contended.end(), conflicts.accounts.begin(), conflicts.accounts.end());
    tasks = merged(std::move(tasks), conflicts);
    for (const auto& [part, result] : tasks) {
      if (part.indices.size() == count) return outcome;
      if (!result) repeats += part.indices.size();
    }
    if (round == kConflictRoundsMax || repeats > count || speculation.is_exceeded()) return outcome;
  }

  const auto kept = kept_count(config, tasks, count);
  if (!kept) return outcome;
  if (*kept < count) {
    cut_at(*kept, tasks);
    outcome.critical_path_gas += TRY(run_round(run, nullptr, tasks));
    if (!cover_exactly(tasks, *kept)) return outcome;
  }
  for (Task& task : tasks) outcome.results.push_back(std::move(*task.result));
  return outcome;
}

}  // namespace hanse::executor
