// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/transport/deliver.hpp"

#include <deque>

#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr std::int64_t kHeightHistoryMs = 5'000;
constexpr std::size_t kQueuedBytesMax = 1u << 20, kBlocksPerBatch = 64, kSeeksMax = 16, kSeekBytesMax = 64u << 10;

// The stream owns the feed. The source and the loop hold weak references.
struct Feed : std::enable_shared_from_this<Feed> {
  Feed(net::IoLoop& loop, net::GrpcStream& stream, std::function<bool()> send_next)
      : loop(loop), stream(stream), send_next(std::move(send_next)) {}

  void run() {
    for (std::size_t count = 0; stream.is_open() && stream.queued_bytes() < kQueuedBytesMax && send_next();)
      if (++count == kBlocksPerBatch) return run_soon();
  }

  void run_soon() {
    if (std::exchange(is_due, true)) return;
    loop.post([weak = weak_from_this()] {
      if (const auto self = weak.lock()) {
        self->is_due = false;
        self->run();
      }
    });
  }

  net::IoLoop& loop;
  net::GrpcStream& stream;
  std::function<bool()> send_next;
  bool is_due = false;
};

// One stream: its requests are served one after the other.
class Delivery : public std::enable_shared_from_this<Delivery> {
 public:
  Delivery(const ServiceContext& service, const DeliverRules& rules, GrpcStreamPtr stream)
      : service_(service), rules_(rules), stream_(std::move(stream)) {}

  void handle_request(std::string request) {
    if (requests_.size() >= kSeeksMax || request.size() > kSeekBytesMax) return end(Status::bad_request);
    requests_.push_back(std::move(request));
    begin_next();
  }

  void handle_half_close() {
    has_all_ = true;
    begin_next();
  }

 private:
  void send(const DeliverResponse& response) {
    std::string message = encode(response);
    if (reports_head_) message += encode(HeadExtension{source_->head_report()});
    stream_->send(std::move(message));
  }

  void end_without_block() { end(source_->may_deny_blocks() ? Status::not_found : Status::service_unavailable); }

  void end(Status status) {
    send({status});
    if (status != Status::success) return stream_->finish();
    is_busy_ = is_admitted_ = reports_head_ = false;
    begin_next();
  }

  // The binding prevents another client from replaying a captured request.
  bool is_bound(const ChannelHeader& header) const {
    return !rules_.requires_tls_binding || header.tls_cert_hash == as_text(stream_->peer().certificate_hash);
  }

  void begin_next() {
    if (is_busy_) return;
    if (requests_.empty()) return has_all_ ? stream_->finish() : void();
    is_busy_ = true;
    auto envelope = decode<Envelope>(requests_.front());
    requests_.pop_front();
    auto payload = envelope ? open_payload(envelope->payload) : pass(envelope);
    if (!payload || !service_.is_timely(payload->channel) || !is_bound(payload->channel))
      return end(Status::bad_request);
    SourcePtr source = rules_.find(payload->channel.channel_id);
    if (!source) return end(Status::not_found);
    if (!source->config()) return end(Status::service_unavailable);
    const auto seek = decode<SeekInfo>(payload->data);
    if (!seek) return end(Status::bad_request);
    seek_ = *seek;
    if (rules_.starts_at_request_time) start_at(*payload->channel.timestamp, *source);
    service_.signatures.check(
        *source->config()->msps, payload->signer.creator, std::make_shared<std::string>(std::move(envelope->payload)),
        envelope->signature,
        [self = shared_from_this(), source](IdentityPtr signer) { self->begin(source, std::move(signer)); });
  }

  // A timestamp in whole seconds, as Fabric's commands send it, is too coarse.
  void start_at(const Timestamp& time, const BlockSource& source) {
    if (!seek_.start || !seek_.start->newest || !seek_.stop || !seek_.stop->specified || time.nanos == 0) return;
    const std::uint64_t height = source.height_at(time.seconds * 1000 + time.nanos / 1'000'000);
    if (height < source.height() && seek_.stop->specified->number >= source.height())
      seek_.start = seek_blocks(std::max(height - 1, source.first_block()), 0).start;
  }

  void begin(const SourcePtr& source, IdentityPtr signer) {
    if (!stream_->is_open()) return;
    const bool is_new_source = std::exchange(source_, source) != source;
    signer_ = std::move(signer);
    authorised_by_ = nullptr;
    if (!authorise_reader()) return;
    if (signer_->has(Role::peer) || signer_->has(Role::orderer)) stream_->mark_as_link();
    if (!seek_.start || !seek_.stop) return end(Status::bad_request);
    const std::uint64_t height = source_->height();
    const auto first = number_of(*seek_.start, 0), last = number_of(*seek_.stop, first.value_or(0));
    if (first && (!last || *last < *first)) return end(Status::bad_request);
    reports_head_ = seek_.headers_only && seek_.fails_if_not_ready;
    if (!first || *first < source_->first_block()) return end(Status::not_found);
    if (*first > height) {
      end_without_block();
      return;
    }
    next_ = *first;
    last_ = *last;
    is_admitted_ = true;
    if (is_new_source) resume_ = feed(service_.loop, stream_, *source_, [this] { return send_next(); });
    resume_();
  }

  // Right after joining by snapshot, a peer has no newest block, so it waits for the next one.
  std::optional<std::uint64_t> number_of(const SeekPosition& position, std::uint64_t oldest) const {
    if (position.specified) return position.specified->number;
    if (position.newest) return std::max(source_->height() - 1, source_->first_block());
    if (position.next_commit) return source_->height();
    return position.oldest ? std::optional(oldest) : std::nullopt;
  }

  bool authorise_reader() {
    const ConfigPtr config = source_->config();
    if (!config) {
      end(Status::service_unavailable);
      return false;
    }
    if (signer_ && config != authorised_by_) signer_ = config->msps->identify(signer_->serialized).value_or(nullptr);
    const bool may = service_.is_current(signer_) && (config == authorised_by_ || rules_.admits(*config, signer_));
    authorised_by_ = config;
    if (!may) end(Status::forbidden);
    return may;
  }

  Result<DeliverResponse> whole_block() const {
    auto bytes = TRY(source_->block(next_));
    if (!seek_.headers_only) return DeliverResponse{.block = std::move(bytes)};
    auto block = TRY(decode<Block>(bytes));
    if (last_config_of(block) != next_) block.data.reset();
    return DeliverResponse{.block = encode(block)};
  }

  bool send_next() {
    if (!is_admitted_ || !authorise_reader()) return false;
    if (next_ >= source_->height()) {
      if (seek_.fails_if_not_ready) end_without_block();
      return false;
    }
    const auto response = rules_.render ? rules_.render(*source_, next_, signer_) : whole_block();
    if (!response && response.error().code == Code::not_found) {  // The block has been archived.
      end(Status::not_found);
      return false;
    }
    if (!response) {
      service_.log.error("cannot deliver block {} of {}: {}", next_, authorised_by_->id, response.error().text);
      end(Status::internal_server_error);
      return false;
    }
    send(*response);
    if (next_++ == last_) end(Status::success);
    return true;
  }

  const ServiceContext& service_;
  const DeliverRules& rules_;
  const GrpcStreamPtr stream_;
  std::deque<std::string> requests_;
  SourcePtr source_;
  std::function<void()> resume_;
  SeekInfo seek_;
  IdentityPtr signer_;
  ConfigPtr authorised_by_;
  std::uint64_t next_ = 0, last_ = 0;
  bool is_busy_ = false, is_admitted_ = false, has_all_ = false, reports_head_ = false;
};

}  // namespace

Result<Block> BlockSource::opened_block(std::uint64_t number) const {
  const auto bytes = TRY(block(number));
  return decode<Block>(bytes);
}

// Closed followers are detected only when woken, so all are woken whenever their number has doubled.
void BlockSource::follow(std::function<bool()> wake) {
  if (followers_.size() > 2 * swept_at_count_) {
    wake_followers();
    swept_at_count_ = followers_.size();
  }
  followers_.push_back(std::move(wake));
}

void BlockSource::record_growth(std::uint64_t old_height) {
  const std::int64_t now_ms = wall_ms();
  heights_until_ms_.emplace_back(now_ms, old_height);
  while (std::abs(now_ms - heights_until_ms_.front().first) > kHeightHistoryMs) heights_until_ms_.pop_front();
}

std::uint64_t BlockSource::height_at(std::int64_t time_ms) const {
  if (time_ms >= wall_ms() - kHeightHistoryMs)
    for (const auto& [until_ms, old_height] : heights_until_ms_)
      if (time_ms < until_ms) return old_height;
  return height();
}

void BlockSource::wake_followers() {
  for (auto& wake : std::exchange(followers_, {}))
    if (wake()) followers_.push_back(std::move(wake));
}

std::function<void()> feed(net::IoLoop& loop, const GrpcStreamPtr& stream, BlockSource& source,
                           std::function<bool()> send_next) {
  const auto owned = std::make_shared<Feed>(loop, *stream, std::move(send_next));
  auto wake = [weak = std::weak_ptr(owned)] {
    const auto known = weak.lock();
    if (known) known->run_soon();
    return known != nullptr;
  };
  stream->on_drained = [owned] { owned->run_soon(); };
  source.follow(wake);
  wake();
  return wake;
}

net::GrpcHandler deliver_method(const ServiceContext& service, DeliverRules rules) {
  return [&service, rules = std::move(rules)](const GrpcStreamPtr& stream) {
    const auto delivery = std::make_shared<Delivery>(service, rules, stream);
    stream->on_message = [delivery](std::string request) { delivery->handle_request(std::move(request)); };
    stream->on_half_close = [delivery] { delivery->handle_half_close(); };
  };
}

SeekInfo seek_blocks(std::uint64_t first, std::uint64_t last) {
  return {SeekPosition{.specified = SeekNumber{first}}, SeekPosition{.specified = SeekNumber{last}}};
}

SeekInfo seek_newest_header() {
  const SeekPosition newest{.newest = Empty()};
  return {.start = newest, .stop = newest, .headers_only = true};
}

Envelope seek_envelope(const Signer& signer, const std::string& channel_id, const std::string& certificate_hash,
                       const SeekInfo& seek) {
  return signer.envelope({.type = HeaderType::deliver_seek_info,
                          .timestamp = timestamp_at(wall_ms()),
                          .channel_id = channel_id,
                          .tls_cert_hash = certificate_hash},
                         encode(seek));
}

}  // namespace hanse::fabric
