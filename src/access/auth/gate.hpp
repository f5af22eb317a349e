// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The access control of one process: it holds the current policy, turns credentials into clients, and closes the
// connections whose credentials expire or lose their rights. Without a policy it checks nothing and has no thread.
// Thread-safe; only the constructor blocks on the disk, and nothing on the network.
#pragma once

#include <expected>

#include "access/auth/client.hpp"
#include "access/auth/policy/policy_files.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::auth {

// Why a request was turned down before any method was looked at.
struct Rejection {
  int status = 401;  // HTTP
  std::string reason;
  std::uint32_t retry_after_s = 0;
};

struct Authenticated {
  ClientPtr client;       // Null if there is no policy.
  Credential credential;  // Kept for checking a connection again.
  std::uint64_t policy_version = 0;
};
using Authentication = std::expected<Authenticated, Rejection>;

class Gate {
 public:
  using Done = std::move_only_function<void(Authentication)>;

  // The audit log and the owner's token are kept below `directory`. `metrics` must outlive the gate, and the gate its
  // clients.
  Gate(const std::string& directory, Registry& metrics, const Log& log);
  ~Gate();

  // Sets or replaces the policy, which cannot be removed again. On an error the old policy stays in force, and
  // problems() reports the error until a later call succeeds. `method_names` is as for parse_policy().
  Result<void> set_policy(const Result<PolicyFiles>& files, std::span<const std::string_view> method_names = {});
  bool has_policy() const;
  PolicyFiles policy_files() const;  // Returns those in force.
  // While an RPC service does not know whether its node has a policy, every request is rejected with status 503.
  void set_waiting(bool is_waiting);
  bool is_open() const;  // Returns true if requests need no check.

  // Calls `done` once: immediately, or on another thread if an issuer's keys must be fetched first.
  void authenticate(const net::HttpRequest& request, Port port, Done done);

  // Registers a WebSocket connection for as long as the result lives, and counts it against the role's limit.
  class Connection;
  std::expected<std::shared_ptr<Connection>, Rejection> open_connection(Authenticated authenticated);
  // `close` is called at most once, on the gate's thread, when the connection must end.
  using Close = std::function<void(const std::string& reason)>;
  void watch(const std::shared_ptr<Connection>& connection, Close close);

  // Wallet sign-in (EIP-4361). Both fail with status 404 unless the policy has a [wallet] section.
  struct WalletToken {
    std::string token;
    WalletSession session;
  };
  std::expected<std::string, Rejection> new_wallet_nonce() const;
  std::expected<WalletToken, Rejection> log_in_wallet(const net::HttpRequest& request, std::string_view message,
                                                      BytesView signature, std::uint64_t chain_id);

  // Records an event of another component, such as the console. It does nothing while there is no policy.
  void record(AuditEvent event);
  // Lets another component's port honour the trusted proxies. Nothing in the result has been verified.
  Credential read_credential(const net::HttpRequest& request) const;
  // Lets another component honour `[audit] when_failing`. Errors: unreachable.
  Result<void> check_sending() const;
  AuditLog& audit_log();
  std::vector<port::Problem> problems() const;

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::auth
