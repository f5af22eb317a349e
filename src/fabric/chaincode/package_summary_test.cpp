// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/chaincode/package_summary.hpp"

#include <gtest/gtest.h>

#include "fabric/chaincode/build_files.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

TEST(PackageSummary, ReplacesThePackageUnlessItIsDamaged) {
  const auto directory = ScratchDirectory::create(testing::TempDir() + "summary").value();
  const std::string file = directory.path() / "a.tar.gz";
  const Files definitions{{"connection.json", "{}"}, {"META-INF/statedb/couchdb/indexes/a.json", "{}"}};
  Files code = definitions;
  code["main.go"] = "package main";
  ASSERT_TRUE(write_small_file(file, make_package("a", "ccaas", code), kSecretMode));
  ASSERT_TRUE(load_package_summary(file));

  std::string saved = read_whole_file(file + ".summary").value();
  saved.back() ^= 1;
  ASSERT_TRUE(write_small_file(file + ".summary", saved, kSecretMode));
  EXPECT_EQ(load_package_summary(file).value().definitions, definitions);

  std::filesystem::remove(file);
  EXPECT_EQ(load_package_summary(file).value().definitions, definitions);
}

}  // namespace
}  // namespace hanse::fabric
