// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a client asks of a group's events, and what it is answered (docs/internals/wire/sdk.md).
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "access/auth/confinement.hpp"
#include "protocol/ports/node_port.hpp"

namespace simdjson::dom {
class element;
}

namespace hanse::rpc::fisco {

enum class EventStatus : std::int32_t {
  ok = 0,
  finished = 1,  // the last block that was asked for has passed
  invalid_params = -41000,
  invalid_request = -41001,
  group_not_exist = -41002,
  invalid_range = -41003,
  timeout = -41005,
  not_permitted = -41006,  // The access policy denies it, or the client has too many subscriptions.
  not_subscribed = -41007,
};

constexpr BlockNumber kLatest = -1, kEndless = std::numeric_limits<BlockNumber>::max();

constexpr std::size_t kEventIdBytesMax = 128;

// All logs of one block, each with its place among those of its transaction, by which clients know it.
struct BlockLogs {
  explicit BlockLogs(std::vector<port::GetLogs::Entry> entries);
  std::vector<port::GetLogs::Entry> entries;
  std::vector<std::uint32_t> places;
};
// Returns the indices of the matching logs. `confinement` is null unless the client is a confined reader.
std::vector<std::size_t> matching_logs(const BlockLogs& block, const port::GetLogs& wanted,
                                       const auth::Confinement* confinement);

std::string event_news(const std::string& id, const BlockLogs& block, std::span<const std::size_t> matches);
std::string event_answer(const std::string& id, EventStatus status);

// Writes the JSON of a block's events, and of the status that ends a subscription.
struct EventFormat {
  decltype(&event_news) events = event_news;
  decltype(&event_answer) end = event_answer;
};

struct EventRequest {
  EventStatus status = EventStatus::ok;                  // what is wrong with it
  std::string id, group_id;                              // as far as they could be read
  port::GetLogs logs;                                    // `first` may be kLatest, `last` kEndless
  std::vector<std::string> paths;                        // of the contracts that were not named by address; canonical
  std::shared_ptr<const auth::Confinement> confinement;  // Set by the session for a confined reader.
  EventFormat format;
};
EventRequest parse_subscribe(std::string_view payload);
EventRequest parse_unsubscribe(std::string_view payload);
// Reads the members `addresses` and `topics`, and sets the range.
EventStatus read_event_filter(const simdjson::dom::element& filter, BlockNumber first, BlockNumber last,
                              EventRequest& out);

}  // namespace hanse::rpc::fisco
