// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/recovery/quorum_recovery.hpp"

#include <algorithm>

#include "base/hex.hpp"
#include "node/config/group_status.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/open_store.hpp"

namespace hanse::node {
namespace {

constexpr std::size_t kDigits = 16;

std::string digits(const NodeId& node) { return to_hex(node).substr(0, kDigits); }

Result<GroupIdentity> identify(const NodeConfig& config, const GroupFolder& group) {
  TRY(check_no_partial_restore(config));
  TRY(check_ledger_location(config, group));
  if (config.storage != StorageEngine::memory) return identity_of(group, group.genesis_file);
  return fail(Code::not_supported, "{} keeps its blocks and votes in memory and cannot be used for recovery",
              config.folder);
}

Result<std::unique_ptr<StoppedGroup>> open(const NodeConfig& config, const GroupFolder& group) {
  const auto own = TRY(identify(config, group));
  if (is_given_up(group.data_folder))
    return fail(Code::bad_config, "{} is lost; run `hanse recover lost` to replace it and print the ID of the lost log",
                group.data_folder);
  auto ledger = TRY(open_ledger_at(place_of(config, group, own.genesis, own.key.public_key, {})));
  return StoppedGroup::open(std::move(ledger), own.key);
}

// The ID of a lost log starts with a prefix of the node ID.
Result<ordering::LostLog> parse_lost(const GroupConfig& config, std::string_view text) {
  const std::string_view node = text.substr(0, std::min(text.find('-'), text.size()));
  const auto named = [&](const Sealer& sealer) { return digits(sealer.node) == node; };
  const auto sealer = std::ranges::find_if(config.sealers, named);
  if (sealer == config.sealers.end())
    return fail(Code::bad_config, "{} matches no sealer of group {}; use the ID that `hanse recover lost` prints", text,
                config.group_id);
  ordering::LostLog lost{sealer->node, 0};
  if (node.size() == text.size()) return lost;
  const auto question = fixed_from_hex<8>(text.substr(node.size() + 1));
  if (!question) return fail(Code::bad_config, "{} is incomplete; copy the full ID from `hanse recover lost`", text);
  lost.question = read_be<std::uint64_t>(question->bytes.data());
  return lost;
}

Result<std::vector<ordering::LostLog>> parse_lost(const GroupConfig& config, const StatementRequest& request) {
  std::vector<ordering::LostLog> lost;
  for (const std::string& text : request.lost) {
    if (std::ranges::any_of(config.observers, [&](const NodeId& node) { return text.starts_with(digits(node)); }))
      continue;
    if (std::ranges::any_of(config.candidates, [&](const Sealer& one) { return text.starts_with(digits(one.node)); }))
      continue;
    const auto one = TRY(parse_lost(config, text));
    if (std::ranges::find(lost, one.node, &ordering::LostLog::node) != lost.end())
      return fail(Code::bad_config, "{} is listed twice", digits(one.node));
    lost.push_back(one);
  }
  switch (ordering::loss_of(config, lost)) {
    case ordering::Loss::tolerated:
      return fail(
          Code::bad_config,
          "the sealers that are not listed as lost form a quorum. If more have lost their databases, add --lost "
          "for each. Otherwise start all nodes, and the rest will resume voting automatically");
    case ordering::Loss::recoverable:
      return lost;
    case ordering::Loss::of_blocks:
      if (request.accepted.has(Risk::data_loss)) return lost;
  }
  return fail(
      Risk::data_loss,
      "the sealers that lost their logs form a quorum, so clients may have seen committed blocks that no other node "
      "has. Put back the `data` or `journal` directory of one of those sealers, or add --accept data-loss to discard "
      "any such blocks permanently");
}

constexpr char kNoIntactSealer[] =
    "no sealer in this directory has an intact consensus log. If the group has sealers elsewhere, send their operators "
    "the output of `hanse recover lost`. Otherwise restore every sealer with `hanse restore --accept rollback`";

struct InspectedMember {
  const NodeConfig* config = nullptr;
  const GroupFolder* group = nullptr;
  LogState log;
};
using InspectedMembers = std::vector<InspectedMember>;

std::unexpected<Error> error_at(const NodeConfig& node, const Error& error) {
  return fail(error, "{}: {}", node.name, error.text);
}

// All statements must name the same view, so a second round asks for the highest.
Result<std::vector<SignedStatement>> collect_statements(const InspectedMembers& intact, StatementRequest request) {
  std::vector<SignedStatement> statements;
  for (int round = 0; round < 2; ++round) {
    statements.clear();
    for (const InspectedMember& member : intact) {
      auto one = make_statement(*member.config, *member.group, request);
      if (!one && one.error().code == Code::not_found)
        continue;  // it has not reached the epoch in which it is a sealer
      if (!one) return error_at(*member.config, one.error());
      statements.push_back(std::move(*one));
    }
    if (statements.empty()) return fail(Code::bad_config, "{}", kNoIntactSealer);
    const auto view = [](const SignedStatement& one) { return one.statement.view; };
    const auto [lowest, highest] = std::ranges::minmax_element(statements, {}, view);
    if (view(*lowest) == view(*highest)) break;
    request.view = view(*highest);
  }
  return statements;
}

Result<GroupRecovery> recover_members(InspectedMembers intact, const InspectedMembers& others, Risks accepted) {
  using Outcome = GroupRecovery::Outcome;
  const auto epoch_of = [](const InspectedMember& member) { return member.log.config->epoch; };
  const GroupConfig config = *std::ranges::max_element(intact, {}, epoch_of)->log.config;
  std::erase_if(intact, [&](const InspectedMember& member) { return !is_sealer(config, member.log.node); });
  std::vector<ordering::LostLog> logs;
  for (const InspectedMember& member : others) logs.push_back({member.log.node});
  const bool is_tolerated = ordering::loss_of(config, logs) == ordering::Loss::tolerated;
  if (!is_tolerated && intact.empty()) return fail(Code::bad_config, "{}", kNoIntactSealer);

  GroupRecovery result;
  StatementRequest request{.accepted = accepted};
  InspectedMembers needed;
  for (const InspectedMember& member : others) {
    const bool is_needed = !is_tolerated && is_sealer(config, member.log.node);
    if (member.log.kind == LogState::Kind::blank && !is_needed) continue;
    const auto log = find_lost_log(*member.config, *member.group);
    if (!log) return error_at(*member.config, log.error());
    result.outcome = is_tolerated ? Outcome::tolerated : Outcome::recovered;
    result.lost.push_back(member.config);
    if (!is_needed || !*log) continue;
    needed.push_back(member);
    request.lost.push_back(to_text(**log));
  }
  if (is_tolerated) return result;
  const auto statements = TRY(collect_statements(intact, request));
  for (const InspectedMember& member : needed)
    if (const auto point = take_statements(*member.config, *member.group, statements); !point)
      return error_at(*member.config, point.error());
  return result;
}

}  // namespace

std::string to_text(const ordering::LostLog& lost) {
  return lost.question == 0 ? digits(lost.node) : fmt::format("{}-{:016x}", digits(lost.node), lost.question);
}

Result<LogState> inspect_log(const NodeConfig& config, const GroupFolder& group) {
  using enum LogState::Kind;
  const auto own = TRY(identify(config, group));
  if (const StoreState state = store_state(group.data_folder); state != StoreState::present)
    return LogState{state == StoreState::unused ? blank : lost, own.key.public_key};
  auto ledger = inspect_ledger_at(place_of(config, group, own.genesis, own.key.public_key, {}));
  if (!ledger && config.storage == StorageEngine::tikv && ledger.error().code == Code::not_found)
    return LogState{lost, own.key.public_key};
  const auto stopped = TRY(ledger ? StoppedGroup::open(std::move(*ledger), own.key) : pass(ledger));
  const auto is_new = TRY(stopped->is_new_to_its_group());
  LogState state{is_new ? blank : intact, own.key.public_key, stopped->config()};
  if (stopped->lost_log()) state.kind = lost;
  return state;
}

Result<std::optional<ordering::LostLog>> find_lost_log(const NodeConfig& config, const GroupFolder& group) {
  const auto own = TRY(identify(config, group));
  const StorePlace place = place_of(config, group, own.genesis, own.key.public_key, {});
  if (is_given_up(group.data_folder)) TRY(replace_store(place, Log()));
  const auto stopped = TRY(open(config, group));
  if (const auto lost = stopped->lost_log()) return lost;
  const auto is_new = TRY(stopped->is_new_to_its_group());
  if (!is_new) return std::nullopt;
  const auto question = TRY(note_votes_lost(stopped->ledger()));
  return ordering::LostLog{own.key.public_key, question};
}

Result<SignedStatement> make_statement(const NodeConfig& config, const GroupFolder& group,
                                       const StatementRequest& request) {
  const auto stopped = TRY(open(config, group));
  const auto is_new = TRY(stopped->is_new_to_its_group());
  if (is_new && !request.trusts_blank_log)
    return fail(Code::bad_config, "{} contains no votes, but this node may have voted; run `hanse recover lost` on it",
                group.data_folder);
  auto lost = TRY(parse_lost(stopped->config(), request));
  return stopped->make_statement(config.name, std::move(lost), request.view);
}

Result<ordering::RecoveryPoint> take_statements(const NodeConfig& config, const GroupFolder& group,
                                                std::span<const SignedStatement> statements) {
  const auto stopped = TRY(open(config, group));
  return stopped->take_statements(statements);
}

Result<GroupRecovery> recover_group(std::span<const NodeConfig* const> nodes, const std::string& id, Risks accepted) {
  InspectedMembers intact, others;
  for (const NodeConfig* node : nodes) {
    const GroupFolder* group = find_group(*node, id);
    const auto log = inspect_log(*node, *group);
    if (!log) return error_at(*node, log.error());
    (log->kind == LogState::Kind::intact ? intact : others).push_back({node, group, *log});
  }
  if (!intact.empty()) return recover_members(std::move(intact), others, accepted);
  const auto is_blank = [](const InspectedMember& member) { return member.log.kind == LogState::Kind::blank; };
  if (std::ranges::all_of(others, is_blank)) return GroupRecovery{GroupRecovery::Outcome::unused};
  return fail(Code::bad_config, "{}", kNoIntactSealer);
}

}  // namespace hanse::node
