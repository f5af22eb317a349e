// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/chaincode/chaincodes.hpp"

#include <algorithm>
#include <filesystem>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "fabric/chaincode/package_summary.hpp"
#include "fabric/chaincode/sample.hpp"
#include "os/files.hpp"
#include "os/tcp_ports.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

constexpr TimeMs kExitTimeoutMs = 5'000;
constexpr std::size_t kInstallsMax = 8, kLaunchesMax = 10'000;
constexpr const char* kCannotParse = "could not parse as a chaincode install package";
constexpr const char* kCannotBuild = "could not build chaincode";
constexpr const char* kAsService =
    "run the chaincode as a service and install a ccaas package with its address in connection.json";

bool is_program(const Package& package) {
  return package.type == "golang" || package.type == "node" || package.type == "java";
}

constexpr TimeMs kStartupTimeoutMs = 300'000;  // Fabric's default for chaincode.startuptimeout.

// Returns null if the service does not use TLS. The peer presents `own` unless the package has a client identity.
Result<std::shared_ptr<const net::TlsContext>> service_tls(const ServiceAddress& service, const TlsIdentity& own) {
  if (!service.needs_tls) return nullptr;
  const auto address = TRY(net::parse_host_port(service.address));
  const std::string& host = service.domain.empty() ? address.host : service.domain;
  const net::PemFile roots{"root_cert", service.root_cert};
  if (!service.client_cert.empty()) {
    auto tls =
        net::grpc_client_tls(roots, host, {"client_cert", service.client_cert}, {"client_key", service.client_key});
    // Without client_auth_required, Fabric ignores these members, so they may be placeholders.
    if (tls || service.needs_client_auth) return tls;
  }
  return net::grpc_client_tls(roots, host, own.certificate, own.key);
}

Result<void> check_service(const ServiceAddress& service, const TlsIdentity& own) {
  if (const auto address = net::parse_host_port(service.address); !address)
    return within("connection.json", address.error());
  if (const auto valid = check_connection(service); !valid) return within("connection.json", valid.error());
  if (const auto tls = service_tls(service, own); !tls) return within("connection.json", tls.error());
  return {};
}

}  // namespace

std::string Chaincodes::path_of(const std::string& package_id) const {
  std::string name = package_id;
  std::ranges::replace(name, ':', '.');  // npm adds these directories to PATH, where ':' is the separator.
  return settings_.folder + "/" + name;
}

ChaincodeProgram Chaincodes::program_of(const Package& package) const {
  return {package.type, path_of(package.id) + "/src", package.path, path_of(package.id)};
}

// A builder's bin/run may have to stop a container, so it is not simply killed.
Chaincodes::~Chaincodes() {
  installer_.request_stop();
  for (auto& [id, launched] : launches_) retire_process(launched);
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(kExitTimeoutMs);
  for (const Exiting& one : exiting_)
    if (one.started.run_directory) one.started.process.wait_until(deadline);
}

Result<void> Chaincodes::start() {
  builders_.remove_scratch();
  for (const std::string& script : builders_.missing_scripts())
    log_.warn("the external builder script {} is missing or not executable", script);
  std::error_code absent;
  for (const auto& entry : fs::directory_iterator(settings_.folder, absent)) {
    if (!entry.path().string().ends_with(".tar.gz")) continue;
    const auto package = load(entry.path());
    if (package) packages_[package->id] = *package;
    else log_.error("skipping package {}: {}", entry.path().string(), package.error().text);
  }
  check_sandbox();
  if (settings_.external.builders.empty()) return {};
  auto port = BuilderPort::open(context_.loop, settings_.external, methods());
  if (!port) return within("cannot open the port for external builders", port.error());
  builder_port_ = std::move(*port);
  return {};
}

void Chaincodes::check_sandbox() {
  const SandboxSettings& sandbox = settings_.external.sandbox;
  std::vector<const ExternalBuilder*> builders;
  if (settings_.builds) builders.push_back(nullptr);
  for (const ExternalBuilder& builder : settings_.external.builders) builders.push_back(&builder);
  std::set<std::string> warnings;
  for (const ExternalBuilder* builder : builders) {
    const std::string name = builder != nullptr ? builder->name : "";
    const std::string subject = builder != nullptr ? "external builder " + name : "the peer's own builds";
    const auto is_needed = needs_sandbox(sandbox, builder);
    if (is_needed == false) {
      log_.warn("sandbox = false for {}, so chaincode can read the node's keys", subject);
      continue;
    }
    if (!is_needed) warnings.insert(is_needed.error().text);
    else if (!can_restrict_ports())
      log_.warn("sandbox_ports is not in force for {}, because it needs Linux 6.7 or later", subject);
  }
  sandbox_warnings_.assign(warnings.begin(), warnings.end());
}

Result<void> Chaincodes::build_program(const Package& package, const std::stop_token& stop) const {
  const auto sandbox = TRY(ChaincodeSandbox::create_if_needed(
      settings_.external.sandbox, nullptr, {.writable = {path_of(package.id)}, .ports = unused_ephemeral_ports()},
      builders_.scratch()));
  return sandbox ? build(program_of(package), *sandbox, builders_.log_file(), stop) : build(program_of(package), stop);
}

Result<Package> Chaincodes::load(const std::string& file) const {
  const auto summary = TRY(load_package_summary(file));
  const std::string output = builder_output_of(summary.id);
  if (std::error_code absent; fs::exists(output, absent)) return read_build_output(summary.package(), output);
  return with_definitions(summary.package(), summary.definitions, settings_.variables);
}

Result<Package> Chaincodes::build_internally(const RawPackage& raw, const std::stop_token& stop) const {
  const auto opened = open_package(raw, settings_.variables);
  if (!opened) return within(kCannotParse, opened.error());
  const Package& package = opened->package;
  Result<void> built;
  if (is_program(package) && settings_.builds) {
    built = write_files(path_of(package.id), opened->code);
    if (built) built = build_program(package, stop);
  } else if (is_program(package)) {
    built = fail(Code::not_supported,
                 "building {} packages is disabled on this peer; set [chaincode] build = true in fabric.ini, or {}",
                 package.type, kAsService);
  } else if (!package.is_service() && package.type != kSampleType) {
    built = fail(Code::not_supported, "unknown package type '{:.100}'; {}", printable(package.type), kAsService);
  }
  if (!built) return within(kCannotBuild, built.error());
  return package;
}

Result<Package> Chaincodes::build_package(const RawPackage& raw, const std::stop_token& stop) const {
  const auto external = builders_.build(raw, builder_output_of(raw.package.id), stop);
  if (!external) return within(kCannotBuild, external.error());
  auto package = external->package ? Result<Package>(*external->package) : build_internally(raw, stop);
  if (!package) return fail(package.error().code, "{}{}", package.error().text, external->rejections);
  if (!package->is_service()) return package;
  if (const auto valid = check_service(package->service, settings_.tls); !valid)
    return within(kCannotBuild, valid.error());
  return package;
}

// The package file is written after the build, so its presence means that the installation is complete.
Result<Package> Chaincodes::store(const std::string& bytes, const std::stop_token& stop) const {
  const auto raw = open_raw_package(bytes);
  if (!raw) return within(kCannotParse, raw.error());
  const std::string& id = raw->package.id;
  std::error_code error;
  if (fs::exists(path_of(id) + ".tar.gz", error))
    return fail(Code::in_use, "chaincode already successfully installed (package ID '{}')", id);
  fs::create_directories(settings_.folder, error);
  const auto remove_builds = [&] {
    remove_build(path_of(id));
    remove_build(builder_output_of(id));
  };
  remove_builds();
  auto package = build_package(*raw, stop);
  if (!package) {
    remove_builds();
    return package;
  }
  TRY(write_small_file(path_of(id) + ".sandbox", "", kPublicMode));  // Release 0.4.0 would omit the sandbox otherwise.
  TRY(write_small_file(path_of(id) + ".tar.gz", bytes, kSecretMode));
  std::ignore = load_package_summary(path_of(id) + ".tar.gz");  // Otherwise the next start saves it.
  return package;
}

void Chaincodes::install(std::string bytes, Installed then) {
  if (installs_.size() >= kInstallsMax)
    return then(fail(Code::rate_limited, "{} installations are already queued; try again later", kInstallsMax));
  installs_.emplace_back(std::move(bytes), std::move(then));
  if (installs_.size() == 1) install_next();
}

void Chaincodes::install_next() {
  installer_ = std::jthread([this, bytes = std::move(installs_.front().first)](const std::stop_token& stop) {
    context_.loop.post([this, package = store(bytes, stop)] {
      Installed then = std::move(installs_.front().second);
      installs_.pop_front();
      if (package) {
        packages_[package->id] = *package;
        log_.info("installed package {}", package->id);
      }
      if (!installs_.empty()) install_next();
      then(package);
    });
  });
}

Result<std::string> Chaincodes::bytes_of(const std::string& package_id) const {
  if (!packages_.contains(package_id))
    return fail(Code::not_found, "chaincode install package '{:.300}' not found", printable(package_id));
  auto bytes = read_whole_file(path_of(package_id) + ".tar.gz");
  if (bytes && !package_id.ends_with(to_hex(sha256_of({*bytes}))))
    return fail(Code::corrupt, "the file of package {} is damaged; remove it, restart the node and install it again",
                package_id);
  return bytes;
}

bool Chaincodes::can_run(const std::string& package_id) const {
  const auto launched = launches_.find(package_id);
  return packages_.contains(package_id) || (launched != launches_.end() && launched->second.session);
}

void Chaincodes::invoke(const std::string& package_id, Invocation invocation, Completed completed) {
  const auto installed = packages_.find(package_id);
  invocation.indexes = installed == packages_.end() ? nullptr : &installed->second.indexes;
  Launch& launched = launches_[package_id];
  const TimeMs now_ms = context_.runtime.steady_ms();
  if (launched.session && launched.session->is_open())
    return launched.session->invoke(std::move(invocation), now_ms + settings_.timeout_ms, std::move(completed));
  launched.waiting.push_back({std::move(invocation), now_ms + settings_.timeout_ms, std::move(completed)});
  if (launched.waiting.size() > 1 || launched.register_by_ms) return;
  const auto begun = installed == packages_.end() ? fail(Code::not_found, "the chaincode is not running")
                                                  : launch(installed->second, launched);
  if (!begun) fail_launch(package_id, begun.error().text);
  else if (launched.started) launched.register_by_ms = now_ms + std::max(kStartupTimeoutMs, settings_.timeout_ms);
}

Result<void> Chaincodes::launch_with_builder(const Package& package, Launch& into) {
  // Without a port no builder is configured, which start() reports.
  const auto credentials = TRY(builder_port_ ? builder_port_->issue(package.id, settings_.msp_id) : RunCredentials());
  auto started = TRY(builders_.start(package, builder_output_of(package.id), credentials.chaincode_json,
                                     path_of(package.id) + ".log", builder_port_ ? builder_port_->port() : 0));
  into.started.emplace(std::move(started));
  into.certificate_hash = credentials.certificate_hash;
  return {};
}

Result<void> Chaincodes::launch_program(const Package& package, Launch& into) {
  if (!settings_.builds) return fail(Code::not_supported, "[chaincode] build is disabled in fabric.ini");
  const auto own = TRY(net::parse_host_port(settings_.own_address));
  auto sandbox = TRY(ChaincodeSandbox::create_if_needed(
      settings_.external.sandbox, nullptr, {.writable = {path_of(package.id)}, .ports = {{own.port, own.port}}},
      builders_.scratch()));
  const ChaincodeProcess::Peer peer{settings_.own_address, settings_.msp_id, into.secret_name,
                                    path_of(package.id) + ".log"};
  auto process = TRY(ChaincodeProcess::start(program_of(package), peer, sandbox ? &*sandbox : nullptr));
  into.started.emplace(StartedChaincode{std::nullopt, std::move(sandbox), std::move(process)});
  return {};
}

Result<void> Chaincodes::launch(const Package& package, Launch& into) {
  retire_process(into);
  if (!package.builder.empty() && !package.is_service()) return launch_with_builder(package, into);
  into.secret_name = package.id + "-" + to_hex(KeyPair::generate(Suite::standard).secret).substr(0, 32);
  if (is_program(package) && !package.is_service()) return launch_program(package, into);
  if (!package.is_service() && package.type != kSampleType)
    return fail(
        Code::not_found,
        "the builder's output is missing; move {}.tar.gz into the directory fabric/install/ and restart the node",
        path_of(package.id));
  const ServiceAddress& service = package.service;
  const auto address = TRY(net::parse_host_port(package.is_service() ? service.address : settings_.own_address));
  const auto tls = TRY(service_tls(service, settings_.tls));
  into.dial_until_ms = context_.runtime.steady_ms() + service.dial_timeout_ms.value_or(kDefaultDialTimeoutMs);
  into.dial_error.clear();
  if (!into.client) into.client = std::make_unique<net::GrpcClient>(context_.loop, address, tls);
  if (package.is_service()) dial(package, into);
  else run_sample(into.client->open(kRegister), into.secret_name);
  return {};
}

void Chaincodes::dial(const Package& package, Launch& into) {
  if (!std::exchange(into.is_dialling, true)) serve(into.client->open("/protos.Chaincode/Connect"), package.id);
}

// Clients of the builders' port always have a certificate, and those of the chaincode port never do.
Result<std::string> Chaincodes::identify(const net::TlsPeer& client, const std::string& name) const {
  if (client.certificate_hash != Hash()) {
    const auto found = launches_.find(name);
    if (found != launches_.end() && found->second.certificate_hash == client.certificate_hash) return name;
    return fail(Code::bad_certificate, "the client certificate was not issued for the chaincode's current launch");
  }
  for (const auto& [id, launched] : launches_)
    if (!name.empty() && launched.secret_name == name) return id;
  if (settings_.is_development && launches_.size() < kLaunchesMax) return name;
  return fail(Code::not_found,
              "this peer did not start the chaincode, and [chaincode] development is disabled in fabric.ini");
}

// The chaincode sends the first message, whichever side connected.
void Chaincodes::serve(const GrpcStreamPtr& stream, const std::string& dialled_for) {
  struct Conversation {
    std::string package_id;
    std::shared_ptr<Session> session;
  };
  const auto state = std::make_shared<Conversation>(Conversation{dialled_for});
  stream->on_half_close = [stream] { stream->finish(); };
  stream->on_message = [this, stream, state, is_dialled = !dialled_for.empty()](const std::string& bytes) {
    auto message = decode<ShimMessage>(bytes);
    if (message && state->session) return state->session->on_message(std::move(*message));
    if (!message || message->type != ShimType::register_chaincode)
      return stream->cancel({GrpcCode::internal, "invalid shim protocol message"});
    const std::string name = decode<ChaincodeId>(message->payload).value_or(ChaincodeId()).name;
    if (is_dialled && name != state->package_id)
      log_.warn("the service for {} registered as {:.300}; check its CHAINCODE_ID", state->package_id, name);
    if (!is_dialled) {
      const auto package_id = identify(stream->peer(), name);
      if (!package_id) {
        stream->finish({GrpcCode::permission_denied, package_id.error().text});
        return;
      }
      state->package_id = *package_id;
    }
    begin_session(state->package_id, state->session = std::make_shared<Session>(context_, stream, log_));
  };
  stream->on_end = [this, state, is_dialled = !dialled_for.empty()](const GrpcStatus& status) {
    if (state->package_id.empty()) return;
    Launch& launched = launches_[state->package_id];
    if (is_dialled && !state->session) launched.is_dialling = false;
    if (state->session && launched.session == state->session) {
      log_.warn("chaincode {} disconnected: {}{}", state->package_id, status.message,
                launched.started ? "; its output is in " + path_of(state->package_id) + ".log" : "");
      launched.session.reset();
      if (launched.waiting.empty()) retire_process(launched);
    }
    if (state->session) {
      state->session->end();
      return;
    }
    launched.dial_error = fmt::format("cannot reach the chaincode service at {}: {}",
                                      net::to_text(launched.client->address()), status.message);
    if (context_.runtime.steady_ms() > launched.dial_until_ms) fail_launch(state->package_id, launched.dial_error);
  };
}

void Chaincodes::begin_session(const std::string& package_id, const std::shared_ptr<Session>& session) {
  Launch& launched = launches_[package_id];
  launched.is_dialling = false;
  launched.register_by_ms.reset();
  if (const auto earlier = std::exchange(launched.session, session)) earlier->end();
  log_.info("chaincode {} is ready", package_id);
  for (Waiting& one : std::exchange(launched.waiting, {}))
    session->invoke(std::move(one.invocation), one.deadline_ms, std::move(one.completed));
}

void Chaincodes::fail_launch(const std::string& package_id, const std::string& why) {
  Launch& launched = launches_[package_id];
  if (!launched.waiting.empty() || launched.register_by_ms)
    log_.error("cannot start chaincode {}: {}", package_id, why);
  retire_process(launched);
  for (Waiting& one : std::exchange(launched.waiting, {}))
    one.completed(fail(Code::unreachable, "could not launch chaincode {}: {}", package_id, why));
}

// A failing chaincode may close its stream before it prints the cause, so it gets time to exit before it is killed.
void Chaincodes::retire_process(Launch& launch) {
  if (!launch.started) return;
  if (launch.started->run_directory) launch.started->process.terminate();
  exiting_.push_back({std::move(*launch.started), context_.runtime.steady_ms() + kExitTimeoutMs});
  launch.started.reset();
  launch.register_by_ms.reset();
  launch.secret_name.clear();
  launch.certificate_hash.reset();
}

void Chaincodes::stop_unused(const std::set<std::string>& used) {
  for (auto& [id, launched] : launches_) {
    const bool is_started_here = launched.started || launched.client;
    const bool is_idle = launched.session && launched.session->is_idle() && launched.waiting.empty();
    if (!is_started_here || !is_idle || used.contains(id)) continue;
    log_.info("stopping chaincode {} because no definition uses it", id);
    launched.secret_name.clear();
    std::exchange(launched.session, nullptr)->end();
    retire_process(launched);
  }
}

// A process can take longer to start than a call may wait, so it outlives the calls that time out.
void Chaincodes::watch_startup(const std::string& package_id, Launch& launch, TimeMs now_ms) {
  const bool has_exited = launch.started && launch.started->process.has_ended();
  if (has_exited || launch.register_by_ms < now_ms) {
    fail_launch(package_id, fmt::format("{}; see {}.log", has_exited ? "the process exited" : "registration timed out",
                                        path_of(package_id)));
    return;
  }
  for (Waiting& one : std::exchange(launch.waiting, {})) {
    if (one.deadline_ms >= now_ms) launch.waiting.push_back(std::move(one));
    else
      one.completed(
          fail(Code::unreachable, "could not launch chaincode {}: it is still starting; try again", package_id));
  }
}

void Chaincodes::tick() {
  const TimeMs now_ms = context_.runtime.steady_ms();
  exiting_.remove_if(
      [now_ms](const Exiting& one) { return one.kill_at_ms <= now_ms || one.started.process.has_ended(); });
  for (auto& [id, launched] : launches_) {
    const auto session = launched.session;
    if (const std::size_t late = session ? session->expire(now_ms) : 0; late > 0)
      log_.warn("{} call(s) to chaincode {} exceeded [chaincode] timeout_ms; if it hangs, kill its process", late, id);
    if (launched.register_by_ms) watch_startup(id, launched, now_ms);
    if (launched.waiting.empty() || launched.register_by_ms) continue;
    if (launched.waiting.front().deadline_ms < now_ms)
      fail_launch(id, launched.dial_error.empty() ? "registration timed out" : launched.dial_error);
    else if (packages_.at(id).is_service()) dial(packages_.at(id), launched);
  }
}

net::GrpcMethods Chaincodes::methods() {
  return {{kRegister, [this](const GrpcStreamPtr& stream) { serve(stream, ""); }}};
}

}  // namespace hanse::fabric
