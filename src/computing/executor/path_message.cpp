// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/path_message.hpp"

#include "computing/executor/code_caches.hpp"
#include "computing/liquid/paths.hpp"
#include "protocol/contract_path.hpp"
#include "protocol/transactions/path_transaction.hpp"
#include "protocol/wasm_code.hpp"

namespace hanse::executor {

void PathMessage::prepare_call(const GroupConfig& config, std::string_view path, state::Journal& journal,
                               vm::Message& message) {
  path_ = canonical_contract_path(path).value_or("");
  message.to = std::nullopt;
  if (config.features.has(Feature::wasm)) {
    message.path = path_;
    message.to = liquid::resolve_path(config, path_, journal).value_or(std::nullopt);
  }
  if (!message.to) message.to = contract_address_of_path(config.suite, path_);
}

void PathMessage::prepare_deployment(Suite suite, const Transaction& tx, vm::Message& message) {
  if (tx.path.empty()) {
    auto deployment = decode_wasm_init_code(tx.input);
    if (!deployment || !deployment->abi.empty() || tx.abi.empty()) return;
    deployment->abi = tx.abi;
    init_code_ = encode_wasm_init_code(*deployment);
    message.input = init_code_;
    return;
  }
  path_ = canonical_contract_path(tx.path).value_or("");
  init_code_ = liquid_init_code(tx.input, tx.abi).value_or(Bytes());
  message.path = path_;
  message.input = init_code_;
  message.created = contract_address_of_path(suite, path_);
}

Result<Address> address_at_path(const GroupConfig& config, std::string_view path, const state::StateReader& state) {
  state::Journal journal(config.suite, state, code_cache());
  PathMessage storage;
  vm::Message message;
  storage.prepare_call(config, path, journal, message);
  if (const auto& error = journal.error()) return std::unexpected(*error);
  return message.to.value_or(Address());
}

}  // namespace hanse::executor
