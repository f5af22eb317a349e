// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/auditor_keys.hpp"

#include <atomic>
#include <filesystem>
#include <thread>

#include "base/cores.hpp"
#include "base/text_encoding.hpp"
#include "client/confidential/key_file.hpp"
#include "os/private_files.hpp"

namespace hanse::exporter {
namespace {

using AuditorKeys = std::vector<confidential::SecretKey>;

// A thread is worth starting only for this many payments.
constexpr std::size_t kPaymentsPerThreadMin = 8;

Result<AuditorKeys> open_auditor_keys(const TokenOptions& token) {
  AuditorKeys keys;
  for (const auto& [path, password_file] : token.key_files) {
    const auto key = wallet::load_key(path, password_file);
    if (!key)
      return fail(Code::bad_config, "[token.{}] {}: {}", printable(token.name), token.keys_option(), key.error().text);
    keys.push_back(*key);
  }
  return keys;
}

// Tries each key, starting with the one that worked last. A wrong key cannot yield a wrong amount, because the
// commitments fix the amount, so the configuration does not have to say which key belongs to which epoch.
std::optional<std::uint64_t> decrypt_with_any_key(const AuditorKeys& keys, confidential::Reader reader,
                                                  BytesView ciphertext, std::size_t& current) {
  if (ciphertext.size() != confidential::EncryptedAmount::kSize) return std::nullopt;
  const auto encrypted = confidential::EncryptedAmount::of(ciphertext);
  for (std::size_t attempt = 0; attempt < keys.size(); ++attempt) {
    auto amount = confidential::decrypt(keys[current], reader, confidential::credit_of(encrypted), 1);
    if (!amount && reader == confidential::Reader::owner)
      amount = confidential::decrypt(keys[current], reader, confidential::refund_of(encrypted), 1);
    if (amount) return *amount;
    current = (current + 1) % keys.size();
  }
  return std::nullopt;
}

DecryptedAmounts decrypt_in_parallel(const AuditorKeys& keys, confidential::Reader reader,
                                     std::span<const BytesView> ciphertexts) {
  DecryptedAmounts amounts(ciphertexts.size());
  std::atomic<std::size_t> next = 0;
  const auto work = [&] {
    std::size_t current_key = 0;
    for (std::size_t i = next++; i < ciphertexts.size(); i = next++)
      amounts[i] = decrypt_with_any_key(keys, reader, ciphertexts[i], current_key);
  };
  const std::size_t thread_count = std::min(core_count(), ciphertexts.size() / kPaymentsPerThreadMin);
  std::vector<std::jthread> helpers;
  while (helpers.size() + 1 < thread_count) helpers.emplace_back(work);
  work();
  helpers.clear();  // waits for them
  return amounts;
}

// SQLite keeps the newest rows in a second file, next to the target of any link.
Result<void> check_destination_is_private(const std::string& destination) {
  namespace fs = std::filesystem;
  std::error_code error;
  for (const std::string& path : {destination, fs::weakly_canonical(destination, error).string() + "-wal"}) {
    const fs::file_status status = fs::status(path, error);
    if (status.type() == fs::file_type::not_found) continue;
    if (error)
      return fail(Code::bad_config, "cannot check the permissions of {}: {}", printable(path), error.message());
    if ((status.permissions() & fs::perms::others_all) != fs::perms::none)
      return fail(Code::bad_config,
                  "other users can access {}, which would contain decrypted amounts; restrict it with `chmod o=`, or "
                  "choose another path in [sink]",
                  printable(path));
  }
  return {};
}

}  // namespace

Decrypt make_decrypt(const TokenOptions& token) {
  // Each mapper has a copy of the function, and opening a key file is slow by design.
  const auto keys = std::make_shared<AuditorKeys>();
  return [token, keys](std::span<const BytesView> ciphertexts) -> Result<DecryptedAmounts> {
    if (keys->empty()) *keys = TRY(open_auditor_keys(token));
    const auto reader = token.account ? confidential::Reader::owner : confidential::Reader::auditor;
    return decrypt_in_parallel(*keys, reader, ciphertexts);
  };
}

Result<void> prepare_decryption(const ExportConfig& config) {
  if (!config.source.mapping.has_keys()) return {};
  if (!config.sink.local_path.empty()) TRY(check_destination_is_private(config.sink.local_path));
  restrict_new_files();
  for (const TokenOptions& token : config.source.mapping.tokens)
    if (token.decrypt) TRY(token.decrypt({}));
  return {};
}

}  // namespace hanse::exporter
