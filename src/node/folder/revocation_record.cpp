// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/folder/revocation_record.hpp"

#include <filesystem>
#include <ranges>
#include <set>

#include "access/auth/policy/api_key.hpp"
#include "access/auth/policy/policy_file.hpp"
#include "base/text_encoding.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "net/tls/tls.hpp"
#include "node/folder/paths.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

std::string revoked_certificates_file(const std::string& folder) { return folder + "/revoked.crl"; }

Result<std::string> read_if_present(const std::string& path) {
  return path_exists(path) ? read_text_file(path) : std::string();
}

// A killed command leaves the temporary file of write_small_file(). Its journal's lock keeps other writers out.
void remove_unfinished_writes(const std::filesystem::path& file) {
  std::error_code error;
  for (std::filesystem::directory_iterator at(file.parent_path(), error), end; !error && at != end; at.increment(error))
    if (at->path().extension() == ".new" && at->path().stem().stem() == file.filename())
      std::filesystem::remove(at->path(), error);
}

// Returns the client that each credential admits, by the credential's line in the record.
std::map<std::string, std::string> admitted_credentials(const auth::Policy& policy) {
  std::map<std::string, std::string> clients;
  for (const auto& [name, client] : policy.clients) {
    if (client.is_revoked) continue;
    for (const auth::KeyEntry& key : client.keys) clients["key " + auth::key_id(key.hash)] = name;
    for (const std::string& certificate : client.certificates) clients["certificate " + printable(certificate)] = name;
  }
  return clients;
}

Result<std::set<std::string>> read_revoked_clients(const std::string& folder) {
  const std::string text = TRY(read_if_present(revoked_clients_file(folder)));
  std::set<std::string> lines;
  for (const auto line : std::views::split(text, '\n')) lines.emplace(trimmed({line.begin(), line.end()}));
  lines.erase("");
  return lines;
}

std::set<std::string> p2p_and_client_ca_files(const NodeConfig& config) {
  std::set<std::string> files{served_gateway(config).ca_file, served_rpc(config).ca_file};
  files.erase("");
  return files;
}

// Returns "SERIAL of CA" for each entry of the lists that the CAs signed.
std::set<std::string> revoked_serials(const std::string& authorities, const std::string& lists) {
  std::set<std::string> serials;
  if (const auto parsed = x509::parse_revocation_lists(x509::keep_lists_of(authorities, lists).value_or("")))
    for (const x509::RevocationList& list : *parsed)
      for (const std::string& serial : list.serials) serials.insert(serial + " of " + printable(list.issuer));
  return serials;
}

}  // namespace

std::string revoked_clients_file(const std::string& folder) { return folder + "/revoked.clients"; }

Result<std::string> next_revoked_clients(const std::string& folder, const auth::Policy& before,
                                         const auth::Policy& after) {
  auto lines = TRY(read_revoked_clients(folder));
  const auto earlier = admitted_credentials(before), later = admitted_credentials(after);
  for (const auto& entry : earlier)
    if (!later.contains(entry.first)) lines.insert(entry.first);
  for (const auto& entry : later)
    if (!earlier.contains(entry.first)) lines.erase(entry.first);
  std::string text;
  for (const std::string& line : lines) text += line + "\n";
  return text;
}

Result<void> record_revoked_certificates(const NodeConfig& config) {
  const std::string path = revoked_certificates_file(config.folder), recorded = TRY(read_if_present(path));
  remove_unfinished_writes(path);
  std::string merged = recorded;
  for (const std::string& ca_file : p2p_and_client_ca_files(config))
    if (const std::string lists = TRY(read_if_present(net::revocation_file(ca_file))); !lists.empty())
      merged = TRY(x509::merge_revocation_lists(merged, lists));
  return merged == recorded ? Result<void>() : write_small_file(path, merged, kPublicMode);
}

Result<void> check_clients_stay_revoked(const NodeConfig& config) {
  const std::string& path = config.rpc.access_policy_file;
  const auto revoked = TRY(read_revoked_clients(config.folder));
  if (revoked.empty() || path.empty()) return {};
  const auto files = auth::read_policy_files(path);
  const auto policy = files ? auth::parse_policy(*files) : pass(files);
  if (!policy) return {};
  for (const auto& [credential, client] : admitted_credentials(*policy))
    if (revoked.contains(credential))
      return fail(Code::bad_config,
                  "{0} admits the revoked {1} of the client {2}, so it may be an old copy; revoke it again with "
                  "`hanse client revoke`, or lift the revocation by deleting the line `{1}` from {3}",
                  path, credential, client, revoked_clients_file(config.folder));
  return {};
}

Result<void> check_certificates_stay_revoked(const NodeConfig& config) {
  const std::string path = revoked_certificates_file(config.folder), recorded = TRY(read_if_present(path));
  if (recorded.empty()) return {};
  for (const std::string& ca_file : p2p_and_client_ca_files(config)) {
    const std::string authorities = read_text_file(ca_file).value_or(""), lists = net::revocation_file(ca_file);
    const auto listed = revoked_serials(authorities, read_text_file(lists).value_or(""));
    for (const std::string& serial : revoked_serials(authorities, recorded))
      if (!listed.contains(serial))
        return fail(Code::bad_config,
                    "{0} lacks the revoked certificate {1}, so it may be an old copy; run "
                    "`hanse certificate install {2} {3}`, or lift the revocation by deleting {3}",
                    lists, serial, config.folder, path);
  }
  return {};
}

}  // namespace hanse::node
