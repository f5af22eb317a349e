// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/key_transfer.hpp"

#include <openssl/cms.h>

#include "admin/chain/encryption.hpp"
#include "apps/deploy/agent/key_protection.hpp"
#include "base/encoding/base64.hpp"
#include "base/hex.hpp"
#include "crypto/x509/x509_text.hpp"
#include "keys/device/device_key.hpp"
#include "keys/key_file.hpp"
#include "node/config/paths.hpp"
#include "node/journal/staged_files.hpp"

namespace hanse::deploy {
namespace {

using Envelope = OpensslHandle<CMS_ContentInfo, CMS_ContentInfo_free>;

std::string consensus_key_file(const std::string& directory, const std::string& group) {
  return node::group_in(group, directory + "/groups/" + group).key_file;
}

Result<std::string> seal_envelope(std::string_view secret, const std::string& recipient) {
  const auto certificates = TRY(x509::read_certificates(recipient));
  const x509::Bio input = x509::reader(secret), output(BIO_new(BIO_s_mem()));
  const Envelope envelope(CMS_encrypt(nullptr, nullptr, EVP_aes_256_gcm(), CMS_BINARY | CMS_PARTIAL));
  if (!envelope || CMS_add1_recipient_cert(envelope.get(), certificates.front().get(), 0) == nullptr ||
      CMS_final(envelope.get(), input.get(), nullptr, CMS_BINARY) != 1 ||
      i2d_CMS_bio(output.get(), envelope.get()) != 1)
    return fail(Code::bad_certificate, "cannot encrypt the key for the standby: {}", take_openssl_reason());
  return to_base64(x509::text_of(output));
}

Result<KeyPair> open_envelope(const std::string& text, const x509::Identity& recipient) {
  const auto certificates = TRY(x509::read_certificates(recipient.certificate));
  const auto keys = TRY(x509::read_keys(recipient.key));
  const auto bytes = TRY(from_base64(text));
  const x509::Bio input = x509::reader(bytes), output(BIO_new(BIO_s_mem()));
  const Envelope envelope(d2i_CMS_bio(input.get(), nullptr));
  if (!envelope || CMS_decrypt(envelope.get(), keys.front().get(), certificates.front().get(), nullptr, output.get(),
                               CMS_BINARY) != 1)
    return fail(Code::bad_key, "cannot decrypt the node's key: {}", take_openssl_reason());
  return key_from_pem(x509::text_of(output));
}

Result<KeyPair> find_device_key(const std::string& uri) {
  auto reference = TRY(parse_key_uri(uri));
  reference.public_key = TRY(ask_public_key(reference));
  return key_in_device(std::move(reference));
}

}  // namespace

Result<x509::Identity> create_key_recipient() { return x509::create_authority("standby", x509::Validity::days(1)); }

Result<std::string> seal_node_key(const std::string& directory, const SealKeyRequest& request) {
  const auto key = TRY(load_key_file(consensus_key_file(directory, request.group)));
  if (key.device)
    return fail(Code::refused, "the key of {} is in a device; set its key_uri or sm_key_uri", request.process);
  return seal_envelope(to_pem(key), request.recipient);
}

Result<void> store_node_key(const std::string& directory, const StoreKeyRequest& request,
                            const x509::Identity& recipient) {
  const std::string file = consensus_key_file(directory, request.group);
  if (node::path_exists(file)) {
    if (to_hex(TRY(load_key_file(file)).public_key) == request.node_id) return {};
    return fail(Code::bad_key, "{} is the key of another node; give the standby another name", file);
  }
  const auto key =
      TRY(request.key_uri.empty() ? open_envelope(request.envelope, recipient) : find_device_key(request.key_uri));
  if (to_hex(key.public_key) != request.node_id)
    return fail(Code::bad_key, "the key for {} {} is not the node's key", request.group,
                request.key_uri.empty() ? "that the node's host sent" : "in this host's device");
  TRY(encrypt_new_directory(directory, request.encryption));
  TRY(node::create_parent_directories(file));
  return admin::save_node_key_file(file, to_pem(key));
}

}  // namespace hanse::deploy
