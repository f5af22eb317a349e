// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/key_file.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include "crypto/openssl_key.hpp"
#include "keys/device/device_key.hpp"
#include "keys/device/library_trust.hpp"
#include "keys/device/pkcs11_pin.hpp"
#include "keys/pem_file.hpp"
#include "os/files.hpp"

namespace hanse {

// Whoever can write the file chooses a library for this process. Its public key may be read all the same.
std::optional<Error> reason_to_distrust(const std::string& path) {
  struct stat file{};
  if (::stat(path.c_str(), &file) != 0 || (file.st_uid != ::geteuid() && file.st_uid != 0))
    return fail(Code::refused,
                "{} specifies a library to load but belongs to another user; run the command as that user", path)
        .error();
  if ((file.st_mode & (S_IWGRP | S_IWOTH)) == 0) return std::nullopt;
  return fail(Code::refused,
              "{0} specifies a library to load but is writable by other users; run `chmod 600 {0}` and restart", path)
      .error();
}

std::string to_pem(const KeyPair& key, std::string_view password) {
  return key.device ? format_device_reference(key.device->reference()) : to_pem(to_openssl(key).get(), password);
}

Result<KeyPair> key_from_pem(std::string_view pem, std::string_view password) {
  if (is_device_reference(pem))
    return fail(Code::bad_key,
                "cannot import a device key file, because it specifies a library to load; use `hanse key link` to "
                "create one for your own device");
  const auto key = TRY(read_openssl_key(pem, password));
  return from_openssl(key.get());
}

Result<KeyPair> load_key_file(const std::string& path) {
  if (const auto text = read_text_file(path); text && is_device_reference(*text)) {
    auto reference = parse_device_reference(*text);
    if (!reference) return fail(Code::bad_key, "{}: {}", path, reference.error().text);
    add_pin_record_directory_of(path);
    return key_in_device(std::move(*reference), reason_to_distrust(path));
  }
  const auto pem = TRY(read_open_key_file(path));
  auto key = key_from_pem(pem);
  if (!key) return fail(key.error(), "{}: {}", path, key.error().text);
  return key;
}

Result<void> save_key_file(const std::string& path, const KeyPair& key) {
  return write_small_file(path, to_pem(key), kSecretMode);
}

}  // namespace hanse
