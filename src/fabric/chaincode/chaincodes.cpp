// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/chaincode/chaincodes.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "fabric/chaincode/sample.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

constexpr TimeMs kExitTimeoutMs = 3'000;
constexpr std::size_t kInstallsMax = 8, kLaunchesMax = 10'000;
constexpr const char* kAsService =
    "run the chaincode as a service and install a ccaas package with its address in connection.json";

bool is_program(const Package& package) {
  return package.type == "golang" || package.type == "node" || package.type == "java";
}

Result<std::string> read_file(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  std::string bytes(std::istreambuf_iterator<char>(file), {});
  if (!file.is_open() || file.bad()) return fail(Code::io, "cannot read {}", path);
  return bytes;
}

Result<void> write_files(const fs::path& folder, const Files& files) {
  std::error_code error;
  fs::remove_all(folder, error);
  for (const auto& [name, content] : files) {
    fs::create_directories((folder / name).parent_path(), error);
    if (!(std::ofstream(folder / name, std::ios::binary) << content).flush())
      return fail(Code::io, "cannot write {}", printable((folder / name).string()));
  }
  return {};
}

// Returns null if the service does not use TLS. The peer presents `own` unless the package has a client identity.
Result<std::shared_ptr<const net::TlsContext>> service_tls(const ServiceAddress& service, const TlsIdentity& own) {
  if (!service.needs_tls) return nullptr;
  const auto address = TRY(net::parse_host_port(service.address));
  const std::string& host = service.domain.empty() ? address.host : service.domain;
  const net::PemFile roots{"root_cert", service.root_cert};
  if (!service.client_cert.empty()) {
    auto tls = net::grpc_client_tls(roots, host, {"client_cert", service.client_cert}, {"client_key", service.client_key});
    // Without client_auth_required, Fabric ignores these members, so they may be placeholders.
    if (tls || service.needs_client_auth) return tls;
  }
  return net::grpc_client_tls(roots, host, own.certificate, own.key);
}

Result<void> check_service(const ServiceAddress& service, const TlsIdentity& own) {
  if (const auto address = net::parse_host_port(service.address); !address) return within("connection.json", address.error());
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

void Chaincodes::load() {
  std::error_code absent;
  for (const auto& entry : fs::directory_iterator(settings_.folder, absent)) {
    if (!entry.path().string().ends_with(".tar.gz")) continue;
    const auto bytes = read_file(entry.path());
    const auto opened = bytes ? open_package(*bytes, settings_.variables) : pass(bytes);
    if (opened) packages_[opened->package.id] = opened->package;
    else log_.error("skipping package {}: {}", entry.path().string(), opened.error().text);
  }
}

// The package file is written last, so its presence means that the installation is complete.
Result<Package> Chaincodes::store(const std::string& bytes, const std::stop_token& stop) const {
  const auto opened = open_package(bytes, settings_.variables);
  if (!opened) return within("could not parse as a chaincode install package", opened.error());
  const Package& package = opened->package;
  const std::string path = path_of(package.id);
  std::error_code error;
  if (fs::exists(path + ".tar.gz", error))
    return fail(Code::in_use, "chaincode already successfully installed (package ID '{}')", package.id);
  fs::create_directories(settings_.folder, error);
  Result<void> built;
  if (is_program(package) && settings_.builds) {
    built = write_files(path, opened->code);
    if (built) built = build(program_of(package), stop);
    if (!built) fs::remove_all(path, error);
  } else if (is_program(package)) {
    built = fail(Code::not_supported,
                 "building {} packages is disabled on this peer; set [chaincode] build = true in fabric.ini, or {}",
                 package.type, kAsService);
  } else if (package.type == "ccaas") {
    built = check_service(package.service, settings_.tls);
  } else if (package.type != kSampleType) {
    built = fail(Code::not_supported, "unknown package type '{:.100}'; {}", printable(package.type), kAsService);
  }
  if (!built) return within("could not build chaincode", built.error());
  TRY(write_small_file(path + ".tar.gz", bytes, kSecretMode));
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
  if (packages_.contains(package_id)) return read_file(path_of(package_id) + ".tar.gz");
  return fail(Code::not_found, "chaincode install package '{:.300}' not found", printable(package_id));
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
  if (launched.waiting.size() > 1) return;
  const auto begun = installed == packages_.end() ? fail(Code::not_found, "the chaincode is not running")
                                                  : launch(installed->second, launched);
  if (!begun) fail_launch(package_id, begun.error().text);
}

Result<void> Chaincodes::launch(const Package& package, Launch& into) {
  into.secret_name = package.id + "-" + to_hex(KeyPair::generate(Suite::standard).secret).substr(0, 32);
  if (is_program(package)) {
    if (!settings_.builds) return fail(Code::not_supported, "[chaincode] build is disabled in fabric.ini");
    retire_process(into);
    auto process = TRY(ChaincodeProcess::start(program_of(package), {settings_.own_address, settings_.msp_id,
                                                                     into.secret_name, path_of(package.id) + ".log"}));
    into.process.emplace(std::move(process));
    return {};
  }
  const ServiceAddress& service = package.service;
  const auto address = TRY(net::parse_host_port(package.type == kSampleType ? settings_.own_address : service.address));
  const auto tls = TRY(service_tls(service, settings_.tls));
  into.dial_until_ms = context_.runtime.steady_ms() + service.dial_timeout_ms.value_or(kDefaultDialTimeoutMs);
  into.dial_error.clear();
  if (!into.client) into.client = std::make_unique<net::GrpcClient>(context_.loop, address, tls);
  if (package.type == kSampleType) run_sample(into.client->open(kRegister), into.secret_name);
  else dial(package, into);
  return {};
}

void Chaincodes::dial(const Package& package, Launch& into) {
  if (!std::exchange(into.is_dialling, true)) serve(into.client->open("/protos.Chaincode/Connect"), package.id);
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
    const auto own = std::ranges::find_if(
        launches_, [&](const auto& one) { return !name.empty() && one.second.secret_name == name; });
    if (is_dialled && name != state->package_id)
      log_.warn("the service for {} registered as {:.300}; check its CHAINCODE_ID", state->package_id, name);
    if (!is_dialled && own == launches_.end() && (!settings_.is_development || launches_.size() >= kLaunchesMax))
      return stream->finish(
          {GrpcCode::permission_denied,
           "this peer did not start the chaincode, and [chaincode] development is disabled in fabric.ini"});
    if (!is_dialled) state->package_id = own == launches_.end() ? name : own->first;
    begin_session(state->package_id, state->session = std::make_shared<Session>(context_, stream));
  };
  stream->on_end = [this, state, is_dialled = !dialled_for.empty()](const GrpcStatus& status) {
    if (state->package_id.empty()) return;
    Launch& launched = launches_[state->package_id];
    if (is_dialled && !state->session) launched.is_dialling = false;
    if (state->session && launched.session == state->session) {
      log_.warn("chaincode {} disconnected: {}{}", state->package_id, status.message,
                launched.process ? "; its output is in " + path_of(state->package_id) + ".log" : "");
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
  if (const auto earlier = std::exchange(launched.session, session)) earlier->end();
  log_.info("chaincode {} is ready", package_id);
  for (Waiting& one : std::exchange(launched.waiting, {}))
    session->invoke(std::move(one.invocation), one.deadline_ms, std::move(one.completed));
}

void Chaincodes::fail_launch(const std::string& package_id, const std::string& why) {
  Launch& launched = launches_[package_id];
  launched.process.reset();
  if (!launched.waiting.empty()) log_.error("cannot start chaincode {}: {}", package_id, why);
  for (Waiting& one : std::exchange(launched.waiting, {}))
    one.completed(fail(Code::unreachable, "could not launch chaincode {}: {}", package_id, why));
}

// A failing chaincode may close its stream before it prints the cause, so it gets time to exit before it is killed.
void Chaincodes::retire_process(Launch& launch) {
  if (!launch.process) return;
  exiting_.push_back({std::move(*launch.process), context_.runtime.steady_ms() + kExitTimeoutMs});
  launch.process.reset();
}

void Chaincodes::stop_unused(const std::set<std::string>& used) {
  for (auto& [id, launched] : launches_) {
    const bool is_started_here = launched.process || launched.client;
    const bool is_idle = launched.session && launched.session->is_idle() && launched.waiting.empty();
    if (!is_started_here || !is_idle || used.contains(id)) continue;
    log_.info("stopping chaincode {} because no definition uses it", id);
    launched.secret_name.clear();
    std::exchange(launched.session, nullptr)->end();
    retire_process(launched);
  }
}

void Chaincodes::tick() {
  const TimeMs now_ms = context_.runtime.steady_ms();
  exiting_.remove_if([now_ms](const Exiting& one) { return one.kill_at_ms <= now_ms || one.process.has_ended(); });
  for (auto& [id, launched] : launches_) {
    if (const auto session = launched.session) session->expire(now_ms);
    if (launched.waiting.empty()) continue;
    if (launched.waiting.front().deadline_ms < now_ms) fail_launch(id, launched.dial_error.empty() ? "registration timed out" : launched.dial_error);
    else if (launched.process && launched.process->has_ended())
      fail_launch(id, "the process exited; see " + path_of(id) + ".log");
    else if (packages_.at(id).type == "ccaas") dial(packages_.at(id), launched);
  }
}

net::GrpcMethods Chaincodes::methods() {
  return {{kRegister, [this](const GrpcStreamPtr& stream) { serve(stream, ""); }}};
}

}  // namespace hanse::fabric
