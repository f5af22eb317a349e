// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <fmt/ranges.h>

#include "admin/storage/storage_audit.hpp"
#include "base/hex.hpp"
#include "cli/command.hpp"
#include "client/key_tools/derivation.hpp"
#include "client/key_tools/key_files.hpp"
#include "client/key_tools/key_shares.hpp"
#include "codec/json_writer.hpp"
#include "crypto/bip32.hpp"
#include "crypto/bip39.hpp"

namespace hanse::cli {
namespace {

struct AccountOptions {
  std::string folder = client::default_account_folder();
  std::string name;  // of an account
  std::string input_file, output_file;
  std::string password_file, new_password_file;
  bool sm = false, is_dry_run = false, is_unencrypted = false;
  int word_count = 24;
  std::string language = "english";
  key_tools::DerivationRequest derivation;
  key_tools::SplitRequest split;
  key_tools::RecoveryRequest recovery;

  Suite suite() const { return sm ? Suite::sm : Suite::standard; }
};

const char* account_suite(const client::StoredAccount& account) {
  return account.suite == Suite::sm ? "sm" : "standard";
}

// Leaves the object open.
JsonWriter& begin_account(JsonWriter& json, const client::StoredAccount& account) {
  json.begin_object().key("address").hex(account.address).key("suite").text(account_suite(account));
  return json.key("file").text(account.file);
}

std::string as_line(const client::StoredAccount& account) {
  return fmt::format("{}  {:<8}  {}\n", to_hex0x(account.address), account_suite(account), account.file);
}

Answer render_account(const client::StoredAccount& account) {
  JsonWriter json;
  return {as_line(account), begin_account(json, account).end_object().take()};
}

Answer render_written_file(std::string_view content, const std::string& file) {
  return {fmt::format("wrote the {} to {}", content, file),
          JsonWriter().begin_object().key("file").text(file).end_object().take()};
}

Result<Answer> account_new(const AccountOptions& options) {
  return render_with(render_account, client::store_account(options.folder, KeyPair::generate(options.suite())));
}

Result<Answer> account_list(const AccountOptions& options) {
  const auto accounts = TRY(client::list_accounts(options.folder));
  Answer answer;
  JsonWriter json;
  json.begin_object().key("accounts").begin_array();
  for (const client::StoredAccount& account : accounts) {
    answer.text += as_line(account);
    begin_account(json, account).end_object();
  }
  if (accounts.empty())
    answer.text = fmt::format("no accounts in {}; create one with `hanse account new`", options.folder);
  answer.json = json.end_array().end_object().take();
  return answer;
}

Result<Answer> account_import(const AccountOptions& options) {
  const KeyPair key = TRY(key_tools::read_key(options.input_file, options.suite(), options.password_file));
  CommandAudit audit(print_notice);
  TRY(begin_export_audit(audit, "account import", options.input_file, options.folder));
  const auto account = TRY(client::store_account(options.folder, key));
  audit.finish();
  return render_account(account);
}

Result<Answer> account_export(const AccountOptions& options) {
  CommandAudit audit(print_notice);
  TRY(begin_export_audit(audit, "account export", options.name, options.output_file));
  const auto account = TRY(key_tools::export_key(options.folder, options.name, options.suite(),
                                                 {options.output_file, options.password_file, options.is_unencrypted}));
  audit.finish();
  return render_account(account);
}

Result<Answer> account_convert(const AccountOptions& options) {
  CommandAudit audit(print_notice);
  TRY(begin_export_audit(audit, "account convert", options.input_file, options.output_file));
  const auto account =
      TRY(key_tools::convert_key(options.input_file, options.suite(), options.password_file,
                                 {options.output_file, options.new_password_file, options.is_unencrypted}));
  audit.finish();
  return render_account(account);
}

Result<Answer> account_mnemonic(const AccountOptions& options) {
  const std::string words = TRY(key_tools::generate_mnemonic(options.word_count, options.language));
  if (options.output_file == key_tools::kStandardStream)
    return Answer{words, JsonWriter().begin_object().key("mnemonic").text(words).end_object().take()};
  TRY(key_tools::write_new_secret(options.output_file, words + "\n"));
  return render_written_file("mnemonic", options.output_file);
}

Result<Answer> account_derive(const AccountOptions& options) {
  key_tools::DerivationRequest request = options.derivation;
  request.suite = options.suite();
  const auto keys = TRY(key_tools::derive_accounts(request));
  Answer answer;
  JsonWriter json;
  json.begin_object().key("accounts").begin_array();
  for (const auto& [path, key] : keys) {
    client::StoredAccount account{address_of(key.suite, key.public_key), key.suite, ""};
    if (!options.is_dry_run) account = TRY(key_tools::ensure_stored(options.folder, key));
    answer.text += fmt::format("{}  {:<8}  {}\n", to_hex0x(account.address), account_suite(account), path);
    begin_account(json, account).key("path").text(path).end_object();
  }
  if (!options.is_dry_run) answer.text += "stored in " + options.folder;
  answer.json = json.end_array().end_object().take();
  return answer;
}

Result<Answer> account_split(const AccountOptions& options) {
  const KeyPair key =
      TRY(options.password_file.empty() ? client::find_account(options.folder, options.name, options.suite())
                                        : key_tools::read_key(options.name, options.suite(), options.password_file));
  CommandAudit audit(print_notice);
  TRY(begin_export_audit(audit, "account split", options.name, options.split.directory));
  const auto files = TRY(key_tools::split_key(key, options.split));
  audit.finish();
  const Address address = address_of(key.suite, key.public_key);
  JsonWriter json;
  json.begin_object().key("address").hex(address).key("threshold").number(std::uint64_t{options.split.threshold});
  json.key("files").begin_array();
  for (const std::string& file : files) json.text(file);
  return Answer{fmt::format("any {} of these shares recover {}:\n  {}", options.split.threshold, to_hex0x(address),
                            fmt::join(files, "\n  ")),
                json.end_array().end_object().take()};
}

Result<Answer> account_recover(const AccountOptions& options) {
  const auto recovered = TRY(key_tools::recover_from_shares(options.recovery));
  if (!options.output_file.empty()) {
    if (recovered.account) TRY(key_tools::recovered_key(recovered, options.suite()));
    TRY(key_tools::write_new_secret(options.output_file, to_hex(recovered.secret) + "\n"));
    return render_written_file("seed", options.output_file);
  }
  const KeyPair key = TRY(key_tools::recovered_key(recovered, options.suite()));
  if (!recovered.account)
    print_notice(
        "note: check this address, or pass --address; a wrong passphrase or suite results in a different account");
  return render_with(render_account, key_tools::ensure_stored(options.folder, key));
}

// Adds the verbs of `hanse account`, which share one set of options.
struct AccountVerbs {
  Commands& commands;
  Command& noun;
  std::shared_ptr<AccountOptions> options;  // Each action is another owner.

  using Run = Result<Answer> (*)(const AccountOptions&);

  Command& add(const char* verb, const char* description, const char* example, Run run) const {
    return commands.add(noun, verb, description, example, [shared = options, run](Format) { return run(*shared); });
  }
  Command& add_with_store(const char* verb, const char* description, const char* example, Run run) const {
    Command& command = add(verb, description, example, run);
    command.add_option("--accounts", options->folder, "directory containing account keys")->capture_default_str();
    return command;
  }
};

void add_passphrase_options(Command& command, key_tools::PassphraseSource& source) {
  const Option* file =
      command.add_option("--passphrase-file", source.file, "read a passphrase from the first line of this file");
  command.add_flag("--ask-passphrase", source.should_prompt, "prompt for a passphrase")->excludes(file);
}

void add_key_file_verbs(const AccountVerbs& verbs) {
  constexpr const char* kSmHelp = "import as an SM2 key; needed only for raw hex keys and keystores";
  constexpr const char* kOutputHelp =
      "output file: .pem, .p12 (for the FISCO BCOS console), .json (for Ethereum wallets) or .hex";
  AccountOptions& options = *verbs.options;
  Command& import =
      verbs.add_with_store("import", "import an existing private key",
                           "hanse account import 0x….p12\n  echo $KEY | hanse account import -", account_import);
  import.add_option(
      "FILE", options.input_file,
      "key file (PEM, PKCS#12, keystore or 64 hex digits), or - for standard input; omit it to be prompted");
  import.add_flag("--sm", options.sm, kSmHelp);

  Command& out = verbs.add_with_store("export", "export an account for use in other tools",
                                      "hanse account export 0x… account.p12", account_export);
  out.add_option("ACCOUNT", options.name, "account address or PEM file")->required();
  out.add_option("FILE", options.output_file, kOutputHelp)->required();

  Command& convert = verbs.add("convert", "convert a key file to another format or password",
                               "hanse account convert keystore.json account.p12", account_convert);
  convert
      .add_option("INPUT", options.input_file,
                  "key file (PEM, PKCS#12, keystore or 64 hex digits), or - for standard input")
      ->required();
  convert.add_option("OUTPUT", options.output_file, kOutputHelp)->required();
  convert.add_flag("--sm", options.sm, "treat the key as an SM2 key; needed only for raw hex keys and keystores");
  for (Command* command : {&import, &out, &convert})
    command->add_option("--password-file", options.password_file,
                        "read the password from the first line of this file instead of prompting");
  convert.add_option("--new-password-file", options.new_password_file,
                     "read the password for OUTPUT from the first line of this file (default: --password-file)");
  constexpr const char* kUnencryptedHelp = "write a .pem or .hex file without a password, even if the key is encrypted";
  out.add_flag("--unencrypted", options.is_unencrypted, kUnencryptedHelp)->excludes("--password-file");
  convert.add_flag("--unencrypted", options.is_unencrypted, kUnencryptedHelp)->excludes("--new-password-file");
}

void add_mnemonic_verbs(const AccountVerbs& verbs) {
  constexpr std::uint32_t kCountMax = 10'000;
  AccountOptions& options = *verbs.options;
  Command& mnemonic =
      verbs.add("mnemonic", "create a BIP-39 mnemonic", "hanse account mnemonic wallet.txt", account_mnemonic);
  mnemonic.add_option("FILE", options.output_file, "file to create, or - to print the words")->required();
  mnemonic.add_option("--words", options.word_count, "number of words")
      ->one_of_numbers({12, 15, 18, 21, 24})
      ->capture_default_str();
  mnemonic.add_option("--language", options.language, "word list; many wallets accept only English")
      ->one_of_ignoring_case(bip39::languages())
      ->capture_default_str();

  key_tools::DerivationRequest& request = options.derivation;
  Command& derive = verbs.add_with_store("derive", "derive accounts from a mnemonic and store them",
                                         "hanse account derive wallet.txt --count 3", account_derive);
  derive.add_option("FILE", request.file,
                    "file containing a BIP-39 mnemonic or a hex seed, or - for standard input; omit it to be prompted");
  const Option* index = derive.add_option("--index", request.index, "value of INDEX in the path m/44'/60'/0'/0/INDEX")
                            ->check(Range(0u, bip32::kHardened - 1))
                            ->capture_default_str();
  derive.add_option("--path", request.path, "full BIP-32 derivation path")->excludes(index);
  derive.add_option("--count", request.count, "number of consecutive accounts to derive")
      ->check(Range(1u, kCountMax))
      ->capture_default_str();
  derive.add_flag("--sm", options.sm, "derive SM2 keys, for SM groups");
  derive.add_flag("--dry-run", options.is_dry_run, "print the addresses without storing the keys");
  add_passphrase_options(derive, request.passphrase);
}

void add_share_verbs(const AccountVerbs& verbs) {
  const Range share_counts(2u, std::uint32_t{slip39::kShareCountMax});
  AccountOptions& options = *verbs.options;
  Command& split = verbs.add_with_store("split", "split a private key into SLIP-39 shares",
                                        "hanse account split 0x… shares --threshold 3 --shares 5", account_split);
  split.add_option("ACCOUNT", options.name, "account address or PEM file")->required();
  split.add_option("DIR", options.split.directory, "directory to create, with one file for each share")->required();
  split.add_option("--threshold", options.split.threshold, "number of shares required to recover the key")
      ->check(share_counts)
      ->capture_default_str();
  split.add_option("--shares", options.split.count, "number of shares to create")
      ->check(share_counts)
      ->capture_default_str();
  split.add_option("--password-file", options.password_file, "decrypt the key file with the first line of this file");
  add_passphrase_options(split, options.split.passphrase);

  Command& recover = verbs.add_with_store("recover", "recover a private key from SLIP-39 shares and store it",
                                          "hanse account recover share-1.txt share-4.txt share-5.txt", account_recover);
  recover.add_option("FILE", options.recovery.files, "share files, or - for standard input; omit them to be prompted");
  const Option* address = recover.add_option("--address", options.recovery.account,
                                             "expected address (default: the one in the share files)");
  recover.add_flag("--sm", options.sm, "recover an SM2 key; needed only if the address is unknown");
  recover
      .add_option("--seed-out", options.output_file,
                  "write the secret to this file in hex instead of storing it; use this for a hardware wallet's shares")
      ->excludes(address);
  add_passphrase_options(recover, options.recovery.passphrase);
}

}  // namespace

void add_account(Commands& commands) {
  const AccountVerbs verbs{commands, commands.noun("account", "manage the keys that sign transactions"),
                           std::make_shared<AccountOptions>()};
  verbs.add_with_store("new", "create an account", "hanse account new", account_new)
      .add_flag("--sm", verbs.options->sm, "use an SM2 key, for SM groups");
  verbs.add_with_store("list", "list stored accounts", "hanse account list -o json", account_list);
  add_key_file_verbs(verbs);
  add_mnemonic_verbs(verbs);
  add_share_verbs(verbs);
}

}  // namespace hanse::cli
