// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One call of a chaincode within a transaction, and the ledger requests that the chaincode makes during the call.
#pragma once
#include "base/requester.hpp"
#include "fabric/ledger/run_query.hpp"
#include "fabric/lifecycle/definitions.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {

// Chaincodes that call each other share the proposal, and on one channel the simulation too.
struct Invocation {
  ChannelState channel;  // Its view is null if the proposal names no channel.
  std::shared_ptr<Simulation> simulation;
  std::shared_ptr<const OpenedProposal> proposal;
  IdentityPtr creator;
  std::string chaincode;
  ChaincodeInput input;
  bool is_nested = false;
  const std::vector<Index>* indexes = nullptr;  // Points into the installed package, if any. Read it only on the loop.
  bool reads_as_couchdb = false;                // The chaincode gets what a Fabric peer would read from CouchDB.
  RequesterPtr requester = {};                  // Its queries stop once this has left.

  const std::string& tx_id() const { return proposal->channel.tx_id; }
};

struct Completion {
  Response response;
  std::optional<ChaincodeEvent> event;
};

// Receives the result of an invocation. The code execution_failed means that the chaincode sent an ERROR message.
using Completed = std::move_only_function<void(Result<Completion>)>;

inline constexpr std::size_t kQueryResultsMax = 100'000;

// Handles the shim requests that need only the simulation. Each handler returns the payload of the RESPONSE message.
class StateRequests {
 public:
  explicit StateRequests(const Invocation& invocation) : invocation_(invocation) {}

  Result<std::string> answer(ShimType type, std::string_view payload);

  // The caller runs the query off the loop between these two calls. Public rows enter the read set when they are sent.
  Result<QueryArguments> begin_rich_query(const QueryRequest& request, const Page& page);
  std::string finish_rich_query(const Scope& scope, const Page& page, QueryResults results);

 private:
  enum class Access : std::uint8_t { hashes, read, write };
  struct Iterator {
    Cursor cursor;
    std::optional<std::string> ahead;
    std::size_t left = kQueryResultsMax;
  };

  Result<Scope> scope_of(const std::string& collection, Access access);
  Result<std::string> read(ShimType type, const KeyRequest& request);
  Result<std::string> read_several(const KeysRequest& request);
  Result<void> write(ShimType type, WriteRecord record);
  Result<Scope> begin_query(const QueryRequest& request, const Page& page);
  std::string read_query_row(const Scope& scope, QueryRow row);
  Result<std::string> range(const RangeRequest& request);
  std::string begin_iterator(Cursor cursor);
  std::string next_results(const std::string& id);

  const Invocation& invocation_;
  std::map<std::string, Iterator> iterators_;
  std::size_t iterator_count_ = 0;
  bool has_read_definition_ = false;
};

inline bool is_paginated(const Page& page) { return page.size != 0 || !page.bookmark.empty(); }
inline std::size_t size_of(const Page& page) {
  return page.size > 0 ? std::min<std::size_t>(page.size, kQueryResultsMax) : kQueryResultsMax;
}

std::string_view name_of(ShimType type);  // Returns the name of a request type, or "" for any other type.

}  // namespace hanse::fabric
