// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: builds transactions and validates them in blocks.
#pragma once
#include <gtest/gtest.h>

#include "fabric/config/test_network.hpp"
#include "fabric/ledger/test_ledger.hpp"
#include "fabric/validator/validate_block.hpp"
#include "node/runtime/threads.hpp"

namespace hanse::fabric {

// The chaincode "basic" needs endorsements from two of A, B and C.
class BlockValidation : public testing::Test {
 protected:
  using enum ValidationCode;
  using Codes = std::vector<ValidationCode>;

  struct Draft {
    std::string script;  // See simulate_script().
    std::string endorsers = "AB";
    char creator = 'a';
    std::string nonce;  // Random if empty.
    std::string channel = "channel", chaincode = "basic";
    std::string proposal_payload = encode(ProposalPayload{"input"});
    // These edit a part before it is signed.
    std::function<void(ChannelHeader&)> edit_header = [](ChannelHeader&) {};
    std::function<void(ChaincodeAction&)> edit_action = [](ChaincodeAction&) {};
    std::function<void(EndorsedAction&)> edit_endorsements = [](EndorsedAction&) {};
    std::string payload_suffix;
  };

  BlockValidation() { start_channel(network_.config()); }

  void start_channel(ConfigPtr config) {
    state_ = {test_ledger(), std::move(config)};
    Definitions definitions = *Definitions::read(state_.view, *state_.config, "A").value();
    definitions.chaincodes["basic"].endorsement = state_.config->policy("/Channel/Application/Endorsement");
    definitions.chaincodes["basic"].committed.validation_plugin = "vscc";
    definitions.chaincodes["plugged"] = definitions.chaincodes["basic"];
    definitions.chaincodes["plugged"].committed.validation_plugin = "custom";
    state_.definitions = std::make_shared<const Definitions>(std::move(definitions));
  }

  // A '!' among the endorsers corrupts the signature before it.
  std::string endorse(const Draft& draft) const {
    const Signer& client = network_.signers.at(draft.creator);
    OpenedProposal proposal{.signer = client.new_header(), .payload_without_transient = draft.proposal_payload};
    if (!draft.nonce.empty()) proposal.signer.nonce = draft.nonce;
    const ChaincodeId id{"", draft.chaincode, "1"};
    ChannelHeader header{.type = HeaderType::endorser_transaction,
                         .channel_id = draft.channel,
                         .tx_id = tx_id_of(proposal.signer),
                         .extension = encode(HeaderExtension{id})};
    draft.edit_header(header);
    proposal.header = {encode(header), encode(proposal.signer)};
    ChaincodeAction action{.results = simulate_script(state_.view, draft.script).results, .chaincode = id};
    draft.edit_action(action);
    EndorsedAction endorsed{
        encode(ResponsePayload{proposal_hash_of(proposal.header, draft.proposal_payload), encode(action)})};
    for (const char name : draft.endorsers) {
      if (name == '!') {
        endorsed.endorsements.back().signature.back() ^= 1;
        continue;
      }
      const Signer& peer = network_.signers.at(name);
      const std::string& identity = peer.identity().serialized;
      endorsed.endorsements.push_back({identity, peer.sign({endorsed.response_payload, identity})});
    }
    draft.edit_endorsements(endorsed);
    const std::string payload = transaction_payload(proposal, std::move(endorsed)) + draft.payload_suffix;
    return encode(Envelope{payload, client.sign({payload})});
  }

  Result<ValidatedBlock> validate(std::vector<std::string> envelopes) {
    return validate_block({{++height_}, BlockData{std::move(envelopes)}}, state_, cache_, threads_);
  }

  // Validates a block, applies its changes and returns its transaction filter.
  Codes commit(std::vector<std::string> envelopes) {
    const auto block = validate(std::move(envelopes)).value();
    state_.view = commit_changes(state_.view, [&](LedgerWriter& writer) {
      for (const Change& change : block.changes) writer.set_public(change.key, change.row);
      for (const CheckedTransaction& tx : block.transactions)
        writer.put(row_key(RowTag::tx_location, tx.indexed_id), encode(TxLocation{{height_}, tx.outcome.code}));
    });
    Codes codes;
    for (const char code : block.block.metadata.slots[kFilterSlot]) codes.push_back(static_cast<ValidationCode>(code));
    return codes;
  }

  const TestNetwork network_;
  ChannelState state_;
  SignatureCache cache_;
  node::Threads threads_;
  std::uint64_t height_ = 1;
};

}  // namespace hanse::fabric
