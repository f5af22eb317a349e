// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One of the two processes that stand for a node. It starts as a standby, may become the primary, and ends by
// resigning; its owner then stops the groups and opens a new one. It has one strand and no socket, so the simulator
// runs it as a process does.
//
//   primary:  group host ──▶ store() ──▶ disk
//                              └───────▶ link ──▶ standby's disk
//
// Timeouts decide only when something is tried. Whether it may be done is decided by etcd's row (election.hpp).
#pragma once

#include "access/site/endpoint.hpp"
#include "base/log.hpp"
#include "base/metrics.hpp"
#include "node/failover/election.hpp"
#include "node/runtime/runtime.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::failover {

struct PairConfig {
  std::string name;
  std::string identity;  // messages.hpp
  bool founds = false;   // election.hpp, as the next one
  std::optional<std::uint64_t> promoted_over = {};
  TimeMs silence_ms = 800;             // then each gives the other up
  std::uint64_t seed = 0;              // of ids: never the same twice
  std::size_t range_bytes = 1u << 20;  // of a piece of the first copy
};

using Stores = std::map<std::string, std::shared_ptr<kv::KvStore>>;  // by group; see SharedStore

class Pair {
 public:
  enum class Role : std::uint8_t { starting, standby, primary, resigned };

  // `runtime` and `metrics` outlive it. Errors: io, corrupt.
  static Result<std::unique_ptr<Pair>> open(PairConfig config, Stores stores, Etcd etcd, node::Runtime& runtime,
                                            Registry& metrics, Log log);
  ~Pair();
  void stop();  // it resigns, and sends, writes and asks nothing more

  // Any thread. Each process dials the other, and follows over the link that it dialed. The end may outlive the pair.
  std::unique_ptr<site::Endpoint> join(std::shared_ptr<port::Channel> channel, bool is_dialed);
  Role role() const;
  std::unique_ptr<kv::KvStore> store(const std::string& group);  // once it is the primary
  bool has_unsent_rows() const;                                  // that a standby in step has not acknowledged
  std::vector<port::Problem> problems() const;

 private:
  struct Impl;
  explicit Pair(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::failover
