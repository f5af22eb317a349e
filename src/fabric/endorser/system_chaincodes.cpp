// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/endorser/system_chaincodes.hpp"

#include "base/config_file.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"

namespace hanse::fabric {
namespace {

template <class... Args>
std::unexpected<Error> reject(fmt::format_string<Args...> text, Args&&... args) {
  return std::unexpected(
      Error{Code::bad_request, printable(fmt::format(text, std::forward<Args>(args)...).substr(0, 2000))});
}

Result<std::string> transaction_by_id(const PeerChannel& channel, const std::string& id, bool wants_block) {
  const auto found = channel.find_tx(id);
  const std::optional<TxLocation> location = found.value_or(std::nullopt);
  if (found && !location) TRY(channel.check_current());
  Result<std::string> bytes = fail(Code::not_found, "no such transaction ID [{}] in index", id);
  if (!found) bytes = pass(found);
  else if (location) bytes = channel.block(location->version.block);
  if (!bytes)
    return reject("Failed to get {} {}, error {}", wants_block ? "block for txID" : "transaction with id", id,
                  bytes.error().text);
  if (wants_block) return bytes;
  // If a block has the id twice, Fabric returns the first transaction. The index points to the valid one.
  const auto outcome = TRY(channel.outcome(location->version.block));
  const std::vector<TxOutcome>& all = outcome->transactions;
  const auto named = static_cast<std::size_t>(std::ranges::find(all, id, &TxOutcome::tx_id) - all.begin());
  const std::size_t first = std::min<std::size_t>(named, location->version.tx);  // An outcome lacks a computed id.
  return encode(ProcessedTransaction{decode<Block>(*bytes)->data->envelopes.at(first), all.at(first).code});
}

Result<std::string> block_by(const PeerChannel& channel, const std::string& function, const std::string& key) {
  if (function == "GetBlockByHash") {
    if (const auto found = RowReader(*channel.state().view).row<Version>(row_key(RowTag::block_number, key)))
      return channel.block(found->block);
    TRY(channel.check_current());
    return reject("Failed to get block hash {}, error no such block hash [{}] in index", key, to_hex(as_bytes(key)));
  }
  const auto number = number_in(key, 0, ~0ull);
  if (!number) return reject("Failed to parse block number with error '{}' is not a number", key);
  if (*number >= channel.height()) TRY(channel.check_current());
  const auto block = channel.block(*number == ~0ull ? channel.height() - 1 : *number);
  return block ? block : reject("Failed to get block number {}, error {}", *number, block.error().text);
}

BlockchainInfo chain_info(const LedgerView& view) {
  BlockchainInfo info{view.head.height, view.head.hash, view.head.previous_hash};
  if (view.first_block > 0) info.bootstrapping_snapshot_info = {view.first_block - 1};
  return info;
}

Result<std::string> call_qscc(const Peer& peer, const Invocation& invocation) {
  const std::vector<std::string>& args = invocation.input.args;
  if (args.size() < 2) return reject("Incorrect number of arguments, {}", args.size());
  if (invocation.is_nested)
    return reject(
        "Rejecting invoke of QSCC from another chaincode because of potential for deadlocks, original invocation for "
        "'{}'",
        invocation.proposal->spec->id.value_or(ChaincodeId()).name);
  const std::string& function = args[0];
  if (function != "GetChainInfo" && args.size() < 3) return reject("missing 3rd argument for {}", function);
  const PeerChannel* channel = peer.find(args[1]);
  if (!channel) return reject("Invalid chain ID, {}", args[1]);
  if (const auto may = check_in(peer, args[1], "qscc/" + function, kReaders, invocation); !may)
    return reject("access denied for [{}][{}]: [{}]", function, args[1], may.error().text);
  if (function == "GetChainInfo") return encode(chain_info(*channel->state().view));
  if (function == "GetTransactionByID" || function == "GetBlockByTxID")
    return transaction_by_id(*channel, args[2], function == "GetBlockByTxID");
  if (function == "GetBlockByNumber" || function == "GetBlockByHash") return block_by(*channel, function, args[2]);
  return reject("access denied for [{0}][{1}]: [Unmapped policy for qscc/{0}]", function, args[1]);
}

Result<std::string> join_chain(Peer& peer, const Invocation& invocation) {
  const auto block = unmarshal<Block>(invocation.input.args[1], "Block");
  if (!block) return reject("Failed to reconstruct the genesis block, {}", block.error().text);
  const auto envelope = block->data && !block->data->envelopes.empty()
                            ? decode<Envelope>(block->data->envelopes.front())
                            : fail(Code::bad_request, "failed to retrieve channel id - block is empty");
  const auto payload = envelope ? open_payload(envelope->payload) : pass(envelope);
  if (!payload)
    return reject("\"JoinChain\" request failed to extract channel id from the block due to [{}]",
                  payload.error().text);
  const std::string& id = payload->channel.channel_id;
  if (const auto may = check_local(peer, invocation, Role::admin); !may)
    return reject("access denied for [JoinChain][{}]: [{}]", id, may.error().text);
  const auto joined = peer.join(*block);
  if (joined) return "";
  if (joined.error().code == Code::in_use) return pass(joined);
  return reject("\"JoinChain\" for channelID = {} failed because of validation of configuration block, because of {}",
                id, joined.error().text);
}

Result<std::string> join_chain_by_snapshot(Peer& peer, const Invocation& invocation,
                                           const std::optional<SnapshotJoin::Hashes>& expected) {
  const std::string& directory = invocation.input.args[1];
  if (directory.empty()) return reject("Cannot join the channel, no snapshot directory provided");
  if (const auto may = check_local(peer, invocation, Role::admin); !may)
    return reject("access denied for [JoinChainBySnapshot]: [{}]", may.error().text);
  if (const auto started = peer.snapshot_join().start(directory, expected); !started)
    return reject("{}", started.error().text);
  return "";
}

Result<std::string> call_cscc(Peer& peer, const Invocation& invocation) {
  const std::vector<std::string>& args = invocation.input.args;
  const auto is_query = [](const std::string& name) {
    return name == "GetChannels" || name == "JoinBySnapshotStatus" || name == "JoinBySnapshotFailure";
  };
  if (args.empty() || (args.size() < 2 && !is_query(args[0])))
    return reject("Incorrect number of arguments, {}", args.size());
  if (invocation.is_nested)
    return reject("Rejecting invoke of CSCC from another chaincode, original invocation for '{}'",
                  invocation.proposal->spec->id.value_or(ChaincodeId()).name);
  const std::string& function = args[0];
  if (function == "JoinChain") return join_chain(peer, invocation);
  if (function == "JoinChainBySnapshot") return join_chain_by_snapshot(peer, invocation, std::nullopt);
  // This is not an argument of Fabric's function, which a peer that does not know it would ignore.
  if (function == "JoinChainByVerifiedSnapshot" && args.size() == 4)
    return join_chain_by_snapshot(peer, invocation, SnapshotJoin::Hashes{args[2], args[3]});
  if (is_query(function)) {
    if (const auto may = check_local(peer, invocation, function == "GetChannels" ? Role::member : Role::admin); !may)
      return reject("access denied for [{}]: {}", function, may.error().text);
    if (function == "JoinBySnapshotFailure") return peer.snapshot_join().failure();  // Fabric lacks this function.
    ChannelList list;
    for (const auto& [id, channel] : peer.channels()) list.channels.push_back({id});
    return function == "GetChannels" ? encode(list) : encode(peer.snapshot_join().status());
  }
  if (function != "GetConfigBlock" && function != "GetChannelConfig")
    return reject("Requested function {} not found.", function);
  if (args[1].empty() && function == "GetChannelConfig") return reject("empty channel name provided");
  if (const auto may = check_in(peer, args[1], "cscc/" + function, kReaders, invocation); !may)
    return reject("access denied for [{}][{}]: {}", function, args[1], may.error().text);
  const PeerChannel& channel = *peer.find(args[1]);
  return function == "GetConfigBlock" ? channel.block(channel.state().view->head.last_config)
                                      : encode(channel.config()->tree);
}

// Hyperledger Explorer lists the chaincodes of the legacy lifecycle before it asks `_lifecycle`. There are never any.
Result<std::string> call_lscc(const Peer& peer, const Invocation& invocation) {
  const std::vector<std::string>& args = invocation.input.args;
  if (invocation.is_nested || args.size() != 1 || (args[0] != "GetChaincodes" && args[0] != "getchaincodes"))
    return reject("the legacy lifecycle (lscc) is not supported; use _lifecycle");
  const std::string& channel_id = invocation.proposal->channel.channel_id;
  if (const auto may = check_in(peer, channel_id, "lscc/GetInstantiatedChaincodes", kReaders, invocation); !may)
    return reject("access denied for [{}][{}]: {}", args[0], channel_id, may.error().text);
  return encode(ChaincodeNames());
}

}  // namespace

Result<void> check_local(const Peer& peer, const Invocation& invocation, Role role) {
  const char* policy = role == Role::admin ? "Admins" : "Members";
  const auto own = peer.own_msp().identify(invocation.proposal->signer.creator);
  if (!own)
    return reject(
        "Failed deserializing proposal creator during channelless check policy with policy [{}]: [expected MSP ID {}, "
        "received {}]",
        policy, peer.context().msp_id(), decode<SerializedIdentity>(invocation.proposal->signer.creator)->msp_id);
  if ((*own)->has(role)) return {};
  return reject(
      "Failed verifying that proposal's creator satisfies local MSP principal during channelless check policy with "
      "policy [{}]: [{}]",
      policy,
      (*own)->is_valid() ? fmt::format("The identity is not an admin under this MSP [{0}]: The identity does not "
                                       "contain OU [ADMIN], MSP: [{0}]",
                                       (*own)->msp_id)
                         : (*own)->problem);
}

Result<void> check_in(const Peer& peer, const std::string& channel_id, const std::string& resource,
                      const char* fallback, const Invocation& invocation) {
  const PeerChannel* channel = peer.find(channel_id);
  if (!channel) return reject("Failed to get policy manager for channel [{}]", channel_id);
  const ConfigPtr config = channel->config();
  return config->check_access(resource, fallback,
                              config->msps->identify(invocation.proposal->signer.creator).value_or(nullptr));
}

void invoke_system_chaincode(Peer& peer, const Invocation& invocation, Completed completed) {
  const bool is_lifecycle = invocation.chaincode == kLifecycle;
  auto respond = [is_lifecycle, completed = std::move(completed)](Result<std::string> result) mutable {
    if (result) return completed(Completion{{kOk, "", std::move(*result)}});
    if (result.error().code == Code::not_current) {
      completed(pass(result));
      return;
    }
    completed(Completion{
        {is_lifecycle && result.error().code == Code::not_found ? 404 : kFailed, std::move(result.error().text)}});
  };
  if (is_lifecycle) call_lifecycle(peer, invocation, std::move(respond));
  else if (invocation.chaincode == "qscc") respond(call_qscc(peer, invocation));
  else if (invocation.chaincode == "lscc") respond(call_lscc(peer, invocation));
  else respond(invocation.chaincode == "cscc" ? call_cscc(peer, invocation) : call_proofs(peer, invocation));
}

}  // namespace hanse::fabric
