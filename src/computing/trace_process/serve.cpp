// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/trace_process/serve.hpp"

#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <cstddef>
#include <cstring>
#include <limits>
#include <vector>

#include "computing/trace_process/channel.hpp"
#include "computing/trace_process/messages.hpp"
#include "os/call_filter.hpp"

namespace hanse::trace_process {
namespace {

constexpr rlim_t kMemoryMax = 1u << 30;
constexpr rlim_t kCpuSecondsMax = 90;  // Ends the process even if the node has died.

template <class Answer>
Result<Answer> query_node(const Channel& node, const FromProcess& request) {
  TRY(node.send(tars::encode(request)));
  const auto answer = TRY(node.receive(std::numeric_limits<std::uint32_t>::max()));
  return tars::decode<Answer>(answer);
}

// The node's state, row by row. The journal above it keeps what it has read.
class RemoteState final : public state::StateReader {
 public:
  explicit RemoteState(const Channel& node) : node_(node) {}

  Result<std::optional<Bytes>> get(BytesView key) const override {
    const Bytes keys[] = {to_bytes(key)};
    auto values = TRY(get_all(keys));
    return std::move(values.front());
  }
  Result<std::vector<std::optional<Bytes>>> get_all(std::span<const Bytes> keys) const override {
    auto rows = TRY(query_node<Rows>(node_, ReadRows{{keys.begin(), keys.end()}}));
    if (rows.size() != keys.size())
      return fail(Code::bad_frame, "received {} values for {} keys", rows.size(), keys.size());
    std::vector<std::optional<Bytes>> values;
    for (Row& row : rows) values.push_back(std::move(row.value));
    return values;
  }

 private:
  const Channel& node_;
};

Result<std::string> trace(const Job& job, const Channel& node) {
  std::vector<Transaction> ran;
  for (const EncodedTransaction& encoded : job.ran) {
    auto tx = TRY(decode_stored_transaction(job.config.suite, encoded, encoded.named_sender.value_or(Address{})));
    ran.push_back(std::move(tx));
  }
  const executor::BlockContext context{
      .config = &job.config,
      .head = job.head,
      .proposal = {},
      .parent_header = job.parent_header,
      .block_hash =
          [&node](BlockNumber number) { return query_node<Hash>(node, ReadBlockHash{number}).value_or(Hash{}); },
      .is_over = job.is_over,
      .prevrandao = job.prevrandao};
  const auto& call = job.call;
  const executor::TraceJob local{context, job.options, job.block, ran, job.index, call ? &*call : nullptr};
  tracing::TraceBudget budget(tracing::kTraceBytesMax,
                              [] { return false; });  // the node ends the process when the time is up
  return executor::run(local, RemoteState(node), budget);
}

Result<std::string> trace(const Channel& node) {
  TRY(confine());
  const auto message = TRY(node.receive(std::numeric_limits<std::uint32_t>::max()));
  const auto job = tars::decode<Job>(message);
  return job ? trace(*job, node) : pass(job);
}

// The system calls for memory, the open socket, the clock, hash table seeds and exiting.
constexpr int kAllowed[] = {
    SYS_read,           SYS_write,       SYS_recvfrom,   SYS_sendto,        SYS_ppoll,        SYS_close,
    SYS_mmap,           SYS_munmap,      SYS_mremap,     SYS_mprotect,      SYS_madvise,      SYS_brk,
    SYS_futex,          SYS_sched_yield, SYS_getrandom,  SYS_clock_gettime, SYS_gettimeofday, SYS_rt_sigreturn,
    SYS_rt_sigprocmask, SYS_exit,        SYS_exit_group,
#ifdef SYS_poll
    SYS_poll,
#endif
#ifdef __SANITIZE_ADDRESS__  // UBSan probes addresses through a pipe, and ASan queries the signal stack before an exit.
    SYS_pipe2,          SYS_sigaltstack,
#endif
};

// All other system calls fail with EPERM.
Result<void> filter_calls() {
  CallFilter filter(CallFilter::kDeny);
  filter.add(std::vector(std::begin(kAllowed), std::end(kAllowed)), SECCOMP_RET_ALLOW);
  if (::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 && filter.install() == 0) return {};
  return fail(Code::not_supported, "cannot sandbox JavaScript tracers on this machine (seccomp: {})",
              std::strerror(errno));
}

}  // namespace

int serve() {
  const Channel node(STDIN_FILENO);
  const auto json = trace(node);
  const FromProcess result = json
                                 ? FromProcess(Traced{*json})
                                 : FromProcess(Failed{static_cast<std::int32_t>(json.error().code), json.error().text});
  ::_exit(node.send(tars::encode(result)) ? 0 : 1);  // Skips exit handlers, which the sandbox may forbid.
}

Result<void> confine() {
  const std::pair<decltype(RLIMIT_CPU), rlim_t> limits[] = {
#if !defined(__SANITIZE_ADDRESS__) && !defined(__SANITIZE_THREAD__)  // they take terabytes of addresses
      {RLIMIT_AS, kMemoryMax},
#endif
      {RLIMIT_CPU, kCpuSecondsMax}, {RLIMIT_FSIZE, 0}, {RLIMIT_CORE, 0}, {RLIMIT_NPROC, 0},
#ifndef __SANITIZE_ADDRESS__  // UBSan needs descriptors for its pipe.
      {RLIMIT_NOFILE, 1},     // poll() takes no more than that; number 0 is the socket
#endif
  };
  for (const auto& [what, most] : limits) {
    const rlimit limit{most, most};
    if (::setrlimit(what, &limit) != 0)
      return fail(Code::not_supported, "cannot limit the tracer's resources (setrlimit: {})", std::strerror(errno));
  }
  return filter_calls();
}

}  // namespace hanse::trace_process
