// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads and writes a pair's key through etcd's v3 JSON gateway.
//
// Each request goes to all members at once and is repeated until one of them succeeds, because etcd loses requests that
// it has forwarded to a dead leader. Duplicates are safe: reads are linearizable, and a write compares the key's
// revision, so at most one copy of it is applied.
//
// The client logs in to a member only when that member asks for it. The same step therefore handles the first request,
// an expired token, a restart of etcd and authentication being switched on or off. Thread-safe.
#pragma once

#include <memory>

#include "net/address.hpp"
#include "node/failover/election.hpp"

namespace hanse::failover {

struct EtcdConfig {
  std::vector<net::HostPort> endpoints;  // At least one.
  std::string key;
  std::uint32_t timeout_ms = 0;               // Limits one exchange.
  std::string ca_file = {};                   // Empty means no TLS.
  std::string cert_file = {}, key_file = {};  // An optional client certificate.
  std::string user = {}, password_file = {};  // An optional login. The file is read again at each login.
};

// Returns the first line of the file, which may be encrypted with a node's disk key. Errors: io, bad_key, bad_config.
Result<std::string> read_etcd_password(const std::string& file);

class EtcdClient {
 public:
  // Checks the TLS and password files, without connecting. Errors name the setting and the file.
  static Result<std::unique_ptr<EtcdClient>> open(EtcdConfig config);
  ~EtcdClient();

  // Implements Etcd (election.hpp). Errors: unreachable if etcd may recover by itself; refused if it is full or the
  // user lacks permission; bad_config, bad_certificate and others for mistakes in the setup.
  void exchange(const std::optional<Revision>& swap, port::OneReply<Revision> reply);
  Result<Revision> exchange_and_wait(const std::optional<Revision>& swap);
  // Reads the TLS files again for future connections. After an error, the old ones stay in use.
  Result<void> reload_certificates();

 private:
  class Impl;
  explicit EtcdClient(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::failover
