// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: a process of tests/tikv-double, which stands beside the test's program and ends with it at the latest.
#pragma once

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <ranges>
#include <sstream>

#include "os/process.hpp"
#include "storage/kv/tikv/open_tikv.hpp"

namespace hanse::kv::tikv {

class TestCluster {
 public:
  // By default it has one PD member and two stores. `replica_count` gives it that many of each.
  explicit TestCluster(std::vector<std::string> flags = {}, int replica_count = 0) {
    for (int count = 1; count < replica_count; ++count) kv_ = pd_ += ",127.0.0.1:0";
    start(std::move(flags));
  }
  ~TestCluster() { kill(); }
  TestCluster(const TestCluster&) = delete;
  TestCluster& operator=(const TestCluster&) = delete;

  // On the same ports each time; a process that still runs is killed first.
  void start(std::vector<std::string> flags) {
    kill();
    const std::string program = std::filesystem::read_symlink("/proc/self/exe").replace_filename("tikv-double");
    flags.insert(flags.begin(), {program, "-while-stdin", "-pd", pd_, "-kv", kv_});
    std::array<int, 2> input{}, output{};
    CHECK(::pipe2(input.data(), O_CLOEXEC) == 0 && ::pipe2(output.data(), O_CLOEXEC) == 0);
    const auto tikv_double =
        spawn_process({.argv = std::move(flags), .files = {{.descriptor = input[0]}, {.descriptor = output[1]}}});
    CHECK(tikv_double.has_value());
    pid_ = *tikv_double;
    ::close(input[0]);
    ::close(output[1]);
    input_ = input[1];
    output_ = output[0];
    const std::string line = read_line();
    std::string word;
    CHECK(line.starts_with("pd "));
    std::istringstream(line) >> word >> pd_ >> word >> kv_;
  }

  void kill() {
    if (runs()) kill_and_reap(pid_);
    for (int* descriptor : {&input_, &output_})
      if (*descriptor >= 0) ::close(std::exchange(*descriptor, -1));
    pid_ = 0;
  }
  bool runs() {
    if (pid_ != 0 && ::waitpid(pid_, nullptr, WNOHANG) != 0) pid_ = 0;
    return pid_ != 0;
  }
  void signal(int number) { CHECK(runs() && ::kill(pid_, number) == 0); }
  TikvCluster address() const {
    TikvCluster cluster;
    for (const auto endpoint : std::views::split(pd_, ','))
      cluster.endpoints.emplace_back(endpoint.begin(), endpoint.end());
    return cluster;
  }

  // Runs one of the commands in the mock's README, and returns its value.
  std::string command(std::string line) const {
    line += '\n';
    CHECK(::write(input_, line.data(), line.size()) == std::ssize(line));
    const std::string reply = read_line();
    if (!reply.starts_with("ok")) throw std::runtime_error(reply);
    return reply.substr(2);
  }
  std::uint64_t count(const std::string& name) const { return std::stoull(command("count " + name)); }

 private:
  std::string read_line() const {
    std::string line;
    for (char next = 0; ::read(output_, &next, 1) == 1 && next != '\n';) line += next;
    return line;
  }

  std::string pd_ = "127.0.0.1:0", kv_ = "127.0.0.1:0,127.0.0.1:0";
  pid_t pid_ = 0;
  int input_ = -1, output_ = -1;
};

// For tests that leave the cluster alone: the one that HANSE_TIKV names, else one double for all of them.
inline TikvCluster shared_cluster() {
  const char* keyspace = std::getenv("HANSE_TIKV_KEYSPACE");
  if (const char* given = std::getenv("HANSE_TIKV"))
    return {.endpoints = {given}, .keyspace = keyspace ? keyspace : ""};
  static const TestCluster cluster;
  return cluster.address();
}

}  // namespace hanse::kv::tikv
