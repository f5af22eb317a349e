// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <filesystem>
#include <iostream>
#include <iterator>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "codec/json_writer.hpp"
#include "keys/pem_file.hpp"
#include "management/admin/client/account_store.hpp"
#include "management/admin/pki/password.hpp"
#include "management/cli/command.hpp"
#include "os/files.hpp"

namespace hanse::cli {
namespace {

struct Options {
  std::string folder = default_account_folder();
  std::string name;  // of an account
  std::string file;  // that is read or written
  std::string password_file;
  bool sm = false;

  Suite suite() const { return sm ? Suite::sm : Suite::standard; }
};

void write_account(JsonWriter& json, const StoredAccount& account) {
  json.begin_object().key("address").hex(account.address).key("suite").text(account.suite == Suite::sm ? "sm" : "standard");
  json.key("file").text(account.file).end_object();
}

std::string as_line(const StoredAccount& account) {
  return fmt::format("{}  {:<8}  {}\n", to_hex0x(account.address), account.suite == Suite::sm ? "sm" : "standard", account.file);
}

Result<Answer> keep(const Options& options, const KeyPair& key) {
  const auto account = TRY(store_account(options.folder, key));
  JsonWriter json;
  write_account(json, account);
  return Answer{as_line(account), json.take()};
}

Result<Answer> account_list(const Options& options) {
  const auto accounts = TRY(list_accounts(options.folder));
  Answer answer;
  JsonWriter json;
  json.begin_object().key("accounts").begin_array();
  for (const StoredAccount& account : accounts) {
    answer.text += as_line(account);
    write_account(json, account);
  }
  if (accounts.empty())
    answer.text = fmt::format("no accounts in {}; create one with `hanse account new`", options.folder);
  answer.json = json.end_array().end_object().take();
  return answer;
}

Result<KeyPair> open_key(const Options& options, const std::string& text) {
  if (!needs_password(text)) return parse_key(text, options.suite());
  const auto password = TRY(read_password(options.password_file, false));
  auto key = parse_key(text, options.suite(), password.text);
  for (const std::string_view otherwise : {std::string_view(password.saved), trimmed(password.text)})
    if (!key && otherwise != password.text)
      if (auto opened = parse_key(text, options.suite(), otherwise)) return opened;
  if (!key && !is_utf8(password.text))
    return fail(key.error(), "{}; {} is not UTF-8: if the password contains non-ASCII characters, save it as UTF-8",
                key.error().text, options.password_file);
  return key;
}

// The key comes from a file or from standard input, never from the command line, which every user of the machine can see.
Result<Answer> account_import(const Options& options) {
  const bool is_file = options.file != "-";
  auto text = is_file ? read_small_file(options.file) : std::string(std::istreambuf_iterator<char>(std::cin), {});
  const std::string name = is_file ? options.file : "standard input";
  if (text && !is_der(*text)) text = decode_text(*text, name);
  if (!text) return pass(text);
  const auto key = open_key(options, *text);
  if (!key) return fail(key.error(), "{}: {}", name, key.error().text);
  return keep(options, *key);
}

Result<Answer> account_export(const Options& options) {
  const auto key = TRY(find_account(options.folder, options.name, options.suite()));
  std::error_code failed;
  if (std::filesystem::exists(options.file, failed)) return fail(Code::in_use, "{} already exists", options.file);
  std::string password;
  if (!options.file.ends_with(".pem") || !options.password_file.empty()) {
    auto read = TRY(read_password(options.password_file, true));
    password = std::move(read.text);
  }
  const auto text = TRY(format_key(options.file, key, password));
  TRY(write_small_file(options.file, text, kSecretMode));
  const StoredAccount account{address_of(key.suite, key.public_key), key.suite, options.file};
  JsonWriter json;
  write_account(json, account);
  return Answer{as_line(account), json.take()};
}

}  // namespace

void add_account(Commands& commands) {
  auto options = std::make_shared<Options>();
  Command& noun = commands.noun("account", "manage the keys that sign transactions");
  const auto add = [&](const char* verb, const char* description, const char* example, Action action) -> Command& {
    Command& app = commands.add(noun, verb, description, example, std::move(action));
    app.add_option("--accounts", options->folder, "directory of account keys")->capture_default_str();
    return app;
  };
  Command& fresh = add("new", "create an account", "hanse account new",
                       [options](Format) { return keep(*options, KeyPair::generate(options->suite())); });
  fresh.add_flag("--sm", options->sm, "use an SM2 key, for SM groups");
  add("list", "list stored accounts", "hanse account list -o json",
      [options](Format) { return account_list(*options); });
  Command& import = add("import", "import an existing private key",
                        "hanse account import 0x….p12\n  echo $KEY | hanse account import -",
                        [options](Format) { return account_import(*options); });
  import
      .add_option("FILE", options->file, "key file (PEM, PKCS#12, keystore or 64 hex digits), or - for standard input")
      ->required();
  import.add_flag("--sm", options->sm, "import as an SM2 key; needed only for raw hex keys and keystores");
  Command& out = add("export", "export an account for use in other tools", "hanse account export 0x… account.p12",
                     [options](Format) { return account_export(*options); });
  out.add_option("ACCOUNT", options->name, "account address or PEM file")->required();
  out.add_option("FILE", options->file,
                 "output file: .pem, .p12 (for the FISCO BCOS console) or .json (for Ethereum wallets)")
      ->required();
  for (Command* app : {&import, &out})
    app->add_option("--password-file", options->password_file,
                    "read the password from the first line of this file instead of prompting");
}

}  // namespace hanse::cli
