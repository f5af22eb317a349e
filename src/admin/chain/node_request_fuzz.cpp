// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/invitation.hpp"
#include "admin/chain/node_request.hpp"
#include "base/fuzz_target.hpp"

namespace hanse::admin {
namespace {

// What somebody sends: only a text that its keys signed is taken, and then every part of it can be used as it is.
FUZZ_TARGET(node_request, .per_byte = 512, .fixed = 256u << 10) {
  const auto request = read_request(as_text(input), "request");
  if (!request) return;
  CHECK(check_address(request->address) && check_organisation_name(request->organisation) && !request->groups.empty());
}

// An invitation that is accepted has one text that says the same.
FUZZ_TARGET(invitation, .per_byte = 1024, .fixed = 256u << 10) {
  const auto invitation = read_invitation(as_text(input), "invitation");
  if (!invitation) return;
  const std::string text = to_text(*invitation);
  const auto again = read_invitation(text, "invitation");
  CHECK(again && to_text(*again) == text);
}

}  // namespace
}  // namespace hanse::admin
