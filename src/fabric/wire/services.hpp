// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The requests, responses and paths of the gRPC services.
#pragma once
#include "fabric/wire/transaction.hpp"

namespace hanse::fabric {

inline constexpr const char* kProcessProposal = "/protos.Endorser/ProcessProposal";
inline constexpr const char* kBroadcast = "/orderer.AtomicBroadcast/Broadcast";
inline constexpr const char* kOrdererDeliver = "/orderer.AtomicBroadcast/Deliver";
inline constexpr const char* kPeerDeliver = "/protos.Deliver/Deliver";
inline constexpr const char* kEndorse = "/gateway.Gateway/Endorse";
inline constexpr const char* kSubmit = "/gateway.Gateway/Submit";
inline constexpr const char* kCommitStatus = "/gateway.Gateway/CommitStatus";
inline constexpr const char* kEvaluate = "/gateway.Gateway/Evaluate";
inline constexpr const char* kRegister = "/protos.ChaincodeSupport/Register";

struct BroadcastResponse {
  Status status{};
  std::string info;
  static void fields(auto& self, auto&& field) { field(1, self.status), field(2, self.info); }
};

struct SeekNumber {
  std::uint64_t number = 0;
  static void fields(auto& self, auto&& field) { field(1, self.number); }
};

struct SeekPosition {
  std::optional<Empty> newest, oldest;
  std::optional<SeekNumber> specified;
  std::optional<Empty> next_commit;
  static void fields(auto& self, auto&& field) {
    field(1, self.newest), field(2, self.oldest), field(3, self.specified), field(4, self.next_commit);
  }
};

struct SeekInfo {
  std::optional<SeekPosition> start, stop;
  bool fails_if_not_ready = false, headers_only = false;
  static void fields(auto& self, auto&& field) {
    field(1, self.start), field(2, self.stop), field(3, self.fails_if_not_ready), field(5, self.headers_only);
  }
};

struct FilteredAction {
  std::optional<ChaincodeEvent> event;
  static void fields(auto& self, auto&& field) { field(1, self.event); }
};

struct FilteredActions {
  std::vector<FilteredAction> actions;
  static void fields(auto& self, auto&& field) { field(1, self.actions); }
};

struct FilteredTransaction {
  std::string tx_id;
  HeaderType type{};
  ValidationCode code{};
  std::optional<FilteredActions> actions;
  static void fields(auto& self, auto&& field) {
    field(1, self.tx_id), field(2, self.type), field(3, self.code), field(4, self.actions);
  }
};

struct FilteredBlock {
  std::string channel_id;
  std::uint64_t number = 0;
  std::vector<FilteredTransaction> transactions;
  static void fields(auto& self, auto&& field) {
    field(1, self.channel_id), field(2, self.number), field(4, self.transactions);
  }
};

struct BlockAndPrivateData {
  std::string block;
  std::map<std::uint64_t, PrivateSet> private_data;
  static void fields(auto& self, auto&& field) { field(1, self.block), field(2, self.private_data); }
};

struct DeliverResponse {
  std::optional<Status> status;
  std::optional<std::string> block;
  std::optional<FilteredBlock> filtered;
  std::optional<BlockAndPrivateData> with_private_data;
  static void fields(auto& self, auto&& field) {
    field(1, self.status), field(2, self.block), field(3, self.filtered), field(4, self.with_private_data);
  }
};

// The request of Endorse and of Evaluate.
struct ProposalRequest {
  std::string tx_id, channel_id;
  SignedProposal proposal;
  std::vector<std::string> organisations;
  static void fields(auto& self, auto&& field) {
    field(1, self.tx_id), field(2, self.channel_id), field(3, self.proposal), field(4, self.organisations);
  }
};

struct EndorseResponse {
  Envelope transaction;
  static void fields(auto& self, auto&& field) { field(1, self.transaction); }
};

struct EvaluateResponse {
  Response result;
  static void fields(auto& self, auto&& field) { field(1, self.result); }
};

struct SubmitRequest {
  std::string tx_id, channel_id;
  std::optional<Envelope> transaction;
  static void fields(auto& self, auto&& field) {
    field(1, self.tx_id), field(2, self.channel_id), field(3, self.transaction);
  }
};

struct SignedRequest {
  std::string request, signature;
  static void fields(auto& self, auto&& field) { field(1, self.request), field(2, self.signature); }
};

struct CommitStatusRequest {
  std::string tx_id, channel_id, identity;
  static void fields(auto& self, auto&& field) {
    field(1, self.tx_id), field(2, self.channel_id), field(3, self.identity);
  }
};

struct CommitStatusResponse {
  ValidationCode code{};
  std::uint64_t block_number = 0;
  static void fields(auto& self, auto&& field) { field(1, self.code), field(2, self.block_number); }
};

struct EventsRequest {
  std::string channel_id, chaincode, identity;
  SeekPosition start;
  std::string after_tx_id;
  static void fields(auto& self, auto&& field) {
    field(1, self.channel_id), field(2, self.chaincode), field(3, self.identity), field(4, self.start);
    field(5, self.after_tx_id);
  }
};

struct EventsResponse {
  std::vector<ChaincodeEvent> events;
  std::uint64_t block_number = 0;
  static void fields(auto& self, auto&& field) { field(1, self.events), field(2, self.block_number); }
};

struct ErrorDetail {
  std::string address, msp_id, message;
  static void fields(auto& self, auto&& field) {
    field(1, self.address), field(2, self.msp_id), field(3, self.message);
  }
};

struct AnyMessage {
  std::string type_url, value;
  static void fields(auto& self, auto&& field) { field(1, self.type_url), field(2, self.value); }
};

// Encodes google.rpc.Status.
struct RpcStatus {
  std::int32_t code = 0;
  std::string message;
  std::vector<AnyMessage> details;
  static void fields(auto& self, auto&& field) { field(1, self.code), field(2, self.message), field(3, self.details); }
};

struct ChannelList {
  std::vector<TextValue> channels;
  static void fields(auto& self, auto&& field) { field(1, self.channels); }
};

}  // namespace hanse::fabric
