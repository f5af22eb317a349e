// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// TLS for browsers, which show no certificate: who they are, a login tells.
#pragma once

#include "access/net/tls.hpp"

namespace hanse::net {

// Errors: as TlsContext::from_files.
Result<std::shared_ptr<const TlsContext>> browser_tls(const std::string& cert_file, const std::string& key_file);

}  // namespace hanse::net
