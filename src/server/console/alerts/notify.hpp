// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Formats alerts as mail, chat messages and webhook calls, and sends them.
#pragma once

#include "os/transfer.hpp"
#include "server/console/alerts/alerts.hpp"
#include "server/console/json.hpp"

namespace hanse::console {

struct Receiver {
  std::string kind;  // webhook, wecom, dingtalk, feishu, slack, mail
  std::string url, mail_from, mail_to;
  std::string login;    // name:password; empty: none
  std::string secret;   // signs messages to DingTalk and Feishu; empty: they are not signed
  std::string ca_file;  // the CAs that may certify the server; empty: those of the system
};
// Selects the rows that receiver_of() reads.
inline constexpr char kSelectReceivers[] =
    "SELECT receivers.*, ifnull(secret, '') AS secret, ifnull(ca_file, '') AS ca_file FROM receivers LEFT JOIN "
    "receiver_options USING (name)";
Receiver receiver_of(const Json& row);
Result<void> check_receiver(const Receiver& receiver);  // bad_request

Json alert_json(const Alert& alert);
// Returns how many of the first `changes` fit into one message to this receiver: at least one, which may be shortened.
std::size_t alerts_per_message(const Receiver& receiver, const std::string& node_name, std::span<const Alert> changes);
// Returns the request that sends the changes that fit, and says how many are left. `changes` must not be empty.
TransferRequest notification(const Receiver& receiver, const std::string& node_name, std::span<const Alert> changes,
                             TimeMs now_ms);
// Sends the request and waits. Errors: unreachable, with libcurl's or the chat service's message.
Result<void> notify(const TransferRequest& notification, const std::stop_token& stop);

}  // namespace hanse::console
