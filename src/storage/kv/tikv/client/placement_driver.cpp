// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/tikv/client/placement_driver.hpp"

#include <fmt/ranges.h>

#include "net/client/server_ca.hpp"

namespace hanse::kv::tikv {
namespace {

constexpr std::int32_t kRegionsPerLookup = 512;
constexpr std::uint32_t kKeyspaceIdMax = 0xff'ffff;

// Like PD's own client, it takes the first URL whose scheme matches the client's, or else the first URL.
std::optional<std::string> client_address(const wire::Member& member, bool uses_tls) {
  std::optional<std::string> first;
  for (const std::string& text : member.client_urls) {
    const auto url = net::parse_url(text);
    if (!url) continue;
    std::string address = net::to_text({url->host, url->port});
    if (url->is_https == uses_tls) return address;
    if (!first) first = std::move(address);
  }
  return first;
}

// Returns the response if it names a leader, and is from the expected cluster. A `cluster_id` of 0 accepts any.
Result<wire::MembersResponse> members_in(const Reply& reply, std::uint64_t cluster_id) {
  if (!reply) return pass(reply);
  auto response = TRY(protobuf::decode<wire::MembersResponse>(*reply));
  if (!client_address(response.leader, false)) return fail(Code::io, "no leader has been elected");
  if (cluster_id != 0 && response.header.cluster_id != cluster_id)
    return fail(Code::unreachable, "it belongs to another cluster");
  return response;
}

}  // namespace

PlacementDriver::PlacementDriver(Connections& connections, const TikvCluster& cluster)
    : connections_(connections),
      endpoints_(cluster.endpoints),
      uses_tls_(net::uses_tls(cluster.ca_file)),
      members_(endpoints_.begin(), endpoints_.end()) {}

Error PlacementDriver::explain(const std::vector<Call>& calls, const std::vector<Reply>& replies, bool is_first) const {
  std::vector<std::string> causes;
  bool is_unreachable = true;
  for (std::size_t i = 0; i < calls.size(); ++i) {
    const Error error =
        replies[i] ? Error{Code::io, "it has no leader or belongs to another cluster"} : replies[i].error();
    causes.push_back(fmt::format("PD {}: {}", calls[i].address, error.text));
    is_unreachable = is_unreachable && (error.code == Code::unreachable || error.code == Code::bad_config);
  }
  std::string text = fmt::to_string(fmt::join(causes, "; "));
  if (!is_unreachable) return {Code::io, text};
  if (!is_first) return {Code::unreachable, text};
  return {Code::not_found,
          fmt::format("{}. Check that PD is running at these endpoints, and that it {}", text,
                      uses_tls_ ? "uses TLS with the CA in [tikv] ca" : "does not require TLS (or set [tikv] ca)")};
}

Result<PlacementDriver::Leader> PlacementDriver::leader(Clock::time_point deadline) {
  std::unique_lock lock(mutex_);
  if (!leader_.address.empty()) return leader_;
  const std::uint64_t cluster_id = leader_.cluster_id;
  std::vector<Call> calls;
  calls.reserve(members_.size());
  for (const std::string& member : members_)
    calls.push_back({member, "/pdpb.PD/GetMembers", protobuf::encode(wire::MembersRequest())});
  lock.unlock();

  const auto names_leader = [&](const Reply& reply) { return members_in(reply, cluster_id).has_value(); };
  const std::vector<Reply> replies = connections_.call_all(calls, deadline, names_leader);
  const auto found = std::ranges::find_if(replies, names_leader);
  if (found == replies.end()) return std::unexpected(explain(calls, replies, cluster_id == 0));
  const auto response = TRY(members_in(*found, cluster_id));
  Leader named{client_address(response.leader, uses_tls_).value_or(""), response.header.cluster_id};
  if (const auto failure = connections_.failure_of(named.address))
    return fail(Code::io, "PD leader {}: {}", named.address, failure->text);

  lock.lock();
  members_ = {endpoints_.begin(), endpoints_.end()};
  for (const wire::Member& member : response.members)
    if (const auto address = client_address(member, uses_tls_)) members_.insert(*address);
  leader_ = named;
  return named;
}

template <class Response, class Request>
Result<Response> PlacementDriver::ask(const char* method, Request request, Clock::time_point deadline) {
  const auto asked = TRY(leader(deadline));
  request.header.cluster_id = asked.cluster_id;
  const Reply reply = connections_.call_all({{asked.address, method, protobuf::encode(request)}}, deadline).front();
  auto response = reply ? protobuf::decode<Response>(*reply) : pass(reply);
  const wire::PdError error = response ? response->header.error : wire::PdError();
  if (response && (error.type == wire::PdErrorType::ok || error.type == wire::PdErrorType::entry_not_found))
    return response;
  if (error.type == wire::PdErrorType::not_bootstrapped)
    return fail(Code::not_found, "the cluster is not bootstrapped; start at least one TiKV store");
  const std::lock_guard lock(mutex_);
  leader_.address.clear();
  return fail(Code::io, "PD {}: {:.300}", asked.address, response ? error.message : response.error().text);
}

Result<wire::LedRegion> PlacementDriver::region(std::string key, Clock::time_point deadline) {
  auto response =
      TRY(ask<wire::RegionResponse>("/pdpb.PD/GetRegion", wire::RegionsRequest{.start_key = std::move(key)}, deadline));
  if (!response.region) return fail(Code::io, "PD returned no region for a key");
  return wire::LedRegion{std::move(*response.region), response.leader};
}

Result<std::vector<wire::LedRegion>> PlacementDriver::regions(std::string first, std::string last,
                                                              Clock::time_point deadline) {
  wire::RegionsRequest request{.start_key = std::move(first), .limit = kRegionsPerLookup, .end_key = std::move(last)};
  auto response = TRY(ask<wire::RegionsResponse>("/pdpb.PD/ScanRegions", std::move(request), deadline));
  return std::move(response.regions);
}

Result<TikvStoreInfo> PlacementDriver::store(std::uint64_t id, Clock::time_point deadline) {
  const auto details = TRY(ask<wire::StoreDetails>("/pdpb.PD/GetStore", wire::StoreRequest{.store_id = id}, deadline));
  if (details.store.address.empty()) return fail(Code::io, "PD has no address for store {}", id);
  return TikvStoreInfo{id, details.store.address, details.store.version, details.stats.capacity,
                       details.stats.available};
}

Result<std::vector<wire::Store>> PlacementDriver::stores(Clock::time_point deadline) {
  auto response = TRY(ask<wire::StoresResponse>("/pdpb.PD/GetAllStores", wire::StoresRequest(), deadline));
  return std::move(response.stores);
}

Result<std::uint32_t> PlacementDriver::keyspace_id(const std::string& name, Clock::time_point deadline) {
  const auto response = TRY(
      ask<wire::KeyspaceResponse>("/keyspacepb.Keyspace/LoadKeyspace", wire::KeyspaceRequest{.name = name}, deadline));
  if (!response.keyspace)
    return fail(Code::bad_config, "keyspace {} does not exist; create it in PD, or correct [tikv] keyspace", name);
  if (response.keyspace->state != 0 || response.keyspace->id > kKeyspaceIdMax)
    return fail(Code::bad_config, "keyspace {} is not enabled; enable it in PD", name);
  return response.keyspace->id;
}

}  // namespace hanse::kv::tikv
