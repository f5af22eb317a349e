// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Two channels for tests, whose frames wait until the test lets them pass.
#pragma once

#include <deque>

#include "access/port/channel.hpp"

namespace hanse::port {

struct TestLink {
  struct End {
    std::deque<std::pair<Bytes, Bytes>> sent;
    bool is_full = false;  // frames that may be dropped are
    Serve serve = [](const Head&, BytesView, RawReply) {};
    std::shared_ptr<Channel> channel =
        std::make_shared<Channel>([this](BytesView head, const SharedBytes& body, Delivery delivery) {
          if (is_full && delivery.may_drop) return false;
          sent.emplace_back(to_bytes(head), *body);
          return true;
        });
  };

  TestLink() = default;
  TestLink(const TestLink&) = delete;
  ~TestLink() {
    node.channel->close("the test ends");
    service.channel->close("the test ends");
  }

  void pass_all() {
    while (pass_one(node, service) || pass_one(service, node)) {
    }
  }
  static bool pass_one(End& from, End& to) {
    if (from.sent.empty()) return false;
    const auto [head, body] = from.sent.front();
    from.sent.pop_front();
    const auto taken = to.channel->receive(head, body, to.serve);
    CHECK(taken);
    return true;
  }

  End node, service;
};

// All answers that a call had.
template <class Value>
struct Answers : std::vector<Result<Value>> {
  OneReply<Value> reply() {
    return [this](Result<Value> result) { this->push_back(std::move(result)); };
  }
  bool is_one(Code code) const { return this->size() == 1 && !this->front() && this->front().error().code == code; }
};

}  // namespace hanse::port
