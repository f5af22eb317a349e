// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/tls/tls_reload.hpp"

#include "crypto/x509/x509_revocation.hpp"
#include "keys/pem_file.hpp"

namespace hanse::net {
namespace {

Result<std::shared_ptr<const TlsContext>> with_saved_lists(TlsFiles files, TlsPeers peers) {
  const std::string path = revocation_file(files.authorities.path), saved = TRY(read_pem_file(path));
  const std::string added = TRY(x509::keep_lists_of(files.authorities.text, saved));
  std::string merged = TRY(x509::merge_revocation_lists(files.revocation_lists.text, added));
  files.revocation_lists = {path, std::move(merged)};
  return TlsContext::from(std::move(files), peers);
}

}  // namespace

Result<void> reload_tls(std::shared_ptr<const TlsContext>& current, Result<std::shared_ptr<const TlsContext>> next,
                        TlsPeers peers) {
  if (next) {
    current = std::move(*next);
    return {};
  }
  if (current && !current->files().authorities.path.empty())
    current = with_saved_lists(current->files(), peers).value_or(current);
  return pass(next);
}

}  // namespace hanse::net
