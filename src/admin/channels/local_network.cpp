// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/local_network.hpp"

#include <openssl/x509v3.h>

#include <filesystem>
#include <fstream>
#include <future>
#include <ranges>

#include "admin/channels/remote_network.hpp"
#include "admin/layout/chain_files.hpp"
#include "admin/process/node_pair.hpp"
#include "base/text_encoding.hpp"
#include "crypto/x509/x509_server.hpp"
#include "crypto/x509/x509_text.hpp"
#include "fabric/msp/msp_folder.hpp"
#include "fabric/transport/deliver.hpp"
#include "fabric/transport/stores.hpp"
#include "fabric/wire/envelopes.hpp"
#include "fabric/wire/snapshot.hpp"
#include "os/files.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

constexpr auto kAnswerWithin = std::chrono::seconds(60), kInstallWithin = std::chrono::seconds(900);
constexpr auto kSlowAfter = std::chrono::seconds(5);
constexpr auto kProbeTimeout = std::chrono::seconds(10);  // so that a node that hangs is skipped

// A gateway runs a proposal at one peer first, and then at the others.
std::chrono::milliseconds default_timeout(const std::string& path, const Settings& settings) {
  if (path == kProcessProposal) return kInstallWithin;
  if (path != kEndorse && path != kEvaluate) return kAnswerWithin;
  return kAnswerWithin + std::chrono::milliseconds(2 * settings.chaincode_timeout_ms);
}

// Fabric's protocol forces this text match: a peer reports these errors with the same status as any chaincode failure.
Cause chaincode_cause(std::string_view message) {
  if (message.contains("must call as init first")) return Cause::init_required;
  return message.contains("called as init") ? Cause::init_rejected : Cause::unspecified;
}

Code error_code_of(const GrpcStatus& status) {
  if (status.code == GrpcCode::unimplemented) return Code::not_supported;
  const bool has_no_response = status.code == GrpcCode::unavailable || status.code == GrpcCode::deadline_exceeded;
  return has_no_response && status.details.empty() ? Code::unreachable : Code::refused;
}

std::pair<SignedProposal, std::string> proposal_of(const Signer& signer, const Call& call) {
  const SignatureHeader creator = signer.new_header();
  const ChaincodeId id{.name = call.chaincode};
  const ChannelHeader header{
      HeaderType::endorser_transaction, 0, timestamp_at(wall_ms()), call.channel_id, tx_id_of(creator), 0,
      encode(HeaderExtension{id})};
  const std::string input =
      encode(InvocationSpec{ChaincodeSpec{0, id, ChaincodeInput{.args = call.args, .is_init = call.is_init}}});
  const std::string proposal =
      encode(ChaincodeProposal{encode(Header{encode(header), encode(creator)}), encode(ProposalPayload{input})});
  return {{proposal, signer.sign({proposal})}, header.tx_id};
}

// Indents multi-line output, such as compiler errors, so that it cannot be mistaken for Hanse's own.
std::string printable_lines(std::string_view text) {
  std::string all;
  for (const auto line : std::views::split(text, '\n'))
    all += (all.empty() ? "" : "\n  ") + printable({line.begin(), line.end()});
  return all;
}

std::string describe(const GrpcStatus& status) {
  std::string text = printable(status.message);
  for (const AnyMessage& one : decode<RpcStatus>(status.details).value_or(RpcStatus()).details)
    if (const auto detail = decode<ErrorDetail>(one.value))
      text += "\n  " + printable(fmt::format("{} at {}: {}", detail->msp_id, detail->address, detail->message));
  return text;
}

// The keys stay those of the node's own directory, because the administrators are found from there.
Result<Settings> load_active_settings(const std::string& node_folder) {
  Settings settings = TRY(load_settings(node_folder));
  if (!admin::other_member(node_folder)) return settings;
  const auto node = TRY(admin::load_node(node_folder));
  const Settings active = TRY(load_settings(admin::active_member(node).folder));
  settings.files = active.files;
  settings.listen_host = active.listen_host;
  return settings;
}

}  // namespace

bool LocalNode::is_serving() const { return node::is_serving(settings.files.folder); }

Result<node::ChannelFiles> LocalNode::primary_files() const {
  if (const auto config = node::load_node_config(folder); !config || !config->failover.port) return settings.files;
  const auto current = TRY(admin::current_member(folder));
  if (current.is_stale) return fail(Code::refused, "{}", current.warning);
  return node::ChannelFiles{current.node.folder};
}

Result<Signer> user_beside(const RoleSettings& node, std::string_view name) {
  const fs::path users = (fs::path(node.msp_folder) / "../../../users").lexically_normal();
  std::error_code absent;
  for (const auto& entry : fs::directory_iterator(users, absent)) {
    if (!entry.path().filename().string().starts_with(fmt::format("{}@", name))) continue;
    Signer user = TRY(read_signer(node.msp_id, entry.path() / "msp"));
    if (user.is_in_token()) TRY(user.try_sign({"hanse"}));  // A peer would only report an invalid signature.
    return user;
  }
  return fail(Code::not_found,
              "cannot sign as {0} of {1}: {2}/{0}@…/msp does not exist; name the MSP directory with --sign {1}=DIR",
              name, node.msp_id, users.string());
}

Result<Signer> administrator_of(const RoleSettings& node) {
  if (node.admin_folder.empty()) return user_beside(node, "Admin");
  Signer admin = TRY(read_signer(node.msp_id, node.admin_folder));
  if (admin.is_in_token()) TRY(admin.try_sign({"hanse"}));
  return admin;
}

std::string certified_host(const std::string& pem, const std::string& wanted) {
  const auto certificates = x509::read_certificates(pem);
  if (!certificates) return wanted;
  X509* const own = certificates->front().get();
  if (X509_check_ip_asc(own, wanted.c_str(), 0) == 1 ||
      X509_check_host(own, wanted.data(), wanted.size(), 0, nullptr) == 1)
    return wanted;
  const OpensslHandle<GENERAL_NAMES, GENERAL_NAMES_free> names(
      static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(own, NID_subject_alt_name, nullptr, nullptr)));
  for (int i = 0; i < sk_GENERAL_NAME_num(names.get()); ++i) {
    const GENERAL_NAME* name = sk_GENERAL_NAME_value(names.get(), i);
    if (name->type != GEN_DNS) continue;
    const std::string_view host = as_text(
        {ASN1_STRING_get0_data(name->d.dNSName), static_cast<std::size_t>(ASN1_STRING_length(name->d.dNSName))});
    if (!host.contains('*')) return std::string(host);
  }
  return wanted;
}

std::string verifiable_host(const std::string& pem) {
  std::string host = certified_host(pem, "localhost");
  const std::vector<std::string> hosts = x509::hosts_of(pem).value_or(std::vector<std::string>());
  if (hosts.empty() || std::ranges::count(hosts, host) > 0) return host;
  return hosts.front().starts_with("*.") ? "this-node" + hosts.front().substr(1) : hosts.front();
}

Result<std::string> read_whole_file(const std::string& path) {
  std::error_code error;
  const auto size = fs::file_size(path, error);
  if (error) return fail(Code::io, "cannot read {}: {}", path, error.message());
  if (size > net::kGrpcMessageBytesMax) return fail(Code::too_large, "{} exceeds 100 MiB", path);
  std::string bytes(size, 0);
  if (!std::ifstream(path, std::ios::binary).read(bytes.data(), static_cast<std::streamsize>(size)))
    return fail(Code::io, "cannot read {}", path);
  return bytes;
}

Result<std::unique_ptr<LocalNetwork>> LocalNetwork::open(const std::string& folder,
                                                         const std::vector<std::string>& signers) {
  auto network = std::make_unique<LocalNetwork>();
  network->folder_ = folder;
  std::error_code absent;
  const fs::path remote = fs::path(folder) / kRemoteNetworkFile;
  TRY(fs::exists(remote, absent) ? network->load_remote_nodes(remote) : network->load_local_nodes());
  for (const std::string& signer : signers) {
    const std::size_t equals = signer.find('=');
    if (equals == 0 || equals == signer.npos || equals + 1 == signer.size())
      return fail(Code::bad_request, "invalid value '{}': expected MSPID=VALUE", signer);
    for (LocalNode& node : network->nodes_)
      if (auto& peer = node.settings.peer;
          peer && peer->msp_id == signer.substr(0, equals) && peer->admin_folder.empty())
        peer->admin_folder = signer.substr(equals + 1);
  }
  return network;
}

Result<void> LocalNetwork::load_local_nodes() {
  const auto folders = TRY(admin::node_folders(folder_));
  for (const std::string& one : folders) {
    if (!has_settings(one)) continue;
    auto settings = TRY(load_active_settings(one));
    nodes_.push_back({one, std::move(settings)});
  }
  if (nodes_.empty())
    return fail(Code::not_found, "no node in {} has a fabric.ini; run `hanse channel new` first", folder_);
  return {};
}

Result<void> LocalNetwork::load_remote_nodes(const std::string& file) {
  const auto saved = TRY(read_small_file(file));
  const auto remote = TRY(parse_remote_network(saved, file));
  const auto as_administrator = [&](std::string_view role, std::uint16_t port, const std::string& msp_id) {
    const fs::path user = fs::path(folder_) / administrator_directory(role, remote.organisation);
    const RoleSettings settings{port, msp_id, user / "msp", user / kClientCertificateFile, user / kClientKeyFile};
    return port == 0 ? std::nullopt : std::optional(settings);
  };
  for (const RemoteNode& one : remote.nodes) {
    const std::string folder = fs::path(file).parent_path() / "nodes" / one.name;
    Settings settings{.files = {folder}, .listen_host = one.host};
    settings.peer = as_administrator(node::kPeerRole, one.peer_port, remote.peer_msp_id);
    settings.orderer = as_administrator(node::kOrdererRole, one.orderer_port, remote.orderer_msp_id);
    settings.peer_address = net::to_text({one.host, one.peer_port});
    settings.chaincode_timeout_ms = one.chaincode_timeout_ms;
    nodes_.push_back({folder, std::move(settings)});
    remote_channels_[folder] = one.channels;
  }
  return {};
}

std::vector<std::string> LocalNetwork::channels_of(const LocalNode& node, std::string_view role) const {
  return is_remote() ? remote_channels_.at(node.folder) : channels_in(node.settings.files.role_folder(role));
}

std::vector<const LocalNode*> LocalNetwork::peers() const {
  std::vector<const LocalNode*> all;
  for (const LocalNode& node : nodes_)
    if (node.settings.peer) all.push_back(&node);
  return all;
}

// If none has joined, all are returned, so that the caller reports a peer's own error.
std::vector<const LocalNode*> LocalNetwork::joined_peers(const std::string& msp_id,
                                                         const std::string& channel_id) const {
  std::vector<const LocalNode*> all, joined;
  for (const LocalNode* peer : peers()) {
    if (!msp_id.empty() && peer->settings.peer->msp_id != msp_id) continue;
    all.push_back(peer);
    if (std::ranges::count(channels_of(*peer, node::kPeerRole), channel_id) > 0) joined.push_back(peer);
  }
  return joined.empty() ? all : joined;
}

Result<const LocalNode*> LocalNetwork::peer_of(const std::string& msp_id, const std::string& channel_id) {
  std::vector<const LocalNode*> candidates = joined_peers(msp_id, channel_id);
  if (candidates.empty())
    return fail(Code::not_found, "the directory has no peer{}", msp_id.empty() ? "" : " of " + msp_id);
  std::ranges::stable_partition(candidates, &LocalNode::is_serving);
  for (const LocalNode* peer : candidates)
    if (candidates.size() == 1 || config(*peer, channel_id)) return peer;
  return candidates.front();
}

Result<ChannelPeers> LocalNetwork::channel_peers(const std::string& channel_id) {
  ChannelPeers found{.members = joined_peers("", channel_id)};
  std::ranges::stable_partition(found.members, &LocalNode::is_serving);
  Error error{Code::not_found, "the directory has no peer"};
  for (const LocalNode* peer : found.members) {
    const auto known = config(*peer, channel_id);
    if (!known && peer == found.members.front()) error = known.error();
    if (!known || (found.config && (*known)->tree.sequence <= found.config->tree.sequence)) continue;
    found.config = *known;
    found.current = peer;
  }
  if (!found.config) return std::unexpected(error);
  std::erase_if(found.members,
                [&](const LocalNode* peer) { return !found.config->organisation(peer->settings.peer->msp_id); });
  return found;
}

Result<std::string> LocalNetwork::call(const LocalNode& from, const Target& to, const std::string& path,
                                       const std::string& request, const std::string& if_slow) {
  const Settings& settings = from.settings;
  const RoleSettings& role = settings.peer ? *settings.peer : *settings.orderer;
  const auto tls = TRY(read_tls(role));
  std::vector<std::string> skipped;
  const auto msp = TRY(read_node_msp(role.msp_id, role.msp_folder, role.tls_cert_file, role.tls_ca_file, &skipped));
  const auto own = TRY(Msp::from(msp));
  const std::string orderer_host = is_remote() ? settings.listen_host : verifiable_host(tls.certificate.text);
  const std::string own_address = settings.peer ? settings.peer_address : net::to_text({orderer_host, role.port});
  const Target target = to.address.empty() ? Target{own_address, own.tls_authorities()} : to;
  auto reached_at = settings.reached_at;
  reached_at[own_address] = net::to_text({net::reachable_host(settings.listen_host), role.port});
  std::promise<Result<std::string>> answered;
  loop_.post([&] {
    const auto client =
        dialers_.try_emplace(&from, loop_, tls, reached_at).first->second.client(target.address, target.authorities);
    if (!client) return answered.set_value(pass(client));
    (*client)->call(path, request, to.timeout.value_or(default_timeout(path, settings)), [&](net::GrpcAnswer answer) {
      if (answer) return answered.set_value(std::move(*answer));
      const Code code = error_code_of(answer.error());
      const std::string why = describe(answer.error());
      const std::string text = code == Code::unreachable ? target.address + ": " + why : why;
      answered.set_value(std::unexpected(Error{code, text, chaincode_cause(why)}));
    });
  });
  auto future = answered.get_future();
  if (!if_slow.empty() && future.wait_for(kSlowAfter) == std::future_status::timeout)
    fmt::print(stderr, "{}\n", if_slow);
  auto answer = future.get();
  if (answer || answer.error().code != Code::unreachable || !to.address.empty() || is_remote() ||
      expects_fabric_nodes_ || node::running_process(settings.files.folder))
    return answer;
  return fail(Code::unreachable, "{}; {} is not running: start it with `hanse chain start {}`", answer.error().text,
              admin::folder_name(from.folder), folder_);
}

Result<std::string> LocalNetwork::query_address(const LocalNode& from, const std::string& address,
                                                const std::string& authorities, const Call& what) {
  const auto admin = TRY(administrator_of(*from.settings.peer));
  const auto answer =
      TRY(call(from, {address, authorities, what.timeout}, kProcessProposal, encode(proposal_of(admin, what).first)));
  auto response = TRY(decode<ProposalResponse>(answer));
  const auto& [status, message, payload] = response.response;
  if (status < kErrorThreshold) return payload;
  const Error error{.code = status == 404 ? Code::not_found : Code::refused, .cause = chaincode_cause(message)};
  return fail(error, "{}: {}", address.empty() ? from.settings.peer->msp_id : address, printable_lines(message));
}

Result<std::string> LocalNetwork::query_peer(const LocalNode& peer, const Call& what) {
  return query_address(peer, "", "", what);
}

Result<std::string> LocalNetwork::call_snapshot_service(const LocalNode& peer, const char* path,
                                                        const std::string& channel_id, std::uint64_t block_number) {
  const auto admin = TRY(administrator_of(*peer.settings.peer));
  const std::string request = encode(SnapshotRequest{admin.new_header(), channel_id, block_number});
  return call(peer, {}, path, encode(SignedRequest{request, admin.sign({request})}));
}

Result<std::string> LocalNetwork::evaluate(const LocalNode& peer, const Call& what) {
  const auto admin = TRY(administrator_of(*peer.settings.peer));
  const auto answer =
      TRY(call(peer, {}, kEvaluate, encode(ProposalRequest{"", what.channel_id, proposal_of(admin, what).first})));
  const auto response = TRY(decode<EvaluateResponse>(answer));
  return response.result.payload;
}

Result<Committed> LocalNetwork::submit(const LocalNode& peer, const Call& what,
                                       const std::vector<std::string>& endorsers) {
  const auto admin = TRY(administrator_of(*peer.settings.peer));
  const auto [proposal, id] = proposal_of(admin, what);
  const auto endorsed =
      TRY(call(peer, {}, kEndorse, encode(ProposalRequest{id, what.channel_id, proposal, endorsers})));
  auto prepared = TRY(decode<EndorseResponse>(endorsed));
  Envelope& envelope = prepared.transaction;
  envelope.signature = admin.sign({envelope.payload});
  const std::string question = encode(CommitStatusRequest{id, what.channel_id, admin.identity().serialized});
  auto answer = call(peer, {}, kSubmit, encode(SubmitRequest{id, what.channel_id, envelope}));
  if (!answer) return pass(answer);
  const std::string sent = fmt::format("transaction {} was submitted and may still be committed", id);
  answer = call(peer, {}, kCommitStatus, encode(SignedRequest{question, admin.sign({question})}),
                fmt::format("{}; waiting for {} to receive it", sent, admin::folder_name(peer.folder)));
  const auto status = answer ? decode<CommitStatusResponse>(*answer) : pass(answer);
  if (!status) return within(sent, status.error());
  if (status->code != ValidationCode::valid)
    return fail(Code::refused, "transaction {} in block {} is invalid: {}", id, status->block_number,
                name_of(status->code));
  return Committed{id, action_in(encode(envelope)).response.value_or(Response()).payload, status->block_number};
}

Result<ConfigPtr> LocalNetwork::config(const LocalNode& peer, const std::string& channel_id) {
  const auto bytes =
      TRY(query_peer(peer, {channel_id, "cscc", {"GetChannelConfig", channel_id}, false, kProbeTimeout}));
  auto tree = TRY(decode<Config>(bytes));
  return ChannelConfig::from(channel_id, std::move(tree));
}

Result<std::uint64_t> LocalNetwork::height(const LocalNode& node, const std::string& channel_id) {
  if (node.settings.peer) {
    const auto reported = TRY(query_peer(node, {"", "qscc", {"GetChainInfo", channel_id}}));
    const auto info = TRY(decode<BlockchainInfo>(reported));
    return info.height;
  }
  const auto block = TRY(orderer_block(node, channel_id, seek_newest_header()));
  return block.header.number + 1;
}

Result<BroadcastResponse> LocalNetwork::broadcast_at(const LocalNode& node, const Envelope& envelope) {
  const auto answer = TRY(call(node, {}, kBroadcast, encode(envelope)));
  return decode<BroadcastResponse>(answer);
}

Result<Block> LocalNetwork::orderer_block(const LocalNode& node, const std::string& channel_id, const SeekInfo& seek) {
  const auto own = TRY(read_signer(node.settings.orderer->msp_id, node.settings.orderer->msp_folder));
  const auto tls = TRY(read_tls(*node.settings.orderer));
  const Envelope request = seek_envelope(own, channel_id, Dialer(loop_, tls, {}).certificate_hash(), seek);
  const auto answer = call(node, {}, kOrdererDeliver, encode(request));
  const auto response = answer ? decode<DeliverResponse>(*answer) : pass(answer);
  if (response && !response->block)
    return fail(response->status == Status::service_unavailable ? Code::timeout : Code::refused,
                "the orderer returned {}", name_of(response->status.value_or(Status())));
  return response ? decode<Block>(*response->block) : pass(response);
}

Result<VotersResponse> LocalNetwork::voters_at(const LocalNode& from, const ChannelConfig& config,
                                               const std::string& address) {
  const auto admin = TRY(administrator_of(*from.settings.peer));
  const Envelope request = admin.envelope({.timestamp = timestamp_at(wall_ms()), .channel_id = config.id}, "");
  const auto answer =
      TRY(call(from, {address, config.tls_authorities(config.orderers), kProbeTimeout}, kGetVoters, encode(request)));
  return decode<VotersResponse>(answer);
}

Result<void> LocalNetwork::broadcast(const LocalNode& from, const ChannelConfig& config, const Envelope& envelope) {
  Result<void> taken = fail(Code::unreachable, "the channel configuration has no orderer endpoint");
  for (const Organisation& one : config.orderers)
    for (const std::string& address : one.addresses) {
      const auto answer = call(from, {address, config.tls_authorities(config.orderers)}, kBroadcast, encode(envelope));
      const auto response = answer ? decode<BroadcastResponse>(*answer) : pass(answer);
      if (response && response->status == Status::success) return {};
      taken = response ? fail(Code::refused, "orderer {} returned {}: {}", address, name_of(response->status),
                              printable(response->info))
                       : pass(response);
      if (response && response->status != Status::service_unavailable) return taken;
    }
  return taken;
}

}  // namespace hanse::fabric
