// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls as HTTP/2 streams: headers, messages behind a prefix of five bytes, and the status in trailers.
#include <zlib.h>

#include <algorithm>
#include <charconv>

#include "base/check.hpp"
#include "base/encoding/base64.hpp"
#include "base/encoding/percent_coding.hpp"
#include "net/grpc/grpc_connection.hpp"

namespace hanse::net {
namespace {

constexpr std::size_t kPrefixBytes = 5, kKeptBytesMax = 64u << 10, kGrowthFactor = 8;
constexpr std::size_t kTrailerBytesMax = 60'000;    // nghttp2 sends at most 64 KiB of headers
constexpr std::size_t kTrailerOverheadBytes = 300;  // the other headers, and 32 bytes per header (RFC 9113 §6.5.2)
constexpr std::size_t kPathBytesMax = 256;
constexpr std::size_t kUnreadBytesMax = 256u << 20;  // on one connection of a server

nghttp2_nv header(std::string_view name, std::string_view value) {
  const auto bytes = [](std::string_view text) { return const_cast<std::uint8_t*>(as_bytes(text).data()); };
  return {bytes(name), bytes(value), name.size(), value.size(), NGHTTP2_NV_FLAG_NONE};
}

// Accepts gRPC's encodings gzip and deflate, which zlib tells apart by their headers. Some versions of TiKV compress
// their responses although the client has not offered to accept that.
std::expected<std::string, GrpcStatus> inflate_message(std::string message) {
  constexpr int kDetectHeader = 32;
  z_stream stream{};
  CHECK(inflateInit2(&stream, MAX_WBITS + kDetectHeader) == Z_OK);
  stream.next_in = reinterpret_cast<Bytef*>(message.data());
  stream.avail_in = static_cast<uInt>(message.size());
  std::string plain;
  int outcome = Z_OK;
  while (outcome == Z_OK && stream.total_out <= kGrpcMessageBytesMax) {
    plain.resize(std::min<std::size_t>(2 * (plain.size() + message.size()), kGrpcMessageBytesMax + 1));
    stream.next_out = reinterpret_cast<Bytef*>(plain.data()) + stream.total_out;
    stream.avail_out = static_cast<uInt>(plain.size() - stream.total_out);
    outcome = inflate(&stream, Z_NO_FLUSH);
  }
  plain.resize(stream.total_out);
  inflateEnd(&stream);
  if (plain.size() > kGrpcMessageBytesMax)
    return std::unexpected(GrpcStatus{GrpcCode::resource_exhausted, "a decompressed message is too large"});
  if (outcome != Z_STREAM_END)
    return std::unexpected(GrpcStatus{GrpcCode::internal, "a compressed message is not valid gzip or deflate data"});
  return plain;
}

// Truncates the text between two characters, so that the result has at most `bytes_max` bytes.
std::string encode_status_message(std::string_view text, std::size_t bytes_max = std::string::npos) {
  std::string out;
  std::size_t cut = 0;  // a header's value must not end with a space
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto byte = static_cast<std::uint8_t>(text[i]);
    if ((byte & 0xc0) != 0x80 && !out.ends_with(' ')) cut = out.size();
    const bool is_outer_blank = byte == ' ' && (i == 0 || i + 1 == text.size());
    if (byte < ' ' || byte > '~' || byte == '%' || is_outer_blank) out += percent_escape(text[i]);
    else out.push_back(text[i]);
    if (out.size() > bytes_max) return out.substr(0, cut);
  }
  return out;
}

// The header grpc-timeout has up to eight digits, and then a unit.
std::optional<std::chrono::milliseconds> parse_timeout(std::string_view text) {
  constexpr std::string_view kUnits = "HMSmun";
  constexpr double kUnitMs[] = {3'600'000, 60'000, 1000, 1, 1e-3, 1e-6};
  std::uint32_t count = 0;
  const auto [rest, error] = std::from_chars(text.begin(), text.end(), count);
  if (error != std::errc() || rest + 1 != text.end() || !kUnits.contains(*rest)) return std::nullopt;
  return std::chrono::milliseconds(static_cast<std::int64_t>(count * kUnitMs[kUnits.find(*rest)]));
}

// Holds the texts that nghttp2 copies.
struct Trailers {
  Trailers(const GrpcStatus& status, std::size_t bytes_max)
      : code(std::to_string(static_cast<int>(status.code))),
        message(encode_status_message(status.message, bytes_max)),
        details(status.details.empty() || encoded_size(status) > bytes_max ? "" : to_base64(status.details)) {}
  void add_to(std::vector<nghttp2_nv>& headers) const {
    headers.push_back(header("grpc-status", code));
    if (!message.empty()) headers.push_back(header("grpc-message", message));
    if (!details.empty()) headers.push_back(header("grpc-status-details-bin", details));
  }
  std::string code, message, details;
};

GrpcConnection& self_of(void* user_data) { return *static_cast<GrpcConnection*>(user_data); }

}  // namespace

std::size_t encoded_size(const GrpcStatus& status) {
  return encode_status_message(status.message).size() + (status.details.size() + 2) / 3 * 4;
}

std::size_t GrpcConnection::status_bytes_max() const {
  const std::size_t announced = nghttp2_session_get_remote_settings(session_, NGHTTP2_SETTINGS_MAX_HEADER_LIST_SIZE);
  return std::clamp(announced, kTrailerOverheadBytes, kTrailerBytesMax) - kTrailerOverheadBytes;
}

std::size_t GrpcStream::status_bytes_max() const { return connection_ ? connection_->status_bytes_max() : 0; }

void GrpcStream::send(std::string_view message) {
  if (!is_open()) return;
  if (!connection_->count_unread(kPrefixBytes + message.size()))
    return finish({GrpcCode::resource_exhausted, "the client has 256 MiB of unread responses on this connection"});
  if (out_sent_ > queued_bytes()) out_.erase(0, std::exchange(out_sent_, 0));
  out_.push_back(0);
  for (int shift = 24; shift >= 0; shift -= 8) out_.push_back(static_cast<char>(message.size() >> shift));
  out_.append(message);
  connection_->queue(*this);
}

void GrpcStream::finish(GrpcStatus status) {
  if (!is_open()) return;
  last_status_ = std::move(status);
  connection_->queue(*this);
}

void GrpcStream::cancel(GrpcStatus why) {
  if (connection_) connection_->reset(*this, std::move(why));
}

void GrpcStream::mark_as_link() {
  if (connection_) connection_->promote_to_link();
}

bool GrpcConnection::count_unread(std::size_t bytes) {
  if (is_server_ && unread_bytes_ > 0 && unread_bytes_ + bytes > kUnreadBytesMax) return false;
  unread_bytes_ += bytes;
  return true;
}

void GrpcConnection::end_service(const GrpcStream& stream) {
  if (served_.erase(stream.id_) > 0) served_at_ = Clock::now();
}

void GrpcConnection::queue(GrpcStream& stream) {
  if (stream.last_status_) end_service(stream);
  if (is_server_ && !std::exchange(stream.has_begun_answer_, true)) {
    std::vector headers{header(":status", "200"), header("content-type", "application/grpc")};
    const nghttp2_data_provider data = provider();
    std::optional<Trailers> trailers;
    if (stream.last_status_) trailers.emplace(*stream.last_status_, status_bytes_max()).add_to(headers);
    nghttp2_submit_response(session_, stream.id_, headers.data(), headers.size(), trailers ? nullptr : &data);
  } else {
    nghttp2_session_resume_data(session_, stream.id_);
  }
  flush_soon();
}

// The loop ends the stream, because nghttp2 would not report it closed until the peer reads.
void GrpcConnection::reset(GrpcStream& stream, GrpcStatus why) {
  if (std::exchange(stream.is_cancelled_, true)) return;
  stream.last_status_ = why;
  if (!stream.final_status_) stream.final_status_ = std::move(why);
  nghttp2_submit_rst_stream(session_, 0, stream.id_, NGHTTP2_CANCEL);
  loop_.post([self = shared_from_this(), id = stream.id_] {
    if (const GrpcStreamPtr cancelled = self->find(id)) self->end(*cancelled, {});
    self->flush_soon();
  });
}

GrpcStreamPtr GrpcConnection::open(const std::string& path, std::optional<std::chrono::milliseconds> time_max) {
  const std::string authority = to_text(shared_->config.address);
  const nghttp2_nv headers[] = {
      header(":method", "POST"),       header(":scheme", tls_ ? "https" : "http"), header(":path", path),
      header(":authority", authority), header("content-type", "application/grpc"), header("te", "trailers")};
  const nghttp2_data_provider data = provider();
  const std::int32_t id = nghttp2_submit_request(session_, nullptr, headers, std::size(headers), &data, nullptr);
  CHECK(id > 0);  // The caller checked takes_calls().
  GrpcStreamPtr stream = add(id);
  if (time_max) stream->deadline_ = Clock::now() + *time_max;
  flush_soon();
  return stream;
}

GrpcStreamPtr GrpcConnection::add(std::int32_t id) {
  auto stream = std::make_shared<GrpcStream>();
  stream->connection_ = this;
  stream->id_ = id;
  stream->peer_ = peer_;
  return streams_[id] = stream;
}

GrpcStreamPtr GrpcConnection::find(std::int32_t id) const {
  const auto found = streams_.find(id);
  return found == streams_.end() ? nullptr : found->second;
}

std::string GrpcConnection::take_incoming(GrpcStream& stream) {
  shared_->incoming_bytes -= stream.in_.size();
  incoming_bytes_ -= stream.in_.size();
  if (is_server_) stream.deadline_.reset();
  return std::exchange(stream.in_, {});
}

// The caller must keep the stream alive.
void GrpcConnection::end(GrpcStream& stream, const GrpcStatus& otherwise) {
  streams_.erase(stream.id_);
  end_service(stream);
  if (streams_.empty()) idle_since_ = Clock::now();
  take_incoming(stream);
  unread_bytes_ -= stream.queued_bytes();
  stream.connection_ = nullptr;
  stream.requester_->leave();
  stream.out_.clear();
  stream.out_.shrink_to_fit();
  stream.out_sent_ = 0;
  if (const auto on_end = std::exchange(stream.on_end, {})) on_end(stream.final_status_.value_or(otherwise));
  stream.on_message = {};
  stream.on_half_close = {};
  stream.on_drained = {};
}

void GrpcConnection::on_header(GrpcStream& stream, std::string_view name, std::string_view value) const {
  if (is_server_) {
    if (name == ":path") stream.path_ = value.substr(0, kPathBytesMax);
    if (name == "grpc-timeout") stream.client_timeout_ = parse_timeout(value);
    return;
  }
  const bool is_details = name == "grpc-status-details-bin";
  if (stream.is_cancelled_ || (name != "grpc-status" && name != "grpc-message" && !is_details)) return;
  if (!stream.final_status_) stream.final_status_ = {GrpcCode::unknown};
  auto code = static_cast<std::uint8_t>(GrpcCode::unknown);
  if (name == "grpc-message") stream.final_status_->message = percent_decode(value);
  else if (is_details) stream.final_status_->details = from_base64(value).value_or("");
  else {
    std::from_chars(value.begin(), value.end(), code);
    stream.final_status_->code = static_cast<GrpcCode>(code);
  }
}

void GrpcConnection::on_frame(const nghttp2_frame& frame) {
  has_heard_ = true;
  const GrpcStreamPtr stream = find(frame.hd.stream_id);
  if (!stream || (frame.hd.type != NGHTTP2_HEADERS && frame.hd.type != NGHTTP2_DATA)) return;
  if (frame.hd.type == NGHTTP2_HEADERS && frame.headers.cat == NGHTTP2_HCAT_REQUEST) {
    if (!shared_->slots.admit_call(shared_->config, *this, stream->path_))
      stream->finish({GrpcCode::unavailable, "too many connections to this port, in total or from this address"});
    else if (const auto method = shared_->methods.find(stream->path_); method != shared_->methods.end())
      method->second(stream);
    else stream->finish({GrpcCode::unimplemented, fmt::format("this port does not serve {:.200}", stream->path_)});
  }
  if ((frame.hd.flags & NGHTTP2_FLAG_END_STREAM) == 0) return;
  if (is_server_) {
    if (stream->is_open() && stream->on_half_close) stream->on_half_close();
  } else if (nghttp2_session_get_stream_local_close(session_, stream->id_) == 0) {
    reset(*stream, {GrpcCode::internal, "the server ended the call without a status"});
  }
}

void GrpcConnection::on_data(GrpcStream& stream, std::string_view data) {
  const auto refuse = [&](GrpcCode code, std::string why) {
    if (is_server_) stream.finish({code, std::move(why)});
    else reset(stream, {code, std::move(why)});
  };
  const auto take_up_to = [&](std::size_t size) {
    const std::string_view part = data.substr(0, size - std::min(size, stream.in_.size()));
    // A large message grows in few steps. Its announced size alone must not allocate anything.
    if (const std::size_t needed = stream.in_.size() + part.size(); needed > stream.in_.capacity())
      stream.in_.reserve(std::min(size, needed * kGrowthFactor));
    stream.in_.append(part);
    data.remove_prefix(part.size());
    shared_->incoming_bytes += part.size();
    incoming_bytes_ += part.size();
    return stream.in_.size() >= size;
  };
  while (is_server_ ? stream.is_open() : !stream.is_cancelled_) {
    if (!take_up_to(kPrefixBytes)) return;
    const auto size = read_be<std::uint32_t>(as_bytes(stream.in_).data() + 1);
    const bool is_compressed = stream.in_[0] != 0;
    if (is_compressed && is_server_) return refuse(GrpcCode::unimplemented, "compressed messages are not supported");
    if (size > kGrpcMessageBytesMax)
      return refuse(GrpcCode::resource_exhausted,
                    fmt::format("received message larger than max ({} vs. {})", size, kGrpcMessageBytesMax));
    if (!take_up_to(kPrefixBytes + size)) {
      if (is_server_ && !stream.deadline_)  // it holds memory that other clients may need
        stream.deadline_ = Clock::now() + shared_->config.arrival_time + std::chrono::seconds(size / (128u << 10));
      if (shared_->incoming_bytes <= shared_->config.incoming_bytes_max || incoming_bytes_ <= kKeptBytesMax) return;
      take_incoming(stream);
      return refuse(GrpcCode::resource_exhausted, "too many large messages in flight");
    }
    std::string message = take_incoming(stream);
    message.erase(0, kPrefixBytes);
    if (is_compressed) {
      auto plain = inflate_message(std::move(message));
      if (!plain) return refuse(plain.error().code, std::move(plain.error().message));
      message = std::move(*plain);
    }
    if (is_server_) served_.insert(stream.id_);
    if (stream.on_message) stream.on_message(std::move(message));
  }
}

ssize_t GrpcConnection::give_data(GrpcStream& stream, std::span<std::uint8_t> into, std::uint32_t& flags) {
  const std::size_t count = std::min(into.size(), stream.queued_bytes());
  std::memcpy(into.data(), stream.out_.data() + stream.out_sent_, count);
  stream.out_sent_ += count;
  unread_bytes_ -= count;
  if (stream.queued_bytes() > 0) return static_cast<ssize_t>(count);
  stream.out_.clear();
  stream.out_sent_ = 0;
  if (stream.out_.capacity() > kKeptBytesMax) stream.out_.shrink_to_fit();
  if (!stream.last_status_) {
    if (count > 0 && stream.on_drained) drained_.push_back(find(stream.id_));
    return count > 0 ? static_cast<ssize_t>(count) : ssize_t{NGHTTP2_ERR_DEFERRED};
  }
  flags |= NGHTTP2_DATA_FLAG_EOF;
  if (is_server_) {
    flags |= NGHTTP2_DATA_FLAG_NO_END_STREAM;
    const Trailers trailers(*stream.last_status_, status_bytes_max());
    std::vector<nghttp2_nv> headers;
    trailers.add_to(headers);
    nghttp2_submit_trailer(session_, stream.id_, headers.data(), headers.size());
  }
  return static_cast<ssize_t>(count);
}

nghttp2_data_provider GrpcConnection::provider() {
  return {{},
          [](nghttp2_session*, std::int32_t id, std::uint8_t* into, std::size_t size, std::uint32_t* flags,
             nghttp2_data_source*, void* self) -> ssize_t {
            const GrpcStreamPtr stream = self_of(self).find(id);
            if (!stream || stream->is_cancelled_) return NGHTTP2_ERR_DEFERRED;
            return self_of(self).give_data(*stream, {into, size}, *flags);
          }};
}

nghttp2_session_callbacks* GrpcConnection::callbacks() {
  static nghttp2_session_callbacks* const kTable = [] {
    nghttp2_session_callbacks* table = nullptr;
    CHECK(nghttp2_session_callbacks_new(&table) == 0);
    nghttp2_session_callbacks_set_on_begin_headers_callback(
        table, [](nghttp2_session*, const nghttp2_frame* frame, void* self) {
          if (frame->headers.cat == NGHTTP2_HCAT_REQUEST) self_of(self).add(frame->hd.stream_id);
          return 0;
        });
    nghttp2_session_callbacks_set_on_header_callback(
        table, [](nghttp2_session*, const nghttp2_frame* frame, const std::uint8_t* name, std::size_t name_size,
                  const std::uint8_t* value, std::size_t value_size, std::uint8_t, void* self) {
          if (const GrpcStreamPtr stream = self_of(self).find(frame->hd.stream_id))
            self_of(self).on_header(*stream, as_text({name, name_size}), as_text({value, value_size}));
          return 0;
        });
    nghttp2_session_callbacks_set_on_frame_recv_callback(table,
                                                         [](nghttp2_session*, const nghttp2_frame* frame, void* self) {
                                                           self_of(self).on_frame(*frame);
                                                           return 0;
                                                         });
    nghttp2_session_callbacks_set_on_data_chunk_recv_callback(
        table,
        [](nghttp2_session*, std::uint8_t, std::int32_t id, const std::uint8_t* data, std::size_t size, void* self) {
          if (const GrpcStreamPtr stream = self_of(self).find(id))
            self_of(self).on_data(*stream, as_text({data, size}));
          return 0;
        });
    // After its final response, a server tells a client that is still sending to stop (RFC 9113 §8.1).
    nghttp2_session_callbacks_set_on_frame_send_callback(
        table, [](nghttp2_session* session, const nghttp2_frame* frame, void* self) {
          if (self_of(self).is_server_ && frame->hd.type == NGHTTP2_HEADERS &&
              (frame->hd.flags & NGHTTP2_FLAG_END_STREAM) != 0 &&
              nghttp2_session_get_stream_remote_close(session, frame->hd.stream_id) == 0)
            nghttp2_submit_rst_stream(session, 0, frame->hd.stream_id, NGHTTP2_NO_ERROR);
          return 0;
        });
    nghttp2_session_callbacks_set_on_stream_close_callback(
        table, [](nghttp2_session*, std::int32_t id, std::uint32_t, void* self) {
          if (const GrpcStreamPtr stream = self_of(self).find(id))
            self_of(self).end(*stream, {GrpcCode::unavailable, "the call was interrupted"});
          return 0;
        });
    return table;
  }();
  return kTable;
}

}  // namespace hanse::net
