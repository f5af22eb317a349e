// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/named_record.hpp"

#include <gtest/gtest.h>

namespace hanse::console {
namespace {

Result<RecordUpdate> update_hook(const char* stored, const char* given) {
  const Field fields[] = {{"url", Kind::secret, false}, {"level", Kind::name, false}, kAcceptField};
  return plan_record_update("hook", Json::parse(stored), Arguments::check(Json::parse(given), fields).value(),
                            {{"url", nullptr, true}, {"level", "warning"}});
}

constexpr char kStoredHook[] = R"([{"name":"night","url":"old secret","level":"error"}])";

TEST(NamedRecord, ANewRecordNeedsNoConfirmationAndGetsDefaults) {
  const RecordUpdate update = update_hook("[]", R"({"url":"secret"})").value();
  EXPECT_EQ(update.values, Json({{"url", "secret"}, {"level", "warning"}}));
  EXPECT_EQ(update.summary, "created with a new url");
  EXPECT_EQ(update_hook("[]", R"({"level":"error"})").error().text, "url is required");
}

TEST(NamedRecord, AChangeNeedsConfirmationAndShowsNoSecret) {
  const Error error = update_hook(kStoredHook, R"({"url":"new secret","level":"warning","accept":"outage"})").error();
  EXPECT_EQ(error.risks, Risks{Risk::overwrite});
  EXPECT_EQ(error.text,
            R"(hook 'night' already exists, and this would change it: a new url, level from "error" to "warning")");
  EXPECT_EQ(update_hook(kStoredHook, R"({"level":"error"})").value().summary, "nothing changed");
  EXPECT_EQ(update_hook(kStoredHook, R"({"accept":"anything"})").error().code, Code::bad_request);
}

TEST(NamedRecord, AnOmittedArgumentKeepsItsValue) {
  const RecordUpdate update = update_hook(kStoredHook, R"({"url":"new secret","accept":"lockout,overwrite"})").value();
  EXPECT_EQ(update.values, Json({{"url", "new secret"}, {"level", "error"}}));
  EXPECT_EQ(update.summary, "changed: a new url");
}

}  // namespace
}  // namespace hanse::console
