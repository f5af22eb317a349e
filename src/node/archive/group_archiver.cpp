// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/archive/group_archiver.hpp"

#include "base/hex.hpp"

namespace hanse::node::archive {
namespace {

constexpr int kOldBlocksServedMax = 2;  // Concurrent requests. Further ones are dropped, and time out.
constexpr std::chrono::seconds kOldBlocksTimeout{10};

std::string short_id(const NodeId& node) { return to_hex(node).substr(0, 16); }

}  // namespace

GroupArchiver::GroupArchiver(GroupHost& host, const GroupIndex& index, decltype(Network::send) send,
                             ArchiverContext context, std::shared_ptr<const ledger::LedgerView> damaged_ledger)
    : host_(host),
      damaged_ledger_(std::move(damaged_ledger)),
      index_(index),
      send_(std::move(send)),
      context_(std::move(context)),
      group_(host.ledger(), host.config().genesis, context_.keys_file, routes(), context_.config.keep_s) {}

GroupRoutes GroupArchiver::routes() {
  const auto write = [this](kv::WriteBatch rows, std::optional<BlockNumber> first_whole,
                            const std::stop_token& stop) -> Result<void> {
    TRY(check_running(stop));
    await_callback(
        [&](std::function<void()> done) { host_.write_old_blocks(std::move(rows), first_whole, std::move(done)); },
        stop);
    return check_running(stop);
  };
  return {write, std::bind_front(&GroupArchiver::request_blocks, this), [this] { return holds(); }};
}

void GroupArchiver::start() {
  if (!context_.config.is_enabled() || damaged_ledger_) return;
  const std::lock_guard lock(mutex_);
  archiver_ = std::make_unique<Archiver>(context_, "group", host_.config().genesis.config.group_id, group_);
  archiver_->start();
}

void GroupArchiver::stop() {
  std::unique_lock lock(mutex_);
  auto archiver = std::move(archiver_);
  lock.unlock();  // The archiver's thread may need the mutex to end.
  archiver.reset();
}

std::optional<port::Problem> GroupArchiver::problem() const {
  const std::lock_guard lock(mutex_);
  return archiver_ ? archiver_->problem(port::ProblemKind::disk_room) : std::nullopt;
}

// A sealer that has not reported its height may need any block. An observer counts only while it can catch up from
// here.
std::vector<Hold> GroupArchiver::holds() const {
  const auto view = host_.view();
  const std::vector<PeerHead> peers = host_.status().core.peers;
  std::vector<Hold> holds;
  if (const IndexProgress index = index_.progress(); index.depth != IndexDepth::off)
    holds.push_back({std::min({index.number, index.token_number, index.coin_number}) + 1, "the address index"});
  for (const PeerHead& peer : peers)
    if (is_sealer(view->config(), peer.node) ||
        (is_member(view->config(), peer.node) && !peer.header.is_zero() && peer.number >= view->first_whole() - 1))
      holds.push_back({peer.number + 1, fmt::format("member {}, which is behind", short_id(peer.node))});
  for (const Sealer& sealer : view->config().sealers)
    if (sealer.node != host_.config().key.public_key && std::ranges::count(peers, sealer.node, &PeerHead::node) == 0)
      holds.push_back({0, fmt::format("sealer {}, which is not connected", short_id(sealer.node))});
  return holds;
}

// Members take turns, so that a faulty one only slows the work down.
Result<Bytes> GroupArchiver::request_blocks(BlockNumber last, const std::stop_token& stop) {
  std::vector<PeerHead> peers = host_.status().core.peers;
  std::erase_if(peers, [&](const PeerHead& peer) { return peer.first_whole > last || peer.number < last; });
  if (peers.empty())
    return fail(Code::not_found, "neither [archive] directory nor a connected member has block {}", last);
  return ask(peers[request_count_++ % peers.size()].node, encode_old_blocks_request(last), stop);
}

Result<Bytes> GroupArchiver::ask(const NodeId& member, Bytes request, const std::stop_token& stop) {
  const std::lock_guard one_at_a_time(asking_);
  std::unique_lock lock(mutex_);
  awaited_ = member;
  response_.reset();
  lock.unlock();
  send_({&member, 1}, std::make_shared<const Bytes>(std::move(request)));
  lock.lock();
  responded_.wait_for(lock, stop, kOldBlocksTimeout, [this] { return response_.has_value(); });
  awaited_.reset();
  if (!response_) return fail(Code::timeout, "member {} did not respond", short_id(member));
  return std::move(*response_);
}

bool GroupArchiver::passes(const NodeId& from, Bytes& message) {
  const std::uint8_t kind = message.empty() ? 0 : message[0];
  if (kind == kOldBlocksRequestKind) {
    serve(from, std::move(message));
    return false;
  }
  if (kind != kOldBlocksResponseKind) return true;
  const std::lock_guard lock(mutex_);
  if (awaited_ == from) response_ = std::move(message);
  responded_.notify_all();
  return false;
}

void GroupArchiver::serve(const NodeId& from, Bytes request) {
  auto view = damaged_ledger_ ? damaged_ledger_ : host_.view();
  if (serving_count_ >= kOldBlocksServedMax || !is_member(view->config(), from)) return;
  ++serving_count_;
  host_.client_jobs().post([this, from, request = std::move(request), view = std::move(view)] {
    auto response = serve_old_blocks(*view, request);
    --serving_count_;
    if (response) send_({&from, 1}, std::make_shared<const Bytes>(std::move(*response)));
    else context_.log.debug("cannot serve old blocks: {}", response.error().text);
  });
}

}  // namespace hanse::node::archive
