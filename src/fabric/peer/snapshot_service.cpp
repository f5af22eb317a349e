// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/snapshot_service.hpp"

#include "base/text_encoding.hpp"

namespace hanse::fabric {
namespace {

using SnapshotCall = std::function<Result<std::string>(PeerChannel&, std::uint64_t block_number)>;

Result<std::string> serve(Peer& peer, const SignedRequest& signed_request, const SnapshotCall& call) {
  const auto request = decode<SnapshotRequest>(signed_request.request);
  if (!request) return fail(Code::bad_request, "failed to unmarshal snapshot request: {}", request.error().text);
  if (!request->signature_header) return fail(Code::bad_request, "missing signature header");
  if (!peer.is_signed_by_admin(request->signature_header->creator, signed_request.request, signed_request.signature))
    return fail(Code::refused, "access denied: the request must be signed by an administrator of {}",
                peer.context().msp_id());
  if (request->channel_id.empty()) return fail(Code::bad_request, "missing channel ID");
  PeerChannel* channel = peer.find(request->channel_id);
  if (!channel) return fail(Code::not_found, "cannot find ledger for channel {:.300}", printable(request->channel_id));
  return call(*channel, request->block_number);
}

Result<std::string> generate_snapshot(PeerChannel& channel, std::uint64_t number) {
  TRY(channel.snapshots().add(number, std::max(channel.received_height(), channel.height()) - 1));
  return "";
}

Result<std::string> cancel_snapshot(PeerChannel& channel, std::uint64_t number) {
  TRY(channel.snapshots().cancel(number));
  return "";
}

Result<std::string> list_pending_snapshots(PeerChannel& channel, std::uint64_t) {
  return encode_pending_snapshots({channel.snapshots().pending().begin(), channel.snapshots().pending().end()});
}

}  // namespace

net::GrpcMethods snapshot_methods(Peer& peer) {
  const auto method = [&peer](SnapshotCall call) {
    return with_decoded<SignedRequest>(
        [&peer, call = std::move(call)](const GrpcStreamPtr& stream, const SignedRequest& request) {
          auto response = serve(peer, request, call);
          if (response) net::answer(*stream, std::move(*response));
          else stream->finish({GrpcCode::unknown, response.error().text});
        });
  };
  return {{kGenerateSnapshot, method(generate_snapshot)},
          {kCancelSnapshot, method(cancel_snapshot)},
          {kQueryPendingSnapshots, method(list_pending_snapshots)}};
}

}  // namespace hanse::fabric
