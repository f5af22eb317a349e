// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/net/browser_tls.hpp"

#include <openssl/ssl.h>

#include "crypto/pem_file.hpp"
#include "crypto/x509.hpp"

namespace hanse::net {

Result<std::shared_ptr<const TlsContext>> browser_tls(const std::string& cert_file, const std::string& key_file) {
  // A context has an authority. This one certifies nobody, and its key is forgotten.
  const auto nobody = x509::create_authority("nobody", x509::Validity::days(1));
  if (!nobody) return pass(nobody);
  TlsFiles files{.authorities = {"nobody", nobody->certificate}, .certificate = {cert_file}, .key = {key_file}};
  for (PemFile* file : {&files.certificate, &files.key}) {
    auto text = file == &files.key ? read_open_key_file(file->path) : read_pem_file(file->path);
    if (!text) return pass(text);
    file->text = std::move(*text);
  }
  auto context = TlsContext::from(std::move(files), TlsPeers::clients);
  if (!context) return context;
  SSL_CTX* const native = (*context)->native();
  SSL_CTX_set_verify(native, SSL_VERIFY_NONE, nullptr);
  SSL_CTX_set_mode(native, SSL_MODE_NO_AUTO_CHAIN);
  SSL_CTX_set1_groups_list(native, "X25519:P-256:P-384");  // TLS 1.2 needs the curve of the certificate among them
  return context;
}

}  // namespace hanse::net
