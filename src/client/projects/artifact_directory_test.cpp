// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The projects contain only ABIs, so no compiler runs.
#include "client/projects/artifact_directory.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "base/temporary_folder.hpp"
#include "os/files.hpp"

namespace hanse::projects {
namespace {

constexpr const char* kSampleAbi = R"([{"type":"function","name":"f","inputs":[]}])";

struct SampleProject {
  explicit SampleProject(const std::vector<std::string>& abi_files) {
    write("solc", "");
    for (const std::string& name : abi_files) write("contracts/" + name, kSampleAbi);
  }

  std::string at(const std::string& name) const { return folder.path() / name; }
  bool has(const std::string& name) const { return std::filesystem::exists(at(name)); }
  void write(const std::string& name, const std::string& text) const {
    std::filesystem::create_directories((folder.path() / name).parent_path());
    std::ofstream(at(name)) << text;
  }
  Result<BuildReport> build() const {
    return build_artifacts({.paths = {at("contracts")}, .directory = at("out"), .compiler = {.solc = at("solc")}});
  }

  const TemporaryFolder folder{"projects"};
};

TEST(ContractSearch, SkipsDependenciesBuildOutputAndArtifactsOfSources) {
  const SampleProject project({"Kept.abi", "Kept.json", "Token.json", ".cache/A.json", "node_modules/B.json",
                               "build-info/C.json", "built/D.json", "built/.hanse-build"});
  project.write("contracts/Token.SOL", "");
  project.write("contracts/package.json", R"({"name":"app"})");
  const ContractFiles found = find_contract_files({project.at("contracts")}).value();
  EXPECT_EQ(found.sources.size(), 1U);
  EXPECT_EQ(found.artifacts.size(), 1U);
  EXPECT_TRUE(found.artifacts.contains("Kept"));
}

TEST(ContractSearch, RejectsInvalidAndAmbiguousNames) {
  const std::vector<std::pair<std::vector<std::string>, Code>> cases{
      {{"my-token.abi"}, Code::bad_request},
      {{"1Token.abi"}, Code::bad_request},
      {{"a/Token.abi", "b/Token.abi"}, Code::bad_request},
      {{"notes.txt"}, Code::not_found}};
  for (const auto& [files, code] : cases) {
    const SampleProject project(files);
    const auto found = find_contract_files({project.at("contracts")});
    ASSERT_FALSE(found) << files.front();
    EXPECT_EQ(found.error().code, code) << files.front();
  }
}

TEST(ArtifactBuild, RunsAgainOnlyIfAnInputOrOutputHasChanged) {
  const SampleProject project({"Token.abi"});
  EXPECT_FALSE(project.build().value().was_up_to_date);
  EXPECT_TRUE(project.build().value().was_up_to_date);
  project.write("out/Token.json", "{");  // An interrupted build leaves a record whose files do not match.
  EXPECT_FALSE(project.build().value().was_up_to_date);
  EXPECT_TRUE(project.build().value().was_up_to_date);
  project.write("contracts/Token.abi", "[]");
  EXPECT_FALSE(project.build().value().was_up_to_date);
}

TEST(ArtifactBuild, DoesNotOverwriteAFileOfTheUser) {
  const SampleProject project({"Token.abi"});
  project.write("out/Token.json", "mine");
  EXPECT_FALSE(project.build());
  EXPECT_EQ(read_small_file(project.at("out/Token.json")).value(), "mine");
  EXPECT_FALSE(project.has("out/Token.abi"));
}

TEST(ArtifactBuild, RemovesTheFilesOfADeletedContractUnlessTheyWereEdited) {
  const SampleProject project({"Old.abi", "Token.abi"});
  ASSERT_TRUE(project.build());
  project.write("out/Old.abi", "edited");
  std::filesystem::remove(project.at("contracts/Old.abi"));
  EXPECT_EQ(project.build().value().contracts, std::vector<std::string>{"Token"});
  EXPECT_FALSE(project.has("out/Old.json"));
  EXPECT_TRUE(project.has("out/Old.abi"));
}

TEST(ArtifactBuild, DropsBytecodeOfAnotherSuite) {
  const SampleProject project({});
  for (const std::string suite : {"sm", "standard"})
    project.write("contracts/" + suite + ".json",
                  fmt::format(R"({{"abi":{},"bytecode":"0x6000","suite":"{}"}})", kSampleAbi, suite));
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "sm.json was not compiled", project.build().value().warnings);
  EXPECT_FALSE(project.has("out/sm.bin"));
  EXPECT_TRUE(project.has("out/standard.bin"));
}

}  // namespace
}  // namespace hanse::projects
