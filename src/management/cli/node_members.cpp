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
#include "management/cli/account_store.hpp"
#include "management/cli/chain_files.hpp"
#include "management/cli/chain_options.hpp"
#include "management/cli/command.hpp"
#include "management/cli/local_node.hpp"
#include "management/cli/member_change.hpp"
#include "management/cli/member_order.hpp"
#include "management/cli/new_node.hpp"
#include "management/cli/node_client.hpp"
#include "management/cli/process_control.hpp"
#include "node/folder/group_status.hpp"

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
    auto url = node.pid != 0 && runs_group(node.config, group) ? native_url(node.config) : std::nullopt;
    if (!url) continue;
    found = std::move(url);
    if (!subject.local || site_of(subject.local->folder) != site_of(node.folder)) break;
  }
  if (!found) return fail(Code::unreachable, "no node of this chain runs here; start it with `hanse chain start`");
  return *found;
}

// The one that is named, or all that the subject runs; for a node elsewhere, all that the first node runs.
std::vector<std::string> groups_concerned(const Options& options, const std::vector<LocalNode>& nodes,
                                          const Subject& subject) {
  if (std::ranges::any_of(nodes, [&](const LocalNode& node) { return runs_group(node.config, options.group); }))
    return {options.group};
  std::vector<std::string> ids;
  for (const node::GroupFolder& group : (subject.local ? *subject.local : nodes.front()).config.groups)
    if (options.group.empty() && group.status == node::GroupStatus::running) ids.push_back(group.id);
  return ids;
}

Result<std::vector<Place>> places_of(const Options& options, const std::vector<LocalNode>& nodes, const Subject& subject) {
  std::vector<Place> places;
  for (const std::string& group : groups_concerned(options, nodes, subject)) {
    const auto url = url_of_another(nodes, subject, group);
    if (!url) return pass(url);
    const auto id = id_in(subject, group);
    if (!id) return pass(id);
    auto members = ask_members(*url, group);
    if (!members) return pass(members);
    places.push_back({group, *id, *url, std::move(*members)});
  }
  if (places.empty()) return fail(Code::group_not_found, "the chain has no group {} that runs", options.group);
  return places;
}

Sealers sealers_after(const Place& place, Step step, Weight weight) {
  Sealers next = place.members.sealers;
  std::erase_if(next, [&](const Sealer& sealer) { return sealer.node == place.id; });
  if (step == Step::seal) next.push_back({place.id, weight});
  return next;
}

Result<void> check_goes_on(const Options& options, const Place& place, const Sealers& next) {
  const auto why = next == place.members.sealers || options.force
                       ? std::nullopt
                       : standstill(next, place.members.answering, place.members.voting);
  if (!why) return {};
  return fail(Code::refused, "group {} would stand still: {}. Nothing was changed; --force does it nevertheless", place.group, *why);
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
  const auto places = places_of(options, nodes, subject);
  if (!places) return pass(places);
  for (const Place& place : *places)             // all of them before the first is changed
    if (const auto good = check_goes_on(options, place, sealers_after(place, step, options.weight)); !good) return pass(good);
  Report report(subject, name_of(step));
  for (const Place& place : *places) {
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
  auto changed = change(options, *nodes, *subject, step);
  if (!changed) return pass(changed);
  if (!changed->is_decided || step != Step::leave || !subject->local || !options.group.empty()) return changed->answer;
  // Clients would read old blocks from it. Its services stay if other nodes stand behind them.
  Processes leaving = processes_of_site(subject->local->folder);
  if (std::ranges::count(leaving, Role::node, &LocalProcess::role) > 1)
    leaving.resize(1), std::ranges::move(standbys_in(subject->local->folder), std::back_inserter(leaving));
  const auto stopped = stop_all(leaving);
  return stopped ? Result<Answer>(changed->answer) : pass(stopped);
}

// Registered before it starts, so that the others let it in at once.
Result<Answer> add_node(const Options& options) {
  auto nodes = load_nodes(options.folder);
  if (!nodes) return pass(nodes);
  const auto folder = write_new_node(options.folder, options.site,
                                     options.by_snapshot ? node::Joining::snapshot : node::Joining::replay);
  if (!folder) return pass(folder);
  auto node = load_node(*folder);
  if (!node) return pass(node);
  Subject subject{node->name, *node, {}};
  auto changed = change(options, *nodes, subject, Step::observe);
  if (!changed) {
    std::error_code ignored;
    std::filesystem::remove_all(*folder, ignored);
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
    app.add_flag("--force", options->force, "also where the group would stand still");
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
