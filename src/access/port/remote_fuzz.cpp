// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/port/remote.hpp"
#include "access/port/test_link.hpp"
#include "base/fuzz_target.hpp"

// A frame from an RPC service: the length of its head, the head, the body. A call has one answer, anything else none.
// The request that reaches the node comes back as its reply, so that the decoders of replies get bytes too.
FUZZ_TARGET(node_port, .per_byte = 256) {
  using namespace hanse::port;
  if (input.empty() || input[0] >= input.size()) return;
  static const GroupPorts node =
      remote([](const EncodedCall& call, RawReply reply) { reply(EncodedReply{*call.body}); });
  const hanse::BytesView head = input.subspan(1, input[0]);
  TestLink link;
  const auto taken = link.node.channel->receive(head, hanse::to_bytes(input.subspan(1 + head.size())),
                                                std::bind_front(serve, node, false));
  const bool is_call = taken && hanse::tars::decode<Head>(head)->kind == FrameKind::call;
  CHECK(link.node.sent.size() == (is_call ? 1 : 0));
}
