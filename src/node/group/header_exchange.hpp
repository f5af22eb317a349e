// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Collects the header signatures that FISCO BCOS clients get with a block (header_signatures.hpp). The node signs the
// headers that it has appended, sends the signatures to the other members, and verifies theirs in jobs. The public
// functions are called on the group's strand.
#pragma once

#include "base/metrics.hpp"
#include "keys/device/device_requests.hpp"
#include "node/group/header_signatures.hpp"
#include "node/group/peers/envelope.hpp"
#include "node/group/peers/peers.hpp"

namespace hanse::node {

using CheckedHeaders = std::vector<CheckedHeaderSignature>;

class HeaderExchange {
 public:
  using Lists = std::map<BlockNumber, std::vector<IndexedSignature>>;

  // A job calls `on_checked`, whose argument must then be passed to add(). The referenced objects must outlive the
  // exchange, and its jobs must end before it is destroyed.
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
  // Starts to sign and verify the headers that are waiting. Call it several times a second.
  void exchange();
  // Adds verified signatures, and returns the lists that the caller must store.
  Lists add(const CheckedHeaders& checked);

 private:
  void sign_by_device(const std::map<BlockNumber, Hash>& own);
  void publish(const SignedHeaders& own, HeaderSignatures::Kept kept);  // in a job
  void check(const HeaderSignatures::Kept& kept);                       // in a job
  void forward(const SignedHeaders& headers);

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
