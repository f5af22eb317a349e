// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/sealed_keys.hpp"

#include <algorithm>
#include <filesystem>

#include "admin/storage/backup_files.hpp"
#include "codec/tars.hpp"
#include "keys/recovery_key.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

struct SealedFile {
  std::string name, content;
  static void fields(auto& self, auto&& field) {
    field(1, self.name);
    field(2, self.content);
  }
};

struct SealedContent {
  std::vector<SealedFile> files;
  std::string password;
  static void fields(auto& self, auto&& field) {
    field(1, self.files);
    field(2, self.password);
  }
};

}  // namespace

Result<std::string> seal_secrets(const Secrets& secrets, const std::string& certificate) {
  SealedContent content{{}, secrets.password};
  for (const auto& [name, text] : secrets.files) content.files.push_back({name, text});
  return seal_envelope(as_text(tars::encode(content)), certificate);
}

// Anyone who has the certificate can write an envelope, so its paths are not trusted.
Result<Secrets> open_secrets(const std::string& envelope, const std::string& key) {
  const std::string plain = TRY(open_envelope(envelope, key));
  const auto content = TRY(tars::decode<SealedContent>(as_bytes(plain)));
  Secrets secrets{{}, content.password};
  for (const auto& [name, text] : content.files) {
    const std::filesystem::path path = name;
    if (!path.has_filename() || path.is_absolute() || std::ranges::count(path, std::filesystem::path("..")) > 0)
      return fail(Code::corrupt, "the encrypted keys name a file outside the node's directory");
    secrets.files[name] = text;
  }
  return secrets;
}

Result<Secrets> open_backup_secrets(const std::string& backup, const std::string& key_file) {
  const std::string path = backup + "/" + kSealedKeysFile;
  if (key_file.empty() || !node::path_exists(path)) return Secrets();
  const std::string key = TRY(read_text_file(key_file));
  auto secrets = open_secrets(TRY(read_whole_file(path)), key);
  if (!secrets) return fail(secrets.error(), "{} does not open {}: {}", key_file, path, secrets.error().text);
  return secrets;
}

Result<void> write_secret_files(const Secrets& secrets, const std::string& directory) {
  for (const auto& [name, text] : secrets.files) {
    const std::filesystem::path path = std::filesystem::path(directory) / name;
    TRY(make_private_directory(path.parent_path()));
    TRY(write_small_file(path, text, kSecretMode, false));
  }
  return {};
}

}  // namespace hanse::admin
