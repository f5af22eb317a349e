// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The functions that Beast looks up by name to end a WebSocket over an HttpSocket. Only this module includes them.
#pragma once

#include <boost/asio/post.hpp>
#include <boost/beast/core/bind_handler.hpp>
#include <boost/beast/core/role.hpp>

#include "net/http/http_socket.hpp"

namespace hanse::net {

inline void beast_close_socket(HttpSocket& socket) { socket.close(); }

inline void teardown(boost::beast::role_type, HttpSocket& socket, ErrorCode& error) {
  socket.finish();
  error = {};
}

template <class Handler>
void async_teardown(boost::beast::role_type, HttpSocket& socket, Handler&& handler) {
  socket.finish();
  asio::post(socket.get_executor(), boost::beast::bind_front_handler(std::forward<Handler>(handler), ErrorCode()));
}

}  // namespace hanse::net
