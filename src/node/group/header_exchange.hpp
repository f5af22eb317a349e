// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How a node comes by the signatures that FISCO BCOS's clients are shown with a block (header_signatures.hpp): it signs
// the headers that it has appended, sends these signatures to the others, and checks theirs in jobs. Its functions are
// called on the group's strand.
#pragma once

#include "base/metrics.hpp"
#include "crypto/device_requests.hpp"
#include "node/group/peers/envelope.hpp"
#include "node/group/header_signatures.hpp"
#include "node/group/peers/peers.hpp"

namespace hanse::node {

using CheckedHeaders = std::vector<CheckedHeaderSignature>;

class HeaderExchange {
 public:
  using Lists = std::map<BlockNumber, std::vector<IndexedSignature>>;

  // A job calls `on_checked` with what is to come back to add(). The references outlive it, and its jobs end before it
  // does.
  HeaderExchange(const KeyPair& key, DeviceRequests& requests, const ledger::Ledger& ledger, const Peers& peers,
                 Jobs& jobs, Counter& dropped, std::function<void(CheckedHeaders)> on_checked)
      : key_(key),
        requests_(requests),
        self_(key.public_key),
        ledger_(ledger),
        peers_(peers),
        jobs_(jobs),
        dropped_(dropped),
        on_checked_(std::move(on_checked)) {}

  void sign_later(BlockNumber number, const Hash& header) { to_sign_[number] = header; }
  void receive(const NodeId& from, SignedHeaders headers);
  void exchange();                           // several times a second
  Lists add(const CheckedHeaders& checked);  // returns the lists that are to be stored

 private:
  void sign_by_device(const std::map<BlockNumber, Hash>& own);
  void spread(const SignedHeaders& own, HeaderSignatures::Kept kept);  // in a job
  void check(const HeaderSignatures::Kept& kept);                      // in a job
  void pass_on(const SignedHeaders& headers);

  const KeyPair& key_;
  DeviceRequests& requests_;
  const NodeId self_;
  const ledger::Ledger& ledger_;
  const Peers& peers_;
  Jobs& jobs_;
  Counter& dropped_;
  const std::function<void(CheckedHeaders)> on_checked_;
  HeaderSignatures signatures_;
  std::map<BlockNumber, Hash> to_sign_;
};

}  // namespace hanse::node
