// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/endorser/endorser.hpp"

#include <gtest/gtest.h>

#include <future>

#include "base/temporary_folder.hpp"
#include "fabric/config/test_network.hpp"
#include "node/runtime/threads.hpp"

namespace hanse::fabric {
namespace {

// It confirms that block 0 is the latest.
struct IdleOrderer final : BlockSource {
  ConfigPtr config() const override { return nullptr; }
  std::uint64_t height() const override { return 1; }
  Result<std::string> block(std::uint64_t /*number*/) const override { return fail(Code::not_found, "no block"); }
  HeadReport head_report() const override { return {1, 0}; }
};

// A peer of the organisation A that has joined the channel.
class Endorsements : public testing::Test {
 protected:
  struct Draft {
    char creator = 'a', signed_by = creator;
    std::string channel = "channel", chaincode = "qscc";
    std::vector<std::string> args = {"GetChainInfo", "channel"};
    HeaderType type = HeaderType::endorser_transaction;
    std::uint64_t epoch = 0;
    std::int64_t clock_offset_ms = 0;
    std::string nonce = "nonce", tx_id_suffix;
  };

  void SetUp() override {
    loop_.run_and_wait([this] { ASSERT_TRUE(peer_.join(genesis_block(network_.plan))); });
  }
  void TearDown() override { loop_.stop(); }

  ProposalPtr propose(const Draft& draft) const {
    const SignatureHeader creator{network_.signers.at(draft.creator).identity().serialized, draft.nonce};
    const ChaincodeId id{.name = draft.chaincode};
    const ChannelHeader header{.type = draft.type,
                               .timestamp = timestamp_at(wall_ms() + draft.clock_offset_ms),
                               .channel_id = draft.channel,
                               .tx_id = tx_id_of(creator) + draft.tx_id_suffix,
                               .epoch = draft.epoch,
                               .extension = encode(HeaderExtension{id})};
    const ProposalPayload payload{encode(InvocationSpec{ChaincodeSpec{1, id, ChaincodeInput{draft.args}}}),
                                  {{"key", "transient value"}}};
    const auto bytes = encode(ChaincodeProposal{encode(Header{encode(header), encode(creator)}), encode(payload)});
    return std::make_shared<const OpenedProposal>(
        open_proposal({bytes, network_.signers.at(draft.signed_by).sign({bytes})}).value());
  }

  Result<ProposalResponse> process(const ProposalPtr& proposal) {
    std::promise<Result<ProposalResponse>> promise;
    auto future = promise.get_future();
    loop_.run_and_wait([&] {
      endorser_.process(proposal, 0, false, [done = std::move(promise)](Result<ProposalResponse> response) mutable {
        done.set_value(std::move(response));
      });
    });
    return future.get();
  }

  const TestNetwork network_;
  const TemporaryFolder directory_{"endorser"};
  node::Threads threads_;
  const std::unique_ptr<node::Jobs> jobs_ = threads_.jobs();
  Registry metrics_;
  SignatureCache cache_;
  net::IoLoop loop_;
  const RevokedCertificates revoked_;
  SignatureQueue signatures_{loop_, threads_, cache_, revoked_};
  ChannelDatabases databases_{loop_, {}};
  const ServiceContext node_{loop_, signatures_, databases_, metrics_};
  Dialer dialer_{loop_, {}, {{"localhost:1", ""}}};  // The orderer has no address, so the peer opens no connection.
  Chaincodes chaincodes_{{}, {loop_, threads_, *jobs_}, {}};
  Peer peer_{{node_,
              threads_,
              dialer_,
              chaincodes_,
              network_.signers.at('a'),
              directory_.path().string(),
              "",
              {},
              [orderer = std::make_shared<IdleOrderer>()](const std::string&) { return orderer; }},
             Msp::from(network_.plan.peers[0].msp).value()};
  Endorser endorser_{peer_};
};

TEST_F(Endorsements, AreDeniedToInvalidProposals) {
  const std::tuple<const char*, Draft, Code> cases[] = {
      {"an unknown organisation", {.creator = 'x'}, Code::refused},
      {"another member's signature", {.signed_by = 'A'}, Code::refused},
      {"another organisation without a channel", {.creator = 'b', .channel = ""}, Code::refused},
      {"not a writer", {.creator = 'o', .chaincode = "basic"}, Code::refused},
      {"too old", {.clock_offset_ms = -3'600'000}, Code::timeout},
      {"too new", {.clock_offset_ms = 3'600'000}, Code::timeout},
      {"no chaincode", {.chaincode = ""}, Code::bad_request},
      {"a wrong type", {.type = HeaderType::message}, Code::bad_request},
      {"an epoch", {.epoch = 1}, Code::bad_request},
      {"no nonce", {.nonce = ""}, Code::bad_request},
      {"a wrong id", {.tx_id_suffix = "0"}, Code::bad_request},
  };
  for (const auto& [name, draft, code] : cases) {
    const auto response = process(propose(draft));
    ASSERT_FALSE(response) << name;
    EXPECT_EQ(response.error().code, code) << name;
    EXPECT_EQ(endorser_.running_count(), 0u) << name;
  }
}

TEST_F(Endorsements, AreGivenOnlyToSuccessfulCallsOnAChannel) {
  const std::vector<std::string> query{"QueryChaincodeDefinition", encode(DefinitionName{"basic"})};
  const std::tuple<const char*, Draft, int, bool> cases[] = {
      {"a member of the channel", {.creator = 'b'}, 200, true},
      {"no channel", {.channel = ""}, 200, false},
      {"an unknown channel", {.channel = "other"}, 500, false},
      {"an undefined chaincode", {.chaincode = "basic"}, 500, false},
      {"not a reader", {.creator = 'o'}, 500, false},
      {"a chaincode error", {.args = {"GetBlockByNumber", "channel", "9"}}, 500, false},
      {"a missing definition", {.chaincode = kLifecycle, .args = query}, 404, false},
  };
  for (const auto& [name, draft, status, is_endorsed] : cases) {
    const ProposalResponse response = process(propose(draft)).value();
    EXPECT_EQ(response.response.status, status) << name;
    EXPECT_EQ(response.endorsement.has_value(), is_endorsed) << name;
  }
}

TEST_F(Endorsements, PassValidationAndOmitTransientData) {
  const DefinitionArgs definition{.sequence = 1, .name = "basic", .version = "1"};
  const ProposalPtr proposal = propose(
      {.creator = 'A', .chaincode = kLifecycle, .args = {"ApproveChaincodeDefinitionForMyOrg", encode(definition)}});
  const ProposalResponse response = process(proposal).value();
  ASSERT_TRUE(response.endorsement) << response.response.message;
  const std::string payload = transaction_payload(*proposal, {response.payload, {*response.endorsement}});
  EXPECT_FALSE(payload.contains("transient value"));

  loop_.stop();
  const Block block{{1}, BlockData{{encode(Envelope{payload, network_.signers.at('A').sign({payload})})}}};
  SignatureCache empty_cache;
  const auto result = validate_block(block, peer_.find("channel")->state(), empty_cache, threads_).value();
  EXPECT_EQ(result.transactions.at(0).outcome.code, ValidationCode::valid);
}

}  // namespace
}  // namespace hanse::fabric
