// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The strand of a group that takes what other members sent: decodes it, verifies the outer signatures of votes that
// still matter (several at once on the arena), and sorts it. Votes and peer messages go to the core, transactions and
// blocks to admission, requests for bodies are answered here. What does not decode or verify is counted and dropped.
#pragma once

#include <functional>
#include <mutex>

#include "base/log.hpp"
#include "base/metrics.hpp"
#include "node/group/admission/admission.hpp"
#include "node/group/peers/envelope.hpp"
#include "node/group/peers/peer_inbox.hpp"
#include "node/runtime/runtime.hpp"

namespace hanse::node {

using ordering::Settled;

struct IncomingRoutes {                                    // on the incoming strand
  std::function<bool()> core_is_behind;                    // nothing is taken meanwhile
  std::function<Settled()> settled;
  std::function<void(std::size_t bytes)> taking;           // so many at once, of all that follows
  std::function<void(group::Event)> to_core;
  std::function<void(AdmissionJob)> to_admission;
  std::function<void(const NodeId& from, const group::BodyRequest&)> body_request;
  std::function<void(const NodeId& from, SignedHeaders)> signed_headers;
};

class Incoming {
 public:
  Incoming(ordering::GroupName group, IncomingRoutes routes, Runtime& runtime, Counter& dropped, Log log);
  ~Incoming();

  void push(const NodeId& from, Bytes message);            // any thread; what does not fit is dropped and counted

 private:
  struct Decoded {
    NodeId from;
    Result<Envelope> envelope;
  };
  std::chrono::milliseconds turn();
  void check_votes(std::vector<Decoded>& messages) const;
  void route(Decoded& message);

  const ordering::GroupName group_;
  IncomingRoutes routes_;
  Runtime& runtime_;
  Counter& dropped_;
  Log log_;
  std::mutex mutex_;                    // inbox_
  PeerInbox inbox_;
  std::vector<PeerMessageBytes> messages_;   // of a turn
  std::unique_ptr<Strand> strand_;
};

}  // namespace hanse::node
