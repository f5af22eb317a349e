// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/certificate_files.hpp"

#include <algorithm>
#include <functional>

#include "keys/pem_file.hpp"

namespace hanse::x509 {

Result<Certificate> load_certificate(const std::string& path) {
  const auto pem = TRY(read_pem_file(path));
  auto certificate = parse_certificate(pem);
  if (!certificate) return fail(certificate.error(), "{}: {}", path, certificate.error().text);
  return certificate;
}

Result<std::vector<Certificate>> load_certificates(const std::string& path) {
  const auto pem = TRY(read_pem_file(path));
  auto all = parse_certificates(pem);
  if (!all) return fail(all.error(), "{}: {}", path, all.error().text);
  return all;
}

Result<std::vector<Certificate>> load_own_certificates(const std::string& path) {
  auto all = load_certificates(path);
  if (all) all->erase(std::remove_if(all->begin() + 1, all->end(), std::mem_fn(&Certificate::authority)), all->end());
  return all;
}

Result<std::vector<RevocationList>> load_revocation_lists(const std::string& path) {
  const auto pem = TRY(read_pem_file(path));
  auto lists = parse_revocation_lists(pem);
  if (!lists) return fail(lists.error(), "{}: {}", path, lists.error().text);
  return lists;
}

}  // namespace hanse::x509
