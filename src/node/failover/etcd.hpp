// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads and writes a pair's key through etcd's v3 JSON gateway (POST /v3/kv/txn). The value is also JSON, so that
// operators can read it with `etcdctl get`.
#pragma once

#include "access/net/http/http_client.hpp"
#include "node/failover/election.hpp"

namespace hanse::failover {

std::string etcd_request(const std::string& key, const std::optional<Revision>& swap);
Result<Revision> parse_etcd_answer(std::string_view body);  // errors: bad_encoding

class EtcdClient {
 public:
  EtcdClient(const std::vector<net::HostPort>& endpoints, std::string key, std::uint32_t timeout_ms);
  // Implements Etcd (election.hpp). After an error, the next call uses the next endpoint.
  void exchange(const std::optional<Revision>& swap, port::OneReply<Revision> reply);
  Result<Revision> read();  // Blocks, and tries each endpoint at most once.

 private:
  const std::string key_;
  std::atomic<std::size_t> failures_ = 0;
  net::IoPool io_{1};
  std::vector<std::unique_ptr<net::HttpClient>> clients_;
};

}  // namespace hanse::failover
