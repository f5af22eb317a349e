// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Recognises the TLS certificates of administrators. A TLS CA may also certify an organisation's users and other nodes,
// so being issued by it grants nothing.
#pragma once
#include <string_view>

namespace hanse::fabric {

// Takes a subject in the form of RFC 2253. A Fabric CA states each holder's type in an organisational unit, so `admin`
// must be the only role among the units. The TLS certificates of cryptogen and of Hanse's own commands have no units,
// and an administrator's is named Admin@DOMAIN or ORGANISATION-admin.
bool is_administrator_subject(std::string_view subject);

}  // namespace hanse::fabric
