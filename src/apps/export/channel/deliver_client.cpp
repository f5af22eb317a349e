// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/channel/deliver_client.hpp"

#include "base/text_encoding.hpp"
#include "fabric/msp/msp_folder.hpp"
#include "fabric/transport/deliver.hpp"
#include "fabric/wire/envelopes.hpp"
#include "os/files.hpp"

namespace hanse::exporter {
namespace {

Result<net::PemFile> read_pem(std::string path, const std::string& default_directory) {
  if (path.empty()) {
    const auto files = fabric::msp_files_in(default_directory);
    if (files.size() != 1)
      return fail(Code::bad_config, "cannot choose among the {} files in {}; set tls_certificate and tls_key",
                  files.size(), default_directory);
    path = *files.begin();
  }
  std::string text = TRY(read_text_file(path));
  return net::PemFile{std::move(path), std::move(text)};
}

}  // namespace

Result<std::unique_ptr<DeliverClient>> DeliverClient::open(const ChannelSourceOptions& options) {
  auto signer = TRY(fabric::read_signer(options.msp_id, options.msp_directory));
  fabric::TlsIdentity tls;
  std::string authorities;
  if (!options.tls_ca.empty()) {
    authorities = TRY(read_text_file(options.tls_ca));
    tls.certificate = TRY(read_pem(options.tls_certificate, options.msp_directory + "/signcerts"));
    tls.key = TRY(read_pem(options.tls_key, options.msp_directory + "/keystore"));
  }
  auto certified = TRY(net::parse_host_port(options.peer));
  if (!options.tls_server_name.empty()) certified.host = options.tls_server_name;

  auto peer = TRY(fabric::BlockingDeliver::open(
      {options.channel, options.peer, net::to_text(certified), authorities, tls}, std::move(signer)));
  return std::make_unique<DeliverClient>(options, std::move(peer));
}

Result<Delivery> DeliverClient::fetch(const fabric::SeekInfo& seek, bool with_private_data,
                                      std::chrono::milliseconds timeout) {
  const auto [messages, status] =
      peer_->fetch(with_private_data ? fabric::kDeliverWithPrivateData : fabric::kPeerDeliver, seek, timeout);
  if (status.code == net::GrpcCode::unimplemented)
    return fail(Code::refused, "{} is not a Fabric peer; check [source] peer", options_.peer);
  if (messages.empty())
    return fail(status.code == net::GrpcCode::deadline_exceeded ? Code::timeout : Code::unreachable,
                "cannot read blocks from peer {}: {}", options_.peer, printable(status.message));

  Delivery delivery;
  for (const std::string& message : messages) {
    auto response = TRY(fabric::decode<fabric::DeliverResponse>(message));
    if (seek.fails_if_not_ready && !delivery.head)
      delivery.head = TRY(fabric::decode<fabric::HeadExtension>(message)).head;
    if (response.block) {
      delivery.blocks.push_back({to_bytes(*response.block), {}});
    } else if (auto& both = response.with_private_data) {
      Bytes block = to_bytes(std::exchange(both->block, {}));
      delivery.blocks.push_back({std::move(block), to_bytes(fabric::encode(*both))});
    } else if (response.status == fabric::Status::not_found) {
      delivery.is_not_found = true;
    } else {
      TRY(check_status(response.status.value_or(fabric::Status::unknown)));
    }
  }
  return delivery;
}

Result<void> DeliverClient::check_status(fabric::Status status) const {
  if (status == fabric::Status::success) return {};
  if (status == fabric::Status::forbidden)
    return fail(Code::refused,
                "peer {} denied access to channel {}; check msp_id, and that the certificate in {} is valid and "
                "satisfies the channel's Readers policy",
                options_.peer, options_.channel, options_.msp_directory);
  if (status == fabric::Status::bad_request)
    return fail(Code::refused, "peer {} rejected the request for blocks; check this host's clock and tls_certificate",
                options_.peer);
  return fail(Code::unreachable, "peer {} cannot deliver blocks: {}", options_.peer, name_of(status));
}

}  // namespace hanse::exporter
