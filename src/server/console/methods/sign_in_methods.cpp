// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Handlers for logins through an identity provider. The logins run on the provider's own worker threads.
#include "server/console/methods.hpp"

namespace hanse::console {
namespace {

LoginAttempt attempt_of(const Call& call) { return {call.visitor.address, wall_ms(), call.note}; }

Result<Json> session_response(const Result<ExternalSession>& created) {
  if (!created) return pass(created);
  return Json{{"token", created->token}, {"until_ms", created->until_ms}};
}

}  // namespace

Result<Json> log_in_with_ldap(const Call& call) {
  const Arguments& arguments = call.arguments;
  return session_response(
      call.sign_in.log_in_with_ldap(arguments.text("name"), arguments.text("password"), attempt_of(call)));
}

Result<Json> start_oidc_login(const Call& call) {
  const auto started = TRY(call.sign_in.start_oidc(wall_ms()));
  return Json{{"url", started.url}, {"ticket", started.ticket}, {"redirect_url", started.redirect_url}};
}

Result<Json> finish_oidc_login(const Call& call) {
  const Arguments& arguments = call.arguments;
  const OidcResponse response{.ticket = arguments.text("ticket"),
                              .state = arguments.text("state"),
                              .code = arguments.text("code"),
                              .error = arguments.text("error")};
  return session_response(call.sign_in.finish_oidc(response, attempt_of(call)));
}

Result<Json> list_external_users(const Call& call) { return call.sign_in.list_users(wall_ms()); }

Result<Json> end_sessions(const Call& call) {
  return empty_response(call.sign_in.end_sessions(call.arguments.text("name")));
}

}  // namespace hanse::console
