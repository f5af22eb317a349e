// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Applies the access policy to one JSON-RPC request, from its admission to its response: rights, limits and the audit
// log. Rules that depend on a transaction or on the ledger are applied by a view of the node, which the handler gets in
// place of the node itself. So few handlers need a check of their own. Thread-safe.
#pragma once

#include "access/auth/client.hpp"
#include "access/port/caller.hpp"
#include "access/rpc/method.hpp"

namespace hanse::rpc {

// Checks and charges a session's message that is not a JSON-RPC request. A null client passes.
// `parameters` tells the audit log what is read. Errors: refused, rate_limited.
Result<void> check_message(const auth::ClientPtr& client, const auth::Action& action, std::size_t bytes = 0,
                           std::string_view parameters = {});

class CheckedCall : public std::enable_shared_from_this<CheckedCall> {
 public:
  // `limit_code` is the API's error code for a rate limit. `group` is not set for a method that names none.
  static std::expected<std::shared_ptr<CheckedCall>, RpcError> admit(const Described& method, const Params& params,
                                                                     std::optional<std::string> group, int limit_code);
  CheckedCall(auth::ClientPtr client, const Described& method, std::optional<std::string> group);
  CheckedCall(const CheckedCall&) = delete;
  ~CheckedCall();

  const std::optional<std::string>& group() const { return group_; }
  bool needs_view() const;
  port::Caller<port::NodePort> view_of(port::Caller<port::NodePort> node, Suite suite);
  std::shared_ptr<const auth::Confinement> confinement(Suite suite) const;  // Null if the client is not confined.
  // Returns a reply that settles the request, then calls `reply`.
  Reply settling(Reply reply);

 private:
  struct View;
  auth::Action action() const;
  bool checks_senders() const;
  Result<void> check_sender(const Result<Transaction>& transaction);
  void finish();

  const auth::ClientPtr client_;
  const std::string_view method_;  // A name in a method table, which is static.
  const auth::Access access_;
  const bool runs_long_;
  const std::optional<std::string> group_;
  std::string parameters_;  // Set only if the request is recorded as a read.
  std::atomic<std::uint64_t> extra_cost_ = 0;
  std::atomic<bool> is_open_ = false, is_denied_ = false;
};

}  // namespace hanse::rpc
