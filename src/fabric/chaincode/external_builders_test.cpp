// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/chaincode/external_builders.hpp"

#include <gtest/gtest.h>

#include "base/temporary_folder.hpp"
#include "os/files.hpp"
#include "os/process.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

class ExternalBuild : public testing::Test {
 protected:
  ExternalBuild() { settings_.sandbox.is_enabled = Sandbox::check_support().has_value(); }
  // The builder's detect, build and run succeed unless `scripts` replaces them. An empty script is left out.
  void add_builder(const std::string& name, Files scripts = {}) {
    scripts.insert({{"detect", "true"}, {"build", "true"}, {"run", "true"}});
    std::erase_if(scripts, [](const auto& one) { return one.second.empty(); });
    for (const auto& [step, text] : scripts)
      ASSERT_TRUE(write_files(root_ / name / "bin", {{step, "#!/bin/sh -e\n" + text}}, {{{step, 0755}}}));
    settings_.builders.push_back({name, root_ / name});
  }
  // Replaces the package's code with the files that a shell command creates.
  void set_code(const std::string& command) {
    const std::string script = "mkdir $0/code; cd $0/code; " + command + "; tar cz .";
    raw_.code_archive = run_program({{"sh", "-ec", script, root_}}, {}).value().output;
  }
  ExternalBuilders builders() const { return {settings_, root_}; }
  Package built() const { return builders().build(raw_, output_, {}).value().package.value(); }
  std::string failure(const std::stop_token& stop = {}) const {
    const auto outcome = builders().build(raw_, output_, stop);
    EXPECT_EQ(fs::exists(output_), outcome.has_value());
    EXPECT_TRUE(fs::is_empty(root_ / "scratch"));
    return outcome ? "" : outcome.error().text;
  }

  const TemporaryFolder folder_{"builders"};
  const fs::path root_ = folder_.path(), output_ = root_ / "output";
  BuilderSettings settings_;
  RawPackage raw_ = open_raw_package(make_package("a", "External", {{"a.txt", "text"}})).value();
};

TEST_F(ExternalBuild, UsesTheFirstBuilderThatDetectsThePackage) {
  add_builder("absent", {{"detect", ""}});
  add_builder("other", {{"detect", "exit 1"}});
  add_builder("first", {{"detect", "test -f $1/a.txt; grep External $2/metadata.json"}});
  add_builder("second");
  EXPECT_EQ(built().builder, "first");
  EXPECT_EQ(builders().missing_scripts(), Argv{root_ / "absent/bin/detect"});
}

TEST_F(ExternalBuild, ReportsWhyNoBuilderDetectedThePackage) {
  add_builder("a", {{"detect", "echo no jq >&2; exit 127"}});
  const auto outcome = builders().build(raw_, output_, {}).value();
  EXPECT_FALSE(outcome.package);
  EXPECT_EQ(outcome.rejections, "\nbin/detect of external builder 'a' failed: exit status 127\nno jq");
}

TEST_F(ExternalBuild, KeepsExecutableBitsAndEmptyDirectories) {
  set_code("mkdir empty; touch plain tool; chmod 4755 tool");
  add_builder("a", {{"build", "cd $1; test -d empty; test -x tool; test ! -u tool; test ! -x plain"}});
  EXPECT_EQ(failure(), "");
}

TEST_F(ExternalBuild, RejectsALinkInThePackage) {
  set_code("ln -s .. link");
  add_builder("a");
  EXPECT_EQ(failure(), "'./link' in code.tar.gz is neither a regular file nor a directory");
}

TEST_F(ExternalBuild, PassesOnlyTheListedVariables) {
  ::setenv("BUILDER_LISTED", "1", 1);
  ::setenv("BUILDER_SECRET", "1", 1);
  add_builder("a", {{"build", "printenv PATH; env | grep ^BUILDER_ > $3/env"}});
  settings_.builders[0].propagated_variables = {"BUILDER_LISTED", "BUILDER_UNSET"};
  ASSERT_EQ(failure(), "");
  EXPECT_EQ(read_small_file(output_ / "bld/env").value(), "BUILDER_LISTED=1\n");
}

TEST_F(ExternalBuild, ShowsBothEndsOfAFailureAndTriesNoOtherBuilder) {
  add_builder("a",
              {{"build", R"(mkdir -p $3/a/b; chmod 555 $3/a; echo first; seq 300000; printf 'last\377' >&2; exit 3)"}});
  add_builder("b");
  const std::string text = failure();
  EXPECT_TRUE(text.starts_with("bin/build of external builder 'a' failed: exit status 3\nfirst\n")) << text;
  EXPECT_TRUE(text.ends_with("\nlast\\xff"));
  EXPECT_LT(text.size(), 4000u);
}

TEST_F(ExternalBuild, KillsAScriptAndItsChildrenAtTheTimeout) {
  const std::string lock = root_ / "lock";
  add_builder("a", {{"detect", "flock " + lock + " sleep 60 & wait"}});
  settings_.sandbox.writable = {root_};
  settings_.timeout = std::chrono::milliseconds(200);
  EXPECT_EQ(failure(), "bin/detect of external builder 'a' exceeded [chaincode] builder_timeout_s");
  EXPECT_TRUE(run_program({{"flock", "--wait", "20", lock, "true"}}, {}).value().succeeded);
}

TEST_F(ExternalBuild, EndsWhenThePeerStops) {
  add_builder("a", {{"build", "sleep 60"}});
  std::stop_source stop;
  stop.request_stop();
  EXPECT_TRUE(failure(stop.get_token()).ends_with("was interrupted"));
}

TEST_F(ExternalBuild, TakesTheServiceAndTheIndexesFromTheRelease) {
  const std::string index = R"({"index": {"fields": ["owner"]}})";
  raw_.code_archive = pack({{"out/chaincode/server/connection.json", R"({"address": "a:1"})"},
                            {"out/statedb/couchdb/collections/secret/indexes/a.json", index},
                            {"out/statedb/couchdb/indexes/a.json", index},
                            {"META-INF/statedb/couchdb/indexes/b.json", "not released"}});
  add_builder("a", {{"build", "cp -R $1/out/. $3"}, {"release", "cp -R $1/. $2"}, {"run", ""}});
  const Package package = built();
  EXPECT_EQ(package.service.address, "a:1");
  ASSERT_EQ(package.indexes.size(), 2u);
  EXPECT_EQ(package.indexes[0].scope.collection, "secret");
}

TEST_F(ExternalBuild, RejectsAReleaseThatCannotBeUsed) {
  const std::map<std::string, std::string> cases{
      {"exit 2", "bin/release of external builder 'a' failed: exit status 2"},
      {"mkdir -p $2/chaincode/server; echo {} > $2/chaincode/server/connection.json", "has no address"},
      {"true", "has no executable bin/run"}};
  for (const auto& [script, expected] : cases) {
    settings_.builders.clear();
    add_builder("a", {{"release", script}, {"run", ""}});
    EXPECT_TRUE(failure().contains(expected)) << script;
  }
}

TEST_F(ExternalBuild, RunsOnlyWithTheBuilderThatBuiltIt) {
  add_builder("a", {{"build", "cp $1/a.txt $3"}, {"run", "cat $1/a.txt $2/chaincode.json"}});
  const Package package = built();
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  ASSERT_TRUE(builders().start(package, output_, "{}", root_ / "log").value().process.wait_until(deadline));
  EXPECT_EQ(read_small_file(root_ / "log").value(), "text{}");
  EXPECT_TRUE(fs::is_empty(root_ / "scratch"));
  settings_.builders[0].name = "renamed";
  EXPECT_FALSE(builders().start(package, output_, "{}", root_ / "log"));
}

class SandboxedBuild : public ExternalBuild {
 protected:
  void SetUp() override {
    if (const auto supported = Sandbox::check_support(); !supported) GTEST_SKIP() << supported.error().text;
    settings_.sandbox = {.private_paths = {key_}};
    ASSERT_TRUE(write_small_file(key_, "secret", kSecretMode, false));
  }
  std::string output_of_run(const Package& package) const {
    fs::remove(root_ / "log");
    const auto started = builders().start(package, output_, "{}", root_ / "log", 0);
    EXPECT_TRUE(started.value().process.wait_until(std::chrono::steady_clock::now() + std::chrono::minutes(1)));
    return read_small_file(root_ / "log").value();
  }

  const std::string key_ = root_ / "node.key";
};

TEST_F(SandboxedBuild, ReadsTheNodesKeyInNoStep) {
  const std::string script = "if cat " + key_ + "; then exit 1; fi; test -z \"$HOME\" || touch $HOME/a $TMPDIR/b";
  add_builder("a", {{"detect", script}, {"build", script}, {"release", script}, {"run", script}});
  const Package package = built();
  EXPECT_TRUE(output_of_run(package).contains("Permission denied"));
}

TEST_F(SandboxedBuild, CannotMakeThePeerFollowALink) {
  add_builder("a",
              {{"release", "mkdir -p $2/chaincode/server; ln -s " + key_ + " $2/chaincode/server/connection.json"}});
  EXPECT_EQ(failure(), "'chaincode/server/connection.json' in the release is neither a regular file nor a directory");
}

TEST_F(SandboxedBuild, RejectsAGrantThatContainsAKey) {
  add_builder("a");
  settings_.sandbox.readable = {root_ / "a/.."};
  EXPECT_TRUE(failure().contains("which contains the node's " + key_));
}

TEST(SandboxChoice, NeedsASettingOnAMachineWithoutSupport) {
  const Result<void> present, absent = fail(Code::not_supported, "no Landlock");
  const ExternalBuilder plain{"a"}, exempt{.is_sandboxed = false}, confined{.is_sandboxed = true};
  const SandboxSettings unset, on{.is_enabled = true}, off{.is_enabled = false};
  EXPECT_EQ(needs_sandbox(unset, nullptr, present), true);
  EXPECT_EQ(needs_sandbox(on, &plain, present), true);
  EXPECT_EQ(needs_sandbox(on, &exempt, present), false);
  EXPECT_EQ(needs_sandbox(off, &confined, present), true);
  EXPECT_EQ(needs_sandbox(off, &plain, absent), false);
  EXPECT_FALSE(needs_sandbox(on, nullptr, absent).has_value());
  EXPECT_TRUE(needs_sandbox(unset, &plain, absent).error().text.contains("[chaincode] sandbox = false"));
}

Result<BuilderSettings> builder_settings_in(const std::string& text) {
  auto file = ConfigFile::parse(text, "fabric.ini").value();
  return read_builder_settings(file, "/node");
}

TEST(BuilderSections, KeepTheOrderOfTheFile) {
  const auto settings =
      builder_settings_in(
          "[builder.z]\npath = ../z\n[builder.a]\npath = /a\n[builder.z]\npropagate_environment = A, _b,")
          .value();
  ASSERT_EQ(settings.builders.size(), 2u);
  EXPECT_EQ(settings.builders[0].path, "/z");
  EXPECT_EQ(settings.builders[0].propagated_variables, (Argv{"A", "_b"}));
  EXPECT_EQ(settings.listen_host, "127.0.0.1");
}

TEST(BuilderSections, RejectInvalidValues) {
  for (const char* text :
       {"[builder.a]", "[builder.]\npath = a", "[builder.a]\npath = a\npropagate_environment = A B",
        "[chaincode]\nbuilder_timeout_s = 0", "[chaincode]\nbuilder_address = host", "[chaincode]\nsandbox = maybe",
        "[chaincode]\nsandbox_ports = https", "[builder.a]\npath = a\nsandbox ="})
    EXPECT_FALSE(builder_settings_in(text)) << text;
}

}  // namespace
}  // namespace hanse::fabric
