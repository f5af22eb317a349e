// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Applies random histories to a model of two banks. After each `apply` that would exit with status 0, it tries what
// that status promises (facts.hpp). HANSE_HISTORIES sets the number of seeds.
#include <fmt/ranges.h>

#include <bit>
#include <cstdlib>

#include "apps/deploy/plan/test_consortium.hpp"
#include "apps/deploy/run/report_json.hpp"
#include "base/parse_int.hpp"
#include "base/prng.hpp"

namespace hanse::deploy {
namespace {

constexpr int kEventsPerHistory = 8;

class History {
 public:
  explicit History(std::uint64_t seed) : prng_(seed) {}

  void run() {
    start();
    for (int i = 0; i < kEventsPerHistory && !testing::Test::HasFailure(); ++i) {
      TestBank& bank = has_expelled_ || prng_.chance(1, 2) ? a_ : b_;
      const TestBank::Sections before = bank.sections;
      change(bank);
      if (apply(bank)) continue;
      // The operators react to a failure, but not always.
      if (prng_.chance(1, 4)) continue;
      undo_deletions(bank, before);
      exchange_requests();
    }
  }

  std::vector<std::string> log;
  int success_count = 0, failure_count = 0;

 private:
  void start() {
    const bool is_invited = prng_.chance(1, 3);
    for (TestBank* bank : {&a_, &b_}) {
      bank->sections["deployment"]["release"] = prng_.chance(1, 2) ? "old.tar.gz" : "new.tar.gz";
      replace_api_key(*bank);
      for (auto count = prng_.between(2, 3); count > 0; --count) add_node(*bank);
      if (!is_invited) bank->sections["chain"]["founders"] = "bank-a, bank-b";
    }
    if (is_invited) b_.sections["chain"]["invitation"] = "reply";
    apply(a_);
    apply(b_);
    if (is_invited) {
      b_.send_request_to(a_);
      a_.sections["organisation bank-b"]["role"] = "sealer";
      apply(a_);
      b_.local.invitation = admin::read_invitation(a_.local.shared_files.at("bank-b.invitation"), "reply").value();
      apply(b_);
    }
    exchange_requests();
    EXPECT_TRUE(apply(a_) && apply(b_)) << json_of(a_.last_plan) << json_of(b_.last_plan);
  }

  // An invited bank's file does not name the other bank, so it does not read that bank's requests.
  void exchange_requests() {
    log.emplace_back("exchange the request files");
    if (!b_.local.invitation) a_.send_request_to(b_);
    b_.send_request_to(a_);
    apply(a_);
    if (!has_expelled_) apply(b_);
  }

  bool apply(TestBank& bank, Goal goal = Goal::apply) {
    bank.save();
    const bool is_done = bank.run_command(goal);
    const Plan& left = bank.last_plan;
    log.push_back(fmt::format("  {} {}", bank.deployment.organisation, is_done ? "succeeds" : json_of(left)));
    ++(is_done ? success_count : failure_count);
    check_releases(bank);
    if (!is_done || goal != Goal::apply) return is_done;
    check_members(bank);
    stop_each_sealer(bank);
    use_retired_certificates(bank);
    use_revoked_api_keys(bank);
    return true;
  }

  void change(TestBank& bank) {
    using Change = void (History::*)(TestBank&);
    static constexpr std::pair<const char*, Change> kChanges[] = {
        {"add a node", &History::add_node},
        {"both banks add a node", &History::add_nodes_at_both},
        {"remove a node", &History::remove_node},
        {"replace a host", &History::replace_host},
        {"delete a node and its host", &History::delete_node},
        {"add or delete a standby", &History::toggle_standby},
        {"add or move a gateway", &History::move_gateway},
        {"replace the API key", &History::replace_api_key},
        {"upgrade and enable a feature", &History::upgrade},
        {"roll back", &History::roll_back},
        {"a sealer of the other bank fails", &History::fail_other_sealer},
        {"wipe a host", &History::wipe_host},
        {"expel bank B", &History::expel}};
    const auto& [name, function] = kChanges[prng_.below(std::size(kChanges))];
    log.push_back(fmt::format("{}: {}", bank.deployment.organisation, name));
    (this->*function)(bank);
  }

  std::string new_name(const char* kind) { return fmt::format("{}{}", kind, ++name_count_); }

  // Returns the name of a random node whose role is not `removed`, unless that is allowed.
  std::string pick_node(const TestBank& bank, bool may_be_removed = false) {
    std::vector<std::string> names;
    for (const auto& [header, keys] : bank.sections)
      if (header.starts_with("node ") && (may_be_removed || keys.at("role") != "removed"))
        names.push_back(header.substr(5));
    return names.at(prng_.below(names.size()));
  }

  static bool has_spare_sealer(const TestBank& bank) {
    return std::ranges::count_if(bank.sections, [](const auto& section) {
             return section.first.starts_with("node ") && section.second.at("role") == "sealer";
           }) > 1;
  }

  // Returns the header of the node's section of this kind, or an empty string.
  static std::string find_service(const TestBank& bank, const std::string& kind, const std::string& node) {
    for (const auto& [header, keys] : bank.sections)
      if (header.starts_with(kind) && keys.at("node") == node) return header;
    return "";
  }

  static void delete_section(TestBank& bank, const std::string& header, bool with_host) {
    if (header.empty()) return;
    if (with_host) bank.sections.erase("host " + bank.sections.at(header).at("host"));
    bank.sections.erase(header);
  }

  void add_node(TestBank& bank) {
    const std::string name = new_name("node"), host = bank.add_host();
    const bool observes = has_spare_sealer(bank) && prng_.chance(1, 4);
    bank.sections["node " + name] = {{"host", host}, {"role", observes ? "observer" : "sealer"}};
    if (prng_.chance(1, 2)) bank.sections["node " + name]["web3_hosts"] = host;
  }

  void add_nodes_at_both(TestBank& bank) {
    add_node(bank);
    if (has_expelled_) return;
    TestBank& other = &bank == &a_ ? b_ : a_;
    add_node(other);
    apply(bank);
    apply(other);
  }

  void remove_node(TestBank& bank) {
    if (!has_spare_sealer(bank)) return;
    auto& keys = bank.sections["node " + pick_node(bank)];
    keys["role"] = "removed";
    if (prng_.chance(1, 2)) bank.lost_hosts.insert(keys.at("host"));
  }

  void replace_host(TestBank& bank) {
    remove_node(bank);
    add_node(bank);
  }

  void delete_node(TestBank& bank) {
    if (!has_spare_sealer(bank)) return;
    const std::string node = pick_node(bank, true);
    for (const std::string& header : {find_service(bank, "standby", node), find_service(bank, "gateway", node)})
      delete_section(bank, header, true);
    delete_section(bank, "node " + node, true);
  }

  // Follows the advice for a node that was deleted too early.
  static void undo_deletions(TestBank& bank, const TestBank::Sections& before) {
    for (const auto& [header, keys] : before) {
      const bool is_missing = bank.sections.insert({header, keys}).second;
      if (is_missing && header.starts_with("node ")) bank.sections[header]["role"] = "removed";
      if (is_missing && (header.starts_with("standby ") || header.starts_with("gateway "))) bank.sections.erase(header);
    }
  }

  void move_gateway(TestBank& bank) { place_gateway(bank, pick_node(bank)); }

  void place_gateway(TestBank& bank, const std::string& node) {
    std::string header = find_service(bank, "gateway", node);
    delete_section(bank, header, prng_.chance(1, 2));
    if (header.empty()) header = "gateway " + new_name("gateway");
    const std::string host = bank.add_host();
    bank.sections[header] = {{"host", host}, {"node", node}};
  }

  void toggle_standby(TestBank& bank) {
    const std::string node = pick_node(bank);
    if (find_service(bank, "standby", node).empty()) {
      if (find_service(bank, "gateway", node).empty()) place_gateway(bank, node);
      const std::string host = bank.add_host();
      bank.sections["standby " + new_name("standby")] = {
          {"host", host}, {"node", node}, {"etcd", "etcd:2379"}, {"etcd_ca", ""}};
      if (!apply(bank) || prng_.chance(1, 2)) return;
    }
    delete_section(bank, find_service(bank, "standby", node), prng_.chance(1, 3));
  }

  void replace_api_key(TestBank& bank) {
    bank.policy = fmt::format("[role app]\nclasses = read\n[client payments]\nrole = app\nkeys = sha256:{:08}{}\n",
                              ++name_count_, std::string(56, 'a'));
  }

  void upgrade(TestBank&) {
    bool is_everywhere = true;
    for (TestBank* bank : {&a_, &b_}) {
      if (bank == &b_ && has_expelled_) continue;
      bank->sections["deployment"]["release"] = "new.tar.gz";
      apply(*bank, Goal::upgrade);
      bank->for_each_running([&](const std::string&, const std::string&, const ProcessState& process) {
        is_everywhere = is_everywhere && !TestBank::runs_old_release(process);
      });
    }
    if (is_everywhere && prng_.chance(2, 3)) consortium_.features.insert("payment_ids");
    if (prng_.chance(1, 2)) roll_back(a_);
  }

  // The downgrade is for the nodes that have no previous release.
  void roll_back(TestBank& bank) {
    apply(bank, Goal::rollback);
    const std::string release = std::exchange(bank.sections["deployment"]["release"], "old.tar.gz");
    bank.options.accepted = {Risk::version};
    if (!apply(bank, Goal::upgrade)) bank.sections["deployment"]["release"] = release;
    bank.options.accepted = {};
  }

  void fail_other_sealer(TestBank& bank) {
    if (has_expelled_) return;
    TestBank& other = &bank == &a_ ? b_ : a_;
    other.state(pick_node(other)).is_running = false;
  }

  // Like `hanse deploy rebuild`, it gives the empty host the key that the directory has saved, and applies.
  void wipe_host(TestBank& bank) {
    if (!apply(bank)) return;
    const std::string node = pick_node(bank);
    bank.hosts.at(bank.sections.at("node " + node).at("host")) = {};
    EXPECT_FALSE(apply(bank));
    bank.state(node).groups["group0"].node_id = bank.local.sealed_keys[node]["group0"];
    EXPECT_EQ(bank.id(node), requested_id(bank.requests.at(node).request, "group0"));
  }

  void expel(TestBank& bank) {
    if (&bank != &a_ || !prng_.chance(1, 2)) return;
    a_.sections["organisation bank-b"]["role"] = "removed";
    has_expelled_ = true;
  }

  bool is_member(const std::string& id) const {
    return consortium_.group.sealers.contains(id) || consortium_.group.observers.contains(id);
  }

  void check_releases(TestBank& bank) const {
    bank.for_each_running([&](const std::string&, const std::string& name, const ProcessState& process) {
      EXPECT_TRUE(consortium_.features.empty() || !TestBank::runs_old_release(process)) << name << " cannot follow";
    });
  }

  void check_members(const TestBank& bank) const {
    for (const auto& [node, stored] : bank.requests) {
      const std::string id = requested_id(stored.request, "group0");
      const auto section = bank.sections.find("node " + node);
      const std::string role = section == bank.sections.end() ? "removed" : section->second.at("role");
      EXPECT_EQ(consortium_.group.sealers.contains(id) ? "sealer"
                : is_member(id)                        ? "observer"
                                                       : "removed",
                role)
          << node;
    }
    for (const auto& [node, stored] : b_.requests)
      EXPECT_FALSE(has_expelled_ && is_member(requested_id(stored.request, "group0"))) << node << " was expelled";
  }

  // A quorum of the others must be connected to each other. A bank cannot see the connections inside the other bank.
  void stop_each_sealer(const TestBank& bank) const {
    const std::size_t count = consortium_.group.sealers.size();
    if (count < 4) return;
    std::vector<TestEndpoint> up = consortium_.endpoints();
    std::erase_if(up, [&](const TestEndpoint& one) { return !consortium_.group.sealers.contains(one.id); });
    std::vector<unsigned> neighbours(up.size());
    for (std::size_t i = 0; i < up.size(); ++i)
      for (std::size_t k = 0; k < up.size(); ++k)
        if ((up[i].bank != &bank && up[k].bank != &bank) || TestConsortium::are_connected(up[i], up[k]))
          neighbours[i] |= 1u << k;
    unsigned indispensable = ~0u;
    for (unsigned chosen = 0; chosen < 1u << up.size(); ++chosen) {
      bool is_quorum = static_cast<Weight>(std::popcount(chosen)) >= quorum_weight(ConsensusKind::pbft, count);
      for (std::size_t i = 0; i < up.size(); ++i)
        is_quorum = is_quorum && ((chosen >> i & 1) == 0 || (neighbours[i] & chosen) == chosen);
      if (is_quorum) indispensable &= chosen;
    }
    EXPECT_EQ(indispensable, 0u) << "the group stalls without one of these sealers";
  }

  static void use_retired_certificates(TestBank& bank) {
    for (const TestBank::Issued& one : bank.issued) {
      const Process* holder = bank.deployment.find_process(one.process);
      const bool is_listed = holder != nullptr && holder->host == one.host &&
                             bank.deployment.find_process(holder->node)->role != Role::removed;
      const bool is_current = is_listed && std::ranges::any_of(holder->certificates, [&](const CertificateSpec& spec) {
                                return bank.state(one.process).files.at(spec.file) == one.text;
                              });
      for (const Process& node : bank.deployment.processes) {
        const bool is_site = one.authority != kOrganisationCa;
        if (node.kind != Kind::node || node.role == Role::removed) continue;
        Files files = bank.state(node.name).files;
        if (is_site && (one.authority != kSiteAuthorities + node.name || !files.contains(kSiteCaFile))) continue;
        if (is_site && one.process == node.name && !is_current) continue;  // The model cannot certify a key twice.
        EXPECT_NE(is_revoked(one.certificate, files[is_site ? kSiteRevocationFile : kRevocationFile]), is_current)
            << one.certificate.name << " of " << one.process << " on " << one.host << ", at " << node.name;
      }
    }
  }

  void use_revoked_api_keys(const TestBank& bank) const {
    for (const TestEndpoint& one : consortium_.endpoints())
      if (one.bank == &bank && is_member(one.id)) {
        EXPECT_EQ(one.state->files.at(kPolicyFile), bank.policy) << one.certificate.name;
      }
  }

  Prng prng_;
  TestConsortium consortium_;
  TestBank a_{"bank-a", consortium_}, b_{"bank-b", consortium_};
  int name_count_ = 0;
  bool has_expelled_ = false;
};

TEST(DeploymentHistories, KeepWhatEachSuccessPromises) {
  const char* wanted = std::getenv("HANSE_HISTORIES");
  const int count = parse_int<int>(wanted != nullptr ? wanted : "").value_or(2);
  int success_count = 0, failure_count = 0;
  for (int seed = 0; seed < count; ++seed) {
    History history(static_cast<std::uint64_t>(seed));
    history.run();
    ASSERT_FALSE(HasFailure()) << fmt::format("seed {}:\n{}", seed, fmt::join(history.log, "\n"));
    success_count += history.success_count;
    failure_count += history.failure_count;
  }
  EXPECT_GT(success_count, 4 * count) << "too few commands succeed to check anything";
  EXPECT_GT(failure_count, 2 * count);
}

}  // namespace
}  // namespace hanse::deploy
