// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: organisations side by side, each in a folder of its own, and the requests of their nodes.
#pragma once

#include <gtest/gtest.h>

#include "admin/chain/chain_assembly.hpp"
#include "admin/chain/organisation.hpp"
#include "base/temporary_folder.hpp"

namespace hanse::admin {

class TestOrganisations {
 public:
  std::string folder(const std::string& name) const { return (folder_.path() / name).string(); }

  // One more node of an organisation, which is made where there is none. Answers the file of its request.
  std::string request(const std::string& name, TimeMs now_ms = 1'700'000'000'000) {
    if (!std::filesystem::exists(folder(name))) {
      EXPECT_TRUE(write_organisation(folder(name), name, {Suite::standard}));
    }
    const auto organisation = load_organisation(folder(name));
    EXPECT_TRUE(organisation);
    if (!organisation) return {};
    plan.p2p_port += 100;  // all on one machine
    const auto made = request_node(*organisation, plan, "127.0.0.1", now_ms);
    EXPECT_TRUE(made) << (made ? "" : made.error().text);
    return made ? made->request_file : "";
  }

  Result<Assembly> assemble(const std::vector<std::string>& files) const {
    auto requests = load_requests(files);
    if (!requests) return pass(requests);
    ChainPlan governed = plan;
    governed.governed = true;
    return admin::assemble(governed, std::move(*requests));
  }

  static ChainPlan two_groups() {
    ChainPlan plan;
    plan.groups = {{"group1", Suite::sm}, {"group0", Suite::standard}};
    return plan;
  }
  ChainPlan plan = two_groups();

 private:
  TemporaryFolder folder_{"organisations"};
};

}  // namespace hanse::admin
