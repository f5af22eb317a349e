// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The signing service: JSON-RPC over HTTP, for callers with a token.
//   eth_accounts              the caller's accounts
//   eth_signTransaction       [transaction], with nonce, gas and chainId: the signed bytes
//   hanse_signTransaction     [transaction, chain, group, block limit, abi]: those of a FISCO BCOS transaction
// With nodes in its configuration, it also has the methods of payment_methods.hpp, and passes reads on to the nodes.
// GET /metrics needs a token unless it comes over loopback. GET /healthz needs none, and returns 503 while a key's
// device is failing or an account cannot send. Each signature, and each transaction rejected for lack of permission, is
// durably logged as a JSON line in signed.log before the response is sent.
#pragma once

#include <map>
#include <memory>

#include "services/signer/signer_config.hpp"

namespace hanse::signer {

class Signer {
 public:
  // Errors: io (the port, the log), bad_config (an account of a caller has no key), those of its certificate.
  static Result<std::unique_ptr<Signer>> start(SignerConfig config, std::map<Address, KeyPair> keys);
  ~Signer();

  Result<void> set_callers(std::vector<Caller> callers);  // Thread-safe.
  std::uint16_t port() const;

 private:
  struct Impl;
  explicit Signer(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::signer
