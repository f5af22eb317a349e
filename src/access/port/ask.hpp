// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sends a request and blocks until the reply arrives. Never call it on an I/O thread or a strand.
#pragma once

#include <future>

#include "access/port/caller.hpp"

namespace hanse::port {

template <class Port, class Request>
Result<typename Request::Reply> ask(const std::shared_ptr<CallerOf<Port>>& service, Request request) {
  using Answer = Result<typename Request::Reply>;
  std::promise<Answer> promise;
  auto future = promise.get_future();
  service->send(std::move(request),
                [promise = std::move(promise)](Answer answer) mutable { promise.set_value(std::move(answer)); });
  return future.get();
}

}  // namespace hanse::port
