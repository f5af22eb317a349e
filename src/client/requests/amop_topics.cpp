// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/amop_topics.hpp"

#include <chrono>

#include "base/hex.hpp"
#include "net/client/credential_settings.hpp"

namespace hanse::client {
namespace {

Result<Address> address_named(const TopicRequest& request, const std::string& name) {
  if (const auto address = fixed_from_hex<Address::kSize>(name)) return *address;
  const auto key = TRY(find_account(request.accounts, name, Suite::standard));
  return address_of(key.suite, key.public_key);
}

// Returns the topic's full name. Without --owner, the caller owns the topic.
Result<std::string> private_name(const TopicRequest& request, const Address& own) {
  if (amop::is_private(request.topic))
    return amop::owner_of(request.topic)
               ? Result<std::string>(request.topic)
               : fail(Code::bad_request,
                      "invalid topic \"{}\": expected private/0x<owner>/<name> with a lower-case address",
                      request.topic);
  const auto owner = TRY(request.owner.empty() ? Result<Address>(own) : address_named(request, request.owner));
  return amop::private_topic(owner, request.topic);
}

// Versions are timestamps, so a newer list wins even on a node that has not seen the previous one.
std::uint64_t next_version(std::uint64_t present) {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const auto now_ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
  return std::max(present + 1, static_cast<std::uint64_t>(now_ms));
}

Result<void> allow(sdk::AmopClient& client, const TopicRequest& request, const KeyPair& key, const std::string& topic,
                   const amop::Rights& rights) {
  if (amop::owner_of(topic) != rights.key)
    return fail(Code::refused, "only the owner of {} can change its access list", topic);
  amop::AccessList list{.topic = topic, .version = next_version(rights.version)};
  for (const std::string& name : request.allowed) list.publishers.push_back(TRY(address_named(request, name)));
  list.subscribers = list.publishers;
  return client.set_list(key, std::move(list));
}

}  // namespace

Result<sdk::AmopClient> connect_amop(const TopicRequest& request) {
  auto client = sdk::AmopClient::connect(net::with_environment(request.url));
  if (client || client.error().code != Code::unreachable) return client;
  return fail(Code::unreachable, "cannot reach a node at {}; check --rpc ({})", request.url, client.error().text);
}

Result<std::string> enter_topic(sdk::AmopClient& client, const TopicRequest& request, bool publishes,
                                const Notify& notify) {
  if (!request.is_private()) return request.topic;
  if (request.key.empty()) return fail(Code::bad_request, "the topic is private; specify your account with --from");
  const auto key = TRY(find_account(request.accounts, request.key, Suite::standard));
  auto topic = TRY(private_name(request, address_of(key.suite, key.public_key)));
  const auto rights = TRY(client.show_key(key, topic));
  if (!request.allowed.empty()) {
    TRY(allow(client, request, key, topic, rights));
    return topic;
  }
  if (publishes ? rights.publishes : rights.subscribes) return topic;
  if (rights.version != 0 || publishes)
    return fail(Code::refused, "{} has no access to {}: {}", to_hex0x(rights.key), topic,
                rights.version == 0 ? "the owner has not set an access list (--allow)"
                                    : "the account is not on the access list");
  notify(fmt::format("{}: no messages will arrive until the owner sets an access list", topic));
  return topic;
}

}  // namespace hanse::client
