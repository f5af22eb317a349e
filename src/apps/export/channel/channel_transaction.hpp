// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decodes the parts of a Fabric transaction that an export shows.
#pragma once

#include "fabric/wire/block.hpp"
#include "fabric/wire/transaction.hpp"

namespace hanse::exporter {

struct ChannelTransaction {
  std::optional<fabric::HeaderType> type;
  std::string id;
  std::optional<std::int64_t> time_ms;  // as the client stated it; absent if a timestamp column cannot hold it
  fabric::SerializedIdentity creator;
  std::string chaincode;
  std::vector<std::string> arguments;  // The first one is the function's name.
  std::vector<std::string> endorser_msp_ids;
  std::optional<fabric::Response> response;
  std::optional<fabric::ChaincodeEvent> event;
  fabric::ReadWriteSet results;
};

// Accepts any bytes, because blocks contain invalid transactions too. Whatever does not decode stays empty.
ChannelTransaction read_channel_transaction(std::string_view envelope);

template <class Message>
Message decode_or_empty(std::string_view bytes) {
  return fabric::decode<Message>(bytes).value_or(Message());
}

}  // namespace hanse::exporter
