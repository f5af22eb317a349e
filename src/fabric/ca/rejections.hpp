// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric CA's error codes. An Error carries the code in `rpc_code`, and its Code selects the HTTP status. An error with
// any other Code is a failure of the server, which the client sees without details.
#pragma once

#include "base/result.hpp"

namespace hanse::fabric::ca {

struct Reason {
  Code code;
  std::int32_t number;
};

// 400
constexpr Reason kEmptyBody{Code::bad_request, 4}, kBadBody{Code::bad_request, 5};
constexpr Reason kWrongOwner{Code::bad_request, 9}, kMissingRevokeArguments{Code::bad_request, 15};
constexpr Reason kBadRequestPem{Code::bad_request, 31}, kBadRevokedRange{Code::bad_request, 36};
constexpr Reason kBadExpiryRange{Code::bad_request, 37}, kTooManyRows{Code::bad_request, 50};
constexpr Reason kBadNewIdentity{Code::bad_request, 52}, kBadIdentityChange{Code::bad_request, 58};
constexpr Reason kBadNewAffiliation{Code::bad_request, 60}, kBadFlag{Code::bad_request, 61};
constexpr Reason kBadAffiliationChange{Code::bad_request, 64}, kBadCertificateQuery{Code::bad_request, 67};
constexpr Reason kBadRequestField{Code::bad_request, 80}, kBadEnrollmentLimit{Code::bad_request, 82};
// 401. The text of kUnauthenticated is logged, but not sent.
constexpr Reason kNoAuthorizationHeader{Code::bad_signature, 2}, kUnauthenticated{Code::bad_signature, 20};
constexpr Reason kLocked{Code::bad_signature, 73};
// 403. The text of kUnauthorized is logged, but not sent.
constexpr Reason kCannotRemoveIdentity{Code::refused, 56}, kUnauthorized{Code::refused, 71};
constexpr Reason kWrongCommonName{Code::refused, 77};
// 404
constexpr Reason kNoRoute{Code::not_found, 0}, kNoCertificate{Code::not_found, 8};
constexpr Reason kNoIdentityToRevoke{Code::not_found, 10}, kNoAffiliations{Code::not_found, 16};
constexpr Reason kNoAuthority{Code::not_found, 19}, kNoRow{Code::not_found, 63}, kAlreadyRevoked{Code::not_found, 66};
// 405, 409
constexpr Reason kWrongMethod{Code::unknown_method, 1};
constexpr Reason kAffiliationExists{Code::in_use, 60}, kIdentityExists{Code::in_use, 74};
// 500, as in Fabric CA, although the request is at fault
constexpr Reason kCannotIssue{Code::execution_failed, 0};
// 503
constexpr Reason kBusy{Code::rate_limited, 50};

template <class... Args>
std::unexpected<Error> reject(Reason reason, fmt::format_string<Args...> text, Args&&... args) {
  return fail(Error{.code = reason.code, .rpc_code = reason.number}, text, std::forward<Args>(args)...);
}

// Returns true if the error came from reject(), as opposed to the database or the key's device.
inline bool is_rejection(const Error& error) {
  return error.rpc_code != 0 || error.code == kCannotIssue.code || error.code == kNoRoute.code;
}

}  // namespace hanse::fabric::ca
