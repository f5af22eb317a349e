// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A group as the commands reach it: over a node's web3 port (Ethereum JSON-RPC; the port's own group), or over its native
// port (FISCO BCOS JSON-RPC; any group, and the only way to one of the sm suite).
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "base/uint256.hpp"
#include "net/client/credential_settings.hpp"
#include "protocol/types.hpp"

namespace hanse::client {

struct Endpoint {
  std::string url;            // empty: the first node of a chain with the usual ports
  std::string group;          // empty: the web3 port
  net::ClientCredentials credentials = {};
};

// How the outbox (client/outbox) keeps a transaction.
struct Tracking {
  std::string directory;  // of the user's outboxes. If it is empty, the outbox is kept in memory.
  std::string id;         // If it is empty, an ID is generated.
  // Identifies the content instead of the call's hash, for a call that differs whenever it is prepared.
  std::optional<Hash> digest = {};
  Bytes note = {};  // As outbox::Payment::note.
};

struct Order {
  std::optional<Address> to;  // none: creates a contract
  U256 value;
  Bytes input;
  std::string abi;            // native deployments keep it beside the code
  std::optional<Address> from;               // of a call
  bool needs_output = false;                 // of a transaction; on the web3 port that takes two more requests
  std::string path = {};                     // the canonical BFS path of a new WebAssembly contract; native port only
  std::uint64_t gas_limit_max = UINT64_MAX;  // native port only, which has no gas estimates
  Tracking tracking = {};
};

struct Outcome {
  std::string transaction_hash;
  bool succeeded = false;
  std::string message;        // why not, where the node says it
  BlockNumber block_number = 0;
  std::string contract_address;   // of a deployment
  std::string receipt;        // JSON as the node answered it
  Bytes output;               // on the web3 port only with Order::needs_output
  bool is_repeat = false;     // An earlier request with the same ID sent the transaction.
};

class GroupClient {
 public:
  virtual ~GroupClient() = default;
  virtual Suite suite() const = 0;
  // Returns the suite whose hash gives this contract's selectors. Stylus contracts use Keccak-256 in SM groups too.
  virtual Result<Suite> selector_suite(const Address& /*contract*/) { return suite(); }
  virtual Result<Outcome> send(const KeyPair& key, const Order& order) = 0;      // waits until it is decided
  virtual Result<Bytes> call(const Order& order) = 0;
  // JSON as the node answers it; not_found where it answers null. A block is named by number, hash or "latest".
  virtual Result<std::string> block(const std::string& name) = 0;
  virtual Result<std::string> transaction(const std::string& hash) = 0;
  virtual Result<std::string> receipt(const std::string& hash) = 0;
};

Result<std::unique_ptr<GroupClient>> connect_web3(const net::ServerUrl& url);
// What a call does on a node that is not current. For diagnosis and recovery, it reads that node's last block, and the
// caller must mark the result as stale.
enum class IfStale : std::uint8_t { fail, read_local_head };
Result<std::unique_ptr<GroupClient>> connect_native(const net::ServerUrl& url, const std::string& group,
                                                    IfStale if_stale = IfStale::fail);
inline std::string url_of(const Endpoint& endpoint) {
  if (!endpoint.url.empty()) return endpoint.url;
  return endpoint.group.empty() ? "http://127.0.0.1:8545" : "http://127.0.0.1:20200";
}
// Returns the URL with its credentials, completed from the environment.
inline net::ServerUrl server_of(const Endpoint& endpoint) {
  return net::with_environment({url_of(endpoint), endpoint.credentials});
}
inline Result<std::unique_ptr<GroupClient>> connect(const Endpoint& endpoint) {
  const net::ServerUrl url = server_of(endpoint);
  auto client = endpoint.group.empty() ? connect_web3(url) : connect_native(url, endpoint.group);
  if (client || client.error().code != Code::unreachable) return client;
  return fail(Code::unreachable, "cannot reach a node at {}; check --rpc ({})", url, client.error().text);
}

constexpr std::uint32_t kDecidedWithinMs = 60'000;

}  // namespace hanse::client
