// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/encryption/node_keys.hpp"

#include <filesystem>
#include <map>
#include <mutex>

#include "base/config_file.hpp"
#include "base/hex.hpp"
#include "keys/device/pkcs11_pin.hpp"
#include "os/files.hpp"

namespace hanse::encryption {
namespace {

namespace fs = std::filesystem;

constexpr int kFoldersAboveMax = 3;  // groups/<id>/data: the group's folder, groups, the node's

struct ServiceKey {
  const char* name;
  std::string KeyService::* member;
  bool is_path;
};
constexpr ServiceKey kServiceKeys[] = {{"password_file", &KeyService::password_file, true},
                                       {"vault_url", &KeyService::vault_url, false},
                                       {"vault_token_file", &KeyService::vault_token_file, true},
                                       {"vault_ca", &KeyService::vault_ca, true},
                                       {"pkcs11", &KeyService::pkcs11, false}};

Result<Bytes> hex_of(ConfigFile& file, const char* key) {
  auto bytes = from_hex(file.text_or("key", key, ""));
  if (!bytes) return std::unexpected(file.error_at("key", key, "is damaged: " + bytes.error().text));
  return bytes;
}

// Caches unwrapped keys by their ciphertext, which differs each time a key is wrapped.
class UnwrappedKeys {
 public:
  std::optional<Secret> find(const Bytes& wrapped) const {
    const std::lock_guard lock(mutex_);
    const auto found = secrets_.find(wrapped);
    return found == secrets_.end() ? std::nullopt : std::optional(found->second);
  }
  void add(const Bytes& wrapped, const Secret& secret) {
    const std::lock_guard lock(mutex_);
    secrets_.emplace(wrapped, secret);
  }
  static UnwrappedKeys& of_process() {
    static UnwrappedKeys keys;
    return keys;
  }

  std::mutex asking_mutex;  // All databases notice a rotation together; only one calls the service.

 private:
  mutable std::mutex mutex_;
  std::map<Bytes, Secret> secrets_;
};

Result<KeyRing> unwrap_keys(const WrappedKeys& keys) {
  UnwrappedKeys& unwrapped = UnwrappedKeys::of_process();
  std::unique_lock asking(unwrapped.asking_mutex, std::defer_lock);
  if (!unwrapped.find(keys.wrapped)) asking.lock();
  const auto known = unwrapped.find(keys.wrapped);
  const auto secret = TRY(known ? Result<Secret>(*known) : unwrap(keys.service, keys.cipher, keys.wrapped));
  KeyRing ring{{keys.cipher, secret}};
  if (ring.front().id() != keys.id)
    return fail(Code::bad_key, "key ID mismatch: the service returned a different key, or [key] was edited");
  unwrapped.add(keys.wrapped, secret);
  if (keys.earlier.empty()) return ring;
  const auto plain = decrypt(ring, keys.earlier);
  const auto earlier = plain ? decode_keys(*plain) : pass(plain);
  if (!earlier) return fail(Code::bad_key, "the value of [key] earlier is damaged; restore the file from a backup");
  ring.insert(ring.end(), earlier->begin(), earlier->end());
  return ring;
}

bool is_process_directory(const fs::path& directory) {
  std::error_code ignored;
  return fs::exists(directory / "config.ini", ignored);
}

// A dangling symlink counts as present. Otherwise the node would write unencrypted data.
bool has_keys_file(const fs::path& directory) {
  std::error_code ignored;
  return fs::exists(fs::symlink_status(directory / kKeysFileName, ignored));
}

bool is_inside_site(const fs::path& process) {
  const fs::path parent = process.parent_path();
  return is_process_directory(parent.filename() == "removed" ? parent.parent_path() : parent);
}

// Returns the path above which the keys of `path` are searched for. MSP directories and snapshots are nested too deeply
// to start at `path`, and the search would never leave a service's directory.
fs::path start_of_search(const fs::path& path) {
  for (fs::path at = path; at.has_relative_path() && !is_process_directory(at); at = at.parent_path()) {
    const fs::path name = at.filename();
    fs::path parent = at.parent_path();
    if (name == "HANSE-INCOMING") return parent;  // A standby's new copy of a database.
    if (name == "fabric-keys" && is_process_directory(parent)) return at;
    if (name == "snapshots" && parent.filename() == "fabric" && is_process_directory(parent.parent_path())) return at;
    if (name == "audit" && is_process_directory(parent) && !has_keys_file(parent) && is_inside_site(parent))
      return parent;
  }
  return path;
}

}  // namespace

std::string to_text(const WrappedKeys& keys) {
  std::string text =
      "# Back up this file. Without it and its key service, all encrypted data is permanently lost.\n[service]\n";
  for (const ServiceKey& key : kServiceKeys)
    if (const std::string& value = keys.service.*key.member; !value.empty())
      text += fmt::format("{} = {}\n", key.name, value);
  text += fmt::format("\n# Written by `hanse encryption`.\n[key]\ncipher = {}\nid = {}\nwrapped = {}\n",
                      name_of(keys.cipher), to_hex(keys.id), to_hex(keys.wrapped));
  if (!keys.earlier.empty()) text += fmt::format("earlier = {}\n", to_hex(keys.earlier));
  return text;
}

Result<WrappedKeys> parse_wrapped_keys(std::string_view saved, const std::string& path) {
  auto file = TRY(ConfigFile::parse(saved, path));
  WrappedKeys keys;
  for (const ServiceKey& key : kServiceKeys) {
    const std::string value = file.text_or("service", key.name, "");
    keys.service.*key.member = key.is_path && !value.empty() ? (fs::path(path).parent_path() / value).string() : value;
  }
  const auto cipher = cipher_named(file.text_or("key", "cipher", ""));
  auto id = hex_of(file, "id"), wrapped = hex_of(file, "wrapped"), earlier = hex_of(file, "earlier");
  TRY(file.check_all_read());
  if (const auto good = check_service(keys.service); !good)
    return fail(Code::bad_config, "{}: [service]: {}", path, good.error().text);
  if (!cipher) return std::unexpected(file.error_at("key", "cipher", "must be aes-256-gcm or sm4-gcm"));
  if (!id || !wrapped || !earlier) return pass(!id ? id : !wrapped ? wrapped : earlier);
  if (id->size() != KeyId::kSize || wrapped->empty())
    return std::unexpected(file.error_at("key", wrapped->empty() ? "wrapped" : "id", "is missing or truncated"));
  keys.cipher = *cipher;
  keys.id = KeyId::of(*id);
  keys.wrapped = std::move(*wrapped);
  keys.earlier = std::move(*earlier);
  return keys;
}

Result<WrappedKeys> load_wrapped_keys(const std::string& path) {
  const auto saved = TRY(read_small_file(path));
  std::error_code ignored;
  const fs::path whole = fs::is_symlink(path, ignored) ? fs::canonical(path, ignored) : fs::absolute(path, ignored);
  return parse_wrapped_keys(saved, whole.string());
}

Result<WrappedKeys> wrap_keys(const KeyService& service, const KeyRing& ring) {
  TRY(check_service(service));
  if (ring.size() > kKeyCountMax)
    return fail(Code::too_large, "too many key rotations: a node can have at most {} keys", kKeyCountMax);
  const Key& key = ring.front();
  auto wrapped = wrap(service, key.cipher, key.secret);
  if (!wrapped)
    return fail(wrapped.error(), "cannot wrap the node's key with {}: {}", describe(service), wrapped.error().text);
  WrappedKeys keys{service, key.cipher, key.id(), std::move(*wrapped),
                   ring.size() > 1 ? encrypt(key, encode_keys(std::span(ring).subspan(1))) : Bytes()};
  if (parse_wrapped_keys(to_text(keys), "/") != keys)
    return fail(Code::bad_config, "cannot refer to {} in {}: a value has a line break or surrounding whitespace",
                describe(service), kKeysFileName);
  if (const auto back = unwrap_keys(keys); !back)
    return fail(back.error(), "a key wrapped with {} cannot be unwrapped again: {}", describe(service),
                back.error().text);
  return keys;
}

Error NodeKeys::explain(std::string_view path, const Error& error) const {
  Error told = about_file(path, error);
  if (error.code == Code::bad_key)
    told.text += fmt::format(
        ", which is not in {} (newest key: {}). That file belongs to another node or predates a key rotation; restore "
        "the correct one from a backup",
        file, to_hex(ring.front().id()));
  return told;
}

std::optional<std::string> keys_file_of(const std::string& path) {
  std::error_code ignored;
  fs::path folder = fs::absolute(path, ignored).lexically_normal();
  folder = start_of_search(folder.has_filename() ? folder : folder.parent_path());
  for (int above = 0; above < kFoldersAboveMax; ++above) {
    folder = folder.parent_path();
    if (has_keys_file(folder)) return (folder / kKeysFileName).string();
    if (is_process_directory(folder)) break;
  }
  return std::nullopt;
}

Result<NodeKeys> load_node_keys(const std::string& keys_file) {
  const auto keys = TRY(load_wrapped_keys(keys_file));
  if (!keys.service.pkcs11.empty()) add_pin_record_directory_of(keys_file);
  auto ring = unwrap_keys(keys);
  if (!ring)
    return fail(ring.error(), "{}: cannot use {} to unwrap the node's key {}: {}", keys_file, describe(keys.service),
                to_hex(keys.id), ring.error().text);
  return NodeKeys{keys_file, std::move(*ring)};
}

Result<NodeKeys> keys_for(const std::string& path) {
  auto file = keys_file_of(path);
  std::error_code failed;
  if (const fs::path real = fs::canonical(path, failed); !file && !failed) file = keys_file_of(real.string());
  if (file) return load_node_keys(*file);
  return fail(Code::bad_key,
              "{} is encrypted, but {} is missing; restore that file to the node's directory from a backup", path,
              kKeysFileName);
}

}  // namespace hanse::encryption
