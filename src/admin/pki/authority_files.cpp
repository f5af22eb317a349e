// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/pki/authority_files.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <map>
#include <set>

#include "admin/pki/clock_check.hpp"
#include "admin/pki/identity_files.hpp"
#include "base/config_file.hpp"
#include "base/utc_time.hpp"
#include "crypto/x509/x509_keys.hpp"
#include "crypto/x509/x509_server.hpp"
#include "keys/certificate_files.hpp"
#include "keys/password.hpp"
#include "keys/pem_file.hpp"
#include "node/config/paths.hpp"
#include "node/journal/change_journal.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

std::int64_t now_s() {
  return std::chrono::duration_cast<std::chrono::seconds>(std::chrono::system_clock::now().time_since_epoch()).count();
}

// chain0-ca, chain0-ca-2, chain0-ca-3
std::string next_name(const std::string& name) {
  const std::size_t dash = name.rfind('-');
  const auto count = dash == name.npos ? std::nullopt : number_in(name.substr(dash + 1), 0, 999'999);
  if (count) return fmt::format("{}-{}", name.substr(0, dash), *count + 1);
  return name + "-2";
}

// A file that a node cannot load revokes nothing, and is skipped.
std::string lists_installed_in(const std::string& folder, const std::string& authorities) {
  std::set<std::string> texts;
  for (const node::NodeConfig& node : nodes_in(folder).value_or(Nodes()))
    for (const std::string& bundle : bundles_of(node))
      texts.insert(pem_if_present(net::revocation_file(bundle)).value_or(""));
  std::string lists;
  for (const std::string& text : texts) lists += x509::keep_lists_of(authorities, text).value_or("");
  return lists;
}

}  // namespace

std::string authority_folder(const std::string& folder) {
  std::error_code failed;
  const fs::path path = fs::absolute(folder, failed).lexically_normal();
  if (fs::exists(path / "config.ini", failed)) return (path / "../ca").lexically_normal();
  return !fs::exists(path / "ca", failed) && fs::exists(path / "ca.key", failed) ? path : path / "ca";
}

Result<Authority> Authority::open(const AuthorityOptions& options, const std::string& folder_of_nodes) {
  Authority out;
  out.folder_ = options.folder.empty() ? authority_folder(folder_of_nodes) : options.folder;
  for (const std::string& folder : {folder_of_nodes, out.folder_}) TRY(node::recover_journaled_files(folder));
  out.password_file_ = options.password_file;
  out.days_ = options.days;
  out.identity_ = TRY(out.read("ca"));
  out.certificate_ = TRY(x509::parse_certificate(out.identity_.certificate));
  TRY(out.migrate_interrupted_rotation());
  out.folder_of_nodes_ = folder_of_nodes;
  out.lists_of_nodes_ = lists_installed_in(folder_of_nodes, out.generations());
  return out;
}

// Migration: an interrupted `new-authority` of an earlier release left a new ca.key next to the old ca.crt, and the old
// key in NAME.key. This puts the old key back. The new key has signed nothing that was kept.
Result<void> Authority::migrate_interrupted_rotation() {
  const auto matches = x509::check_authority_keys(identity_);
  if (matches) return {};
  const auto saved = read(name());
  if (!saved || !x509::check_authority_keys({identity_.certificate, saved->key}))
    return fail(matches.error(), "{}: {}", file("ca.key"), matches.error().text);
  identity_.key = saved->key;
  TRY(write_small_file(file("ca.key.unused"), TRY(read_small_file(file("ca.key"))), kSecretMode));
  return write_small_file(file("ca.key"), TRY(read_small_file(file(name() + ".key"))), kSecretMode);
}

Result<x509::Identity> Authority::read(const std::string& name) {
  auto certificate = read_pem_file(file(name + ".crt")), key = read_pem_file(file(name + ".key"));
  if (!certificate || !key)
    return fail(Code::io,
                "{}. If the CA is on another machine, revoke there and install its crl.pem with `hanse certificate "
                "install`; to renew, start with `hanse certificate request`",
                (certificate ? key : certificate).error().text);
  if (key->find("ENCRYPTED") != key->npos) {
    if (password_.empty()) password_ = TRY(read_password(password_file_, false)).text;
    key = x509::open_key(*key, password_);
    if (!key) return fail(key.error(), "{}: {}", file(name + ".key"), key.error().text);
  }
  return x509::Identity{std::move(*certificate), std::move(*key)};
}

Result<x509::Validity> Authority::validity_for(std::int64_t days) const {
  if (!is_clock_checked_) TRY(check_may_issue(folder_of_nodes_, identity_.certificate, wall_clock_ms()));
  is_clock_checked_ = true;
  const std::int64_t left_s = certificate_.valid_until_s - now_s();
  if (left_s <= 0)
    return fail(Code::bad_certificate, "CA {} expired on {}; replace it with `hanse certificate new-authority DIR`",
                certificate_.name, date_of(certificate_.valid_until_s));
  return x509::Validity{.until_s = std::min(x509::Validity::days(days).until_s, left_s)};
}

Result<x509::Identity> Authority::issue_server(const std::string& name, const std::vector<std::string>& hosts,
                                               std::int64_t days_max, CertificateChange& change) const {
  const auto validity = TRY(validity_for(std::min(days_, days_max)));
  auto server = TRY(x509::issue_server(identity_, name, hosts, validity));
  keep(server.certificate, change);
  return server;
}

Result<std::string> Authority::answer_server(const std::string& request, const std::string& name,
                                             const std::vector<std::string>& hosts, std::int64_t days_max,
                                             CertificateChange& change) const {
  const auto validity = TRY(validity_for(std::min(days_, days_max)));
  auto certificate = TRY(x509::answer_server_request(identity_, request, name, hosts, validity));
  keep(certificate, change);
  return certificate;
}

Result<std::string> Authority::answer(const std::string& request, const std::string& name, x509::Usage usage,
                                      CertificateChange& change) const {
  const auto validity = TRY(validity_for(days_));
  auto certificate = x509::answer_request(identity_, request, name, usage, validity);
  if (certificate) keep(*certificate, change);
  return certificate;
}

Result<std::string> Authority::answer_member(const std::string& request, const x509::Member& member,
                                             CertificateChange& change) const {
  const auto validity = TRY(validity_for(days_));
  auto certificate = TRY(x509::answer_member_request(identity_, request, member, validity));
  keep(certificate, change);
  return certificate;
}

void Authority::keep(const std::string& certificate, CertificateChange& change) const {
  if (const auto name = issued_file_name(certificate); name && !node::path_exists(file(*name)))
    change.write(file(*name), certificate, kPublicMode);
}

bool Authority::has_revoked(const std::string& certificates) const {
  const auto lists = x509::parse_revocation_lists(lists_of_nodes_ + pem_if_present(file("crl.pem")).value_or(""));
  const auto parsed = x509::parse_certificates(certificates);
  return lists && parsed && std::ranges::any_of(*lists, [&](const x509::RevocationList& list) {
           return std::ranges::any_of(*parsed, std::bind_front(x509::revokes, std::cref(list)));
         });
}

Result<void> Authority::check_key_not_revoked(const std::string& certificate) const {
  std::error_code none;
  for (const auto& entry : fs::directory_iterator(file("issued"), none)) {
    const std::string issued = read_pem_file(entry.path()).value_or("");
    if (x509::certify_same_key(issued, certificate) && has_revoked(issued))
      return fail(Risk::revoked_key,
                  "the request reuses the key of revoked certificate {}. Ask for a request with a new key: a node "
                  "generates one after installing crl.pem, and a client does so in an empty directory. Only if "
                  "the key is not compromised, add --accept revoked-key",
                  entry.path().string());
  }
  return {};
}

std::string Authority::generations() const {
  std::string all = identity_.certificate;
  std::error_code none;
  for (const auto& entry : fs::directory_iterator(folder_, none))
    if (fs::path path = entry.path(); path.extension() == ".key" && path.stem() != "ca")
      all += read_pem_file(path.replace_extension(".crt")).value_or("");
  return all;
}

Result<std::vector<std::string>> Authority::issued_to(const std::string& name) const {
  std::vector<std::string> out;
  std::error_code none;
  for (const auto& entry : fs::directory_iterator(file("issued"), none)) {
    if (entry.path().extension() == ".staged" || entry.path().extension() == ".new") continue;
    auto pem = TRY(read_pem_file(entry.path().string()));
    const auto certificate = x509::parse_certificate(pem);
    if (certificate && certificate->name == name && certificate->valid_until_s > now_s()) out.push_back(std::move(pem));
  }
  return out;
}

Result<std::string> Authority::revoke(const std::vector<std::string>& certificates, std::optional<std::int64_t> days) {
  const auto own = TRY(pem_if_present(file("crl.pem")));
  std::string lists = TRY(x509::merge_revocation_lists(own, lists_of_nodes_));
  std::map<std::string, std::vector<std::string>> by_issuer;  // keyed by the CA's file name
  if (certificates.empty()) by_issuer["ca"];
  for (const std::string& pem : certificates) {
    const auto certificate = TRY(x509::parse_certificate(pem));
    by_issuer[certificate.issuer == name() ? "ca" : certificate.issuer].push_back(pem);
  }
  for (const auto& [issuer, revoked] : by_issuer) {
    if (issuer.empty() || issuer.find('/') != issuer.npos)
      return fail(Code::bad_certificate, "a certificate has a missing or invalid issuer name");
    const auto identity = issuer == "ca" ? identity_ : read(issuer);
    if (!identity)
      return fail(identity.error(), "one of the certificates can only be revoked by its issuer, {}: {}", issuer,
                  identity.error().text);
    const auto list = TRY(x509::revoke(*identity, lists, revoked, x509::Validity::days(days.value_or(days_))));
    lists = TRY(x509::merge_revocation_lists(lists, list));
  }
  return lists;
}

Result<x509::Identity> Authority::replace(Suite suite, CertificateChange& change) const {
  if (const auto saved = read_pem_file(file(name() + ".crt"));
      saved && !x509::certify_same_key(*saved, identity_.certificate))
    return fail(Code::in_use, "{0}.crt and {0}.key belong to another CA of the same name: move them elsewhere first",
                file(name()));
  if (name() == "ca")
    return fail(Code::not_supported,
                "cannot replace a CA named \"ca\": its files would conflict with those of the new CA");
  TRY(check_issuing_clock(folder_of_nodes_, wall_clock_ms()));
  auto next = TRY(x509::create_authority(next_name(name()), x509::Validity::days(days_), suite, key_type()));
  const auto as_saved = [this](const std::string& key) {
    return password_.empty() ? Result<std::string>(key) : x509::close_key(key, password_);
  };
  const auto before = TRY(as_saved(identity_.key));
  const auto now = TRY(as_saved(next.key));
  change.write(file(name() + ".crt"), identity_.certificate, kPublicMode);
  change.write(file(name() + ".key"), before, kSecretMode);
  change.write(file("ca.key"), now, kSecretMode);
  change.write(file("ca.crt"), next.certificate, kPublicMode);
  return next;
}

void note_unanswered_parts(std::string_view request, std::string_view answer, CertificateReport& report) {
  constexpr std::string_view kBegin = "-----BEGIN ";
  if (x509::suite_of(answer) == Suite::standard && request.find(kBegin) != request.rfind(kBegin))
    report.next.emplace_back(
        "the SM2 keys were not certified, so TLCP is unavailable; create an SM2 CA with `hanse certificate "
        "new-authority DIR --sm`");
}

}  // namespace hanse::admin
