// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/handover/node_reader.hpp"

#include <nlohmann/json.hpp>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"

namespace hanse::handover {
namespace {

constexpr std::size_t kBatchCallsMax = 200;

}  // namespace

std::string block_tag(BlockNumber number) { return fmt::format("\"0x{:x}\"", number); }

Result<std::string> NodeReader::call(const sdk::Request& call) { return call_one(transport_, call); }

Result<std::string> NodeReader::read(const sdk::Request& request) { return checked(request, call(request)); }

Result<std::string> NodeReader::checked(const sdk::Request& request, Result<std::string> result) const {
  if (result && *result != "null") return result;
  const Error error = result ? Error{Code::not_found, "the result is null"} : result.error();
  return fail(error, "{} cannot answer {} {}: {:.300}", url_, request.method, request.params, printable(error.text));
}

Result<void> NodeReader::check_responds_after(const Error& error) {
  if (error.rpc_code == 0) TRY(read({"eth_blockNumber"}));
  return {};
}

Result<std::vector<Result<std::string>>> NodeReader::read_all(std::span<const sdk::Request> calls) {
  std::vector<Result<std::string>> texts;
  while (texts.size() < calls.size()) {
    const auto batch = calls.subspan(texts.size(), std::min(kBatchCallsMax, calls.size() - texts.size()));
    auto responses = transport_(batch);
    // Nodes limit the size of a batch and of its response, so a call that failed is repeated alone.
    for (std::size_t i = 0; i < batch.size(); ++i) {
      auto result = responses[i].result ? std::move(responses[i].result) : call(batch[i]);
      if (!result) TRY(check_responds_after(result.error()));
      texts.push_back(checked(batch[i], std::move(result)));
    }
  }
  return texts;
}

Result<void> NodeReader::check_serves(const replay::MigrationStatus& status, BlockNumber state_block) {
  const auto text = TRY(read({"eth_getBlockByNumber", fmt::format("[{},false]", block_tag(status.last_block))}));
  const auto block = nlohmann::json::parse(text, nullptr, false);
  if (!block.contains("hash") || block["hash"] != to_hex0x(status.last_hash))
    return fail(Code::wrong_genesis, "{} follows another chain: its block {} does not have the hash {}", url_,
                status.last_block, to_hex0x(status.last_hash));
  const auto balance =
      read({"eth_getBalance", fmt::format(R"(["{}",{}])", to_hex0x(Address()), block_tag(state_block))});
  if (balance) return {};
  return fail(balance.error(), "{}; use a node that still has the state of block {}", balance.error().text,
              state_block);
}

}  // namespace hanse::handover
