// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/steps/site_steps.hpp"

#include <gtest/gtest.h>

#include "apps/deploy/file/deployment_file.hpp"
#include "apps/deploy/plan/steps/certificate_steps.hpp"
#include "apps/deploy/plan/steps/process_steps.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509.hpp"

namespace hanse::deploy {
namespace {

using testing::IsSubstring;
using Texts = std::vector<std::string>;

std::string service_text(const std::string& header, const std::string& host, const std::string& node = "n1") {
  return fmt::format("[{}]\nhost = {}\nnode = {}\n", header, host, node);
}

// Four sealers n1 to n4 on the hosts h1 to h4. The hosts h5 and h6 are spare.
class SiteSteps : public testing::Test {
 protected:
  // Puts the hosts in the state that applying this file would leave.
  void deploy(const std::string& text) {
    for (const Step& step : plan(text).steps) {
      ProcessState& state = hosts_[step.host].state.processes[step.process];
      state = {.record = step.install.record, .files = step.install.files, .unit = step.install.unit};
      for (const CertificateSpec& spec : step.certificates) {
        state.files[spec.file] = certificate_;
        state.certified_keys.insert(spec.file);
      }
      for (const auto& [path, content] : state.files) state.record.digests[path] = content_digest(content);
      state.is_running = true;
      state.is_enabled = true;
      state.running_release = state.record.release;
      if (state.record.kind == "node") state.groups["group0"] = group_seen_by(step.process.back());
    }
    ASSERT_EQ(steps(text), Texts());
  }

  const Plan& plan(const std::string& text) {
    std::string file = "[deployment]\nrelease = r.tar.gz\n";
    for (int i = 1; i <= 6; ++i) {
      file += fmt::format("[host h{0}]\nssh = 10.0.0.{0}\n", i);
      hosts_[fmt::format("h{}", i)].has_agent = true;
    }
    for (int i = 4; i >= 1; --i) file += fmt::format("[node n{0}]\nhost = h{0}\n", i);
    const auto no_file = [](const std::string&) -> Result<std::string> { return fail(Code::not_found, "absent"); };
    deployment_ = parse_deployment(file + text, "deploy.ini", "bank", no_file).value();
    admin::Invitation chain;
    for (const Process& process : deployment_.processes)
      std::ranges::copy(process.p2p_addresses, std::back_inserter(chain.peers));
    const PlanOptions options{.now_ms = wall_clock_ms()};
    const Context context{deployment_, local_, hosts_, options};
    plan_ = {};
    plan_processes(context, chain, plan_);
    coordinate_sites(context, plan_);
    plan_revocations(context, plan_);
    std::ranges::stable_sort(plan_.steps, {}, &Step::action);
    return plan_;
  }

  // Lists all steps except reloads.
  std::vector<std::string> steps(const std::string& text) {
    std::vector<std::string> lines;
    for (const Step& step : plan(text).steps)
      if (step.action != Action::reload) lines.push_back(fmt::format("{} {}", name_of(step.action), step.process));
    return lines;
  }

  const Step& step(const std::string& process) const {
    const auto found = std::ranges::find(plan_.steps, process, &Step::process);
    if (found == plan_.steps.end()) throw std::out_of_range("there is no step for " + process);
    return *found;
  }

  static GroupState group_seen_by(char node) {
    GroupState group{.node_id = std::string(128, node), .consensus = "pbft"};
    for (const char digit : {'1', '2', '3', '4'}) {
      group.sealers[std::string(128, digit)] = 1;
      group.answering.insert(std::string(128, digit));
    }
    return group;
  }

  const x509::Identity authority_ = x509::create_authority("ca", x509::Validity::days(900)).value();
  const std::string certificate_ =
      x509::issue(authority_, "any", x509::Usage::node, x509::Validity::days(800)).value().certificate;
  LocalState local_{.archives = {{"r.tar.gz", std::string(64, 'a')}},
                    .authorities = {{"ca", authority_.certificate}, {"sites/n1", authority_.certificate}}};
  Observations hosts_;
  Deployment deployment_;
  Plan plan_;
};

TEST_F(SiteSteps, ServicesThatNeedTheNodesPortsStartWithItsRestart) {
  deploy("");
  EXPECT_EQ(steps(service_text("gateway g", "h1") + service_text("rpc r", "h1") + service_text("executor e", "h1")),
            (Texts{"start e", "restart n1"}));
  ASSERT_EQ(step("n1").install.companions.size(), 2u);
  EXPECT_EQ(step("n1").install.companions.front().process, "g");
  EXPECT_EQ(step("n1").obstacle, "");
}

TEST_F(SiteSteps, ThePlanShowsTheRestartBeforeTheSitesCaExists) {
  deploy("");
  EXPECT_EQ(steps(service_text("gateway g", "h5", "n2")), (Texts{"start g", "restart n2"}));
}

TEST_F(SiteSteps, ANodeKeepsItsPortWhileItsGatewayCannotStart) {
  deploy("");
  hosts_["h5"].error = "unreachable";
  EXPECT_EQ(steps(service_text("gateway g", "h5")), (Texts{"restart n1"}));
  EXPECT_TRUE(step("n1").is_refused);
}

TEST_F(SiteSteps, ANodeDisplacesTheServicesThatHaveItsPorts) {
  deploy(service_text("gateway g", "h1") + service_text("rpc r", "h5"));
  EXPECT_EQ(steps(""), (Texts{"restart n1", "stop g", "stop r"}));
  EXPECT_EQ(step("n1").install.displaced, (Texts{"g"}));
  EXPECT_EQ(step("r").obstacle, "n1 must be changed first");
}

TEST_F(SiteSteps, AGatewayKeepsRunningWhileItsNodeIsUnknown) {
  deploy(service_text("gateway g", "h5"));
  hosts_["h1"] = {.error = "unreachable"};
  EXPECT_EQ(steps(""), (Texts{"stop g"}));
  EXPECT_EQ(step("g").obstacle, "the state of n1 is unknown");
}

TEST_F(SiteSteps, AFurtherServiceRestartsNothing) {
  const std::string first = service_text("gateway g", "h5");
  deploy(first + service_text("gateway h", "h6"));
  EXPECT_EQ(steps(first), (Texts{"stop h"}));
  EXPECT_EQ(step("h").obstacle, "");
  hosts_["h5"].state.processes["g"].not_ready = "no link";
  plan(first);
  EXPECT_EQ(step("h").obstacle, "g must be ready first");
  hosts_["h6"].state.processes.clear();
  EXPECT_EQ(steps(first + service_text("gateway i", "h6")), (Texts{"start i"}));
}

TEST_F(SiteSteps, ANodeRestartsWhenItLosesItsLastAddress) {
  deploy(service_text("gateway g", "h5"));
  EXPECT_EQ(steps(service_text("gateway h", "h6")), (Texts{"start h", "restart n1", "stop g"}));
}

TEST_F(SiteSteps, MovingNodesDialEachOthersOldAndNewAddresses) {
  deploy("");
  plan(service_text("gateway g", "h5") + service_text("gateway h", "h6", "n2"));
  const std::string& config = step("n1").install.files.at(kConfigFile);
  EXPECT_PRED_FORMAT2(IsSubstring, "10.0.0.2:30300", config);
  EXPECT_PRED_FORMAT2(IsSubstring, "10.0.0.6:30300", config);
  EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "10.0.0.1:30300", config);
}

TEST_F(SiteSteps, ReplacingAGatewayInPlaceChecksTheQuorum) {
  deploy(service_text("gateway g", "h5"));
  EXPECT_EQ(steps(service_text("gateway h", "h5")), (Texts{"restart h", "stop g"}));
  EXPECT_FALSE(step("h").is_refused);
  hosts_["h2"].state.processes["n2"].is_running = false;
  plan(service_text("gateway h", "h5"));
  EXPECT_TRUE(step("h").is_refused);
}

TEST_F(SiteSteps, ChangesThatWouldCutANodeFromItsGatewaysAreErrors) {
  deploy(service_text("gateway g", "h5"));
  EXPECT_PRED_FORMAT2(IsSubstring, "set site.gateway_port = 30525",
                      plan("port_offset = 1\n" + service_text("gateway g", "h5")).errors.at(0));
  EXPECT_PRED_FORMAT2(IsSubstring, "another name", plan(service_text("gateway g", "h5", "n2")).errors.at(0));
  local_.authorities.erase("sites/n1");
  EXPECT_PRED_FORMAT2(IsSubstring, "Restore it from a backup", plan(service_text("gateway g", "h5")).errors.at(0));
}

TEST_F(SiteSteps, TheCertificateOfARemovedServiceIsRevoked) {
  const std::string first = service_text("rpc r", "h5");
  deploy(first + service_text("rpc s", "h6"));
  for (const char* name : {"node-n1", "rpc-r", "rpc-s"})
    local_.issued["sites/n1"].push_back({name, "ca", certificate_});
  EXPECT_EQ(steps(first), (Texts{"stop s", "revoke "}));
  EXPECT_EQ(plan_.steps.back().summary, "revoke the access of rpc-s to n1");
  local_.site_lists["sites/n1"] = "a list";
  plan(first);
  EXPECT_EQ(step("n1").action, Action::reload);
  EXPECT_EQ(step("n1").install.files.at("site/crl.pem"), "a list");
}

TEST_F(SiteSteps, RenewalReloadsTheNodeAndItsServices) {
  const std::string text = service_text("gateway g", "h5") + service_text("rpc r", "h5");
  deploy(text);
  for (const auto& [host, name] : {std::pair("h1", "n1"), {"h5", "g"}, {"h5", "r"}})
    hosts_[host].state.processes[name].files["site/tls.crt"] =
        x509::issue(authority_, "any", x509::Usage::node, x509::Validity::days(1)).value().certificate;
  EXPECT_EQ(steps(text), Texts());
  for (const char* name : {"n1", "g", "r"}) EXPECT_EQ(step(name).certificates.size(), 1u) << name;
}

TEST_F(SiteSteps, AnExporterWaitsForItsSourceAndIsNeverReloaded) {
  const std::string text = service_text("exporter x", "h1");
  plan(text);
  EXPECT_EQ(step("x").obstacle, "n1 must be ready first");
  deploy(text);
  hosts_["h1"].state.processes["x"].is_enabled = false;
  EXPECT_EQ(steps(text), (Texts{"restart x"}));
}

}  // namespace
}  // namespace hanse::deploy
