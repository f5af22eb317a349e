// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/check/check.hpp"

#include <algorithm>
#include <random>
#include <sstream>

#include "apps/deploy/agent/host_layout.hpp"
#include "apps/deploy/check/survey.hpp"
#include "apps/deploy/run/fleet.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "apps/deploy/run/release_trust.hpp"
#include "base/utc_time.hpp"
#include "codec/json_writer.hpp"

namespace hanse::deploy {
namespace {

constexpr int kClockSamples = 5;
constexpr std::int64_t kClockReadingMsMax = std::int64_t{1} << 48;  // It keeps sums of offsets from overflowing.

// The agent cannot report what prevents it from being unpacked, so a shell does.
constexpr std::string_view kLoginScript = R"sh(
missing=
for tool in tar gzip find sha256sum; do command -v $tool >/dev/null 2>&1 || missing="$missing $tool"; done
sudo=no
if [ "$(id -u)" = 0 ] || { [ $wants_sudo = true ] && sudo -n true 2>/dev/null; }; then sudo=yes; fi
echo && echo "hanse-deploy $sudo $(uname -s) $(uname -m) $(id -un | tr ' ' _) $missing")sh";

Result<LoginFacts> read_login_facts(const Deployment& deployment, const Host& host) {
  const std::string script = fmt::format("wants_sudo={}{}", host.uses_sudo, kLoginScript);
  const auto session = TRY(SshSession::start({host.ssh, deployment.ssh_config}, script));
  std::istringstream words(TRY(session->read_marker(std::chrono::seconds(60))).substr(0, 1024));
  LoginFacts facts;
  std::string marker, sudo;
  words >> marker >> sudo >> facts.kernel >> facts.machine >> facts.user;
  facts.has_sudo = sudo == "yes";
  for (std::string tool; words >> tool;) facts.missing_tools.push_back(tool);
  return facts;
}

// A release's top directory is named hanse-VERSION-linux-MACHINE. Returns an empty string for any other name.
std::string machine_of_release(const std::string& archive) {
  const std::string first = run_tool({"sh", "-c", R"(tar -tzf - <"$0" | head -n 1)", archive}).value_or("");
  for (const char* machine : {"x86_64", "aarch64"})
    if (first.contains(fmt::format("-linux-{}/", machine))) return machine;
  return "";
}

// The host read its clock at some time during the round trip, so the shortest round trip gives the best estimate.
Result<ClockOffset> measure_clock(Connection& agent) {
  std::vector<ClockOffset> samples;
  for (int sample = 0; sample < kClockSamples; ++sample) {
    const std::int64_t sent_ms = wall_clock_ms();
    const auto start = std::chrono::steady_clock::now();
    const std::int64_t host_ms = TRY(agent.call(ClockRequest{sample})).time_ms;
    const std::int64_t half_ms = (std::chrono::steady_clock::now() - start) / std::chrono::milliseconds(2);
    samples.push_back({std::clamp<std::int64_t>(host_ms, 0, kClockReadingMsMax) - sent_ms - half_ms, half_ms + 1});
  }
  return std::ranges::min(samples, {}, &ClockOffset::uncertainty_ms);
}

// Each phase runs for all hosts in parallel, and writes only to the entries of its own host.
class Surveyor {
 public:
  Surveyor(const Deployment& deployment, const LocalState& local)
      : deployment_(deployment), local_(local), needs_(network_needs(deployment, local)) {
    std::map<std::string, std::string> machines;
    for (const Host& host : deployment.hosts) {
      if (!machines.contains(host.release)) machines[host.release] = machine_of_release(host.release);
      surveys_[host.name].release_machine = machines[host.release];
      observations_[host.name].error = "the host was not inspected";
      agents_[host.name];
    }
  }

  CheckReport run() {
    for_each_host([&](const Host& host, HostSurvey& survey) {
      const auto login = read_login_facts(deployment_, host);
      if (login) survey.login = *login;
      else survey.login_error = login.error();
      if (!login_findings(host, survey).empty()) return;
      if (const auto started = start_agent(host); !started) survey.agent_error = started.error();
    });
    // Measuring starts only when all uploads have ended, because hosts may share disks and links.
    run_phase(&Surveyor::inspect, &HostSurvey::agent_error);
    run_phase(&Surveyor::listen, &HostSurvey::network_error);
    run_phase(&Surveyor::probe, &HostSurvey::network_error);
    run_phase(&Surveyor::stop_listening, &HostSurvey::network_error);
    return make_check_report(deployment_, local_, surveys_, observations_);
  }

 private:
  using Phase = Result<void> (Surveyor::*)(const Host&, Connection&, HostSurvey&);

  void for_each_host(const std::function<void(const Host&, HostSurvey&)>& work) {
    run_in_parallel(deployment_.hosts.size(), [&](std::size_t index) {
      const Host& host = deployment_.hosts[index];
      work(host, surveys_.at(host.name));
    });
  }

  // A host whose phase fails takes no part in later ones.
  void run_phase(Phase phase, std::optional<Error> HostSurvey::* error) {
    for_each_host([&](const Host& host, HostSurvey& survey) {
      std::unique_ptr<Connection>& agent = agents_.at(host.name);
      if (!agent) return;
      const auto result = (this->*phase)(host, *agent, survey);
      if (result) return;
      survey.*error = result.error();
      agent.reset();
    });
  }

  Result<void> start_agent(const Host& host) {
    auto agent = TRY(Connection::open(deployment_, host));
    if (!agent) {
      TRY(upload_release(deployment_, host, {host.release, local_.archives.at(host.release)}, true));
      agent = TRY(Connection::open(deployment_, host));
    }
    if (!agent) return fail(Code::not_found, "the agent is still missing after the release was unpacked");
    agents_.at(host.name) = std::move(agent);
    return {};
  }

  Result<void> inspect(const Host& host, Connection& agent, HostSurvey& survey) {
    InspectRequest request;
    for (const Process* process : active_processes(deployment_, host.name)) request.processes.push_back(process->name);
    survey.facts = TRY(agent.call(request));
    survey.clock = TRY(measure_clock(agent));
    // Observing fails on a host without systemd, which has its own finding.
    if (auto state = agent.call(observe_request(deployment_, host)))
      observations_.at(host.name) = {.has_agent = true, .state = std::move(*state)};
    return {};
  }

  std::string token_of(const std::string& host) const {
    return fmt::format("hanse deploy check {} {}\n", nonce_, host);
  }

  Result<void> listen(const Host& host, Connection& agent, HostSurvey& survey) {
    ListenRequest request{.token = token_of(host.name)};
    for (const Process* process : active_processes(deployment_, host.name))
      for (const Port& port : process->ports) {
        const bool is_probed = std::ranges::any_of(needs_.ports, [&](const NeededPort& needed) {
          return needed.host == host.name && needed.port.number == port.number;
        });
        request.ports.push_back({process->name, port.listen_host, port.number, is_probed});
      }
    survey.ports = TRY(agent.call(request)).ports;
    return {};
  }

  Result<void> probe(const Host& host, Connection& agent, HostSurvey& survey) {
    ProbeRequest request;
    if (needs_.p2p_hosts.contains(host.name))
      for (const std::string& address : needs_.member_addresses) request.tokens[address];
    for (const NeededPort& needed : needs_.ports) {
      const auto& states = surveys_.at(needed.host).ports;
      const auto state = states.find(needed.port.number);
      if (!needed.sources.contains(host.name) || state == states.end()) continue;
      if (state->second.use == PortUse::own) request.tokens[needed.address];
      if (state->second.use == PortUse::agent) request.tokens[needed.address] = token_of(needed.host);
    }
    survey.probe_failures = TRY(agent.call(request)).failures;
    return {};
  }

  // The agent would also close its listeners when it exits, but `apply` may follow sooner than that.
  Result<void> stop_listening(const Host&, Connection& agent, HostSurvey&) {
    TRY(agent.call(ListenRequest()));
    return {};
  }

  const Deployment& deployment_;
  const LocalState& local_;
  const NetworkNeeds needs_;
  const unsigned nonce_ = std::random_device()();
  Surveys surveys_;
  Observations observations_;
  std::map<std::string, std::unique_ptr<Connection>> agents_;
};

}  // namespace

bool CheckReport::has_errors() const { return std::ranges::any_of(findings, &CheckFinding::is_error); }

hanse::Verdict CheckReport::verdict() const {
  hanse::Verdict verdict;
  if (has_errors()) verdict.fail();
  for (const CheckedHost& host : hosts)
    if (!host.is_checked) verdict.omit(fmt::format("the host {} was not checked", host.name));
  return verdict;
}

Result<CheckReport> check_deployment(const Deployment& deployment) {
  auto archives = TRY(hash_archives(deployment));
  for (const auto& [archive, sha256] : archives) TRY(check_release_trusted(deployment, archive, sha256));
  const auto local = TRY(load_local_state(deployment, std::move(archives)));
  return Surveyor(deployment, local).run();
}

std::string json_of(const CheckReport& report) {
  JsonWriter json;
  json.begin_object().key("ok").boolean(report.verdict().has_passed()).key("hosts").begin_array();
  for (const CheckedHost& host : report.hosts) {
    json.begin_object().key("name").text(host.name).key("checked").boolean(host.is_checked);
    json.key("summary").text(host.summary).end_object();
  }
  json.end_array().key("findings").begin_array();
  for (const CheckFinding& finding : report.findings) {
    json.begin_object().key("severity").text(finding.is_error ? "error" : "warning").key("host").text(finding.host);
    json.key("subject").text(finding.subject).key("text").text(finding.text).key("fix").text(finding.fix).end_object();
  }
  return json.end_array().end_object().take();
}

}  // namespace hanse::deploy
