// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/encryption.hpp"

#include "admin/layout/chain_config.hpp"
#include "admin/layout/chain_files.hpp"
#include "keys/encryption/encrypted_pem.hpp"
#include "node/stores/encrypted_node.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

encryption::Cipher cipher_of_chain(const ChainPlan& plan) {
  const bool has_sm = std::ranges::count(plan.groups, Suite::sm, &GroupPlan::suite) > 0;
  return plan.encryption->cipher.value_or(has_sm ? encryption::Cipher::sm4 : encryption::Cipher::aes);
}

Result<void> write_new_keys_file(node::FolderWriter& writer, const std::string& folder,
                                 const encryption::KeyService& service, encryption::Cipher cipher) {
  const auto keys = TRY(wrap_keys(service, {encryption::Key::generate(cipher)}));
  writer.file(node::keys_file_in(folder), to_text(keys), kSecretMode);
  return {};
}

}  // namespace

Result<void> write_keys_files(node::FolderWriter& writer, const ChainPlan& plan) {
  for (std::size_t i = 0; plan.encryption && i < plan.node_count; ++i)
    TRY(write_new_keys_file(writer, node_name(i), plan.encryption->service, cipher_of_chain(plan)));
  return {};
}

Result<void> write_keys_file_like(node::FolderWriter& writer, const std::string& node_folder) {
  if (!node::is_encrypted({.folder = node_folder})) return {};
  const auto like = TRY(encryption::load_wrapped_keys(node::keys_file_in(node_folder)));
  return write_new_keys_file(writer, "", like.service, like.cipher);
}

std::string describe_encryption(const ChainPlan& plan) {
  if (!plan.encryption) return {};
  std::string text = fmt::format(
      "  node data is encrypted with {}, using {}; back up each encryption.ini, or the data may become unrecoverable\n",
      name_of(cipher_of_chain(plan)), describe(plan.encryption->service));
  text += "  not encrypted: ca/ca.key and sdk/, which the nodes do not use";
  if (plan.site.has_services()) text += "; the service keys";
  if (!plan.site.tikv.empty()) text += "; the ledger in TiKV, which needs the cluster's own encryption at rest";
  return text + "\n";
}

Result<void> save_node_key_file(const std::string& path, std::string_view pem) {
  const auto stored = TRY(encryption::as_stored(path, pem));
  return write_small_file(path, stored, kSecretMode);
}

}  // namespace hanse::admin
