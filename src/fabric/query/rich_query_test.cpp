// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/query/rich_query.hpp"

#include <gtest/gtest.h>

#include "fabric/query/plan.hpp"

namespace hanse::fabric {
namespace {

constexpr std::string_view kAsset =
    R"({"size": 5, "colour": "blue", "owner": {"name": "Tom"}, "tags": ["a", "b"], "parts": [{"n": 1}, {"n": 7}], "a.b": null})";

Result<RichQuery> query_of(const std::string& selector, const std::string& rest = "") {
  return RichQuery::parse(R"({"selector": )" + selector + rest + "}");
}

bool selects(const std::string& selector, std::string_view value = kAsset, std::string_view key = "key") {
  return query_of(selector).value().selector.matches(to_document(key, value));
}

std::string list_of(const std::string& item, std::size_t count) {
  std::string list = "[" + item;
  while (--count > 0) list += "," + item;
  return list + "]";
}

TEST(Collation, OrdersAsCouchDbAndNoKeyBeginsAnother) {
  const Json rising = Json::parse(R"([null, false, true, -1e30, -9007199254740993, -9007199254740992, -1, 0, 0.5, 1,
      9007199254740992, 9007199254740993, 18446744073709551615, 1e30, "", "_", "1", "a", "A", "Ä", "aa", "b", "B", "ba",
      "é", "z", "я", "中",
      [], ["a"], ["b"], ["b", "c"], ["b", "c", "a"], ["b", "d"], {}, {"a": 1}, {"a": 2}, {"b": 1}, {"b": 2, "c": 2}])");
  for (std::size_t i = 1; i < rising.size(); ++i) {
    EXPECT_LT(collation_key(rising[i - 1]), collation_key(rising[i])) << i;
    EXPECT_FALSE(collation_key(rising[i]).starts_with(collation_key(rising[i - 1]))) << i;
  }
  EXPECT_EQ(collation_key(Json(1)), collation_key(Json(1.0)));
  EXPECT_EQ(collation_key(Json(0)), collation_key(Json(-0.0)));
}

TEST(RichQuery, FindsWhatItsSelectorDescribes) {
  for (const char* selector :
       {"{}", R"({"_id": "key", "size": 5.0})", R"({"owner.name": "Tom", "owner": {"name": {"$gt": "tom"}}})",
        R"({"a\\.b": null, "tags.1": "b"})", R"({"size": {"$gte": 5, "$lte": 5, "$ne": 4, "$lt": "text"}})",
        R"({"size": {"$in": [9, 5], "$nin": [1], "$mod": [3, 2], "$type": "number"}})",
        R"({"tags": {"$all": ["b", "a", "b"], "$size": 2, "$in": ["b"]}})", R"({"none": {"$exists": false}})",
        R"({"colour": {"$regex": "^b.u", "$beginsWith": "bl"}})", R"({"parts": {"$elemMatch": {"n": {"$gt": 6}}}})",
        R"({"parts": {"$allMatch": {"n": {"$lt": 8}}}})", R"({"$or": [{"size": 1}, {"colour": "blue"}]})",
        R"({"$nor": [{"size": 1}, {"size": 2}]})", R"({"$not": {"size": 5, "colour": "red"}})"})
    EXPECT_TRUE(selects(selector)) << selector;
  for (const char* selector :
       {R"({"colour": "Blue"})", R"({"size": "5"})", R"({"size": {"$gt": 5}})", R"({"owner": {}})",
        R"({"none": {"$ne": 1}})", R"({"none": {"$not": {"$eq": 1}}})", R"({"tags": {"$all": ["a", "c"]}})",
        R"({"tags": {"$all": []}})", R"({"tags": {"$nin": ["a"]}})", R"({"size": {"$regex": "5"}})",
        R"({"parts": {"$allMatch": {"n": 1}}})", R"({"$and": [{"size": 5}, {"colour": "red"}]})"})
    EXPECT_FALSE(selects(selector)) << selector;
}

TEST(RichQuery, SeesOnlyTheKeyOfAValueThatIsNoObject) {
  for (const char* value : {"", "[5]", "5", "{"}) {
    EXPECT_TRUE(selects(R"({"_id": "key"})", value)) << value;
    EXPECT_FALSE(selects(R"({"0": 5})", value)) << value;
  }
}

TEST(RichQuery, ComparesIdsAsBytes) {
  EXPECT_TRUE(selects(R"({"_id": {"$lt": "a"}})", "{}", "B"));
  EXPECT_FALSE(selects(R"({"name": {"$lt": "a"}})", R"({"name": "B"})"));
  EXPECT_FALSE(selects(R"({"_id": "\u0000key"})"));
}

TEST(RichQuery, TreatsAWholeNumberAsAnInteger) { EXPECT_TRUE(selects(R"({"n": {"$mod": [-3, 2]}})", R"({"n": 5.0})")); }

TEST(RichQuery, SupportsNorInsideElemMatch) {
  EXPECT_TRUE(selects(R"({"parts": {"$elemMatch": {"$nor": [{"n": 1}]}}})"));
  EXPECT_FALSE(selects(R"({"parts": {"$elemMatch": {"$nor": [{"n": 1}, {"n": 7}]}}})"));
}

TEST(Regex, AcceptsThePatternsOfPcreAndRe2) {
  const std::pair<const char*, const char*> cases[] = {{"^(?!b)(a)\\1", "aa"}, {"^(?=a)[\\w-.]+$", "a-b.c"},
                                                       {"\\y", "y"},           {"^..$", "é"},
                                                       {"(*UTF8)^.$", "é"},    {"^\\x{4e2d}$", "中"}};
  for (const auto& [pattern, text] : cases) {
    EXPECT_TRUE(Regex::compile(pattern).value().matches(text)) << pattern;
    EXPECT_FALSE(Regex::compile(pattern).value().matches("bbb")) << pattern;
  }
}

TEST(Regex, BoundsBacktracking) {
  const std::string text = std::string(100, 'a') + "!";
  EXPECT_TRUE(Regex::compile("^(a+)+$|!").value().matches(text));
  EXPECT_FALSE(Regex::compile("^(?=a)(a+)+$").value().matches(text));
}

TEST(RichQuery, RefusesWhatItCannotAnswer) {
  for (const char* selector : {"[]", R"({"a": {"$like": 1}})", R"({"a": {"$in": 1}})", R"({"a": {"$mod": [0, 1]}})",
                               R"({"a": {"$regex": "("}})", R"({"$or": {}})", R"({}, "skip": -1)", R"({}, "sort": "a")",
                               R"({}, "sort": [{"a": "asc"}, {"b": "desc"}])"})
    EXPECT_FALSE(query_of(selector)) << selector;
  EXPECT_FALSE(query_of(R"({"a": )" + std::string(100'000, '[') + std::string(100'000, ']') + "}"));
}

// Every condition holds its path, every pattern a program, and every sorted field a copy of its value.
TEST(RichQuery, RefusesAQueryThatWouldTakeFarMoreMemoryThanItsText) {
  EXPECT_FALSE(query_of("{\"" + std::string(5000, 'a') + R"(": {"$or": )" + list_of("1", 1000) + "}}"));
  EXPECT_FALSE(query_of(R"({"a": {"$or": )" + list_of("1", 50'000) + "}}"));
  EXPECT_FALSE(query_of(R"({"a": {"$or": )" + list_of(R"({"$regex": "a{999}"})", 200) + "}}"));
  EXPECT_FALSE(query_of("{}", R"(, "sort": )" + list_of(R"("a")", 1000)));
  EXPECT_TRUE(query_of(R"({"a": {"$in": )" + list_of("1", 50'000) + "}}"));
}

TEST(RichQuery, ComparesLongListsInLessThanQuadraticTime) {
  EXPECT_TRUE(selects(R"({"a": {"$all": )" + list_of("1", 200'000) + "}}", R"({"a": )" + list_of("1", 200'000) + "}"));
}

TEST(RichQuery, ShowsTheFieldsThatWereAskedFor) {
  EXPECT_EQ(select_fields(to_document("key", kAsset), {"owner.name", "size", "none", "_id"}),
            R"({"owner":{"name":"Tom"},"size":5})");
}

TEST(RichQuery, NeverShowsAKeyWhichNeedNotBeText) {
  EXPECT_EQ(select_fields(to_document("\xff", kAsset), {"\\_id"}), "{}");
}

TEST(RichQuery, NarrowsAnIndexThatHoldsEveryMatch) {
  const IndexDefinition index = parse_index(R"({"index": {"fields": ["colour", {"size": "asc"}]}})").value();
  const auto query = query_of(R"({"colour": "blue", "size": {"$gte": 5, "$lte": 7}})", R"(, "sort": ["size"])");
  const QueryPlan plan = plan_query(query.value(), {&index, 1});
  EXPECT_FALSE(plan.needs_sorting);
  for (int size = 3; size < 10; ++size) {
    const Json document{{"_id", "key"}, {"colour", "blue"}, {"size", size}};
    EXPECT_EQ(plan.range.contains(Indexer::compile(index).value().entry(document).value()), size >= 5 && size <= 7)
        << size;
  }
  for (const char* selector : {R"({"colour": "blue"})", R"({"colour": "blue", "size": {"$exists": false}})",
                               R"({"$or": [{"colour": "blue"}, {"size": 5}]})"})
    EXPECT_EQ(plan_query(query_of(selector).value(), {&index, 1}).index, nullptr) << selector;
}

}  // namespace
}  // namespace hanse::fabric
