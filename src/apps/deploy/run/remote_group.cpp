// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/remote_group.hpp"

#include <nlohmann/json.hpp>

#include "protocol/chain_name.hpp"

namespace hanse::deploy {
namespace {

// The witness may be a few blocks behind.
constexpr int kComparisonsMax = 50;
constexpr auto kComparisonInterval = std::chrono::milliseconds(100);

std::string member_text(const std::string& json, const char* key) {
  const auto object = nlohmann::json::parse(json, nullptr, false);
  return object.is_object() && object.contains(key) && object[key].is_string() ? object[key].get<std::string>() : "";
}

Result<std::string> call_on(const Fleet& fleet, const Process& node, std::string_view method,
                            const std::string& params) {
  Connection* agent = TRY(fleet.agent(node.host));
  return TRY(agent->call(CallRequest{node.name, std::string(method), params})).text;
}

Result<std::string> confirmed_read(const Fleet& fleet, const Process& node, const Process& witness,
                                   std::string_view method, const std::string& params) {
  // Only the response to `call` has other members than the output, such as a block number.
  const auto output_of = [&](const std::string& json) { return method == "call" ? member_text(json, "output") : json; };
  for (int i = 0; i < kComparisonsMax; ++i) {
    auto result = TRY(call_on(fleet, node, method, params));
    if (output_of(result) == output_of(TRY(call_on(fleet, witness, method, params)))) return result;
    std::this_thread::sleep_for(kComparisonInterval);
  }
  return fail(Code::corrupt, "{} and {} report different proposals or governors; check both hosts before you vote",
              node.name, witness.name);
}

}  // namespace

client::RpcTransport transport_through_agents(const Fleet& fleet, const Deployment& deployment, const Process& node,
                                              const Process* witness) {
  const auto call = [&, witness](std::string_view method, const std::string& params) -> Result<std::string> {
    if ((method == "call" || method == "callAtBlock") && witness != nullptr)
      return confirmed_read(fleet, node, *witness, method, params);
    auto result = TRY(call_on(fleet, node, method, params));
    if (method == "getGroupInfo" && chain_name_of(member_text(result, "chainID")) != deployment.chain.chain_id)
      return fail(Code::wrong_chain_id, "{} does not run the chain {}", node.name, deployment.chain.chain_id);
    return result;
  };
  return {node.name, call};
}

Result<std::unique_ptr<client::GroupClient>> connect_through_agents(const Fleet& fleet, const Deployment& deployment,
                                                                    const std::string& group, const Process& node,
                                                                    const Process* witness) {
  return client::connect_native_over(transport_through_agents(fleet, deployment, node, witness), group);
}

}  // namespace hanse::deploy
