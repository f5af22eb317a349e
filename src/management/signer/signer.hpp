// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The signing service: JSON-RPC over HTTP, for callers with a token.
//   eth_accounts              the caller's accounts
//   eth_signTransaction       [transaction], with nonce, gas and chainId: the signed bytes
//   hanse_signTransaction     [transaction, chain, group, block limit, abi]: those of a FISCO BCOS transaction
// GET /healthz, without a token, answers 503 while the device of a key is in trouble.
// Each signature, and each transaction that a caller's rights refuse, is a line of JSON in signed.log, on the disk
// before the caller hears of it.
#pragma once

#include <functional>
#include <map>
#include <memory>

#include "management/signer/signer_config.hpp"

namespace hanse::signer {

// Signs transactions of either kind for one account. The service does not see where the secret is: in memory, or in a
// device.
struct Key {
  Suite suite = Suite::standard;
  std::function<Result<Bytes>(const Transaction& tx)> sign;
  std::shared_ptr<DeviceKey> device;  // set: `sign`, its second owner, waits for it
};
Key key_of(const KeyPair& key);

class Signer {
 public:
  // Errors: io (the port, the log), bad_config (an account of a caller has no key), those of its certificate.
  static Result<std::unique_ptr<Signer>> start(SignerConfig config, std::map<Address, Key> keys);
  ~Signer();

  Result<void> set_callers(std::vector<Caller> callers);  // any thread
  std::uint16_t port() const;

 private:
  struct Impl;
  explicit Signer(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::signer
