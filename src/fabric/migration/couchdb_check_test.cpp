// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/migration/couchdb_check.hpp"

#include <gtest/gtest.h>

#include "fabric/ledger/test_ledger.hpp"
#include "fabric/lifecycle/records.hpp"

namespace hanse::fabric {
namespace {

void define_with_package(CouchDbCheck& check, const std::string& msp_id, std::int64_t sequence, const std::string& id) {
  const DefinitionArgs definition{.sequence = sequence, .name = "basic", .source = ChaincodeSource{{}, TextValue{id}}};
  Simulation simulation(test_ledger(), "tx");
  LifecycleRecords(simulation).approve(msp_id, definition);
  LifecycleRecords(simulation).commit(definition);
  check.add_writes(decode<ReadWriteSet>(simulation.finish().value().results).value().namespaces.at(0));
}

std::string index_findings(const CouchDbCheck& check) {
  std::string text;
  for (const MigrationFinding& finding : check.findings()) text += finding.kind == "index" ? finding.text : "";
  return text;
}

TEST(CouchDbCheck, BlocksAPeerThatWouldReadOtherBytes) {
  const std::tuple<bool, const char*, bool> cases[] = {{false, R"({"b":1,"a":2})", true},
                                                       {false, R"({"a":2,"b":1})", false},
                                                       {false, "not JSON", false},
                                                       {true, R"({"b":1,"a":2})", false}};
  for (const auto& [has_couchdb_reads, value, is_blocker] : cases) {
    CouchDbCheck check("A", has_couchdb_reads);
    check.add_writes({"basic", encode(KeySet{.writes = {{"key", false, value}}})});
    const MigrationFinding first = check.findings().at(0);
    EXPECT_EQ(first.is_blocker, is_blocker) << value;
    EXPECT_EQ(first.remedy.contains("couchdb_reads"), !has_couchdb_reads) << value;
  }
}

TEST(CouchDbCheck, NamesTheIndexesThatOnlyEarlierPackagesDefine) {
  const Index unnamed{{}, {{"color"}}};
  CouchDbCheck check("A", true);
  define_with_package(check, "A", 1, "first");
  define_with_package(check, "A", 2, "first");
  define_with_package(check, "B", 2, "of another organisation");
  EXPECT_EQ(index_findings(check), "");
  define_with_package(check, "A", 2, "second");
  EXPECT_TRUE(index_findings(check).contains("has had 2 packages"));
  check.add_package("first", {unnamed, {{}, {{"owner"}, "", "doc", "replaced"}}, {{}, {{"size"}, "", "doc", "gone"}}});
  check.add_package("second", {unnamed, {{}, {{"owner", "age"}, "", "doc", "replaced"}}});
  EXPECT_TRUE(index_findings(check).contains("the indexes on [size];")) << index_findings(check);
  define_with_package(check, "A", 3, "first");
  EXPECT_EQ(index_findings(check), "");
}

}  // namespace
}  // namespace hanse::fabric
