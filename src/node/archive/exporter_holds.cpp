// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/archive/exporter_holds.hpp"

#include <nlohmann/json.hpp>

#include "os/transfer.hpp"

namespace hanse::node::archive {

// An exporter that restarts reads its last block again, to check that the ledger is the same.
std::optional<Hold> hold_in_status(const std::string& address, std::string_view page, const std::string& ledger_id) {
  const auto status = nlohmann::json::parse(page, nullptr, false);
  const auto ledger = status.find("ledger"), block = status.find("exported_block");
  if (ledger == status.end() || !ledger->is_string() || ledger->get_ref<const std::string&>().empty())
    return Hold{0, fmt::format("the exporter at {}, which has not reported its ledger", address)};
  if (ledger->get_ref<const std::string&>() != ledger_id) return std::nullopt;
  const BlockNumber last = block != status.end() && block->is_number_integer() ? block->get<BlockNumber>() : 0;
  return Hold{last, fmt::format("the exporter at {}, which is at block {}", address, last)};
}

std::vector<Hold> exporter_holds(std::span<const std::string> addresses, const std::string& ledger_id,
                                 const std::stop_token& stop) {
  std::vector<Hold> holds;
  for (const std::string& address : addresses) {
    const auto response = transfer({.url = fmt::format("http://{}/status", address),
                                    .fails_on_http_error = true,
                                    .response_bytes_max = 64u << 10,
                                    .is_get = true},
                                   stop);
    if (!response) holds.push_back({0, fmt::format("the exporter at {}: {}", address, response.error().error.text)});
    else if (auto hold = hold_in_status(address, response->body, ledger_id)) holds.push_back(std::move(*hold));
  }
  return holds;
}

}  // namespace hanse::node::archive
