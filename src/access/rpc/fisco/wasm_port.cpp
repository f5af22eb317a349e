// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco/wasm_port.hpp"

#include <algorithm>

#include "protocol/contract_path.hpp"

namespace hanse::rpc::fisco {
namespace {

std::string client_path(const std::string& canonical) {
  if (!canonical.starts_with(kAppsDirectory)) return canonical;
  const std::string shorter = canonical.substr(kAppsDirectory.size() - 1);
  return canonical_contract_path(shorter) == canonical ? shorter : canonical;  // not so for /apps/tables/x
}

void add_paths(const port::Caller<port::NodePort>& node, port::GetLogs::Reply entries,
               port::ReplyTo<port::GetLogs> reply) {
  std::vector<Address> addresses;
  addresses.reserve(entries.size());
  for (const auto& entry : entries) addresses.push_back(entry.log.address);
  find_paths(node, std::move(addresses),
             [entries = std::move(entries), reply = std::move(reply)](Result<ContractPaths> paths) mutable {
               if (!paths) {
                 reply(pass(paths));
                 return;
               }
               for (auto& entry : entries) entry.path = (*paths)[entry.log.address];
               reply(std::move(entries));
             });
}

struct WasmView {
  template <class Request>
  void handle(Request request, port::ReplyTo<Request> reply) const {
    node->send(std::move(request), std::move(reply));
  }
  void handle(port::GetGroupInfo request, port::ReplyTo<port::GetGroupInfo> reply) const {
    node->send(request, [reply = std::move(reply)](Result<port::GetGroupInfo::Reply> info) mutable {
      if (info) info->is_wasm = info->config.features.has(Feature::wasm);
      reply(std::move(info));
    });
  }
  void handle(port::GetLogs request, port::ReplyTo<port::GetLogs> reply) const {
    node->send(std::move(request), [node = node, reply = std::move(reply)](Result<port::GetLogs::Reply> logs) mutable {
      if (logs) add_paths(node, std::move(*logs), std::move(reply));
      else reply(std::move(logs));
    });
  }

  port::Caller<port::NodePort> node;
};

}  // namespace

void find_paths(const port::Caller<port::NodePort>& node, std::vector<Address> addresses,
                port::OneReply<ContractPaths> reply) {
  if (addresses.empty()) {
    reply(ContractPaths());
    return;
  }
  std::ranges::sort(addresses);
  addresses.erase(std::ranges::unique(addresses).begin(), addresses.end());
  node->send(port::GetContractPaths{addresses},
             [addresses, reply = std::move(reply)](const Result<std::vector<std::string>>& found) mutable {
               if (!found) {
                 reply(pass(found));
                 return;
               }
               ContractPaths paths;
               for (std::size_t i = 0; i < std::min(addresses.size(), found->size()); ++i)
                 if (!(*found)[i].empty()) paths[addresses[i]] = client_path((*found)[i]);
               reply(std::move(paths));
             });
}

port::Caller<port::NodePort> with_wasm_view(port::Caller<port::NodePort> node) {
  return port::owning<port::NodePort>(WasmView{std::move(node)});
}

}  // namespace hanse::rpc::fisco
