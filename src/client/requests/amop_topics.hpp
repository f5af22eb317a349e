// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Connects to a node for AMOP messaging and obtains access to private topics.
#pragma once

#include "access/sdk/amop_client.hpp"
#include "base/notify.hpp"
#include "client/requests/account_store.hpp"

namespace hanse::client {

struct TopicRequest {
  net::ServerUrl url = "http://127.0.0.1:20200";
  std::string topic, owner, key, accounts = default_account_folder();
  std::vector<std::string> allowed;
  std::string text;  // the message or the reply
  std::uint64_t count = 0;
  bool to_all = false;

  bool is_private() const { return !key.empty() || !owner.empty() || !allowed.empty() || amop::is_private(topic); }
};

// Connects to `url`. Errors: unreachable.
Result<sdk::AmopClient> connect_amop(const TopicRequest& request);
// Returns the topic's full name. For a private topic it first authenticates with `key`, and replaces the access list if
// `allowed` is set. Errors: refused.
Result<std::string> enter_topic(sdk::AmopClient& client, const TopicRequest& request, bool publishes,
                                const Notify& notify);

}  // namespace hanse::client
