// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/accepting_client.hpp"

#include <fmt/ranges.h>

#include "protocol/ports/accepted_risks.hpp"

namespace hanse::client {
namespace {

// JSON-RPC errors reach a client as text. The node's advice is for SDKs, so it is replaced.
Error with_named_risks(Error error) {
  const std::size_t heading = error.text.find(kUnacceptedRisk);
  const std::size_t advice = error.text.find(kRiskAdvice, heading);
  if (advice == std::string::npos) return error;
  for (const std::string_view name : kRiskNames)
    if (error.text.find(fmt::format("--accept {}", name), advice) != std::string::npos) error.risks.add(name);
  const std::size_t reasons = heading + kUnacceptedRisk.size() + std::string_view(": ").size();
  error.text = fmt::format("{}. The transaction was not sent; to proceed anyway, add --accept {}",
                           error.text.substr(reasons, advice - reasons), fmt::join(error.risks.names(), " --accept "));
  return error;
}

class AcceptingClient : public GroupClient {
 public:
  AcceptingClient(std::unique_ptr<GroupClient> group, Risks accepted) : group_(std::move(group)), accepted_(accepted) {}

  Result<Outcome> send(const KeyPair& key, const Order& order) override {
    if (!order.to || !can_change_group(*order.to)) return group_->send(key, order);
    Order accepting = order;
    append_accepted_risks(accepting.input, accepted_);
    auto outcome = group_->send(key, accepting);
    if (!outcome) return std::unexpected(with_named_risks(outcome.error()));
    return outcome;
  }

  Suite suite() const override { return group_->suite(); }
  Result<Suite> selector_suite(const Address& contract) override { return group_->selector_suite(contract); }
  Result<Bytes> call(const Order& order) override { return group_->call(order); }
  Result<std::string> block(const std::string& name) override { return group_->block(name); }
  Result<std::string> transaction(const std::string& hash) override { return group_->transaction(hash); }
  Result<std::string> receipt(const std::string& hash) override { return group_->receipt(hash); }

 private:
  std::unique_ptr<GroupClient> group_;
  Risks accepted_;
};

}  // namespace

std::unique_ptr<GroupClient> accept_risks(std::unique_ptr<GroupClient> group, Risks accepted) {
  return std::make_unique<AcceptingClient>(std::move(group), accepted);
}

}  // namespace hanse::client
