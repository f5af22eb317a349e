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
    else if (entry->is_regular_file(ignored) && may_contain_certificates(entry->path())) files.insert(entry->path());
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

Result<std::vector<VerifiedChain>> verify_certificates(const VerificationRequest& request, std::int64_t now_s) {
  TrustSettings trust{.host = request.host, .time_s = now_s};
  TRY(append_certificates(request.file, trust.intermediates));
  std::vector<X509*> subjects;
  for (const x509::X509Handle& one : trust.intermediates)
    if (X509_check_ca(one.get()) == 0) subjects.push_back(one.get());
  if (subjects.empty()) subjects.push_back(trust.intermediates.front().get());
  for (const std::string& file : request.root_files) TRY(append_certificates(file, trust.roots));
  for (const std::string& file : request.intermediate_files) TRY(append_certificates(file, trust.intermediates));
  for (const std::string& file : request.revocation_files) TRY(append_revocation_lists(file, trust.revocation_lists));
  std::vector<VerifiedChain> chains;
  chains.reserve(subjects.size());
  for (X509* const subject : subjects) chains.push_back(TRY(verify_chain(subject, trust)));
  return chains;
}

}  // namespace hanse::key_tools
