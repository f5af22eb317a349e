// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/chaincode/program.hpp"

#include <fcntl.h>
#include <fmt/ranges.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <functional>
#include <ranges>
#include <set>

#include "base/text_encoding.hpp"
#include "os/poll_until.hpp"
#include "os/process.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::seconds kBuildTimeMax{900};
constexpr std::size_t kShownFirstBytes = 1500, kShownLastBytes = 1000;
constexpr std::uintmax_t kRotateLogAtBytes = 10u << 20;

bool has(const std::string& folder, const char* name) {
  std::error_code absent;
  return fs::exists(fs::path(folder) / name, absent);
}

bool uses_gradle(const std::string& source) { return has(source, "build.gradle") || has(source, "build.gradle.kts"); }

// Like Fabric's image, uses the built chaincode.jar, or all jars if the package has no build file.
std::set<std::string> jars_in(const std::string& source) {
  if (uses_gradle(source) || has(source, "pom.xml")) {
    for (const char* location : {"build/libs/chaincode.jar", "target/chaincode.jar"})
      if (has(source, location)) return {location};
    return {};
  }
  std::set<std::string> jars;
  std::error_code error;
  for (fs::recursive_directory_iterator at(source, error), end; !error && at != end; at.increment(error))
    if (at->path().extension() == ".jar") jars.insert("./" + at->path().lexically_relative(source).string());
  return jars;
}

// Prefers the project's wrapper, which pins the tool version. Packages drop file modes, so it is run through sh.
std::vector<Argv> java_steps(const std::string& source) {
  Argv argv;
  if (uses_gradle(source)) {
    const bool is_wrapped = has(source, "gradlew") && has(source, "gradle/wrapper/gradle-wrapper.jar");
    argv = is_wrapped ? Argv{"sh", "gradlew"} : Argv{"gradle"};
    argv.insert(argv.end(), {"--no-daemon", "--quiet", "shadowJar"});
  } else if (has(source, "pom.xml")) {
    argv = has(source, "mvnw") && has(source, ".mvn/wrapper") ? Argv{"sh", "mvnw"} : Argv{"mvn"};
    argv.insert(argv.end(), {"--quiet", "--batch-mode", "-Dmaven.test.skip=true", "package"});
  }
  if (argv.empty()) return {};
  return {argv};
}

std::vector<Argv> node_steps(const ChaincodeProgram& program) {
  const bool is_compiled = has(program.source, "tsconfig.json") && (program.is_edited || !has(program.source, "dist"));
  std::vector<Argv> steps;
  if (!has(program.source, "node_modules"))
    steps.push_back({"npm", "install", "--no-audit", "--no-fund", is_compiled ? "--include=dev" : "--omit=dev"});
  if (is_compiled) steps.push_back({"npm", "run", "--if-present", "build"});
  return steps;
}

bool is_in_path(const std::string& tool) {
  const char* const path = std::getenv("PATH");
  return !path || std::ranges::any_of(std::views::split(std::string_view(path), ':'), [&](const auto& folder) {
    std::error_code absent;
    return fs::is_regular_file(fs::path(folder.begin(), folder.end()) / tool, absent);
  });
}

// The node's environment may contain secrets, so only the variables that toolchains need are passed on.
Argv toolchain_environment(const ChaincodeSandbox* sandbox) {
  Argv all = inherited_variables({"PATH", "HOME", "LANG", "TMPDIR", "JAVA_HOME", "GOROOT", "GOPROXY", "GOSUMDB",
                                  "SSL_CERT_FILE", "SSL_CERT_DIR", "NODE_EXTRA_CA_CERTS"});
  if (sandbox != nullptr) all.insert(all.end(), sandbox->variables().begin(), sandbox->variables().end());
  return all;
}

using RunStep = std::function<Result<ProgramResult>(Argv argv)>;

Result<void> run_build_steps(const ChaincodeProgram& program, const RunStep& run) {
  if (!has(program.source, ".")) return fail(Code::not_found, "code.tar.gz in the package has no src/ directory");
  for (Argv argv : build_steps(program)) {
    const auto named = std::ranges::find_if(argv, [](const std::string& word) { return !word.contains('='); });
    if (!is_in_path(*named)) return fail(Code::not_found, "{} is not installed or not in PATH", *named);
    const std::string tool = *named == "sh" ? named[1] : *named;
    argv.insert(argv.begin(), {"env", "--chdir", program.source});
    const auto ended = run(std::move(argv));
    if (!ended) return fail(ended.error(), "{}: {}", tool, ended.error().text);
    if (!ended->succeeded)
      return fail(Code::execution_failed, "{} failed:\n{}", tool,
                  excerpt_of(ended->output + ended->errors, program.source));
  }
  if (program.type == "java" && jars_in(program.source).empty())
    return fail(
        Code::execution_failed,
        "no jar found; the build must produce build/libs/chaincode.jar (Gradle) or target/chaincode.jar (Maven)");
  return {};
}

// The output of the previous run explains a crash, so it is always kept: in the log, or in LOG.1.
void rotate_log(const std::string& file) {
  std::error_code error;
  const std::uintmax_t size = fs::file_size(file, error);
  if (!error && size >= kRotateLogAtBytes) fs::rename(file, file + ".1", error);
}

}  // namespace

std::string read_both_ends(const std::string& path) {
  constexpr std::streamoff kEndBytes = 65'536;
  std::ifstream file(path, std::ios::binary | std::ios::ate);
  const std::streamoff size = std::max<std::streamoff>(file.tellg(), 0);
  const std::streamoff first = std::min(size, kEndBytes), last = std::min(size - first, kEndBytes);
  std::string text(static_cast<std::size_t>(first + last), '\0');
  file.seekg(0).read(text.data(), first);
  file.seekg(size - last).read(text.data() + first, last);
  return text;
}

// Compilers name the cause first, and build tools last.
std::string excerpt_of(std::string_view said, const std::string& source) {
  const std::string folder = fs::path(source) / "";
  std::string text;
  for (const auto part : std::views::split(said, folder)) text.append(part.begin(), part.end());
  if (text.size() > kShownFirstBytes + kShownLastBytes)
    text.replace(kShownFirstBytes, text.size() - kShownFirstBytes - kShownLastBytes, "\n...\n");
  return std::string(trimmed(text));
}

Result<std::string> type_of_source(const std::string& folder) {
  for (const auto& [file, type] : {std::pair("go.mod", "golang"),
                                   {"package.json", "node"},
                                   {"pom.xml", "java"},
                                   {"build.gradle", "java"},
                                   {"build.gradle.kts", "java"}})
    if (has(folder, file)) return type;
  return fail(Code::not_found, "{} has no go.mod, package.json, pom.xml or build.gradle", folder);
}

// A Go workspace or repository above the node's directory must not affect the build.
std::vector<Argv> build_steps(const ChaincodeProgram& program) {
  if (program.type == "java") return java_steps(program.source);
  if (program.type == "node") return node_steps(program);
  Argv argv{"go",
            "build",
            "-buildmode=exe",
            "-buildvcs=false",
            "-o",
            program.output + "/chaincode",
            "--",
            program.path.empty() ? "." : program.path};
  if (!program.is_edited) argv.insert(argv.begin(), "GOWORK=off");
  return {argv};
}

Argv start_command(const ChaincodeProgram& program, const std::string& peer_address) {
  if (program.type == "golang") return {program.output + "/chaincode", "-peer.address=" + peer_address};
  if (program.type == "node") return {"npm", "start", "--silent", "--", "--peer.address", peer_address};
  const std::set<std::string> jars = jars_in(program.source);
  const std::string all = fmt::format("{}", fmt::join(jars, ":"));
  if (jars.size() == 1) return {"java", "-jar", all, "--peerAddress", peer_address};
  return {"java", "-cp", all, "org.hyperledger.fabric.contract.ContractRouter", "--peerAddress", peer_address};
}

Result<void> build(const ChaincodeProgram& program, const std::stop_token& stop) {
  return run_build_steps(
      program, [&](Argv argv) { return run_program({.argv = std::move(argv), .timeout = kBuildTimeMax}, stop); });
}

Result<void> build(const ChaincodeProgram& program, const ChaincodeSandbox& sandbox, const std::string& log_file,
                   const std::stop_token& stop) {
  return run_build_steps(program, [&](Argv argv) -> Result<ProgramResult> {
    std::error_code ignored;
    fs::remove(log_file, ignored);
    auto process =
        TRY(ChaincodeProcess::start(std::move(argv), toolchain_environment(&sandbox), "", log_file, &sandbox));
    if (!process.wait_until(std::chrono::steady_clock::now() + kBuildTimeMax, stop))
      return fail(Code::timeout, "the build did not finish within {} s", kBuildTimeMax.count());
    const int status = std::move(process).reap();
    return ProgramResult{status == 0, read_both_ends(log_file), ""};
  });
}

Result<ChaincodeProcess> ChaincodeProcess::start(const ChaincodeProgram& program, const Peer& peer,
                                                 const ChaincodeSandbox* sandbox) {
  Argv environment = toolchain_environment(sandbox);
  environment.insert(environment.end(), {"CORE_CHAINCODE_ID_NAME=" + peer.name, "CORE_PEER_ADDRESS=" + peer.address,
                                         "CORE_PEER_LOCALMSPID=" + peer.msp_id, "CORE_PEER_TLS_ENABLED=false"});
  return start(start_command(program, peer.address), std::move(environment), program.source, peer.log_file, sandbox);
}

Result<ChaincodeProcess> ChaincodeProcess::start(Argv argv, Argv environment, const std::string& directory,
                                                 const std::string& log_file, const ChaincodeSandbox* sandbox) {
  if (!log_file.empty()) rotate_log(log_file);
  if (sandbox != nullptr) {
    auto started = TRY(Sandbox::start(sandbox->plan(std::move(argv), std::move(environment), directory, log_file)));
    return ChaincodeProcess(std::move(started));
  }
  SpawnOptions options{.argv = std::move(argv),
                       .environment = std::move(environment),
                       .directory = directory,
                       .files = {{.path = "/dev/null", .flags = O_RDONLY}},
                       .has_own_process_group = true};
  if (!log_file.empty()) {
    options.files.push_back({.path = log_file, .flags = O_WRONLY | O_CREAT | O_APPEND, .mode = 0600});
    options.files.push_back({.descriptor = STDOUT_FILENO});
  }
  const auto pid = spawn_process(options);
  if (!pid) return fail(Code::io, "cannot start {}: {}", options.argv.front(), pid.error().text);
  return ChaincodeProcess(*pid);
}

// Does not reap the process, so its pid cannot be reused before the destructor kills it.
bool ChaincodeProcess::has_ended() const {
  siginfo_t info{};
  return ::waitid(P_PID, static_cast<id_t>(pid_), &info, WEXITED | WNOHANG | WNOWAIT) != 0 || info.si_pid != 0;
}

bool ChaincodeProcess::wait_until(std::chrono::steady_clock::time_point deadline, const std::stop_token& stop) const {
  poll_until(deadline, [&] { return has_ended() || stop.stop_requested(); }, std::chrono::milliseconds(5));
  return has_ended();
}

void ChaincodeProcess::terminate() const { ::kill(pid_, SIGTERM); }

int ChaincodeProcess::reap() && {
  sandbox_.reset();
  return kill_and_reap(std::exchange(pid_, 0));
}

ChaincodeProcess::~ChaincodeProcess() {
  if (pid_ == 0) return;
  sandbox_.reset();
  ::kill(-pid_, SIGKILL);
  ::waitpid(pid_, nullptr, 0);
}

}  // namespace hanse::fabric
