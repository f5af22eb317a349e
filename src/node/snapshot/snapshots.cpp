// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/snapshot/snapshots.hpp"

#include <filesystem>
#include <limits>

#include "codec/tars.hpp"
#include "node/stores/recovery/ledger_copy.hpp"
#include "node/stores/store_directory.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

constexpr int kServingMax = 8;          // concurrent requests; further ones are dropped
constexpr std::size_t kInputsMax = 16;  // queued responses; further ones are dropped and requested again
constexpr std::uint64_t kAttemptsMax = 3;
constexpr TimeMs kTellEveryMs = 10'000;

std::string partial(const std::string& folder) { return folder + ".fetching"; }
std::string fetched(const std::string& folder) { return folder + ".fetched"; }

Result<void> rename_folder(const std::string& from, const std::string& to) {
  TRY(rename_path(from, to));
  return sync_path(fs::path(to).parent_path().string());
}

Result<void> import_fetched(const StorePlace& place) {
  const auto source = TRY(kv::open_rocksdb(fetched(place.folder)));
  TRY(import_ledger(place, *source->snapshot()));
  return {};
}

// Is used where the fetched directory cannot simply be renamed.
Result<void> copy_fetched(const StorePlace& place) {
  const std::string& data_folder = place.folder;
  TRY(begin_filling(data_folder));
  TRY(place.tikv ? import_fetched(place) : copy_files(fetched(data_folder), data_folder));
  TRY(finish_filling(data_folder));
  TRY(rename_folder(fetched(data_folder), partial(data_folder)));
  return remove_tree(partial(data_folder));
}

// Returns true if `hanse recover apply` or `hanse restore` wrote this record to say when the node may vote.
bool is_recovery_record(const ledger::LogRecord& stored) {
  const auto record = tars::decode<ordering::Record>(stored.record);
  const auto* lost = record ? std::get_if<ordering::VotesLostRecord>(&*record) : nullptr;
  return lost != nullptr && (lost->recovery || lost->backup);
}

// Copies the votes and proposals that would remain if the node had replayed the blocks up to the snapshot.
Result<void> copy_undecided(const kv::Snapshot& from, std::span<const ledger::LogRecord> records, ledger::Ledger& to) {
  const BlockNumber first = to.view()->head().number + 1;
  kv::WriteBatch batch;
  for (const ledger::LogRecord& record : records)
    if (record.number.value_or(first) >= first) to.log().add(batch, record);
  for (const ledger::Tag tag : {ledger::Tag::payload, ledger::Tag::body})
    TRY(from.scan(key_of(tag, first), key_of(tag, std::numeric_limits<BlockNumber>::max()),
                  [&](BytesView key, BytesView value) {
                    batch.put(key, value);
                    return true;
                  }));
  return to.write(batch, true);
}

// The new ledger keeps a recovery record, with the blocks that it saved.
// Any other record shows votes that it cannot know of.
Result<void> carry_over_log(const kv::Snapshot& from, ledger::Ledger& to) {
  const auto log = TRY(ledger::ConsensusLog::load(from));
  const auto& records = log.loaded();
  if (records.empty()) return {};
  if (is_recovery_record(records.back())) return copy_undecided(from, records, to);
  TRY(note_votes_lost(to));
  return {};
}

bool has_recovered_claims(const kv::Snapshot& store) {
  const auto log = ledger::ConsensusLog::load(store);
  return log && log->loaded().size() > 1 && is_recovery_record(log->loaded().back());
}

}  // namespace

Result<void> install_fetched_store(const StorePlace& place) {
  const std::string& data_folder = place.folder;
  TRY(remove_tree(partial(data_folder)));
  if (std::error_code ignored; !fs::exists(fetched(data_folder), ignored)) return {};
  if (place.tikv || is_own_volume(data_folder)) return copy_fetched(place);
  TRY(remove_tree(data_folder));
  return rename_folder(fetched(data_folder), data_folder);
}

Snapshots::Snapshots(GroupHost& host, decltype(Network::send) send, Runtime& runtime, std::optional<SnapshotJoin> join,
                     Log log)
    : host_(host),
      send_(std::move(send)),
      runtime_(runtime),
      join_(std::move(join)),
      log_(std::move(log)),
      jobs_(runtime.client_jobs()),
      inputs_(kInputsMax) {
  const bool can_replay = host.view()->has_state().has_value();
  if (!join_ || (can_replay && host.view()->head().number > 0)) return;
  if (can_replay && has_recovered_claims(*host.ledger().written())) {
    log_.warn("replaying all blocks: a snapshot would discard the undecided blocks saved by recovery");
    return;
  }
  is_fetching_ = true;
  begin_fetch();
  inputs_.start(runtime, StrandKind::snapshot, [this] { return turn(); });
}

Snapshots::~Snapshots() {
  inputs_.stop();
  jobs_->wait();
}

void Snapshots::on_peer(const NodeId& peer, bool is_connected) {
  if (is_fetching_) inputs_.push_answer({peer, is_connected});
}

bool Snapshots::passes(const NodeId& from, Bytes& message) {
  const std::uint8_t kind = message.empty() ? 0 : message[0];
  if (kind == snapshot::kQuestionKind) {
    serve(from, message);
    return false;
  }
  if (kind != snapshot::kAnswerKind) return !is_fetching_;
  if (is_fetching_) static_cast<void>(inputs_.push({from, std::move(message)}));
  return false;
}

void Snapshots::serve(const NodeId& from, BytesView message) {
  auto question = snapshot::decode_message<snapshot::Question>(message);
  if (!question || serving_ >= kServingMax) return;
  ++serving_;
  jobs_->post([this, from, question = std::move(*question), view = host_.view()] {
    const snapshot::Answer answer = is_member(view->config(), from)
                                        ? server_.answer(view, question, runtime_.steady_ms(), from)
                                        : snapshot::Answer{question.id, "the requester is not a member of the group"};
    send_({&from, 1}, std::make_shared<const Bytes>(snapshot::encode_message(answer)));
    --serving_;
  });
}

void Snapshots::begin_fetch() {
  fetch_.reset();
  snapshot::FetchRoutes routes{[this](const NodeId& to, const snapshot::Question& question) {
                                 send_({&to, 1}, std::make_shared<const Bytes>(snapshot::encode_message(question)));
                               },
                               [this]() -> Result<std::unique_ptr<kv::KvStore>> {
                                 began_ms_ = told_ms_ = runtime_.steady_ms();
                                 TRY(remove_tree(partial(join_->data_folder)));
                                 return kv::open_rocksdb(partial(join_->data_folder), join_->memory);
                               },
                               [this](const std::string& text) { log_.info("{}", text); }};
  // The host's pool and bodies are empty meanwhile, so the tries may have their memory.
  const std::size_t trie_bytes =
      host_.config().spare_bodies_bytes_max + host_.config().trie_bytes_max + host_.config().state_cache_bytes / 8;
  fetch_ = std::make_unique<snapshot::Fetch>(host_.config().genesis, trie_bytes, std::move(routes), ++attempts_ << 48);
  for (const NodeId& peer : connected_) fetch_->on_peer(peer, true);
}

void Snapshots::handle_input(const Input& input) {
  if (const bool* is_connected = std::get_if<bool>(&input.what)) {
    if (*is_connected) connected_.insert(input.peer);
    else connected_.erase(input.peer);
    return fetch_->on_peer(input.peer, *is_connected);
  }
  if (const auto answer = snapshot::decode_message<snapshot::Answer>(std::get<Bytes>(input.what)))
    fetch_->on_answer(input.peer, *answer);
}

std::chrono::milliseconds Snapshots::turn() {
  std::vector<Input> inputs;
  inputs_.take_all(inputs);
  if (!fetch_) return kUntilWoken;
  const TimeMs now_ms = runtime_.steady_ms();  // read first, so that local work cannot time out a peer
  for (const Input& input : inputs) {
    handle_input(input);
    fetch_->advance(now_ms);
  }
  fetch_->advance(now_ms);
  if (fetch_->number() > 0 && told_ms_ > 0 && now_ms - told_ms_ > kTellEveryMs) {
    told_ms_ = now_ms;
    log_.info("fetched {} entries of the snapshot at block {}", fetch_->row_count(), fetch_->number());
  }
  std::optional<Error> failure = fetch_->failure();
  if (host_.view()->head().number > host_.view()->genesis_number()) {
    failure = {Code::refused, "this node already has a block"};
    attempts_ = kAttemptsMax;
  }
  if (!failure && fetch_->is_complete()) {
    const auto finished = finish();
    if (finished) {
      fetch_.reset();
      is_fetched_ = true;
      return kUntilWoken;
    }
    failure = finished.error();
  }
  if (!failure) return std::chrono::milliseconds(100);
  if (attempts_ < kAttemptsMax) {
    begin_fetch();
    return std::chrono::milliseconds(1'000);
  }
  if (!host_.view()->has_state()) {
    log_.warn("no snapshot of the imported state is available ({}); trying again", failure->text);
    begin_fetch();
    return std::chrono::milliseconds(5'000);
  }
  log_.warn("no snapshot is available ({}); replaying all blocks instead", failure->text);
  fetch_.reset();
  if (const auto removed = remove_tree(partial(join_->data_folder)); !removed) log_.warn("{}", removed.error().text);
  is_fetching_ = false;
  return kUntilWoken;
}

Result<void> Snapshots::finish() {
  auto store = TRY(fetch_->finish(host_.ledger().begun_ms()));
  auto ledger = TRY(ledger::Ledger::open(std::move(store), host_.config().genesis));
  TRY(carry_over_log(*host_.ledger().written(), *ledger));
  ledger.reset();
  log_.info("fetched the snapshot at block {} ({} entries in {} ms); restarting the group", fetch_->number(),
            fetch_->row_count(), runtime_.steady_ms() - began_ms_);
  return rename_folder(partial(join_->data_folder), fetched(join_->data_folder));
}

}  // namespace hanse::node
