// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One case of Ethereum's official state tests (ethereum/tests and execution-spec-tests): a state, a block and a
// transaction, as our own types; and the roots that its end is compared by. Readers throw where a file is not as it
// should be.
#pragma once

#include <nlohmann/json.hpp>

#include "computing/vm/evm.hpp"
#include "storage/state/map_state.hpp"

namespace hanse::official {

using Json = nlohmann::json;

U256 number_of(const Json& json);
state::MapState state_of(const Json& pre);
vm::BlockInfo block_of(const Json& env, vm::Fork fork);

// A file's transaction at one choice of data, gas limit and value, with what its message borrows.
class Transaction {
 public:
  Transaction(const Json& tx, const Json& indexes, const vm::BlockInfo& block);
  Transaction(const Transaction&) = delete;
  Transaction& operator=(const Transaction&) = delete;

  vm::Message message;
  // What decoding and admission refuse before the EVM sees it. Admission asks for the value and the highest fee; the
  // EVM, for what is paid.
  bool is_refused(const state::MapState& state) const;

 private:
  void read_access_list(const Json& tx, std::size_t data);
  void read_authorizations(const Json& tx);
  void read_blobs(const Json& tx, vm::Fork fork);
  void read_fees(const Json& tx, const vm::BlockInfo& block);

  Bytes input_;
  std::vector<AccessListEntry> access_list_;
  std::vector<Authorization> authorizations_;
  std::vector<Hash> blobs_;
  U256 fee_max_;
  bool is_malformed_ = false;
};

Hash state_root(const state::MapState& before, const state::StateDiff& diff);  // as a node computes it
Hash logs_hash(const std::vector<LogEntry>& logs);

}  // namespace hanse::official
