// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/init.hpp"

#include <gtest/gtest.h>

#include <filesystem>

#include "admin/doctor/doctor_production.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "base/temporary_folder.hpp"
#include "os/files.hpp"

namespace hanse::deploy {
namespace {

// The other checks need certificates, a genesis or a running node. The end-to-end stage `first-receipt` covers them.
TEST(DeployInit, AnUneditedNodePassesTheProductionChecksOfItsSettings) {
  const TemporaryFolder temporary("deploy-init");
  const std::string file =
      init_deployment({.directory = temporary.path() / "bank-a", .release = "a.tar.gz", .hosts = {"admin@192.0.2.1"}})
          .value();
  const Deployment deployment = load_deployment(file).value();
  const std::filesystem::path folder = temporary.path() / "node0";
  std::filesystem::create_directories(folder / "conf");
  for (const auto& [path, text] : deployment.processes.at(0).files)
    write_small_file(folder / path, text, kSecretMode, false).value();

  std::vector<std::string> skipped = admin::production_check_names();
  for (const char* check : {"access", "tls", "console", "audit", "monitoring"}) std::erase(skipped, check);
  admin::Examined examined;
  admin::look_at_production(folder, skipped, 0, examined);
  for (const admin::Finding& finding : examined.findings) ADD_FAILURE() << finding.text;
  EXPECT_EQ(examined.notes.at(0), "passed: access, tls, console, audit, monitoring");
}

}  // namespace
}  // namespace hanse::deploy
