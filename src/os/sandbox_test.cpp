// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/sandbox.hpp"

#include <gtest/gtest.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <netinet/in.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <array>

#include "base/temporary_folder.hpp"
#include "os/files.hpp"
#include "os/poll_until.hpp"

namespace hanse {
namespace {

Result<ProgramResult> run_script(const std::string& script, SandboxedProgram program = {}) {
  program.argv = {"/bin/bash", "-c", script};
  return run_sandboxed(program, {});
}

TEST(Sandbox, PassesInputButNotTheEnvironment) {
  ::setenv("HANSE_SANDBOX_TEST", "secret", 1);
  EXPECT_EQ(run_script("cat; echo $HANSE_SANDBOX_TEST", {.input = "rye"}).value().output, "rye\n");
}

TEST(Sandbox, AllowsOnlyReadingTheListedFiles) {
  if (!can_restrict_files()) GTEST_SKIP() << "this kernel has no Landlock";
  const std::string path = fmt::format("{}sandbox-{}", testing::TempDir(), ::getpid());
  ASSERT_TRUE(write_small_file(path, "key", kPublicMode, false));
  EXPECT_FALSE(run_script("cat " + path).value().succeeded);
  EXPECT_FALSE(run_script("echo > " + path, {.readable_paths = {path}}).value().succeeded);
  EXPECT_EQ(run_script("cat " + path, {.readable_paths = {path}}).value().output, "key");
  EXPECT_EQ(::unlink(path.c_str()), 0);  // The caller is not restricted.
}

TEST(Sandbox, DeniesSockets) {
  const std::string errors = run_script("/usr/bin/perl -e 'socket(S, 2, 1, 0) or die $!'").value().errors;
  EXPECT_TRUE(errors.contains("not permitted")) << errors;
}

TEST(Sandbox, EndsAProgramAtEachLimit) {
  EXPECT_FALSE(run_script("exec yes", {.output_bytes = 1'000}).value().succeeded);
  EXPECT_FALSE(run_script("exec tail -n1 /dev/zero", {.readable_paths = {"/dev/zero"}, .memory_bytes = 32u << 20})
                   .value()
                   .succeeded);
  EXPECT_EQ(run_script("sleep 60", {.timeout = std::chrono::seconds(1)}).error().code, Code::timeout);
}

// Calls `body` in a thread whose host has a seccomp filter of its own, which denies process_vm_readv() as Yama can.
void run_on_filtered_host(unsigned long flags, const std::function<void()>& body) {
  std::thread([&] {
    std::array<sock_filter, 4> code{{BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr)),
                                     BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_process_vm_readv, 0, 1),
                                     BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM),
                                     BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)}};
    const sock_fprog program{code.size(), code.data()};
    ASSERT_EQ(::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0), 0);
    const auto result = static_cast<int>(::syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &program));
    ASSERT_GE(result, 0);
    const FileDescriptor listener(flags == 0 ? -1 : result);
    body();
  }).join();
}

class UntrustedCode : public testing::Test {
 protected:
  void SetUp() override {
    if (const auto supported = Sandbox::check_support(); !supported) GTEST_SKIP() << supported.error().text;
    std::filesystem::create_directory(own_);
    ASSERT_TRUE(write_small_file(key_, "secret", kSecretMode, false));
  }
  std::unique_ptr<Sandbox> start(const std::string& script) {
    plan_.argv = {"bash", "-c", script};
    std::filesystem::remove(plan_.log_file);
    return Sandbox::start(plan_).value();
  }
  // Returns the script's output.
  std::string run(const std::string& script) {
    auto sandbox = start(script);
    const pid_t child = sandbox->pid();
    EXPECT_TRUE(poll_until(std::chrono::minutes(1), [&] {
      siginfo_t info{};
      return ::waitid(P_PID, static_cast<id_t>(child), &info, WEXITED | WNOHANG | WNOWAIT) == 0 && info.si_pid != 0;
    }));
    sandbox.reset();
    kill_and_reap(child);
    return read_small_file(plan_.log_file).value();
  }
  void expect_denied(const std::string& command) {
    const std::string output = run(command + " || echo failed");
    EXPECT_TRUE(output.ends_with("failed\n")) << command << ": " << output;
    EXPECT_TRUE(output.contains("not permitted") || output.contains("Permission denied")) << command << ": " << output;
  }

  const TemporaryFolder folder_{"sandbox"};
  const std::string own_ = folder_.path() / "own", key_ = folder_.path() / "own.key";
  SandboxPlan plan_{.environment = {"PATH=/usr/bin:/bin"},
                    .directory = own_,
                    .log_file = folder_.path() / "log",
                    .access = {.readable = system_paths(), .writable = {own_}}};
};

TEST_F(UntrustedCode, WorksInItsOwnDirectory) {
  EXPECT_EQ(run("set -e; mkdir a b; echo 'echo ran' > a/tool; chmod +x a/tool; mv a/tool b; cp -a b c; "
                "tar c c | tar x -C a; a/c/tool; sleep 60 & kill $!; wait; echo done >> /dev/stderr"),
            "ran\ndone\n");
  EXPECT_EQ(run("touch -d @7 old; ln -s old link; touch -h -d @9 link; stat -c %Y old link"), "7\n9\n");
}

TEST_F(UntrustedCode, CannotReadOrChangeOtherFiles) {
  struct stat before{}, after{};
  ::stat(key_.c_str(), &before);
  for (const char* command :
       {"cat ../own.key", "ls ..", "echo > ../own.key", "rm ../own.key", "mv ../own.key .", "chmod 644 ../own.key",
        "ln -s ../own.key link; chmod 644 link", "touch ../new", "touch -d 2001-01-01 ../own.key", "chown 1 ../own.key",
        "perl -e 'truncate(q(../own.key), 0) or die $!'"})
    expect_denied(command);
  run("ln ../own.key hard");
  // Unlike the shell's built-in test, the program calls access(), as git does before it opens a file.
  EXPECT_EQ(run("enable -n test; "
                "test -r ../own.key; echo $?; test -w /bin/sh; echo $?; test -r /bin/sh -a -w .; echo $?"),
            "1\n1\n0\n");
  ::stat(key_.c_str(), &after);
  EXPECT_EQ(std::tie(after.st_mode, after.st_uid, after.st_mtime, after.st_nlink, after.st_size),
            std::tie(before.st_mode, before.st_uid, before.st_mtime, before.st_nlink, before.st_size));
}

TEST_F(UntrustedCode, CannotReachAnotherProcess) {
  const pid_t plain = spawn_process({.argv = {"sleep", "60"}}).value();
  auto neighbour = start("exec sleep 60");
  const pid_t sandboxed = neighbour->pid();
  for (const pid_t other : {plain, sandboxed})
    for (const char* command : {"kill $P", "cat /proc/$P/environ", "cat /proc/$P/cmdline", "ls /proc/$P/fd",
                                "prlimit --nofile=1 --pid $P", "renice -n 19 -p $P"})
      expect_denied(fmt::format("P={}; {}", other, command));
  neighbour.reset();
  for (const pid_t other : {plain, sandboxed}) EXPECT_EQ(WTERMSIG(kill_and_reap(other)), SIGKILL);
}

TEST_F(UntrustedCode, SignalsOnlyTheGroupThatItCreated) {
  // cat ends only if the signal also reaches the grandchild, which is an orphan by then.
  EXPECT_EQ(run("timeout 1 sh -c 'sleep 100; true' | cat; echo ${PIPESTATUS[@]}"), "124 0\n");
  EXPECT_EQ(run("mkfifo ready; setsid sh -c 'sleep 100 & echo > ready; wait' > >(cat; echo closed > ready) & "
                "read < ready; kill -- -$!; wait $!; echo $?; cat ready"),
            "143\nclosed\n");
  EXPECT_EQ(run("setsid true; kill 0; echo survived"), "");
}

TEST_F(UntrustedCode, CannotSignalAnotherGroupByJoiningIt) {
  const pid_t other = spawn_process({.argv = {"sleep", "60"}, .has_own_process_group = true}).value();
  EXPECT_EQ(run(fmt::format("perl -e '$SIG{{TERM}} = q(IGNORE); setpgrp({0}, 0) and die; setpgrp(0, {0}) or die; "
                            "print kill(q(TERM), -{0}, 0)'",
                            other)),
            "2");
  EXPECT_EQ(WTERMSIG(kill_and_reap(other)), SIGKILL);
}

TEST_F(UntrustedCode, TestsFilesCorrectlyWhileBackgroundJobsEnd) {
  EXPECT_EQ(run("sh -c 'for job in $(seq 50); do sleep 0.002 & for i in $(seq 100); do "
                "[ -r /bin/sh ] || echo unreadable; done; wait; done'"),
            "");
}

TEST_F(UntrustedCode, NamesTheSettingThatHidesItsArguments) {
  EXPECT_FALSE(run("chmod 644 ../own.key").contains("ptrace_scope"));
  run_on_filtered_host(0, [this] { EXPECT_TRUE(run(": > tool; chmod +x tool").contains("kernel.yama.ptrace_scope")); });
}

TEST_F(UntrustedCode, NamesAnotherListenerAsTheCause) {
  run_on_filtered_host(SECCOMP_FILTER_FLAG_NEW_LISTENER, [] {
    const auto supported = Sandbox::check_support();
    ASSERT_FALSE(supported);
    EXPECT_TRUE(supported.error().text.contains("already intercepts")) << supported.error().text;
  });
}

TEST_F(UntrustedCode, ConnectsOnlyToTheListedPorts) {
  expect_denied("perl -e 'socket(S, 1, 1, 0) or die $!'");  // a Unix socket
  if (!can_restrict_ports()) GTEST_SKIP() << "this kernel's Landlock has no port rules";
  const FileDescriptor server(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  sockaddr_in address{.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
  socklen_t size = sizeof address;
  ASSERT_EQ(::bind(server.get(), reinterpret_cast<sockaddr*>(&address), size), 0);
  ASSERT_EQ(::listen(server.get(), 1), 0);
  ASSERT_EQ(::getsockname(server.get(), reinterpret_cast<sockaddr*>(&address), &size), 0);
  const std::uint16_t port = ntohs(address.sin_port);
  const std::string connect = fmt::format("echo > /dev/tcp/127.0.0.1/{}", port);
  expect_denied(connect);
  plan_.access.ports = {{port, port}};
  EXPECT_EQ(run(connect), "");
}

TEST_F(UntrustedCode, IsKilledIfItsProcessesTogetherExceedALimit) {
  plan_.thread_count_max = 10;
  plan_.memory_bytes = 64u << 20;
  const auto allocate = [](int count) {
    return fmt::format("for i in $(seq {}); do perl -e 'vec($x, 30 << 20, 8) = 1; sleep {}' & done; wait", count,
                       count == 1 ? 1 : 50);
  };
  EXPECT_EQ(run(allocate(1)), "");
  EXPECT_EQ(run(allocate(3)), "killed: the sandbox exceeded its limit of 64 MiB of memory\n");
  EXPECT_EQ(run("for i in $(seq 12); do setsid sleep 50 & done; wait"),
            "killed: the sandbox exceeded its limit of 10 processes and threads\n");
}

TEST_F(UntrustedCode, LeavesNoDaemonBehind) {
  EXPECT_EQ(run("setsid -f flock lock sh -c 'touch locked; exec sleep 60'; until test -e locked; do sleep 0.01; done"),
            "");
  EXPECT_TRUE(run_program({{"flock", "--wait", "20", own_ + "/lock", "true"}}, {}).value().succeeded);
}

}  // namespace
}  // namespace hanse
