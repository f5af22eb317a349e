// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/key_protection.hpp"

#include <algorithm>

#include "admin/storage/device_key_files.hpp"
#include "admin/storage/node_encryption.hpp"
#include "node/config/paths.hpp"
#include "node/journal/staged_files.hpp"
#include "node/stores/pending_operation.hpp"

namespace hanse::deploy {
namespace {

Result<encryption::Cipher> cipher_of(const EncryptionSpec& spec) {
  const auto cipher = encryption::cipher_named(spec.cipher);
  if (!cipher) return fail(Code::bad_request, "unknown cipher {}", spec.cipher);
  return *cipher;
}

// Unlike `hanse encryption on`, this also gives a standby a key of its own. The pair exchanges no encrypted files.
Result<void> ensure_encryption_key(const node::NodeConfig& config, const EncryptionSpec& spec) {
  if (node::is_encrypted(config)) return {};
  const encryption::Cipher cipher = TRY(cipher_of(spec));
  return node::write_first_key(config, {spec.service, cipher});
}

const node::EncryptedPart* find_plain_part(const std::vector<admin::NodeEncryption>& statuses) {
  for (const admin::NodeEncryption& status : statuses)
    for (const node::EncryptedPart& part : status.parts)
      if (part.state == node::EncryptedPart::State::plain) return &part;
  return nullptr;
}

// A key that the device already has is used as it is. An SDF device cannot generate one.
Result<void> create_device_key(const std::string& file, const std::string& uri) {
  TRY(node::create_parent_directories(file));
  const admin::DeviceKeyRequest request{.uri = uri, .file = file};
  const auto created = admin::key_new(request);
  if (created) return {};
  if (created.error().code != Code::in_use && created.error().code != Code::not_supported) return pass(created);
  TRY(admin::key_link(request));
  return {};
}

}  // namespace

Result<void> check_key_service(const EncryptionSpec& spec) {
  const encryption::Cipher cipher = TRY(cipher_of(spec));
  TRY(encryption::wrap_keys(spec.service, {encryption::Key::generate(cipher)}));
  return {};
}

Result<void> encrypt_new_directory(const std::string& directory, const EncryptionSpec& spec) {
  if (!spec.is_set() || node::path_exists(directory + "/config.ini")) return {};
  return ensure_encryption_key({.folder = directory}, spec);
}

Result<void> encrypt_stopped_node(const std::string& directory, const EncryptionSpec& spec) {
  const auto config = TRY(node::load_node_config(directory));
  TRY(ensure_encryption_key(config, spec));
  const auto statuses = TRY(admin::encryption_on({.folder = directory}, [](const std::string&) {}));
  if (const node::EncryptedPart* part = find_plain_part(statuses))
    return fail(Code::refused, "{} is still not encrypted: {}", part->path, part->detail);
  return {};
}

Result<void> observe_encryption(const std::string& directory, ProcessState& state) {
  if (!node::is_encrypted({.folder = directory})) return {};
  const auto keys = TRY(encryption::load_wrapped_keys(node::keys_file_in(directory)));
  state.encryption = {keys.service, std::string(encryption::name_of(keys.cipher))};
  const auto is_encrypting = [](const node::InterruptedOperation& operation) {
    return operation.command.starts_with("hanse encryption on");
  };
  const auto statuses = admin::encryption_status(directory);
  state.is_partly_encrypted = !statuses || find_plain_part(*statuses) != nullptr ||
                              std::ranges::any_of(node::interrupted_operations(directory), is_encrypting);
  return {};
}

Result<void> prepare_enrolment(const std::string& directory, const EnrolRequest& request) {
  TRY(encrypt_new_directory(directory, request.encryption));
  for (const EnrolledGroup& group : request.groups) {
    const node::GroupFolder files = node::group_in(group.id, directory + "/groups/" + group.id);
    if (!group.key_uri.empty() && !node::path_exists(files.key_file) && !node::path_exists(files.data_folder))
      TRY(create_device_key(files.key_file, group.key_uri));
  }
  return {};
}

}  // namespace hanse::deploy
