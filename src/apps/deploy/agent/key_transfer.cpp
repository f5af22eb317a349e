// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/key_transfer.hpp"

#include "admin/chain/encryption.hpp"
#include "apps/deploy/agent/key_protection.hpp"
#include "base/hex.hpp"
#include "keys/device/device_key.hpp"
#include "keys/key_file.hpp"
#include "keys/recovery_key.hpp"
#include "node/config/paths.hpp"
#include "node/journal/staged_files.hpp"

namespace hanse::deploy {
namespace {

std::string consensus_key_file(const std::string& directory, const std::string& group) {
  return node::group_in(group, directory + "/groups/" + group).key_file;
}

Result<KeyPair> find_device_key(const std::string& uri) {
  auto reference = TRY(parse_key_uri(uri));
  reference.public_key = TRY(ask_public_key(reference));
  return key_in_device(std::move(reference));
}

}  // namespace

Result<x509::Identity> create_key_recipient() { return create_recipient("agent"); }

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
    return fail(Code::bad_key, "{} is the key of another node; move the directory away, or choose another name", file);
  }
  const auto key = TRY(request.key_uri.empty() ? key_from_pem(TRY(open_envelope(request.envelope, recipient.key)))
                                               : find_device_key(request.key_uri));
  if (to_hex(key.public_key) != request.node_id)
    return fail(Code::bad_key, "the key for {} {} is not the node's key", request.group,
                request.key_uri.empty() ? "that was sent" : "in this host's device");
  TRY(encrypt_new_directory(directory, request.encryption));
  TRY(node::create_parent_directories(file));
  return admin::save_node_key_file(file, to_pem(key));
}

}  // namespace hanse::deploy
