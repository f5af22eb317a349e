// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/signer/signer_config.hpp"

#include <filesystem>

#include "base/config_file.hpp"
#include "base/config_list.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/abi_text.hpp"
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

constexpr std::pair<const char*, std::optional<U256> TokenLimits::*> kAmountKeys[] = {
    {"amount_max", &TokenLimits::amount_max},
    {"approval_above", &TokenLimits::approval_above},
    {"daily_max", &TokenLimits::daily_max}};

// Without `token`, the other keys stay unread, and so are errors.
Result<std::optional<TokenLimits>> read_token_limits(ConfigFile& file, const std::string& section) {
  const auto tokens = TRY(addresses_at(file, section, "token"));
  if (tokens.empty()) return std::nullopt;
  if (tokens.size() > 1 || !file.find(section, "decimals"))
    return std::unexpected(file.error_at(section, "token", "must be one address, and needs `decimals`"));
  const auto decimals = static_cast<unsigned>(TRY(file.number_or(section, "decimals", 0, 0, 255)));
  TokenLimits limits{tokens.front(), {file.text_or(section, "symbol", ""), decimals}};
  if (!std::ranges::all_of(limits.currency.symbol, is_plain_letter))
    return std::unexpected(file.error_at(section, "symbol", "must consist of the letters A to Z"));
  limits.payees = TRY(addresses_at(file, section, "payees"));
  for (const auto& [key, member] : kAmountKeys) {
    const auto text = file.find(section, key);
    if (!text) continue;
    const auto amount = shell::parse_tokens(*text, limits.currency);
    if (!amount) return std::unexpected(file.error_at(section, key, "has an " + amount.error().text));
    limits.*member = *amount;
  }
  return limits;
}

Result<std::vector<std::string>> read_functions(ConfigFile& file, const std::string& section) {
  const auto invalid = [&] {
    return std::unexpected(file.error_at(section, "functions", R"x(must list signatures, such as "f(address,bool)")x"));
  };
  auto functions = TRY(read_list(file, section, "functions", ListItems::names));
  if (functions.empty() && file.find(section, "functions")) return invalid();
  for (std::string& text : functions) {
    const auto function = client::parse_signature(text);
    if (!function || function->name.empty()) return invalid();
    text = function->canonical;
  }
  return functions;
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
  Caller caller{name, *token_hash, std::move(accounts), std::move(receivers), *value_max, is_unlimited};
  caller.may_read = TRY(file.flag_or(section, "reads", false));
  caller.may_omit_ids = TRY(file.flag_or(section, "allow_missing_ids", false));
  caller.functions = TRY(read_functions(file, section));
  caller.token = TRY(read_token_limits(file, section));
  caller.is_approver = TRY(file.flag_or(section, "approves", false));
  if (is_unlimited && (caller.token || !caller.functions.empty() || caller.is_approver))
    return std::unexpected(file.error_at(section, "unlimited", "cannot be combined with limits or `approves`"));
  return caller;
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

std::string lines_of(const TokenLimits& limits) {
  std::string text = fmt::format("token = {}\nsymbol = {}\ndecimals = {}\npayees = {}\n", to_hex0x(limits.token),
                                 limits.currency.symbol, limits.currency.decimals, joined_addresses(limits.payees));
  for (const auto& [key, member] : kAmountKeys)
    if (const std::optional<U256>& amount = limits.*member)
      text += fmt::format("{} = {} {}\n", key, shell::format_amount(*amount, limits.currency.decimals),
                          limits.currency.symbol);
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
  auto config = TRY(parse_signer_config(TRY(read_small_file(config_file_of(folder))), folder));
  const auto sender = std::ranges::find_if(config.callers, &Caller::must_send_through_signer);
  if (sender == config.callers.end() || !config.sender.nodes.empty()) return config;
  return fail(Code::bad_config, "{}: caller {} has a daily limit or needs approvals, so [sender] needs rpc",
              config_file_of(folder), sender->name);
}

std::string section_of(const Caller& caller) {
  return fmt::format("\n[caller.{}]\ntoken_sha256 = {}\naccounts = {}\nto = {}\nvalue_max = {}\nunlimited = {}\n",
                     caller.name, to_hex(caller.token_hash), joined_addresses(caller.accounts),
                     joined_addresses(caller.receivers), caller.value_max.to_decimal(), caller.is_unlimited) +
         (caller.may_read ? "reads = true\n" : "") + (caller.may_omit_ids ? "allow_missing_ids = true\n" : "") +
         (caller.is_approver ? "approves = true\n" : "") + (caller.token ? lines_of(*caller.token) : "") +
         (caller.functions.empty() ? "" : fmt::format("functions = {}\n", list_text(caller.functions)));
}

Result<void> check_rights(const Caller& caller, const Transaction& tx) {
  if (std::ranges::count(caller.accounts, tx.sender) == 0)
    return fail(Code::refused, "{} is not allowed to sign as {}", caller.name, to_hex0x(tx.sender));
  if (caller.is_approver) return fail(Code::refused, "{} may only approve payments", caller.name);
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
  const auto is_called = [&](const std::string& function) { return tx.to && calls_function(tx.input, function); };
  if (!caller.functions.empty() && std::ranges::none_of(caller.functions, is_called))
    return fail(Code::refused, "{} may only call {}", caller.name, fmt::join(caller.functions, ", "));
  if (const auto spent = caller.token ? check_token_call(*caller.token, tx) : U256(); !spent)
    return fail(Code::refused, "{} is limited: {}", caller.name, spent.error().text);
  return {};
}

bool needs_approval(const Caller& caller, const Transaction& tx) {
  if (!caller.token || !caller.token->approval_above) return false;
  const auto spent = check_token_call(*caller.token, tx);
  return !spent || *spent > *caller.token->approval_above;
}

}  // namespace hanse::signer
