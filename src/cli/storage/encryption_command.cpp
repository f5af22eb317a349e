// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/storage/encryption_command.hpp"

#include <filesystem>

#include "admin/storage/node_encryption.hpp"
#include "admin/storage/storage_audit.hpp"
#include "base/hex.hpp"
#include "cli/progress/progress_bar.hpp"
#include "codec/json_writer.hpp"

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
      fmt::format("{}  {}, key {} ({} older), protected by {}\n", one.name, cipher, id, one.earlier_key_count, service);
  json.key("cipher").text(cipher).key("key").text(id).key("service").text(service);
  json.key("earlier_keys").number(one.earlier_key_count).key("parts").begin_array();
  for (const auto& [path, state, detail, files_left] : one.parts) {
    text += fmt::format("  {:10} {}{}{}\n", name_of(state), path, detail.empty() ? "" : ": ", detail);
    json.begin_object().key("path").text(path).key("state").text(name_of(state));
    json.key("detail").text(detail).end_object();
  }
  json.end_array();
  return text;
}

Answer render_encryption(const std::vector<NodeEncryption>& nodes) {
  Answer answer{.verdict = verdict_of(nodes)};
  JsonWriter json;
  json.begin_object().key("nodes").begin_array();
  for (const NodeEncryption& one : nodes) {
    answer.text += render_node_encryption(one, json.begin_object());
    json.end_object();
  }
  answer.json = json.end_array().end_object().take();
  return answer;
}

Result<Answer> run_encryption_on(const EncryptionRequest& options, Format format) {
  ProgressBar bar(format);
  auto answer = render_with(render_encryption, encryption_on(options, bar.notify(), bar.on_progress()));
  if (answer)
    answer->text +=
        "Back up each encryption.ini. Unallocated disk blocks, earlier backups and archives may still contain "
        "unencrypted data.";
  return answer;
}

Result<Answer> run_encryption_rotate(const EncryptionRequest& options, Format format) {
  ProgressBar bar(format);
  auto answer = render_with(render_encryption, encryption_rotate(options, bar.notify(), bar.on_progress()));
  if (answer && answer->verdict.value_or(Verdict()).has_passed())
    answer->text += "Back up each encryption.ini again: older copies cannot decrypt new data.";
  return answer;
}

Result<Answer> encryption_decrypt(const EncryptionRequest& options) {
  CommandAudit audit(print_notice);
  TRY(begin_export_audit(audit, "encryption decrypt", options.file, options.to));
  TRY(decrypt_file(options.file, options.to));
  audit.finish();
  return Answer{options.to + " is not encrypted: keep it off the node's disk",
                JsonWriter().begin_object().key("file").text(options.to).end_object().take()};
}

}  // namespace

void add_encryption_options(Command& app, bool has_short_aliases, std::optional<encryption::EncryptionPlan>& plan) {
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
  const auto names_for = [&](std::string_view service) {
    return has_short_aliases ? fmt::format("--encrypt-{0},--{0}", service) : fmt::format("--encrypt-{}", service);
  };
  add(names_for("password-file"), &KeyService::password_file,
      "encrypt data with the password in this file; keep the file on another disk");
  add(names_for("vault"), &KeyService::vault_url,
      "encrypt data with this Vault or OpenBao key: https://HOST:8200/v1/transit/keys/NAME");
  add("--vault-token-file", &KeyService::vault_token_file, "file containing the Vault token");
  add("--vault-ca", &KeyService::vault_ca, "CA certificate for Vault, in PEM format (default: the system CAs)");
  add(names_for("pkcs11"), &KeyService::pkcs11,
      "encrypt data with the AES key at this PKCS#11 URI, which must include module-path and pin-source");
  app.add_option_function(
         "--cipher",
         [&plan](const std::string& name) {
           if (!plan) plan.emplace();
           plan->cipher = encryption::cipher_named(name);
         },
         "data cipher (default when encryption is first enabled: sm4-gcm if the node has an SM group, otherwise "
         "aes-256-gcm)")
      ->one_of_ignoring_case({"aes-256-gcm", "sm4-gcm"});
}

void add_encryption(Commands& commands) {
  Command& noun = commands.noun("encryption", "manage encryption at rest for databases and private keys");
  const auto options = std::make_shared<EncryptionRequest>();
  constexpr const char* kFolderHelp = "chain or node directory";

  Command& on = commands.add(noun, "on", "encrypt a stopped node's data; rerun the command if it is interrupted",
                             "hanse encryption on /tmp/chain/node0 --encrypt-password-file /mnt/keys/hanse",
                             [options](Format format) { return run_encryption_on(*options, format); });
  on.add_option("DIR", options->folder, kFolderHelp)->required();
  add_encryption_options(on, true, options->plan);

  Command& rotate = commands.add(noun, "rotate", "re-encrypt all data with new keys; the node can keep running",
                                 "hanse encryption rotate /tmp/chain/node0\n"
                                 "  hanse encryption rotate /tmp/chain/node0 --encrypt-password-file /mnt/keys/hanse-2",
                                 [options](Format format) { return run_encryption_rotate(*options, format); });
  rotate.add_option("DIR", options->folder, kFolderHelp)->required();
  add_encryption_options(rotate, true, options->plan);
  rotate.add_flag("--no-wait", options->no_wait,
                  "do not wait for a running node to finish; check progress with `hanse encryption status`");

  Command& status =
      commands.add(noun, "status", "show what is encrypted, with which key, and whether the key is available",
                   "hanse encryption status /tmp/chain",
                   [options](Format) { return render_with(render_encryption, encryption_status(options->folder)); });
  status.add_option("DIR", options->folder, kFolderHelp)->required();

  Command& decrypt = commands.add(noun, "decrypt", "write a decrypted copy of a private key, archive file or snapshot",
                                  "hanse encryption decrypt /tmp/chain/node0/groups/group0/governor.pem governor.pem",
                                  [options](Format) { return encryption_decrypt(*options); });
  decrypt.add_option("FILE", options->file, "encrypted file or channel snapshot, inside its node or archive directory")
      ->required();
  decrypt.add_option("TO", options->to, "file or directory to create")->required();
}

}  // namespace hanse::cli
