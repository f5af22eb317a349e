// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/signer/signer_config.hpp"

#include <filesystem>

#include "base/config_file.hpp"
#include "base/config_list.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "net/client/credential_settings.hpp"
#include "os/files.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::signer {
namespace {

Result<std::vector<Address>> addresses_at(ConfigFile& file, const std::string& section, const char* key) {
  std::vector<Address> all;
  const auto items = TRY(read_list(file, section, key, ListItems::plain));
  // An empty list of receivers allows all of them.
  if (items.empty() && !file.text_or(section, key, "").empty())
    return std::unexpected(file.error_at(section, key, "must be a comma-separated list of addresses"));
  for (const std::string& item : items) {
    if (const std::string wrong = wrong_checksum(item); !wrong.empty())
      return std::unexpected(file.error_at(section, key, "= " + wrong));
    const auto address = fixed_from_hex<Address::kSize>(item);
    if (!address) return std::unexpected(file.error_at(section, key, "must be a comma-separated list of addresses"));
    all.push_back(*address);
  }
  return all;
}

Result<Caller> read_caller(ConfigFile& file, const std::string& name) {
  const std::string section = "caller." + name;
  const auto token_hash = fixed_from_hex<Hash::kSize>(file.text_or(section, "token_sha256", ""));
  if (!token_hash) return std::unexpected(file.error_at(section, "token_sha256", "must be 64 hex digits"));
  auto accounts = TRY(addresses_at(file, section, "accounts"));
  auto receivers = TRY(addresses_at(file, section, "to"));
  const auto value_max = U256::from_decimal(file.text_or(section, "value_max", "0"));
  if (!value_max) return std::unexpected(file.error_at(section, "value_max", "must be an amount in wei"));
  const auto is_unlimited = TRY(file.flag_or(section, "unlimited", false));
  if (is_unlimited && (!receivers.empty() || !value_max->is_zero()))
    return std::unexpected(file.error_at(section, "unlimited", "cannot be combined with `to` or `value_max`"));
  const auto may_read = TRY(file.flag_or(section, "reads", false));
  const auto may_omit_ids = TRY(file.flag_or(section, "allow_missing_ids", false));
  return Caller{name,         *token_hash, std::move(accounts), std::move(receivers), *value_max,
                is_unlimited, may_read,    may_omit_ids};
}

Result<SenderConfig> read_sender(ConfigFile& file, const std::string& folder) {
  SenderConfig sender{.group = file.text_or("sender", "group", "")};
  const net::ClientCredentials credentials = net::read_credentials(file, "sender", folder);
  for (const std::string& url : TRY(read_list(file, "sender", "rpc"))) {
    sender.nodes.emplace_back(url, credentials);
    if (const auto valid = net::check_server_url(sender.nodes.back()); !valid)
      return std::unexpected(file.error_at("sender", "rpc", "is invalid: " + valid.error().text));
  }
  std::ignore = file.find("sender", "retention_days");  // Stored files have this key, which has no effect.
  sender.queue_count_max = TRY(file.number_or("sender", "queue_count_max", sender.queue_count_max, 1, 1'000'000));
  return sender;
}

std::string joined_addresses(const std::vector<Address>& addresses) {
  std::string text;
  for (const Address& one : addresses) text += (text.empty() ? "" : ", ") + to_hex0x(one);
  return text;
}

}  // namespace

std::string config_file_of(const std::string& folder) { return folder + "/signer.ini"; }

Result<SignerConfig> parse_signer_config(std::string_view text, const std::string& folder) {
  auto file = TRY(ConfigFile::parse(text, config_file_of(folder)));
  SignerConfig config{.folder = folder};
  config.listen_host = file.text_or("signer", "listen_host", config.listen_host);
  const auto port = TRY(file.number_or("signer", "port", config.port, 0, 65535));
  config.port = static_cast<std::uint16_t>(port);
  for (const auto& [key, path] : {std::pair{"certificate", &config.cert_file}, {"key", &config.key_file}})
    if (const std::string name = file.text_or("signer", key, ""); !name.empty())
      *path = std::filesystem::path(folder) / name;
  if (config.cert_file.empty() != config.key_file.empty())
    return std::unexpected(file.error_at("signer", "certificate", "and key must be set together"));
  constexpr std::string_view kCallerPrefix = "caller.";
  for (const std::string& section : file.sections()) {
    if (!section.starts_with(kCallerPrefix)) continue;
    config.callers.push_back(TRY(read_caller(file, section.substr(kCallerPrefix.size()))));
  }
  config.sender = TRY(read_sender(file, folder));
  TRY(file.check_all_read());
  return config;
}

Result<SignerConfig> load_signer_config(const std::string& folder) {
  return parse_signer_config(TRY(read_small_file(config_file_of(folder))), folder);
}

std::string section_of(const Caller& caller) {
  return fmt::format("\n[caller.{}]\ntoken_sha256 = {}\naccounts = {}\nto = {}\nvalue_max = {}\nunlimited = {}\n",
                     caller.name, to_hex(caller.token_hash), joined_addresses(caller.accounts),
                     joined_addresses(caller.receivers), caller.value_max.to_decimal(), caller.is_unlimited) +
         (caller.may_read ? "reads = true\n" : "") + (caller.may_omit_ids ? "allow_missing_ids = true\n" : "");
}

Result<void> check_rights(const Caller& caller, const Transaction& tx) {
  if (std::ranges::count(caller.accounts, tx.sender) == 0)
    return fail(Code::refused, "{} is not allowed to sign as {}", caller.name, to_hex0x(tx.sender));
  if (caller.is_unlimited) return {};
  if (tx.kind == TransactionKind::native)
    return fail(Code::refused, "limits cannot be enforced on FISCO BCOS transactions; caller {} requires --unlimited",
                caller.name);
  if (!caller.receivers.empty() && (!tx.to || std::ranges::count(caller.receivers, *tx.to) == 0))
    return fail(Code::refused, "{} may only send to {}", caller.name, joined_addresses(caller.receivers));
  U256 cost = tx.gas_price;
  if (!multiply_by(cost, tx.gas_limit) || !add_to(cost, tx.value) || cost > caller.value_max)
    return fail(Code::refused, "{} may spend at most {} wei per transaction, including the fee", caller.name,
                caller.value_max.to_decimal());
  return {};
}

}  // namespace hanse::signer
