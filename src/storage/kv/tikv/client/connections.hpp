// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Blocking gRPC calls to the servers of one cluster, over one connection per server. All functions are thread-safe.
//
// A slow server and a hung one need different treatment, so a server that stays quiet gets a health check. If that is
// not answered either, its calls fail. The server then counts as unreachable until it responds to anything again.
#pragma once

#include <condition_variable>
#include <mutex>

#include "net/grpc/grpc.hpp"
#include "storage/kv/tikv/tikv_cluster.hpp"

namespace hanse::kv::tikv {

using Clock = std::chrono::steady_clock;

struct Call {
  std::string address, method, request;
};
// The errors are unreachable (the connection failed), timeout, bad_config (the TLS files are unusable) and io (the
// server rejected the call). Their text does not name the server.
using Reply = Result<std::string>;

class Connections {
 public:
  explicit Connections(TikvCluster cluster) : cluster_(std::move(cluster)) {}
  ~Connections() { loop_.stop(); }

  // Makes the calls concurrently, and returns their replies in order. It returns early once `is_enough` accepts a
  // reply. A call that is still running then, or at the deadline, gives a timeout, but may yet take effect.
  std::vector<Reply> call_all(std::vector<Call> calls, Clock::time_point deadline,
                              const std::function<bool(const Reply&)>& is_enough = {});

  // Returns why the server is unreachable, if it is. In that case it also checks the server again in the background.
  std::optional<Error> failure_of(const std::string& address);

  // Sleeps, and returns false if the connections were closed.
  bool pause(Clock::duration duration);
  // Ends all current and future waits immediately.
  void close();

 private:
  struct Pending;
  struct Server {
    std::unique_ptr<net::GrpcClient> client;
    std::size_t call_count = 0;
    Clock::time_point heard_at;  // The time of the last reply, or of the first call after an idle period.
    bool is_watched = false, is_checking = false;
    std::uint64_t hang_count = 0;  // Counts the connections that were closed after an unanswered health check.
  };
  struct Failure {
    Error error;
    Clock::time_point checked_at;
  };

  // These run on the loop.
  void send(const Call& call, std::chrono::milliseconds timeout, std::move_only_function<void(Reply)> done);
  Result<void> connect(const std::string& address, Server& server);
  Reply record(const std::string& address, net::GrpcAnswer answer);
  void watch(const std::string& address);
  void check_health(const std::string& address);

  const TikvCluster cluster_;
  net::IoLoop loop_;
  std::map<std::string, Server> servers_;  // Only the loop uses it.

  std::mutex mutex_;  // Guards the members below, and each Pending.
  std::condition_variable closed_;
  std::map<std::string, Failure> failures_;
  std::set<Pending*> waiting_;
  bool is_closed_ = false;
};

// Checks that the TLS files, if any, are complete and usable.
Result<void> check_tls_files(const TikvCluster& cluster);

}  // namespace hanse::kv::tikv
