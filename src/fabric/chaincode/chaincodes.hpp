// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Manages the packages installed at a peer, and one session for each package in use. The first invocation connects to
// the service or starts the process, and a later one does so again after a disconnect. Use it only on the loop.
//
// A process registers on the chaincode port under a partly random name, so no other local process can impersonate it.
// In development mode any process may register under any name, which `hanse chaincode run` relies on.
// Chaincode that an external builder starts registers on a BuilderPort instead.
#pragma once
#include <deque>
#include <list>
#include <set>
#include <thread>

#include "fabric/chaincode/builder_port.hpp"
#include "fabric/chaincode/external_builders.hpp"
#include "fabric/chaincode/session.hpp"
#include "fabric/lifecycle/package.hpp"

namespace hanse::fabric {

struct ChaincodeSettings {
  std::string folder, msp_id;
  std::string own_address;  // The address of this peer's chaincode port.
  TlsIdentity tls;          // The client certificate for services whose package does not contain one.
  std::map<std::string, std::string> variables;
  bool builds = false, is_development = false;
  TimeMs timeout_ms = 30'000;
  BuilderSettings external = {};
};

class Chaincodes {
 public:
  Chaincodes(ChaincodeSettings settings, SessionContext context, Log log)
      : settings_(std::move(settings)), context_(std::move(context)), log_(std::move(log)) {}
  ~Chaincodes();

  // Loads the installed packages, and logs and skips those that cannot be read. Fails if external builders are
  // configured and their port cannot be opened.
  Result<void> start();
  // Describes the packages that run without a sandbox, or cannot run, because fabric.ini makes no choice.
  const std::vector<std::string>& sandbox_warnings() const { return sandbox_warnings_; }
  void tick();
  net::GrpcMethods methods();

  using Installed = std::move_only_function<void(Result<Package>)>;
  void install(std::string bytes, Installed then);
  const std::map<std::string, Package>& packages() const { return packages_; }
  Result<std::string> bytes_of(const std::string& package_id) const;

  bool can_run(const std::string& package_id) const;
  void invoke(const std::string& package_id, Invocation invocation, Completed completed);
  TimeMs timeout_ms() const { return settings_.timeout_ms; }
  // Stops the process, or disconnects from the service, of each package that is not in `used` and has no call in
  // progress. A later invocation starts the package again.
  void stop_unused(const std::set<std::string>& used);

 private:
  struct Waiting {
    Invocation invocation;
    TimeMs deadline_ms = 0;
    Completed completed;
  };
  struct Launch {
    std::shared_ptr<Session> session;  // The stream's handlers share ownership.
    std::vector<Waiting> waiting;
    std::string secret_name;
    std::unique_ptr<net::GrpcClient> client;
    std::optional<StartedChaincode> started;
    std::optional<Hash> certificate_hash;  // Identifies the chaincode that a builder has started.
    bool is_dialling = false;
    TimeMs dial_until_ms = 0;
    std::optional<TimeMs> register_by_ms;  // Set while the started process has not registered.
    std::string dial_error;                // Why the latest attempt to reach the service failed.
  };
  struct Exiting {
    StartedChaincode started;
    TimeMs kill_at_ms = 0;
  };

  std::string path_of(const std::string& package_id) const;
  ChaincodeProgram program_of(const Package& package) const;
  std::string builder_output_of(const std::string& package_id) const { return path_of(package_id) + ".build"; }
  void check_sandbox();
  Result<void> build_program(const Package& package, const std::stop_token& stop) const;
  Result<void> launch_program(const Package& package, Launch& into);
  Result<Package> load(const std::string& file) const;
  Result<Package> build_internally(const RawPackage& raw, const std::stop_token& stop) const;
  Result<Package> build_package(const RawPackage& raw, const std::stop_token& stop) const;
  Result<Package> store(const std::string& bytes, const std::stop_token& stop) const;
  void install_next();
  Result<void> launch(const Package& package, Launch& into);
  Result<void> launch_with_builder(const Package& package, Launch& into);
  // Returns the package that a client may register as, given the name that it sent.
  Result<std::string> identify(const net::TlsPeer& client, const std::string& name) const;
  void dial(const Package& package, Launch& into);
  void serve(const GrpcStreamPtr& stream, const std::string& dialled_for);
  void begin_session(const std::string& package_id, const std::shared_ptr<Session>& session);
  void fail_launch(const std::string& package_id, const std::string& why);
  void watch_startup(const std::string& package_id, Launch& launch, TimeMs now_ms);
  void retire_process(Launch& launch);

  const ChaincodeSettings settings_;
  const SessionContext context_;
  const Log log_;
  const ExternalBuilders builders_{settings_.external, settings_.folder};
  std::optional<BuilderPort> builder_port_;
  std::map<std::string, Package> packages_;
  std::map<std::string, Launch> launches_;
  std::list<Exiting> exiting_;
  std::vector<std::string> sandbox_warnings_;
  std::deque<std::pair<std::string, Installed>> installs_;  // The first entry is in progress.
  std::jthread installer_;
};

}  // namespace hanse::fabric
