// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Encodes and dispatches the requests of a service interface, using their `fields`. A request without a `Reply` is a
// one-way notice. An optional `kDelivery` member sets how it is queued.
#pragma once

#include <tuple>

#include "access/port/channel.hpp"
#include "codec/tars.hpp"

namespace hanse::port {

template <class Request>
concept HasReply = requires { typename Request::Reply; };

template <class Value>
RawReply decoding(OneReply<Value> reply) {
  return [reply = std::move(reply)](const Result<EncodedReply>& encoded) mutable {
    reply(encoded ? tars::decode<Value>(encoded->body) : pass(encoded));
  };
}

template <class Value>
OneReply<Value> encoding(RawReply reply) {
  return [reply = std::move(reply)](const Result<Value>& value) mutable {
    if (value) reply(EncodedReply{tars::encode(*value)});
    else reply(pass(value));
  };
}

inline void refuse(RawReply& reply, Error why) {  // a notice is refused in silence
  if (reply) reply(std::unexpected(std::move(why)));
}

template <PortId Id, class Port>
struct Wire;

template <PortId Id, class... Requests>
struct Wire<Id, std::tuple<Requests...>> {
  template <class Request>
    requires(std::same_as<Request, Requests> || ...)
  static constexpr std::uint16_t index_of() {
    constexpr std::array<bool, sizeof...(Requests)> kIsIt{std::same_as<Request, Requests>...};
    return static_cast<std::uint16_t>(std::ranges::find(kIsIt, true) - kIsIt.begin());
  }
  template <class Request>
  static Head head_of() {
    return {.port = Id, .request = index_of<Request>()};
  }
  static SharedBytes body_of(const auto& request) { return std::make_shared<const Bytes>(tars::encode(request)); }

  template <class Notice>
    requires(!HasReply<Notice>)
  static void notify(Channel& channel, const Notice& notice) {
    channel.notify(head_of<Notice>(), body_of(notice), delivery_of<Notice>());
  }
  template <HasReply Request>
  static void call(Channel& channel, const Request& request, TimeMs timeout_ms, ReplyTo<Request> reply) {
    channel.call(head_of<Request>(), body_of(request), timeout_ms, decoding(std::move(reply)), delivery_of<Request>());
  }

  // Calls service.handle(request, reply), or service.handle(notice).
  static void serve(auto& service, const Head& head, BytesView body, RawReply reply) {
    if (head.port != Id) return refuse(reply, {Code::refused, "this request is not permitted for the caller's role"});
    if (head.request >= sizeof...(Requests))
      return refuse(reply, {Code::not_supported, "the node's version does not support this request; upgrade the node"});
    ((head.request == index_of<Requests>() ? serve_one<Requests>(service, body, reply) : void()), ...);
  }

 private:
  template <class Request>
  static constexpr Delivery delivery_of() {
    if constexpr (requires { Request::kDelivery; }) return Request::kDelivery;
    return {};
  }

  template <class Request>
  static void serve_one(auto& service, BytesView body, RawReply& reply) {
    if (HasReply<Request> != static_cast<bool>(reply))
      return refuse(reply, {Code::bad_request, "message type mismatch between request and notification"});
    auto request = tars::decode<Request>(body);
    if (!request) return refuse(reply, std::move(request.error()));
    if constexpr (HasReply<Request>)
      service.handle(std::move(*request), encoding<typename Request::Reply>(std::move(reply)));
    else service.handle(std::move(*request));
  }
};

}  // namespace hanse::port
