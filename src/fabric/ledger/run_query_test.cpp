// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ledger/run_query.hpp"

#include <gtest/gtest.h>

#include <random>

#include "fabric/ledger/writer.hpp"
#include "fabric/query/couchdb_value.hpp"
#include "fabric/query/selector.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

class RunQuery : public testing::Test {
 protected:
  RunQuery() {
    commit([&](LedgerWriter& writer) {
      for (const auto& [key, value] : {std::pair{"B", R"({"owner": "zoe", "size": 1, "open": true})"},
                                       {"a", R"({"owner": "ann", "size": 4, "open": true})"},
                                       {"c", R"({"owner": "éva", "size": 2, "open": false})"},
                                       {"d", R"({"owner": "ann", "size": 3, "open": true})"}})
        writer.set_public({scope_, key}, StateRow{.value = value});
    });
  }

  ViewPtr view() const { return LedgerView::of(store_).value(); }

  void commit(const std::function<void(LedgerWriter&)>& change) {
    const ViewPtr before = view();
    LedgerWriter writer(*before);
    change(writer);
    ASSERT_TRUE(store_->write(std::move(writer).finish().value(), false));
  }

  void build_indexes(std::size_t row_count) {
    for (const IndexDefinition& definition : declared_)
      commit([&](LedgerWriter& writer) { writer.build_more({scope_, definition}, row_count); });
  }

  Result<QueryResults> page(const std::string& query, std::size_t size, const std::string& bookmark = "") const {
    return run_query(*view(), {scope_, query, declared_, size, bookmark}, [] { return false; });
  }

  // Returns the keys and the bookmarks of all pages of one row.
  std::pair<std::string, std::string> read_pages(const std::string& query) const {
    std::pair<std::string, std::string> all;
    QueryResults results = page(query, 1).value();
    while (!results.rows.empty() && all.first.size() < 10) {
      all.first += results.rows.front().key;
      all.second += results.bookmark;
      results = page(query, 1, results.bookmark).value();
    }
    return all;
  }

  const Scope scope_{"assets"};
  const std::shared_ptr<kv::KvStore> store_ = kv::open_memory();  // shared with the views
  std::vector<IndexDefinition> declared_{
      {{"size"}, "", "bySize"}, {{"owner", "size"}, "", "byOwner"}, {{"size"}, R"({"open":true})", "open"}};
};

TEST_F(RunQuery, ReturnsTheSamePagesBeforeDuringAndAfterAnIndexBuild) {
  const std::pair<const char*, const char*> cases[] = {
      {R"({"selector": {"size": {"$gt": 0}}})", "Bcda"},
      {R"({"selector": {"$not": {}}})", ""},
      {R"({"selector": {"size": {"$gt": 0}}, "skip": 1})", "ca"},
      {R"({"selector": {"size": {"$gt": 0}}, "use_index": "open"})", "Bda"},
      {R"({"selector": {"size": {"$gt": 0}, "owner": {"$lt": "z"}}})", "dac"},
      {R"({"selector": {"size": {"$gt": 0}, "owner": {"$lt": "z"}}, "use_index": "bySize"})", "cda"},
      {R"({"selector": {"size": {"$gt": 0}}, "sort": [{"owner": "desc"}]})", "Bcad"},
      {R"({"selector": {"size": {"$gt": 1}}, "sort": [{"_id": "desc"}]})", "dca"},
      {R"({"selector": {"size": {"$gt": 0}}, "sort": ["open", "_id"]})", "cBad"}};
  std::map<std::string, std::string> first_bookmarks;
  for (const std::size_t built_count : {0, 2, 100}) {
    if (built_count > 0) build_indexes(built_count);
    for (const auto& [query, expected] : cases) {
      const auto [keys, bookmarks] = read_pages(query);
      EXPECT_EQ(keys, expected) << query << built_count;
      EXPECT_EQ(bookmarks, first_bookmarks.try_emplace(query, bookmarks).first->second) << query << built_count;
    }
  }
}

TEST_F(RunQuery, AnIndexOfAnEarlierPackageNarrowsTheScanButNotTheOrder) {
  build_indexes(100);
  const std::string query = R"({"selector": {"size": {"$gte": 3}}})";
  EXPECT_EQ(page(query, 1).value().scanned_count, 1u);
  declared_.clear();
  EXPECT_EQ(page(query, 10).value().scanned_count, 2u);
  EXPECT_EQ(read_pages(query).first, "ad");
}

TEST_F(RunQuery, ExaminesAboutAsManyRowsAsItReturns) {
  commit([&](LedgerWriter& writer) {
    for (int i = 0; i < 1000; ++i)
      writer.set_public({scope_, fmt::format("k{:03}", i)},
                        StateRow{.value = Json{{"size", 10 + i}, {"name", fmt::format("n{:03}", i)}}.dump()});
  });
  declared_ = {{{"size"}}, {{"name"}}};
  build_indexes(2000);
  for (const char* query :
       {R"({"selector": {"size": {"$gt": 0}}, "sort": [{"size": "desc"}]})",
        R"({"selector": {}, "sort": [{"_id": "desc"}]})", R"({"selector": {"size": {"$in": [500, 900]}}})",
        R"({"selector": {"$or": [{"size": 900}, {"name": "n700"}]}})",
        R"({"selector": {"name": {"$beginsWith": "n99"}}})", R"({"selector": {"name": {"$regex": "^n99"}}})",
        R"({"selector": {"_id": {"$in": ["k500", "k900"]}}})",
        R"({"selector": {"$or": [{"size": {"$gt": 0}}, {"name": "n700"}]}})"}) {
    const QueryResults results = page(query, 2).value();
    EXPECT_EQ(results.rows.size(), 2U) << query;
    EXPECT_EQ(results.scanned_count, 2U) << query;
    EXPECT_EQ(results.missing_index.has_value(), std::string_view(query).contains("{},")) << query;
  }
}

TEST_F(RunQuery, NamesTheIndexThatWouldHelp) {
  const std::pair<const char*, FieldNames> cases[] = {
      {R"({"selector": {"age": {"$gt": 1}, "colour": "red"}})", {"colour", "age"}},
      {R"({"selector": {"size": 1}, "sort": ["age"]})", {"size", "age"}},
      {R"({"selector": {"$or": [{"size": 1}, {"age": 2}]}})", {"age"}},
      {R"({"selector": {"age": {"$ne": 1}}})", {}}};
  for (const auto& [query, fields] : cases) EXPECT_EQ(page(query, 1).value().missing_index, fields) << query;
}

// Generates documents and selectors over few values, among them characters that ICU combines or ignores.
class RandomQueries {
 public:
  Json value() {
    constexpr const char* kParts[] = {"a",      "A",      "b",      "l",      "\u00b7", "\u0438", "\u0306",
                                      "\u0323", "\u0e40", "\u0e01", "\u4e2d", "\uffff", "\x01",   "*"};
    if (below(4) == 0) return below(5);
    if (below(8) == 0) return Json::array({below(5), value()});
    std::string text;
    for (std::size_t count = below(4); count > 0; --count) text += kParts[below(std::size(kParts))];
    return text;
  }

  Json document() {
    Json made = Json::object();
    for (const char* field : {"x", "y"})
      if (below(8) > 0) made[field] = value();
    return made;
  }

  Json selector(int depth) {
    constexpr const char* kComparisons[] = {"$eq", "$ne", "$lt", "$lte", "$gt", "$gte"};
    if (depth > 0 && below(3) > 0)
      return {{below(2) == 0 ? "$and" : "$or", Json::array({selector(depth - 1), selector(depth - 1)})}};
    const Json operand = value();
    const std::string text = operand.is_string() ? operand.get<std::string>() : "";
    const Json conditions[] = {{{kComparisons[below(6)], operand}},
                               {{"$in", Json::array({operand, value(), value()})}},
                               {{"$beginsWith", text}},
                               {{"$regex", text.starts_with('a') && !text.contains("**") ? "^" + text : "^b"}}};
    return {{std::array{"x", "y", "_id"}[below(3)], conditions[below(4)]}};
  }

  std::size_t below(std::size_t end) { return random_() % end; }

 private:
  std::mt19937 random_{1};  // NOLINT(bugprone-random-generator-seed): the cases must be reproducible.
};

TEST_F(RunQuery, IndexesAndPagesNeverChangeWhichRowsMatch) {
  RandomQueries random;
  std::map<std::string, std::string> documents;
  for (int i = 0; i < 300; ++i)
    if (const Json key = random.value(); key.is_string())
      documents["a" + key.get<std::string>()] = random.document().dump();
  commit([&](LedgerWriter& writer) {
    for (const char* key : {"B", "a", "c", "d"}) documents.try_emplace(key, "{}");
    for (const auto& [key, value] : documents) writer.set_public({scope_, key}, StateRow{.value = value});
  });
  declared_ = {{{"x"}}, {{"y"}}, {{"x", "y"}}};
  build_indexes(1000);
  for (int i = 0; i < 1500; ++i) {
    Json query{{"selector", random.selector(2)}};
    const bool is_sorted = random.below(3) == 0;
    if (is_sorted) query["sort"] = Json::array({{{"x", "desc"}}});
    const Selector selector = Selector::compile(query["selector"]).value();
    std::vector<std::string> expected, found;
    for (const auto& [key, value] : documents)
      if (const Json one = to_document(key, value); selector.matches(one) && (!is_sorted || one.contains("x")))
        expected.push_back(key);
    const std::size_t size = 1 + random.below(20);
    for (QueryResults results; !results.is_complete;) {
      results = page(query.dump(), size, results.bookmark).value();
      for (const QueryRow& row : results.rows) found.push_back(row.key);
    }
    std::ranges::sort(found);
    ASSERT_EQ(found, expected) << query;
  }
}

TEST_F(RunQuery, CanMatchAndReturnValuesAsCouchDbHasThem) {
  commit([&](LedgerWriter& writer) {
    writer.set_public({scope_, "e"}, StateRow{.value = R"({"size": 7.0, "owner": "<\ud83d"})"});
    writer.set_public({scope_, "f"}, StateRow{.value = "\xef\xbb\xbf{\"size\": 8}"});
  });
  const auto run = [&](const std::string& rest, bool reads_as_couchdb) {
    const std::string query = R"({"selector": {"size": {"$gt": 5}})" + rest + "}";
    return run_query(*view(), {scope_, query, declared_, 10, "", reads_as_couchdb}, [] { return false; }).value();
  };
  build_indexes(100);  // These lack "e", so they must not serve the other kind of query.
  for (const std::size_t scanned_count : {6, 1}) {
    EXPECT_EQ(run("", false).rows.at(0).key, "f");
    const QueryResults results = run("", true);
    EXPECT_EQ(results.scanned_count, scanned_count);
    ASSERT_EQ(results.rows.size(), 1u);
    EXPECT_EQ(results.rows.front().value, "{\"owner\":\"\\u003c\ufffd\",\"size\":7}");
    commit([&](LedgerWriter& writer) {
      writer.build_more({.scope = scope_, .definition = declared_.front(), .collation = couchdb_collation()}, 100);
    });
    ASSERT_TRUE(migrate_indexes(*store_));
  }
  EXPECT_EQ(run(R"(, "fields": ["owner"])", true).rows.at(0).value, "{\"owner\":\"\\u003c\ufffd\"}");
  EXPECT_EQ(run(R"(, "fields": [])", true).rows.at(0).value, "{}");
}

TEST_F(RunQuery, RejectsTheBookmarkOfAnotherOrder) {
  const std::string bookmark = page(R"({"selector": {}})", 1).value().bookmark;
  EXPECT_FALSE(page(R"({"selector": {"size": 1}})", 1, bookmark));
  EXPECT_FALSE(page(R"({"selector": {}, "bookmark": "no hex"})", 1));
}

TEST_F(RunQuery, IndexesOfAnotherCollationAreRebuilt) {
  build_indexes(100);
  ASSERT_TRUE(migrate_indexes(*store_));
  EXPECT_TRUE(view()->indexes.at(0).is_ready);
  const std::string old_entry = row_key(RowTag::index_entry, "old entry");
  commit([&](LedgerWriter& writer) {
    writer.put(row_key(RowTag::ascii_index, "old"), encode(Index{scope_, {{"owner"}}, true}));
    writer.put(old_entry, "a");
  });
  ASSERT_TRUE(migrate_indexes(*store_));
  const ViewPtr migrated = view();
  EXPECT_FALSE(RowReader(*migrated).bytes(old_entry));
  ASSERT_EQ(migrated->indexes.size(), 4u);
  for (const Index& index : migrated->indexes) {
    EXPECT_FALSE(index.is_ready);
    commit([&](LedgerWriter& writer) { writer.build_more(index, 100); });
  }
  ASSERT_TRUE(migrate_indexes(*store_));
  EXPECT_EQ(page(R"({"selector": {"owner": "éva"}})", 10).value().scanned_count, 1u);
}

}  // namespace
}  // namespace hanse::fabric
