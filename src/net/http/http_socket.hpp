// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The socket of an HTTP connection: an Asio stream that passes bytes as they are until TLS begins on it, which it may
// before anything was sent. On the connection's loop. It is shared with its own operations under way.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <chrono>
#include <optional>

#include "net/io_context.hpp"
#include "net/tls/tls.hpp"

namespace hanse::net {

class HttpSocket : public std::enable_shared_from_this<HttpSocket> {
 public:
  using executor_type = Tcp::socket::executor_type;

  explicit HttpSocket(Tcp::socket tcp);
  executor_type get_executor() { return tcp_.get_executor(); }
  std::optional<Tcp::endpoint> remote() const;
  bool is_from_here() const;  // over the loopback interface

  void begin_tls(std::shared_ptr<const TlsContext> context, std::string_view received,  // what came before it was clear
                 bool allows_fisco2 = false);
  // Performs a client's handshake. Nothing may be read or written until `done` is called. If the handshake or the
  // session fails for a reason of TLS, tls_problem() describes it.
  void dial_tls(std::shared_ptr<const TlsContext> context, std::move_only_function<void(ErrorCode)> done);
  bool has_tls() const { return tls_ != nullptr; }
  bool is_shaking_hands() const;
  bool uses_fisco2_tls() const;
  TlsPeer tls_peer() const;  // Requires a completed handshake. Empty if the client was not asked for a certificate.
  Result<void> judge_by(std::shared_ptr<const TlsContext> context);     // TlsEngine::judge_by; without TLS all is well
  const std::optional<Error>& tls_problem() const { return problem_; }  // why the client was not let in

  template <class Buffers, class Token>
  auto async_read_some(const Buffers& buffers, Token&& token) {
    return asio::async_initiate<Token, void(ErrorCode, std::size_t)>(
        [this](auto handler, const Buffers& into) {
          if (tls_) read_tls(first_of<asio::mutable_buffer>(into), std::move(handler));
          else tcp_.async_read_some(into, std::move(handler));
        },
        token, buffers);
  }
  template <class Buffers, class Token>
  auto async_write_some(const Buffers& buffers, Token&& token) {
    return asio::async_initiate<Token, void(ErrorCode, std::size_t)>(
        [this](auto handler, const Buffers& from) {
          write_began_ = std::chrono::steady_clock::now();
          if (tls_) write_tls(first_of<asio::const_buffer>(from), std::move(handler));
          else tcp_.async_write_some(from, std::move(handler));
        },
        token, buffers);
  }

  // The last write of a part: who reads slowly is waited for, who does not read is not.
  std::chrono::steady_clock::time_point write_began() const { return write_began_; }

  std::size_t untaken_bytes() const;  // written, and not yet acknowledged by the client's machine

  void finish();  // sends nothing more, and tells the client so
  void close();   // pending operations return with an error

 private:
  using Done = std::move_only_function<void(ErrorCode, std::size_t)>;
  struct Tls;

  template <class Buffer, class Buffers>
  static Buffer first_of(const Buffers& buffers) {  // that is not empty
    for (auto at = asio::buffer_sequence_begin(buffers); at != asio::buffer_sequence_end(buffers); ++at)
      if (Buffer buffer(*at); buffer.size() > 0) return buffer;
    return {};
  }
  void continue_handshake(std::move_only_function<void(ErrorCode)> done, bool has_received);
  void read_tls(asio::mutable_buffer into, Done done);
  void write_tls(asio::const_buffer from, Done done);
  void flush();
  void answer_soon(Done done, ErrorCode error, std::size_t count);

  Tcp::socket tcp_;
  std::chrono::steady_clock::time_point write_began_;
  std::shared_ptr<Tls> tls_;
  std::optional<Error> problem_;
};

}  // namespace hanse::net
