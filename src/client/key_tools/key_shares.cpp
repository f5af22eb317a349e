// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/key_tools/key_shares.hpp"

#include <ranges>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "client/key_tools/derivation.hpp"
#include "crypto/bip39.hpp"
#include "node/journal/folder_writer.hpp"
#include "os/files.hpp"

namespace hanse::key_tools {
namespace {

constexpr std::size_t kSharesPerRecoveryMax = slip39::kShareCountMax * slip39::kShareCountMax;

std::optional<Address> address_in(std::string_view comment) {
  const std::size_t start = comment.find("0x");
  if (start == comment.npos) return std::nullopt;
  const auto address = fixed_from_hex<Address::kSize>(comment.substr(start, 2 + 2 * Address::kSize));
  return address ? std::optional(*address) : std::nullopt;
}

Result<void> add_share(const std::string& name, std::string_view words, ShareCollection& collection) {
  if (collection.shares.size() == kSharesPerRecoveryMax)
    return fail(Code::too_large, "{}: at most {} shares can be combined", name, kSharesPerRecoveryMax);
  auto share = slip39::decode_share(words);
  if (!share) return fail(share.error(), "{}: {}", name, share.error().text);
  collection.shares.push_back({name, std::move(*share)});
  return {};
}

Result<ShareCollection> collect_shares(const std::vector<std::string>& files) {
  ShareCollection collection;
  for (const std::string& file : files) TRY(add_shares(TRY(read_secret(file, "Share")), collection));
  if (!files.empty()) return collection;
  for (;;) {
    const std::string number = std::to_string(collection.shares.size() + 1);
    TRY(add_shares({"share " + number, TRY(read_secret("", "Share " + number)).content}, collection));
    const auto attempt = slip39::recover_secret(collection.shares, "");
    if (attempt || attempt.error().code != Code::not_found) return collection;
  }
}

}  // namespace

Result<std::vector<std::string>> split_key(const KeyPair& key, const SplitRequest& request) {
  if (key.device) return fail(Code::bad_key, "cannot split a key that is stored in a hardware device");
  const std::string passphrase = TRY(read_passphrase(request.passphrase, true));
  const auto shares =
      TRY(slip39::split_secret(key.secret, passphrase, request.threshold, request.count, secret_random_bytes));
  std::vector<std::string> files;
  TRY(node::write_folder(request.directory, true, [&](node::FolderWriter& writer) -> Result<void> {
    for (const slip39::Share& share : shares) {
      const std::string name = fmt::format("share-{}.txt", share.member_index + 1);
      writer.file(
          name,
          fmt::format("# SLIP-39 share {} of {} for account {}\n# Any {} shares{} recover the key: hanse account "
                      "recover FILE...\n{}\n",
                      share.member_index + 1, request.count, to_hex0x(address_of(key.suite, key.public_key)),
                      request.threshold, passphrase.empty() ? "" : " and the passphrase", slip39::encode_share(share)),
          kSecretMode);
      files.push_back(std::filesystem::path(request.directory) / name);
    }
    return {};
  }));
  return files;
}

Result<void> add_shares(const SecretInput& input, ShareCollection& collection) {
  constexpr std::size_t kShareWordsMin = 20;
  std::vector<std::pair<std::size_t, std::string_view>> lines;  // those with words, by number
  std::size_t number = 0, full_lines = 0;
  for (const auto range : std::views::split(input.content, '\n')) {
    ++number;
    const std::string_view line(range.begin(), range.end()), words = line.substr(0, line.find('#'));
    if (const auto account = address_in(line.substr(words.size()))) {
      if (collection.account.value_or(*account) != *account)
        return fail(Code::bad_key, "{} is for account {}, but the preceding shares are for {}", input.origin,
                    to_hex0x(*account), to_hex0x(*collection.account));
      collection.account = account;
    }
    const std::size_t word_count = bip39::split_words(words).size();
    if (word_count > 0) lines.emplace_back(number, words);
    if (word_count >= kShareWordsMin) ++full_lines;
  }
  if (full_lines > 1) {
    for (const auto& [line, words] : lines)
      TRY(add_share(fmt::format("line {} of {}", line, input.origin), words, collection));
    return {};
  }
  std::string all_words;
  for (const auto& [line, words] : lines) all_words += std::string(words) + " ";
  return add_share(input.origin, all_words, collection);
}

Result<RecoveredSecret> recover_from_shares(const RecoveryRequest& request) {
  std::optional<Address> account;
  if (!request.account.empty()) {
    const auto address = fixed_from_hex<Address::kSize>(request.account);
    if (!address) return fail(address.error(), "invalid address: {}", address.error().text);
    account = *address;
  }
  const ShareCollection collection = TRY(collect_shares(request.files));
  const std::string passphrase = TRY(read_passphrase(request.passphrase, false));
  Bytes secret = TRY(slip39::recover_secret(collection.shares, passphrase));
  return RecoveredSecret{std::move(secret), account ? account : collection.account};
}

Result<KeyPair> recovered_key(const RecoveredSecret& recovered, Suite suite) {
  if (recovered.secret.size() != SecretKey::kSize)
    return fail(Code::bad_key,
                "the shares contain a {}-byte wallet seed, not a private key; save it with --seed-out, then run `hanse "
                "account derive`",
                recovered.secret.size());
  const SecretKey secret = SecretKey::of(recovered.secret);
  if (!recovered.account) return KeyPair::from_secret(suite, secret);
  for (const Suite candidate : {Suite::standard, Suite::sm})
    if (auto key = KeyPair::from_secret(candidate, secret);
        key && address_of(candidate, key->public_key) == *recovered.account)
      return key;
  return fail(Code::bad_key, "the shares do not recover account {}; the passphrase is probably wrong or missing",
              to_hex0x(*recovered.account));
}

}  // namespace hanse::key_tools
