// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/key_tools/certificate_reports.hpp"

#include <openssl/x509v3.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "keys/pem_file.hpp"
#include "os/files.hpp"

namespace hanse::key_tools {
namespace {

namespace fs = std::filesystem;

Result<std::string> read_pem_or_der(const std::string& file) {
  auto content = read_small_file(file);
  return !content || is_der(*content) ? content : decode_text(*content, file);
}

Result<void> append_certificates(const std::string& file, std::vector<x509::X509Handle>& all) {
  auto found = decode_certificates(TRY(read_pem_or_der(file)));
  if (!found) return fail(found.error(), "{}: {}", printable(file), found.error().text);
  std::ranges::move(*found, std::back_inserter(all));
  return {};
}

Result<void> append_revocation_lists(const std::string& file, std::vector<x509::CrlHandle>& all) {
  const std::string content = TRY(read_pem_or_der(file));
  if (is_der(content)) {
    if (all.emplace_back(d2i_X509_CRL_bio(x509::reader(content).get(), nullptr))) return {};
    return fail(Code::bad_certificate, "{} is not a revocation list ({})", printable(file), take_openssl_reason());
  }
  auto found = x509::read_revocation_lists(content);
  if (!found) return fail(found.error(), "{} is not a revocation list ({})", printable(file), found.error().text);
  std::ranges::move(*found, std::back_inserter(all));
  return {};
}

// Adds the given CAs' lists from crl.pem in `directory`. Returns false if there is no such file.
Result<bool> append_lists_in(const fs::path& directory, TrustSettings& trust) {
  const fs::path file = directory / "crl.pem";
  if (std::error_code ignored; !fs::exists(fs::symlink_status(file, ignored))) return false;
  std::vector<x509::CrlHandle> lists;
  TRY(append_revocation_lists(file, lists));
  for (x509::CrlHandle& list : lists)
    if (x509::signer_of(list.get(), trust.roots) || x509::signer_of(list.get(), trust.intermediates))
      trust.revocation_lists.push_back(std::move(list));
  return true;
}

// Adds the lists next to a CA file. Returns true if that is the directory of a chain's CA which has never revoked
// anything: it has no list, and neither has any of its nodes.
Result<bool> append_adjacent_lists(const std::string& ca_file, TrustSettings& trust) {
  std::error_code error;
  const fs::path directory = fs::absolute(ca_file, error).parent_path();
  if (TRY(append_lists_in(directory, trust))) return false;
  if (!ca_file.ends_with("ca.crt") || !fs::exists(directory / "ca.key", error) ||
      !fs::exists(directory / "issued", error))
    return false;
  bool has_list = false;
  for (fs::directory_iterator node(directory / "..", error), end; node != end; node.increment(error))
    has_list |= TRY(append_lists_in(node->path() / "conf", trust));
  return !has_list && !error;
}

// Keys, requests and revocation lists are also stored as .pem and .der. Unreadable files count, so that they are
// reported.
bool may_contain_certificates(const fs::path& file) {
  const std::string extension = in_lower_case(file.extension().string());
  if (extension == ".crt" || extension == ".cer" || extension == ".cert") return true;
  if (extension != ".pem" && extension != ".der") return false;
  const auto content = read_pem_or_der(file);
  return !content || content->contains("CERTIFICATE-----") || decode_certificates(*content).has_value();
}

// Does not follow links to directories, which could form a cycle.
void search_directory(const fs::path& directory, std::set<std::string>& files, std::vector<std::string>& problems) {
  std::error_code error, ignored;
  for (fs::directory_iterator entry(directory, error), end; entry != end; entry.increment(error)) {
    if (entry->is_directory(ignored) && !entry->is_symlink(ignored)) search_directory(entry->path(), files, problems);
    else if ((entry->is_regular_file(ignored) || !entry->exists(ignored)) && may_contain_certificates(entry->path()))
      files.insert(entry->path());
  }
  if (error) problems.push_back(fmt::format("cannot search {}: {}", directory.string(), error.message()));
}

}  // namespace

Result<std::vector<CertificateDetails>> inspect_certificates(const std::string& file) {
  std::vector<x509::X509Handle> certificates;
  TRY(append_certificates(file, certificates));
  std::vector<CertificateDetails> details;
  details.reserve(certificates.size());
  for (const x509::X509Handle& one : certificates) details.push_back(describe_certificate(one.get()));
  return details;
}

CertificateListing find_certificates(const std::vector<std::string>& paths) {
  CertificateListing listing;
  std::set<std::string> files;
  for (const std::string& path : paths) {
    std::error_code ignored;
    if (fs::is_directory(path, ignored)) search_directory(path, files, listing.problems);
    else files.insert(path);
  }
  if (files.empty()) listing.problems.emplace_back("no certificates found");
  for (const std::string& file : files) {
    auto found = inspect_certificates(file);
    if (!found) listing.problems.push_back(found.error().text);
    else
      for (CertificateDetails& details : *found) listing.certificates.push_back({file, std::move(details)});
  }
  std::ranges::stable_sort(listing.certificates, {},
                           [](const FoundCertificate& one) { return one.details.valid_until_s; });
  return listing;
}

Verdict CertificateListing::verdict(std::optional<std::int64_t> deadline_s) const {
  Verdict verdict;
  for (const std::string& problem : problems) verdict.omit(printable(problem));
  if (deadline_s && !certificates.empty() && certificates.front().details.valid_until_s <= *deadline_s) verdict.fail();
  return verdict;
}

Result<Verification> verify_certificates(const VerificationRequest& request, std::int64_t now_s) {
  TrustSettings trust{.host = request.host, .time_s = now_s};
  TRY(append_certificates(request.file, trust.intermediates));
  std::vector<X509*> subjects;
  for (const x509::X509Handle& one : trust.intermediates)
    if (X509_check_ca(one.get()) == 0) subjects.push_back(one.get());
  if (subjects.empty()) subjects.push_back(trust.intermediates.front().get());
  for (const std::string& file : request.root_files) TRY(append_certificates(file, trust.roots));
  for (const std::string& file : request.intermediate_files) TRY(append_certificates(file, trust.intermediates));
  for (const std::string& file : request.revocation_files) TRY(append_revocation_lists(file, trust.revocation_lists));
  const bool checks_revocation = std::ranges::count(request.skipped, "revocation") == 0;
  std::set<Hash> without_revocations;  // The fingerprints of CAs.
  for (const std::string& file : request.root_files) {
    if (!TRY(append_adjacent_lists(file, trust))) continue;
    const auto authorities = TRY(inspect_certificates(file));
    for (const CertificateDetails& one : authorities) without_revocations.insert(one.fingerprint);
  }
  Verification result;
  for (X509* const subject : subjects) {
    VerifiedChain& chain = result.chains.emplace_back(TRY(verify_chain(subject, trust)));
    if (chain.certificates.size() == 2 && without_revocations.contains(chain.certificates.back().fingerprint))
      chain.unchecked.clear();
    if (!checks_revocation) continue;
    for (const std::string& name : chain.unchecked)
      result.verdict.omit(fmt::format(
          "{} may have been revoked; pass its issuer's current list with --crl, or `--skip revocation` if it has none",
          printable(name)));
  }
  return result;
}

}  // namespace hanse::key_tools
