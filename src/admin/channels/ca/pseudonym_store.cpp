// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/ca/pseudonym_store.hpp"

#include <map>

#include "admin/channels/ca/ca_replies.hpp"
#include "base/encoding/base64.hpp"
#include "base/encoding/url_parts.hpp"
#include "base/text_encoding.hpp"
#include "crypto/x509/x509_keys.hpp"
#include "fabric/ca/passwords.hpp"
#include "fabric/msp/msp_folder.hpp"
#include "keys/pem_file.hpp"
#include "node/journal/folder_writer.hpp"
#include "os/files.hpp"
#include "os/transfer.hpp"

namespace hanse::fabric::ca {
namespace {

namespace fs = std::filesystem;

constexpr const char* kPseudonymsTarget = "/api/v1/pseudonyms";
constexpr std::size_t kDirectoryLetters = 16;
constexpr std::int64_t kExpiryMarginS = 60;  // The transaction must still reach the orderer.

using MspFiles = std::map<std::string, std::string>;  // contents by relative path

// Reads the files that Fabric's `peer` needs in an MSP directory besides the identity.
Result<MspFiles> read_public_msp_files(const fs::path& msp) {
  std::set<fs::path> paths;
  for (const char* directory : {"cacerts", "intermediatecerts", "admincerts", "tlscacerts", "tlsintermediatecerts"})
    paths.merge(msp_files_in(msp / directory));
  if (std::error_code absent; fs::exists(msp / "config.yaml", absent)) paths.insert(msp / "config.yaml");
  MspFiles files;
  for (const fs::path& path : paths) files[path.lexically_relative(msp)] = TRY(read_text_file(path));
  return files;
}

Result<std::string> trusted_authorities(const PseudonymOrder& order, const MspFiles& msp_files) {
  if (!order.tls_ca_file.empty()) return read_pem_file(order.tls_ca_file);
  std::string all;
  for (const auto& [name, text] : msp_files)
    if (name != "config.yaml" && !name.starts_with("admincerts/")) all += text + "\n";
  if (all.empty() && order.url.starts_with("https:"))
    return fail(Code::bad_config, "{} has no cacerts/; name the CA's certificate with --tls-ca", order.msp_folder);
  return all;
}

Result<std::string> batch_body(const PseudonymOrder& order, const std::vector<std::string>& keys) {
  nlohmann::json body{{"caname", order.ca_name}};
  for (const std::string& key : keys) {
    const auto request = TRY(x509::make_request("pseudonym", key));
    body["certificate_requests"].push_back(request);
  }
  for (const std::string& name : order.attributes) body["attr_reqs"].push_back({{"name", name}});
  return body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

Result<std::string> batch_token(const Signer& owner, const std::string& body) {
  const auto creator = TRY(decode<SerializedIdentity>(owner.identity().serialized));
  const std::string certificate = to_base64(creator.certificate);
  const std::string message = fmt::format("POST.{}.{}.{}", to_base64(kPseudonymsTarget), to_base64(body), certificate);
  const auto signature = TRY(owner.try_sign({message}));
  return certificate + "." + to_base64(signature);
}

Result<std::vector<x509::Identity>> request_batch(const PseudonymOrder& order, const Signer& owner,
                                                  const std::string& authorities) {
  std::vector<std::string> keys(order.count);
  for (std::string& key : keys) key = x509::create_key();
  const auto body = TRY(batch_body(order, keys));
  const auto token = TRY(batch_token(owner, body));
  const auto response = transfer({.url = order.url.substr(0, order.url.find_last_not_of('/') + 1) + kPseudonymsTarget,
                                  .headers = {"Content-Type: application/json", "Authorization: " + token},
                                  .body = body,
                                  .ca_pem = authorities,
                                  .timeout = std::chrono::seconds(60),
                                  .response_bytes_max = kSmallFileSizeMax});
  if (!response) return fail(response.error().error, "cannot reach {}: {}", order.url, response.error().error.text);
  const auto reply = nlohmann::json::parse(response->body, nullptr, false);
  if (response->status != 201)
    return fail(Code::refused, "{} rejected the request with status {}: {:.500}", order.url, response->status,
                printable(text_at(reply, "/errors/0/message")));
  std::vector<x509::Identity> batch;
  for (const std::string& key : keys) {
    auto certificate = from_base64(text_at(reply, fmt::format("/result/Certs/{}", batch.size()))).value_or("");
    if (!x509::certifies_key(certificate, key))
      return fail(Code::refused, "{} did not return a certificate for each key", order.url);
    batch.push_back({std::move(certificate), key});
  }
  return batch;
}

// The name is random. If it were the serial number, a client that takes pseudonyms in sorted order would put a
// recognisable ascending sequence on the ledger. Nothing is synced, because a damaged pseudonym is skipped.
Result<void> add_to_store(const fs::path& store, const x509::Identity& pseudonym, const MspFiles& msp_files) {
  const std::string name = random_letters(kDirectoryLetters);
  TRY(node::write_folder(store / name, false, [&](node::FolderWriter& files) -> Result<void> {
    for (const auto& [path, text] : msp_files) files.file(path, text, kPublicMode);
    files.file("signcerts/cert.pem", pseudonym.certificate, kPublicMode);
    files.file("keystore/priv_sk", pseudonym.key, kSecretMode);
    return {};
  }));
  std::error_code error;
  fs::rename(store / name, store / "unused" / name, error);
  if (error) return fail(Code::io, "cannot move a pseudonym into {}/unused: {}", store.string(), error.message());
  return {};
}

// Even the certificates are secret, because together they show who owns them.
Result<void> create_pseudonym_store(const fs::path& store) {
  for (const fs::path& directory : {store / "unused", store / "used"}) {
    std::error_code error;
    if (fs::create_directories(directory, error)) fs::permissions(directory, fs::perms::owner_all, error);
    if (error) return fail(Code::io, "cannot create {}: {}", directory.string(), error.message());
  }
  return {};
}

}  // namespace

Result<std::int64_t> fetch_pseudonyms(const PseudonymOrder& order) {
  if (!UrlParts(order.url).is_http_or_https() || order.url.contains('@'))
    return fail(Code::bad_config, "the CA's URL must start with https:// or http://, and contain no credentials");
  if (order.store_folder.empty() || order.count == 0)
    return fail(Code::bad_config, "give a directory with --out, and a count of at least 1");
  const Signer owner = TRY(read_signer("", order.msp_folder));
  const auto msp_files = TRY(read_public_msp_files(order.msp_folder));
  const auto authorities = TRY(trusted_authorities(order, msp_files));
  TRY(create_pseudonym_store(order.store_folder));
  const auto batch = TRY(request_batch(order, owner, authorities));
  for (const x509::Identity& pseudonym : batch) TRY(add_to_store(order.store_folder, pseudonym, msp_files));
  return TRY(x509::parse_certificate(batch.front().certificate)).valid_until_s;
}

Result<std::string> take_pseudonym(const std::string& store_folder, std::int64_t now_s) {
  const fs::path unused = fs::path(store_folder) / "unused", used = fs::path(store_folder) / "used";
  std::error_code error;
  fs::create_directory(used, unused, error);  // The user may have deleted the used pseudonyms.
  for (fs::directory_iterator entry(unused, error); !error && entry != fs::directory_iterator();
       entry.increment(error)) {
    const fs::path taken = used / entry->path().filename();
    std::error_code failed;
    fs::rename(entry->path(), taken, failed);
    if (failed == std::errc::no_such_file_or_directory) continue;  // Another client was faster.
    if (failed) return fail(Code::io, "cannot move a pseudonym to {}: {}", taken.string(), failed.message());
    const auto signer = read_signer("", taken);
    if (!signer || signer->identity().valid_until_s < now_s + kExpiryMarginS) continue;
    TRY(sync_path(unused));  // A crash must not make the pseudonym unused again.
    return taken.string();
  }
  if (error) return fail(Code::io, "cannot read {}: {}", unused.string(), error.message());
  return fail(Code::not_found, "{} has no unexpired pseudonym left; get more with `hanse ca pseudonyms`",
              unused.string());
}

}  // namespace hanse::fabric::ca
