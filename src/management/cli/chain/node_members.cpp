// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who belongs to a chain: a node comes in as an observer, fetches the blocks, seals, observes again, leaves. Each step
// is a transaction of the group, or a proposal of its committee, sent through a node that stays.
#include <CLI/CLI.hpp>
#include <chrono>
#include <filesystem>
#include <thread>

#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "management/admin/client/account_store.hpp"
#include "management/admin/chain/chain_files.hpp"
#include "management/cli/chain/chain_options.hpp"
#include "management/admin/pki/change_journal.hpp"
#include "management/cli/command.hpp"
#include "management/admin/chain/local_node.hpp"
#include "management/admin/governance/member_change.hpp"
#include "management/admin/governance/member_order.hpp"
#include "management/admin/chain/new_node.hpp"
#include "management/admin/client/node_client.hpp"
#include "management/admin/site/node_pair.hpp"
#include "management/admin/process/process_control.hpp"
#include "management/admin/governance/quorum_check.hpp"
#include "node/folder/group_status.hpp"
#include "node/folder/open_store.hpp"
#include "os/files.hpp"

namespace hanse::cli {
namespace {

using Clock = std::chrono::steady_clock;

constexpr auto kLookEvery = std::chrono::milliseconds(100);
constexpr auto kNoProgressFor = std::chrono::seconds(60);

struct Options {
  std::string folder, node, group, from;
  std::string accounts = default_account_folder();
  Weight weight = 1;
  bool seals = false, force = false, by_snapshot = false;
  SitePlan site;
};

// One group of the chain, and the node that is spoken of, as a member of it.
struct Place {
  std::string group;
  NodeId id;
  std::string url;            // of a node that runs, if possible another one
  GroupMembers members;
};

struct Subject {
  std::string name;                   // for a person
  std::optional<LocalNode> local;     // none: it runs elsewhere
  NodeId id;                          // of one that runs elsewhere
};

Result<Subject> find_subject(const std::vector<LocalNode>& nodes, const std::string& name) {
  for (const LocalNode& node : nodes)
    if (name == node.name || name == std::to_string(index_of(node.folder))) return Subject{node.name, node, {}};
  const auto id = fixed_from_hex<NodeId::kSize>(name);
  if (!id) return fail(Code::not_found, "\"{}\" is neither a node of this chain's folder, as node4, nor the {} digits of a node id", name, 2 * NodeId::kSize);
  return Subject{name.substr(0, 16), std::nullopt, *id};
}

Result<NodeId> id_in(const Subject& subject, const std::string& group) {
  if (!subject.local) return subject.id;
  for (const node::GroupFolder& each : subject.local->config.groups) {
    if (each.id != group) continue;
    const auto key = load_key_file(each.key_file);
    return key ? Result<NodeId>(key->public_key) : pass(key);
  }
  return fail(Code::not_found, "{} has no part in group {}", subject.name, group);
}

Result<std::string> url_of_another(const std::vector<LocalNode>& nodes, const Subject& subject,
                                   const std::string& group) {
  std::optional<std::string> found;
  for (const LocalNode& node : nodes) {
    auto url = runs_group(node.config, group) && is_node_running(node) ? native_url(node.config) : std::nullopt;
    if (!url) continue;
    found = std::move(url);
    if (!subject.local || site_of(subject.local->folder) != site_of(node.folder)) break;
  }
  if (!found)
    return fail(Code::unreachable, "no node of this chain runs group {} here; start it with `hanse chain start`",
                group);
  return *found;
}

// Returns the group that --group names. Without the option it returns the groups that a local node runs, or all groups
// for a node that runs elsewhere. A node that leaves also leaves the groups that it has stopped.
std::vector<std::string> groups_concerned(const Options& options, const std::vector<LocalNode>& nodes,
                                          const Subject& subject, Step step) {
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

bool is_member_at(const Place& place) { return member_ids(place.members).contains(place.id); }

// Another organisation's node must not be admitted to a private group by accident. A member is changed in its own
// groups only, and a newcomer in the first group and in those with the same members.
void drop_private_groups(std::vector<Place>& places) {
  const bool is_newcomer = std::ranges::none_of(places, is_member_at);
  const std::set<NodeId> everyone = member_ids(places.front().members);
  std::erase_if(places, [&](const Place& place) {
    return is_newcomer ? member_ids(place.members) != everyone : !is_member_at(place);
  });
}

Result<std::vector<Place>> places_of(const Options& options, const std::vector<LocalNode>& nodes,
                                     const Subject& subject, Step step = Step::observe) {
  std::vector<Place> places;
  for (const std::string& group : groups_concerned(options, nodes, subject, step)) {
    const auto url = url_of_another(nodes, subject, group);
    if (!url) return pass(url);
    const auto id = id_in(subject, group);
    if (!id) return pass(id);
    auto members = ask_members(*url, group);
    if (!members) return pass(members);
    places.push_back({group, *id, *url, std::move(*members)});
  }
  if (places.empty()) return fail(Code::group_not_found, "the chain has no group {} that runs", options.group);
  if (!subject.local) drop_private_groups(places);
  return places;
}

Sealers sealers_after(const Place& place, Step step, Weight weight) {
  Sealers next = place.members.sealers;
  std::erase_if(next, [&](const Sealer& sealer) { return sealer.node == place.id; });
  if (step == Step::seal) next.push_back({place.id, weight});
  return next;
}

Result<void> check_goes_on(const Options& options, const Place& place, const Sealers& next) {
  if (next == place.members.sealers || options.force) return {};
  return check_quorum(place.group, next, place.members);
}

// Until it has the block that the others had a moment ago, as long as it comes nearer.
Result<void> wait_in_step(const node::NodeConfig& config, const Place& place, const std::string& name) {
  BlockNumber reached = -1, head = std::numeric_limits<BlockNumber>::max();
  for (auto deadline = Clock::now() + kNoProgressFor; Clock::now() < deadline; std::this_thread::sleep_for(kLookEvery)) {
    const auto others = ask_status(place.url, place.group);
    const auto own = ask_own_status(config, native_url(config).value_or(""), place.group);
    if (!own || !others) continue;
    if (own->block_number >= std::min(head, others->block_number) && own->peers > 0) return {};
    head = others->block_number;
    if (own->block_number > reached) deadline = Clock::now() + kNoProgressFor;
    reached = std::max(reached, own->block_number);
  }
  return fail(Code::timeout, "{} stays at block {} of group {}; `hanse doctor` on its folder says why", name, reached,
              place.group);
}

struct Changed {
  Answer answer;
  bool is_decided = true;  // else governors have to vote first
};

class Report {
 public:
  Report(const Subject& subject, std::string_view became) : subject_(subject), became_(became) {
    json_.begin_object().key("node").text(subject.name).key("became").text(became).key("groups").begin_array();
  }
  void add(const Place& place, const Sealers& next, const std::optional<OpenProposal>& proposal) {
    const Sealers& before = place.members.sealers;
    const Voting& voting = place.members.voting;
    if (proposal) text_ += fmt::format("proposal {} is not decided yet: ", proposal->id);
    text_ +=
        fmt::format("{} {} in group {}: {}\n", subject_.name, became_, place.group, change_text(before, next, voting));
    if (proposal) text_ += fmt::format("  {}\n", proposal->votes);
    is_decided_ = is_decided_ && !proposal;
    json_.begin_object().key("id").text(place.group).key("node_id").text(to_hex(place.id));
    json_.key("sealers_before")
        .number(std::uint64_t{before.size()})
        .key("may_fail_before")
        .number(std::uint64_t{may_fail(before, voting)});
    json_.key("sealers")
        .number(std::uint64_t{next.size()})
        .key("may_fail")
        .number(std::uint64_t{may_fail(next, voting)});
    if (proposal) json_.key("proposal").number(proposal->id);
    json_.end_object();
  }
  // What governors elsewhere have to do, in a chain whose folder is `folder` here.
  Changed changed(const std::string& folder) {
    if (!is_decided_) text_ += fmt::format("Governors vote with `hanse proposal vote {} ID`.\n", folder);
    return {{text_, json_.end_array().end_object().take()}, is_decided_};
  }

 private:
  const Subject& subject_;
  std::string_view became_;
  std::string text_;
  JsonWriter json_;
  bool is_decided_ = true;
};

std::string_view name_of(Step step) {
  return step == Step::seal ? "seals" : step == Step::observe ? "observes" : "is removed";
}

Result<Changed> change(const Options& options, const std::vector<LocalNode>& nodes, const Subject& subject, Step step) {
  const auto places = places_of(options, nodes, subject, step);
  if (!places) return pass(places);
  for (const Place& place : *places)             // all of them before the first is changed
    if (const auto good = check_goes_on(options, place, sealers_after(place, step, options.weight)); !good) return pass(good);
  Report report(subject, name_of(step));
  for (const Place& place : *places) {
    if (step == Step::leave && subject.local && !is_member_at(place)) {  // an interrupted run removed it
      report.add(place, place.members.sealers, std::nullopt);
      continue;
    }
    if (step == Step::seal && subject.local && !options.force)
      if (const auto there = wait_in_step(subject.local->config, place, subject.name); !there) return pass(there);
    const MemberOrder order{place.url, place.group, place.id, step, options.weight};
    const auto proposal = change_member(order, {options.from, options.accounts, nodes});
    if (!proposal) return pass(proposal);
    report.add(place, sealers_after(place, step, options.weight), *proposal);
  }
  return report.changed(options.folder);
}

Result<Answer> change_named(const Options& options, Step step) {
  const auto nodes = load_nodes(options.folder);
  if (!nodes) return pass(nodes);
  const auto subject = find_subject(*nodes, options.node);
  if (!subject) return pass(subject);
  const bool stops_node = step == Step::leave && subject->local && options.group.empty();
  if (stops_node && !options.force)
    if (const auto safe = check_channel_quorums_after_stop(*subject->local); !safe) return pass(safe);
  auto changed = change(options, *nodes, *subject, step);
  if (!changed) return pass(changed);
  if (!changed->is_decided || !stops_node) return changed->answer;
  if (has_remote_member(subject->local->config))
    changed->answer.text += "The node's standby is on another machine. Stop it there with `hanse chain stop`.\n";
  // Clients would read old blocks from it. Its services stay if other nodes stand behind them.
  Processes leaving = processes_of_site(subject->local->folder);
  if (std::ranges::count(leaving, Role::node, &LocalProcess::role) > 1)
    leaving.resize(1), std::ranges::move(standbys_in(subject->local->folder), std::back_inserter(leaving));
  const auto stopped = stop_all(leaving);
  return stopped ? Result<Answer>(changed->answer) : pass(stopped);
}

// Returns the directory of the node that an interrupted `node add` created, or nothing.
std::optional<std::string> half_added_node(const Options& options, const ChangeJournal& journal) {
  const std::vector<std::string> state = journal.pending().value_or(JournalRecord()).state;
  for (const std::string& folder : chain_nodes(options.folder).value_or(std::vector<std::string>()))
    if (state == std::vector{folder_name(folder)}) return folder;
  return std::nullopt;
}

Result<std::string> create_node(const Options& options, ChangeJournal& journal) {
  auto folder = next_node_folder(options.folder);
  if (!folder) return folder;
  if (const auto begun = journal.commit("node add", {folder_name(*folder)}); !begun) return pass(begun);
  const auto joining = options.by_snapshot ? node::Joining::snapshot : node::Joining::replay;
  folder = write_new_node(options.folder, options.site, joining, options.group);
  if (!folder) journal.finish();
  else if (const auto synced = sync_path(options.folder); !synced) return pass(synced);
  return folder;
}

// A resumed command must not demote a node that seals already.
Result<Changed> admit_node(const Options& options, const std::vector<LocalNode>& nodes, const Subject& subject) {
  const auto places = places_of(options, nodes, subject);
  if (!places) return pass(places);
  const auto seals = [](const Place& place) {
    return std::ranges::count(place.members.sealers, place.id, &Sealer::node) > 0;
  };
  if (std::ranges::none_of(*places, seals)) return change(options, nodes, subject, Step::observe);
  Report report(subject, name_of(Step::seal));
  for (const Place& place : *places)
    if (seals(place)) report.add(place, place.members.sealers, std::nullopt);
  return report.changed(options.folder);
}

// A node that a group has admitted keeps its keys, and the command can be resumed.
void discard_unless_admitted(const Options& options, const std::vector<LocalNode>& nodes, const LocalNode& added,
                             ChangeJournal& journal) {
  for (const Place& place : places_of(options, nodes, {added.name, added, {}}).value_or(std::vector<Place>()))
    if (std::ranges::count(place.members.observers, place.id) > 0) return;
  std::error_code ignored;
  std::filesystem::rename(added.folder, added.folder + ".unfinished", ignored);
  std::filesystem::remove_all(added.folder + ".unfinished", ignored);
  journal.finish();
}

// Registered before it starts, so that the others let it in at once.
Result<Answer> add_or_resume_node(const Options& options, ChangeJournal& journal) {
  auto nodes = load_nodes(options.folder);
  if (!nodes) return pass(nodes);
  const auto resumed = half_added_node(options, journal);
  if (resumed) fmt::print(stderr, "resuming the interrupted `node add` of {}\n", *resumed);
  const auto folder = resumed ? Result<std::string>(*resumed) : create_node(options, journal);
  if (!folder) return pass(folder);
  auto node = load_node(*folder);
  if (!node) return pass(node);
  std::erase_if(*nodes, [&](const LocalNode& one) { return one.name == node->name; });
  Subject subject{node->name, *node, {}};
  auto changed = admit_node(options, *nodes, subject);
  if (!changed) {
    if (!resumed && changed.error().code != Code::timeout) discard_unless_admitted(options, *nodes, *node, journal);
    return pass(changed);
  }
  if (!changed->is_decided) {
    changed->answer.text += fmt::format("Its files are in {}; `hanse chain start {}` starts it once it may observe.\n",
                                        *folder, options.folder);
    return changed->answer;
  }
  Processes processes = processes_of_site(*folder);
  if (const auto started = start_all(processes); !started) return pass(started);
  subject.local = *node;
  const auto places = places_of(options, *nodes, subject);
  if (!places) return pass(places);
  for (const Place& place : *places)
    if (const auto there = wait_in_step(node->config, place, subject.name); !there) return pass(there);
  if (!options.seals) return changed->answer;
  const auto sealing = change(options, *nodes, subject, Step::seal);
  return sealing ? Result<Answer>(sealing->answer) : pass(sealing);
}

Result<Answer> add_node(const Options& options) {
  auto journal = ChangeJournal::open(options.folder, "node-add");
  if (!journal) return pass(journal);
  auto answer = add_or_resume_node(options, *journal);
  if (answer) journal->finish();
  return answer;
}

}  // namespace

void add_node_members(Commands& commands, CLI::App& node) {
  const auto add = [&](const std::string& verb, const std::string& description, const std::string& example,
                       Result<Answer> (*run)(const Options&)) -> std::pair<CLI::App&, std::shared_ptr<Options>> {
    auto options = std::make_shared<Options>();
    CLI::App& app = commands.add(node, verb, description, example, [options, run](Format) { return run(*options); });
    app.add_option("DIR", options->folder, "the chain's folder")->required();
    app.add_option("--group", options->group, "one group only; without it all groups of the chain");
    app.add_option(
        "--from", options->from,
        "who signs, as for `hanse contract send`; without it the governance keys in the chain's folder, or in a group "
        "without a committee a new account");
    app.add_option("--accounts", options->accounts, "the folder that keeps the accounts")->capture_default_str();
    return {app, std::move(options)};
  };
  const auto add_named = [&](const std::string& verb, const std::string& description, Result<Answer> (*run)(const Options&)) {
    auto [app, options] = add(verb, description, fmt::format("hanse node {} /tmp/chain node4", verb), run);
    app.add_option("NODE", options->node, "node4, or the id of a node that runs elsewhere")->required();
    app.add_flag("--force", options->force, kForceHelp);
    return std::pair<CLI::App&, std::shared_ptr<Options>>(app, options);
  };
  {
    auto [app, options] = add("add", "make one more node, let it observe the chain's groups, start it and wait until it has the blocks",
                              "hanse node add /tmp/chain --seal", add_node);
    app.add_flag("--seal", options->seals, "let it seal as soon as it has the blocks");
    app.add_flag("--snapshot", options->by_snapshot,
                 "let it take the state of a recent block instead of running all blocks");
    add_form_options(app, options->site, "that of the first node");
  }
  {
    auto [app, options] = add_named("promote", "let an observer seal", [](const Options& each) { return change_named(each, Step::seal); });
    app.add_option("--weight", options->weight, "of its vote")->check(CLI::Range(Weight{1}, kSealerWeightMax))->capture_default_str();
  }
  add_named("demote", "let a sealer observe", [](const Options& each) { return change_named(each, Step::observe); });
  add_named("remove", "take a node out of the chain and stop it; its folder stays",
            [](const Options& each) { return change_named(each, Step::leave); });
}

}  // namespace hanse::cli
