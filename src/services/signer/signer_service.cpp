// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/signer/signer_service.hpp"

#include <unistd.h>

#include <csignal>
#include <filesystem>

#include "base/hex.hpp"
#include "client/requests/abi_text.hpp"
#include "client/shell/payments.hpp"
#include "crypto/tokens.hpp"
#include "keys/device/device_key.hpp"
#include "keys/device/pkcs11_pin.hpp"
#include "keys/password.hpp"
#include "net/address.hpp"
#include "node/config/paths.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"
#include "os/sd_notify.hpp"
#include "server/lock/node_lock.hpp"
#include "services/signer/signer.hpp"

namespace hanse::signer {
namespace {

using SignerKeys = std::map<Address, KeyPair>;

bool names_device(const std::string& path) { return is_device_reference(read_text_file(path).value_or("")); }

// Returns true if the directory has a password-protected key.
bool has_secrets(const std::string& folder) {
  std::error_code failed;
  for (std::filesystem::directory_iterator one(folder + "/keys", failed), end; one != end; one.increment(failed))
    if (!names_device(one->path())) return true;
  return false;
}

Result<KeyPair> open_signer_key(const std::string& path, const std::string& password) {
  if (names_device(path)) return load_key_file(path);
  const auto text = TRY(read_small_file(path));
  if (!client::needs_password(text))
    return fail(Code::bad_key, "{} is not password-protected; import it with `hanse signer add-key --from`", path);
  auto key = client::parse_key(text, Suite::standard, password);
  if (!key) return fail(Code::bad_key, "{}: {}", path, key.error().text);
  return key;
}

Result<SignerKeys> open_signer_keys(const std::string& folder, const std::string& password) {
  add_pin_record_directory(folder);
  SignerKeys keys;
  std::error_code failed;
  for (std::filesystem::directory_iterator one(folder + "/keys", failed), end; one != end; one.increment(failed)) {
    const auto key = TRY(open_signer_key(one->path(), password));
    const auto [entry, is_new] = keys.emplace(address_of(key.suite, key.public_key), key);
    if (!is_new && (key.device || entry->second.device))
      return fail(Code::bad_key, "{}/keys has two files for {}; remove the one that should not be used", folder,
                  to_hex0x(entry->first));
  }
  return keys;
}

Result<std::string> encrypt_signer_key(const SignerOptions& options, const std::string& file, const KeyPair& key) {
  const auto password = TRY(read_password(options.password_file, !has_secrets(options.folder)));
  if (password.text.empty()) return fail(Code::bad_key, "the password is empty");
  if (const auto others = open_signer_keys(options.folder, password.text); !others)
    return fail(Code::bad_key, "all keys of a signer must use the same password; {}", others.error().text);
  return client::format_key(file, key, password.text);
}

Result<std::vector<Address>> signer_addresses(const std::vector<std::string>& texts) {
  std::vector<Address> all;
  all.reserve(texts.size());
  for (const std::string& text : texts) all.push_back(TRY(client::parse_address(text)));
  return all;
}

Result<TokenLimits> token_limits_of(const SignerOptions& options) {
  const shell::TokenContract token = TRY(shell::find_token({options.endpoint}, options.token));
  TokenLimits limits{TRY(client::parse_address(token.address)), token.currency, TRY(signer_addresses(options.payees))};
  if (options.amount_max) limits.amount_max = TRY(shell::parse_tokens(*options.amount_max, token.currency));
  if (options.approval_above) limits.approval_above = TRY(shell::parse_tokens(*options.approval_above, token.currency));
  if (options.daily_max) limits.daily_max = TRY(shell::parse_tokens(*options.daily_max, token.currency));
  if (!std::ranges::all_of(token.currency.symbol, is_plain_letter)) limits.currency.symbol.clear();
  return limits;
}

Result<KeyPair> key_in_environment(Suite suite) {
  const char* const file = std::getenv("HANSE_PRIVATE_KEY_FILE");
  const char* const hex = std::getenv("HANSE_PRIVATE_KEY");
  if (file != nullptr && *file != '\0') return client::parse_key(TRY(read_text_file(file)), suite);
  if (hex != nullptr && *hex != '\0') return client::parse_key(hex, suite);
  return fail(Code::bad_key, "specify --from, or set HANSE_PRIVATE_KEY_FILE or HANSE_PRIVATE_KEY");
}

}  // namespace

// SM2 keys are kept as PEM, which names their curve; a wallet's keystore does not.
Result<SignerKeyFile> add_signer_key(const SignerOptions& options) {
  const Suite suite = options.sm ? Suite::sm : Suite::standard;
  const auto key = TRY(options.from.empty() ? KeyPair::generate(suite)
                                            : client::find_account(options.accounts, options.from, suite));
  TRY(key.device ? key.device->probe() : Result<void>());
  std::error_code failed;
  std::filesystem::create_directories(options.folder + "/keys", failed);
  if (failed) return fail(Code::io, "{}: {}", options.folder, failed.message());
  const std::string address = to_hex0x(address_of(key.suite, key.public_key));
  const char* const ending = key.device ? "device" : key.suite == Suite::sm ? "pem" : "json";
  const std::string file = fmt::format("{}/keys/{}.{}", options.folder, address, ending);
  const auto text = TRY(key.device ? to_pem(key) : encrypt_signer_key(options, file, key));
  TRY(write_small_file(file, text, kSecretMode));
  return SignerKeyFile{address, file};
}

Result<std::string> allow_caller(const SignerOptions& options) {
  const auto is_plain = [](unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '_'; };
  if (options.caller.empty() || !std::ranges::all_of(options.caller, is_plain))
    return fail(Code::bad_request, "a caller name must consist of letters, digits, - and _");
  auto accounts = TRY(signer_addresses(options.signs_as));
  auto receivers = TRY(signer_addresses(options.receivers));
  const auto value_max = U256::from_decimal(options.value_max);
  if (!value_max) return fail(Code::bad_request, "--value-max must be a decimal amount in wei");
  std::string token = random_token();
  const std::string file = config_file_of(options.folder);
  auto text = TRY(node::path_exists(file) ? read_text_file(file) : "[signer]\nlisten_host = 127.0.0.1\nport = 8700\n");
  if (text.contains("[caller." + options.caller + "]"))
    return fail(Code::in_use, "{} already has a caller {}; delete its section to replace it", file, options.caller);
  Caller caller{options.caller, sha256(as_bytes(token)), std::move(accounts), std::move(receivers),
                *value_max,     options.is_unlimited,    options.may_read,    options.may_omit_ids};
  for (const std::string& function : options.functions)
    caller.functions.push_back(TRY(client::parse_signature(function)).canonical);
  if (!options.token.empty()) caller.token = TRY(token_limits_of(options));
  caller.is_approver = options.is_approver;
  text += section_of(caller);
  TRY(parse_signer_config(text, options.folder));
  TRY(write_small_file(file, text, kSecretMode));
  return token;
}

Result<void> run_signer(const SignerOptions& options, const std::function<void(const RunningSigner&)>& on_ready,
                        const Notify& notify) {
  const auto config = TRY(load_signer_config(options.folder));
  const auto password = TRY(has_secrets(options.folder) ? read_password(options.password_file, false) : Password());
  auto keys = TRY(open_signer_keys(options.folder, password.text));
  const std::size_t count = keys.size();
  std::signal(SIGPIPE, SIG_IGN);
  const node::StopSignals stop(true);
  const auto service = TRY(Signer::start(config, std::move(keys)));
  const std::string url =
      (config.cert_file.empty() ? "http://" : "https://") + net::to_text({config.listen_host, service->port()});
  on_ready({url, count, config.callers.size()});
  if (const auto sent = sd_notify("READY=1"); !sent) notify(sent.error().text);
  while (stop.wait() == SIGHUP) {
    auto read = load_signer_config(options.folder);
    if (const auto set = read ? service->set_callers(std::move(read->callers)) : pass(read); !set)
      notify("cannot reload the callers, keeping the current ones: " + set.error().text);
  }
  return {};
}

Result<void> serve_application(const SignerOptions& options,
                               const std::function<void(const RunningSigner&)>& on_ready) {
  const Suite suite = TRY(client::connect(options.endpoint))->suite();
  std::vector<KeyPair> given;
  if (options.signs_as.empty()) given.push_back(TRY(key_in_environment(suite)));
  for (const std::string& name : options.signs_as)
    given.push_back(TRY(client::find_account(options.accounts, name, suite)));
  const std::string token = random_token();
  Caller caller{.name = "application", .token_hash = sha256(as_bytes(token)), .is_unlimited = true, .may_read = true};
  SignerKeys keys;
  for (const KeyPair& key : given) {
    if (key.suite != suite) return fail(Code::bad_key, "the key and the group use different crypto suites");
    keys.emplace(caller.accounts.emplace_back(address_of(suite, key.public_key)), key);
  }
  TRY(make_directories(options.folder));
  std::signal(SIGPIPE, SIG_IGN);
  SignerConfig config{.folder = options.folder, .port = 0, .callers = {caller}};
  config.sender = {{client::server_of(options.endpoint)}, options.endpoint.group};
  const auto service = TRY(Signer::start(std::move(config), std::move(keys)));
  on_ready({fmt::format("http://127.0.0.1:{}/key/{}", service->port(), token), given.size(), 1, caller.accounts});
  std::array<char, 256> ignored{};
  while (::read(STDIN_FILENO, ignored.data(), ignored.size()) > 0) continue;
  return {};
}

}  // namespace hanse::signer
