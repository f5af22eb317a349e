// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The requests and responses of etcd's v3 JSON gateway. A pair's value is also JSON, so that operators can read it with
// `etcdctl get`.
#pragma once

#include "node/failover/election.hpp"

namespace hanse::failover {

inline constexpr std::size_t kEtcdResponseBytesMax = 64u << 10;

// These three are for POST /v3/kv/txn.
std::string etcd_request(const std::string& key, const std::optional<Revision>& swap);
Result<Revision> parse_etcd_answer(std::string_view body);  // errors: bad_encoding
std::string parse_etcd_cluster_id(std::string_view body);   // Returns an empty string if the response has none.

// These two are for POST /v3/auth/authenticate. The token is safe to put into an HTTP field. Errors: bad_encoding.
std::string etcd_login_request(const std::string& user, const std::string& password);
Result<std::string> parse_etcd_token(std::string_view body);

struct EtcdRejection {
  enum class Kind : std::uint8_t {
    other,
    cluster_wide,    // The other members would give the same response.
    needs_login,     // The token is missing, expired or unknown to this member.
    login_disabled,  // The response to a login if authentication is off.
  };
  Kind kind = Kind::other;
  Error error;  // It has Code::refused if etcd is full or the user lacks permission, and unreachable if it may pass.
};
// Explains a response whose status is not 200.
EtcdRejection parse_etcd_rejection(int status, std::string_view body);

}  // namespace hanse::failover
