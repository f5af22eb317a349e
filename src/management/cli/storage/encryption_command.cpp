// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/cli/storage/encryption_command.hpp"

#include <filesystem>

#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "management/admin/storage/node_encryption.hpp"

namespace hanse::cli {
namespace {

// Writes the members of the node's JSON object and returns its text.
std::string render_node_encryption(const NodeEncryption& one, JsonWriter& json) {
  json.key("folder").text(one.folder).key("encrypted").boolean(one.is_encrypted);
  if (one.error) json.key("error").text(*one.error);
  if (!one.keys) return fmt::format("{}  {}\n", one.name, one.error.value_or("not encrypted"));
  const std::string_view cipher = name_of(one.keys->cipher);
  const std::string id = to_hex(one.keys->id), service = describe(one.keys->service);
  std::string text =
      fmt::format("{}  {}, key {} and {} earlier, under {}\n", one.name, cipher, id, one.earlier_key_count, service);
  json.key("cipher").text(cipher).key("key").text(id).key("service").text(service);
  json.key("earlier_keys").number(one.earlier_key_count).key("parts").begin_array();
  for (const auto& [path, state, detail] : one.parts) {
    text += fmt::format("  {:10} {}{}{}\n", name_of(state), path, detail.empty() ? "" : ": ", detail);
    json.begin_object().key("path").text(path).key("state").text(name_of(state));
    json.key("detail").text(detail).end_object();
  }
  json.end_array();
  return text;
}

Answer render_encryption(const std::vector<NodeEncryption>& nodes) {
  Answer answer;
  JsonWriter json;
  json.begin_object().key("nodes").begin_array();
  for (const NodeEncryption& one : nodes) {
    answer.text += render_node_encryption(one, json.begin_object());
    json.end_object();
    if (!is_healthy(one)) answer.exit_code = kFailed;
  }
  answer.json = json.end_array().end_object().take();
  return answer;
}

Result<Answer> run_encryption_on(const EncryptionRequest& options) {
  auto answer = render_with(render_encryption, encryption_on(options, print_notice));
  if (answer)
    answer->text +=
        "Keep a copy of each encryption.ini. The free space of the disk, and earlier backups and archives, still hold "
        "what was plain.";
  return answer;
}

Result<Answer> run_encryption_rotate(const EncryptionRequest& options) {
  auto answer = render_with(render_encryption, encryption_rotate(options, print_notice));
  if (answer && answer->exit_code == 0)
    answer->text +=
        "Renew your copy of each encryption.ini: the one before opens nothing that is written from here on.";
  return answer;
}

Result<Answer> encryption_decrypt(const EncryptionRequest& options) {
  TRY(decrypt_file(options.file, options.to));
  return Answer{options.to + " is not encrypted: keep it off the node's disk",
                JsonWriter().begin_object().key("file").text(options.to).end_object().take()};
}

}  // namespace

void add_encryption_options(Command& app, const std::string& prefix, std::optional<encryption::EncryptionPlan>& plan) {
  using encryption::KeyService;
  const auto add = [&](const std::string& name, std::string KeyService::* member, const char* text) {
    const auto set = [&plan, member](const std::string& value) {
      const bool is_path = member != &KeyService::vault_url && member != &KeyService::pkcs11;
      std::error_code ignored;
      if (!plan) plan.emplace();
      plan->service.*member =
          is_path && !value.empty() ? std::filesystem::absolute(value, ignored).lexically_normal().string() : value;
    };
    app.add_option_function(name, set, text);
  };
  add("--" + prefix + "password-file", &KeyService::password_file,
      "encrypt the disk under the password in this file, which lies on another disk");
  add("--" + prefix + "vault", &KeyService::vault_url,
      "or under this key of Vault or OpenBao: https://HOST:8200/v1/transit/keys/NAME");
  add("--vault-token-file", &KeyService::vault_token_file, "a file with the token for that key");
  add("--vault-ca", &KeyService::vault_ca, "the authority of that server, in PEM; else the system's");
  add("--" + prefix + "pkcs11", &KeyService::pkcs11,
      "or under this AES key of a token: a PKCS#11 URI with module-path and pin-source");
  app.add_option_function(
         "--cipher",
         [&plan](const std::string& name) {
           if (!plan) plan.emplace();
           plan->cipher = encryption::cipher_named(name);
         },
         "of the disk; at first sm4-gcm where a group has the suite sm, else aes-256-gcm")
      ->one_of_ignoring_case({"aes-256-gcm", "sm4-gcm"});
}

void add_encryption(Commands& commands) {
  Command& noun = commands.noun("encryption", "the stores and private keys of nodes, encrypted on their disks");
  const auto options = std::make_shared<EncryptionRequest>();
  constexpr const char* kFolderHelp = "the folder of a node, or of a chain";

  Command& on = commands.add(noun, "on", "encrypt a stopped node; run it again if it was cut short",
                             "hanse encryption on /tmp/chain/node0 --password-file /run/keys/hanse",
                             [options](Format) { return run_encryption_on(*options); });
  on.add_option("DIR", options->folder, kFolderHelp)->required();
  add_encryption_options(on, "", options->plan);

  Command& rotate = commands.add(noun, "rotate", "encrypt everything again under new keys, also while the node runs",
                                 "hanse encryption rotate /tmp/chain/node0\n"
                                 "  hanse encryption rotate /tmp/chain/node0 --password-file /run/keys/hanse-2",
                                 [options](Format) { return run_encryption_rotate(*options); });
  rotate.add_option("DIR", options->folder, kFolderHelp)->required();
  add_encryption_options(rotate, "", options->plan);
  rotate.add_flag("--no-wait", options->no_wait,
                  "leave a running node to it; `hanse encryption status` shows how far it is");

  Command& status =
      commands.add(noun, "status", "what is encrypted, under which key, and whether the key service gives it",
                   "hanse encryption status /tmp/chain",
                   [options](Format) { return render_with(render_encryption, encryption_status(options->folder)); });
  status.add_option("DIR", options->folder, kFolderHelp)->required();

  Command& decrypt = commands.add(noun, "decrypt", "write a private key or a file of an archive without its encryption",
                                  "hanse encryption decrypt /tmp/chain/node0/groups/group0/governor.pem governor.pem",
                                  [options](Format) { return encryption_decrypt(*options); });
  decrypt.add_option("FILE", options->file, "in the folder of its node or archive")->required();
  decrypt.add_option("TO", options->to, "a file that is not there yet")->required();
}

}  // namespace hanse::cli
