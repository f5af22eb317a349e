// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One call of a chaincode within a transaction, and the ledger requests that the chaincode makes during the call.
#pragma once
#include "base/requester.hpp"
#include "fabric/ledger/run_query.hpp"
#include "fabric/lifecycle/definitions.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {

// Receives a successful simulation's encoded read-write set and the height of its view, before anything is distributed
// or signed. If it returns false, the simulation is discarded.
using EndorsementGate = std::function<bool(std::string_view results, std::uint64_t height)>;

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
  EndorsementGate gate = {};

  const std::string& tx_id() const { return proposal->channel.tx_id; }
};

struct Completion {
  Response response;
  std::optional<ChaincodeEvent> event;
};

// Receives the result of an invocation. The code execution_failed means that the chaincode sent an ERROR message.
using Completed = std::move_only_function<void(Result<Completion>)>;

// Handles the shim requests that need only the simulation. Each handler returns the payload of the RESPONSE message.
class StateRequests {
 public:
  explicit StateRequests(const Invocation& invocation) : invocation_(invocation) {}

  Result<std::string> answer(ShimType type, std::string_view payload);

  // A query that must run off the loop before a request can be answered. It fills a page, or a batch of an iterator.
  struct RichQueryStep {
    QueryArguments arguments;
    std::string iterator_id;
  };
  // Returns the step that a request needs, or nothing if answer() handles the request.
  Result<std::optional<RichQueryStep>> begin_rich_query(ShimType type, std::string_view payload);
  // Answers the request. Public rows enter the read set when they are sent.
  Result<std::string> finish_rich_query(RichQueryStep step, QueryResults results);

 private:
  enum class Access : std::uint8_t { hashes, read, write };
  struct Iterator {
    Cursor cursor;
    std::optional<std::string> ahead;
    std::deque<QueryRow> rows;           // Of a rich query.
    std::optional<QueryArguments> rest;  // Continues that query.
  };

  Result<Scope> scope_of(const std::string& collection, Access access);
  Result<std::string> read(ShimType type, const KeyRequest& request);
  Result<std::string> read_several(const KeysRequest& request);
  Result<void> write(ShimType type, WriteRecord record);
  Result<Scope> begin_query(const QueryRequest& request, const Page& page);
  std::string read_query_row(const Scope& scope, QueryRow row);
  Result<std::string> range(const RangeRequest& request);
  Result<void> check_iterator_count() const;
  std::string begin_iterator(Cursor cursor);
  std::string next_results(const std::string& id);

  const Invocation& invocation_;
  std::map<std::string, Iterator> iterators_;
  std::size_t iterator_count_ = 0;
  bool has_read_definition_ = false;
};

std::string_view name_of(ShimType type);  // Returns the name of a request type, or "" for any other type.

}  // namespace hanse::fabric
