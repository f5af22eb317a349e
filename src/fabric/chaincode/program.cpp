// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/chaincode/program.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstring>
#include <filesystem>

#include "management/console/run_program.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;
using Words = std::vector<std::string>;

constexpr std::chrono::seconds kBuildTimeMax{900};
constexpr std::size_t kShownBytesMax = 2000;

bool has(const std::string& folder, const char* name) {
  std::error_code absent;
  return fs::exists(fs::path(folder) / name, absent);
}

// By the conventions of Fabric's images: chaincode.jar, or the only jar of a package that brings its libraries.
std::string jar_in(const std::string& source) {
  for (const char* place : {"target/chaincode.jar", "build/libs/chaincode.jar", "chaincode.jar"})
    if (has(source, place)) return place;
  std::error_code absent;
  for (const auto& entry : fs::directory_iterator(source, absent))
    if (entry.path().extension() == ".jar") return "./" + entry.path().filename().string();
  return "";
}

std::vector<Words> build_steps(const ChaincodeProgram& program) {
  const std::string& source = program.source;
  if (program.type == "golang")
    return {{"go", "build", "-o", program.output + "/chaincode", "--", program.path.empty() ? "." : program.path}};
  if (program.type == "java") {
    if (has(source, "pom.xml")) return {{"mvn", "--quiet", "--batch-mode", "-DskipTests", "package"}};
    if (has(source, "build.gradle") || has(source, "build.gradle.kts"))
      return {{"gradle", "--no-daemon", "--quiet", "shadowJar"}};
    return {};
  }
  const bool is_compiled = has(source, "tsconfig.json") && (!has(source, "dist") || has(source, "node_modules"));
  std::vector<Words> steps;
  if (!has(source, "node_modules"))
    steps.push_back({"npm", "install", "--no-audit", "--no-fund", is_compiled ? "--include=dev" : "--omit=dev"});
  if (is_compiled) steps.push_back({"npm", "run", "--if-present", "build"});
  return steps;
}

std::vector<char*> pointers_to(Words& words) {
  std::vector<char*> pointers;
  for (std::string& word : words) pointers.push_back(word.data());
  pointers.push_back(nullptr);
  return pointers;
}

// Of this process's variables, which may hold its secrets, only those that toolchains need.
Words environment_for(const ChaincodeProcess::Peer& peer) {
  Words all{"CORE_CHAINCODE_ID_NAME=" + peer.name, "CORE_PEER_ADDRESS=" + peer.address,
            "CORE_PEER_LOCALMSPID=" + peer.msp_id, "CORE_PEER_TLS_ENABLED=false"};
  for (const char* name : {"PATH", "HOME", "LANG", "TMPDIR", "JAVA_HOME"})
    if (const char* value = std::getenv(name)) all.push_back(fmt::format("{}={}", name, value));
  return all;
}

}  // namespace

Result<std::string> type_of_source(const std::string& folder) {
  for (const auto& [file, type] : {std::pair("go.mod", "golang"),
                                   {"package.json", "node"},
                                   {"pom.xml", "java"},
                                   {"build.gradle", "java"},
                                   {"build.gradle.kts", "java"}})
    if (has(folder, file)) return type;
  return fail(Code::not_found, "{} has no go.mod, package.json, pom.xml or build.gradle", folder);
}

Result<void> build(const ChaincodeProgram& program, const std::stop_token& stop) {
  for (Words words : build_steps(program)) {
    const std::string tool = words.front();
    words.insert(words.begin(), {"env", "--chdir", program.source});
    const auto ended = console::run_program({.words = std::move(words), .time_max = kBuildTimeMax}, stop);
    if (!ended) return pass(ended);
    const std::string said = ended->output + ended->errors;
    if (!ended->succeeded)
      return fail(Code::execution_failed, "{} failed: {}", tool,
                  said.substr(said.size() - std::min(said.size(), kShownBytesMax)));
  }
  if (program.type == "java" && jar_in(program.source).empty())
    return fail(Code::execution_failed, "the build left no chaincode.jar");
  return {};
}

Result<ChaincodeProcess> ChaincodeProcess::start(const ChaincodeProgram& program, const Peer& peer) {
  Words words = program.type == "golang" ? Words{program.output + "/chaincode", "-peer.address=" + peer.address}
                : program.type == "node" ? Words{"npm", "start", "--silent", "--", "--peer.address", peer.address}
                                         : Words{"java", "-jar", jar_in(program.source), "--peerAddress", peer.address};
  Words environment = environment_for(peer);
  posix_spawn_file_actions_t files;
  posix_spawnattr_t attributes;
  sigset_t none, all;
  ::sigemptyset(&none), ::sigfillset(&all);
  ::posix_spawn_file_actions_init(&files), ::posix_spawnattr_init(&attributes);
  ::posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
  if (!peer.log_file.empty()) {
    ::posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, peer.log_file.c_str(), O_WRONLY | O_CREAT | O_TRUNC,
                                       0600);
    ::posix_spawn_file_actions_adddup2(&files, STDOUT_FILENO, STDERR_FILENO);
  }
  ::posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
  ::posix_spawn_file_actions_addchdir_np(&files, program.source.c_str());
  ::posix_spawnattr_setsigmask(&attributes, &none), ::posix_spawnattr_setsigdefault(&attributes, &all);
  ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETPGROUP);
  pid_t pid = 0;
  const int error = ::posix_spawnp(&pid, words.front().c_str(), &files, &attributes, pointers_to(words).data(),
                                   pointers_to(environment).data());
  ::posix_spawn_file_actions_destroy(&files), ::posix_spawnattr_destroy(&attributes);
  if (error != 0) return fail(Code::io, "{} cannot be started: {}", words.front(), std::strerror(error));
  return ChaincodeProcess(pid);
}

// It is not reaped before it is killed, so its number cannot be another program's by then.
bool ChaincodeProcess::has_ended() const {
  siginfo_t info{};
  return ::waitid(P_PID, static_cast<id_t>(pid_), &info, WEXITED | WNOHANG | WNOWAIT) != 0 || info.si_pid != 0;
}

ChaincodeProcess::~ChaincodeProcess() {
  if (pid_ == 0) return;
  ::kill(-pid_, SIGKILL);
  ::waitpid(pid_, nullptr, 0);
}

}  // namespace hanse::fabric
