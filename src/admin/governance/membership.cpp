// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/membership.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <thread>

#include "access/sdk/rejection.hpp"
#include "admin/chain/chain_entry.hpp"
#include "admin/chain/new_node.hpp"
#include "admin/governance/history_check.hpp"
#include "admin/layout/local_node.hpp"
#include "admin/pki/pki_change.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/process_control.hpp"
#include "admin/process/quorum_check.hpp"
#include "base/hex.hpp"
#include "keys/key_file.hpp"
#include "node/config/group_status.hpp"
#include "node/journal/change_journal.hpp"
#include "node/stores/open_store.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

using Clock = std::chrono::steady_clock;

constexpr auto kSyncPollInterval = std::chrono::milliseconds(100);
constexpr auto kNoProgressFor = std::chrono::seconds(60);

struct AffectedNode {
  std::string name;                // for messages
  std::optional<LocalNode> local;  // empty for a remote node
  NodeId id;                       // set for a remote node
};

Result<AffectedNode> find_subject(const std::vector<LocalNode>& nodes, const std::string& name) {
  for (const LocalNode& node : nodes)
    if (name == node.name || name == std::to_string(index_of(node.folder))) return AffectedNode{node.name, node, {}};
  const auto id = fixed_from_hex<NodeId::kSize>(name);
  if (!id)
    return fail(Code::not_found,
                "unknown node \"{}\": expected the name of a local node, such as node4, or a node id of {} hex digits",
                name, 2 * NodeId::kSize);
  return AffectedNode{name.substr(0, 16), std::nullopt, *id};
}

Result<NodeId> id_in(const AffectedNode& subject, const std::string& group) {
  if (!subject.local) return subject.id;
  if (const node::GroupFolder* folder = find_group(subject.local->config, group))
    return TRY(load_key_file(folder->key_file)).public_key;
  return fail(Code::not_found, "{} is not configured for group {}", subject.name, group);
}

Result<net::ServerUrl> url_of_another(const std::vector<LocalNode>& nodes, const AffectedNode& subject,
                                      const std::string& group) {
  std::optional<net::ServerUrl> found;
  for (const LocalNode& node : nodes) {
    auto url = runs_group(node.config, group) && is_node_running(node) ? native_url(node.config) : std::nullopt;
    if (!url) continue;
    found = std::move(url);
    if (!subject.local || site_of(subject.local->folder) != site_of(node.folder)) break;
  }
  if (!found)
    return fail(Code::unreachable,
                "no local node is running group {}; start one with `hanse chain start`. If none of them is a member, "
                "see docs/operate/multi-org-network.md#replace-your-only-node",
                group);
  return *found;
}

// Returns the group that --group names. Without the option it returns the groups that a local node runs, or all groups
// for a node that runs elsewhere. A node that leaves also leaves the groups that it has stopped.
std::vector<std::string> groups_concerned(const MembershipRequest& options, const std::vector<LocalNode>& nodes,
                                          const AffectedNode& subject, Step step) {
  const auto is_concerned = [&](const std::string& id) {
    if (!options.group.empty()) return id == options.group;
    if (!subject.local) return true;
    return step == Step::leave ? find_group(subject.local->config, id) != nullptr
                               : runs_group(subject.local->config, id);
  };
  std::vector<std::string> ids;
  for (const LocalNode& node : nodes)
    for (const node::GroupFolder& group : node.config.groups)
      if (runs_group(node.config, group.id) && is_concerned(group.id) && std::ranges::count(ids, group.id) == 0)
        ids.push_back(group.id);
  return ids;
}

bool is_member_at(const GroupSeat& seat) { return member_ids(seat.members).contains(seat.id); }

Result<std::vector<GroupSeat>> seats_of(const MembershipRequest& options, const std::vector<LocalNode>& nodes,
                                        const AffectedNode& subject, Step step = Step::observe) {
  std::vector<GroupSeat> seats;
  for (const std::string& group : groups_concerned(options, nodes, subject, step)) {
    const auto url = TRY(url_of_another(nodes, subject, group));
    const auto id = TRY(id_in(subject, group));
    auto members = TRY(ask_members(url, group));
    seats.push_back({group, id, url, std::move(members)});
  }
  if (seats.empty()) return fail(Code::group_not_found, "the chain has no running group {}", options.group);
  if (!subject.local) drop_private_groups(seats);
  return seats;
}

Result<void> check_keeps_quorum(const MembershipRequest& options, const GroupSeat& seat, const Sealers& next) {
  if (next == seat.members.sealers || options.accepted.has(Risk::outage)) return {};
  return check_quorum(seat.group, next, seat.members);
}

// Waits until the node reaches the head from the previous poll. Times out only if it makes no progress.
Result<void> wait_until_synced(const node::NodeConfig& config, const GroupSeat& seat, const std::string& name) {
  BlockNumber reached = -1, head = std::numeric_limits<BlockNumber>::max();
  for (auto deadline = Clock::now() + kNoProgressFor; Clock::now() < deadline;
       std::this_thread::sleep_for(kSyncPollInterval)) {
    const auto others = ask_status(seat.url, seat.group);
    const auto own = ask_own_status(config, native_url(config).value_or(""), seat.group);
    if (!own && sdk::is_access_error(own.error())) return pass(own);
    if (!own || !others) continue;
    if (own->block_number >= std::min(head, others->block_number) && own->peers > 0) return {};
    head = others->block_number;
    if (own->block_number > reached) deadline = Clock::now() + kNoProgressFor;
    reached = std::max(reached, own->block_number);
  }
  return fail(Code::timeout, "{} is stuck at block {} of group {}; run `hanse doctor` on its directory", name, reached,
              seat.group);
}

std::optional<Address> governor_account_of(const LocalNode& node, const std::string& group) {
  const node::GroupFolder* folder = find_group(node.config, group);
  if (folder == nullptr) return std::nullopt;
  const auto key = load_key_file(governance_key_file(*folder));
  return key ? std::optional(address_of(key->suite, key->public_key)) : std::nullopt;
}

// Returns the governor that has no other member node in the chain or organisation directory of `leaving`. The last
// governor stays, and so does one whose committee cannot make two changes in one proposal.
Result<std::optional<Address>> find_departing_governor(const LocalNode& leaving, const GroupSeat& seat) {
  const auto account = governor_account_of(leaving, seat.group);
  if (!account) return std::nullopt;
  const auto group = TRY(client::connect_native(seat.url, seat.group));
  if (!TRY(is_governed(*group))) return std::nullopt;
  const auto committee = TRY(ask_committee(*group));
  if (committee.rules == 0 || committee.governors.size() == 1 || governor_of(committee, *account) == nullptr)
    return std::nullopt;
  std::error_code ignored;
  const auto neighbours = TRY(load_nodes(journal_directory(std::filesystem::canonical(leaving.folder, ignored))));
  for (const LocalNode& other : neighbours) {
    if (governor_account_of(other, seat.group) != account) continue;
    const NodeId id = TRY(id_in({other.name, other, {}}, seat.group));
    if (id != seat.id && member_ids(seat.members).contains(id)) return std::nullopt;
  }
  return account;
}

Result<MembershipResult> apply_step(const MembershipRequest& options, const std::vector<LocalNode>& nodes,
                                    const AffectedNode& subject, Step step) {
  const auto seats = TRY(seats_of(options, nodes, subject, step));
  for (const GroupSeat& seat : seats) {  // check all groups before changing any
    TRY(check_keeps_quorum(options, seat, sealers_after(seat, step, options.weight)));
    if (step == Step::leave && !options.accepted.has(Risk::data_loss))
      TRY(check_history_kept(seat.url, seat.group, seat.members, {seat.id}));
  }
  MembershipResult result{.node = subject.name, .step = step};
  for (const GroupSeat& seat : seats) {
    if (step == Step::leave && subject.local && !is_member_at(seat)) {  // an interrupted run removed it
      result.groups.push_back({seat, seat.members.sealers, std::nullopt});
      continue;
    }
    if (step == Step::seal && subject.local && !options.accepted.has(Risk::outage))
      TRY(wait_until_synced(subject.local->config, seat, subject.name));
    MemberOrder order{seat.url, seat.group, seat.id, step, options.weight, options.accepted};
    if (step == Step::leave && subject.local && !options.keeps_governor)
      order.governor = TRY(find_departing_governor(*subject.local, seat));
    const auto proposal = TRY(change_member(order, {options.from, options.accounts, nodes}));
    result.groups.push_back({seat, sealers_after(seat, step, options.weight), proposal, order.governor});
  }
  return result;
}

// Returns the directory of the node that an interrupted `node add` created, or nothing.
std::optional<std::string> half_added_node(const MembershipRequest& options, const node::ChangeJournal& journal) {
  const std::vector<std::string> state = journal.pending().value_or(node::JournalRecord()).state;
  for (const std::string& folder : chain_nodes(options.folder).value_or(std::vector<std::string>()))
    if (state == std::vector{folder_name(folder)}) return folder;
  return std::nullopt;
}

Result<std::string> create_node(const MembershipRequest& options, node::ChangeJournal& journal) {
  const auto next = TRY(next_node_folder(options.folder));
  TRY(journal.commit("node add", {folder_name(next)}));
  const auto joining = options.by_snapshot ? node::Joining::snapshot : node::Joining::replay;
  auto folder = write_new_node(options.folder, options.site, joining, options.group, options.secures_remote_clients,
                               options.tikv_tls);
  if (!folder) journal.finish();
  else TRY(sync_path(options.folder));
  return folder;
}

// A resumed command must not demote a node that seals already.
Result<MembershipResult> admit_node(const MembershipRequest& options, const std::vector<LocalNode>& nodes,
                                    const AffectedNode& subject) {
  const auto seats = TRY(seats_of(options, nodes, subject));
  const auto seals = [](const GroupSeat& seat) {
    return std::ranges::count(seat.members.sealers, seat.id, &Sealer::node) > 0;
  };
  if (std::ranges::none_of(seats, seals)) return apply_step(options, nodes, subject, Step::observe);
  MembershipResult result{.node = subject.name, .step = Step::seal};
  for (const GroupSeat& seat : seats)
    if (seals(seat)) result.groups.push_back({seat, seat.members.sealers, std::nullopt});
  return result;
}

// A node that a group has admitted keeps its keys, and the command can be resumed.
void discard_unless_admitted(const MembershipRequest& options, const std::vector<LocalNode>& nodes,
                             const LocalNode& added, node::ChangeJournal& journal) {
  for (const GroupSeat& seat : seats_of(options, nodes, {added.name, added, {}}).value_or(std::vector<GroupSeat>()))
    if (std::ranges::count(seat.members.observers, seat.id) > 0) return;
  std::error_code ignored;
  std::filesystem::rename(added.folder, added.folder + ".unfinished", ignored);
  std::filesystem::remove_all(added.folder + ".unfinished", ignored);
  journal.finish();
}

void note_secured_ports(const rpc::RpcConfig& model, const LocalNode& added, const Notify& notify) {
  const rpc::RpcConfig& own = added.config.rpc;
  if (model.access_policy_file.empty() && !own.access_policy_file.empty())
    notify(fmt::format("{} listens on {}, so its clients need a credential: hanse client add {} NAME --role app",
                       added.name, own.listen_host, added.folder));
  if (model.web3_cert_file.empty() && !own.web3_cert_file.empty())
    notify(fmt::format("the Web3 port of {} requires TLS; `hanse certificate show {}` lists its host names", added.name,
                       added.folder));
}

// The node is added to its groups before it starts, so that its peers accept it immediately.
Result<MembershipResult> add_or_resume_node(const MembershipRequest& options, node::ChangeJournal& journal,
                                            const Notify& notify) {
  auto nodes = TRY(load_nodes(options.folder));
  const auto resumed = half_added_node(options, journal);
  if (resumed) notify("resuming the interrupted `node add` of " + *resumed);
  const auto folder = TRY(resumed ? Result<std::string>(*resumed) : create_node(options, journal));
  auto node = TRY(load_node(folder));
  std::erase_if(nodes, [&](const LocalNode& one) { return one.name == node.name; });
  if (!nodes.empty()) note_secured_ports(nodes.front().config.rpc, node, notify);
  AffectedNode subject{node.name, node, {}};
  auto changed = admit_node(options, nodes, subject);
  if (!changed) {
    if (!resumed && changed.error().code != Code::timeout) discard_unless_admitted(options, nodes, node, journal);
    return pass(changed);
  }
  if (!changed->is_decided()) {
    changed->unstarted_folder = folder;
    return changed;
  }
  Processes processes = processes_of_site(folder);
  TRY(start_all(processes));
  subject.local = node;
  const auto seats = TRY(seats_of(options, nodes, subject));
  for (const GroupSeat& seat : seats) TRY(wait_until_synced(node.config, seat, subject.name));
  if (!options.seals) return changed;
  return apply_step(options, nodes, subject, Step::seal);
}

}  // namespace

bool MembershipResult::is_decided() const {
  return std::ranges::none_of(groups, [](const Group& group) { return group.proposal.has_value(); });
}

void drop_private_groups(std::vector<GroupSeat>& seats) {
  const bool is_newcomer = std::ranges::none_of(seats, is_member_at);
  const std::set<NodeId> everyone = member_ids(seats.front().members);
  std::erase_if(seats, [&](const GroupSeat& seat) {
    return is_newcomer ? member_ids(seat.members) != everyone : !is_member_at(seat);
  });
}

Sealers sealers_after(const GroupSeat& seat, Step step, Weight weight) {
  Sealers next = seat.members.sealers;
  std::erase_if(next, [&](const Sealer& sealer) { return sealer.node == seat.id; });
  if (step == Step::seal) next.push_back({seat.id, weight});
  return next;
}

Result<MembershipResult> change_membership(const MembershipRequest& options, Step step) {
  const auto nodes = TRY(load_nodes(options.folder));
  const auto subject = TRY(find_subject(nodes, options.node));
  const bool stops_node = step == Step::leave && subject.local && options.group.empty();
  if (stops_node && !options.accepted.has(Risk::outage))
    TRY(check_channel_quorums_after_stop(active_member(*subject.local)));
  auto changed = TRY(apply_step(options, nodes, subject, step));
  if (!changed.is_decided() || !stops_node) return changed;
  changed.has_remote_standby = has_remote_member(subject.local->config);
  // A removed node would serve stale blocks, so it is stopped. Its services keep running if other nodes use them.
  Processes leaving = processes_of_site(subject.local->folder);
  const bool shares_site = std::ranges::count(leaving, Role::node, &LocalProcess::role) > 1;
  if (shares_site) {
    leaving.resize(1);
    std::ranges::move(standbys_in(subject.local->folder), std::back_inserter(leaving));
  }
  TRY(stop_all(leaving));
  if (!shares_site) TRY(stop_dialling(options.folder, subject.local->config));
  return changed;
}

Result<MembershipResult> add_chain_node(const MembershipRequest& options, const Notify& notify) {
  auto journal = TRY(node::ChangeJournal::open(options.folder, "node-add"));
  auto result = add_or_resume_node(options, journal, notify);
  if (result) journal.finish();
  return result;
}

}  // namespace hanse::admin
