// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/chaincode/program.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "base/temporary_folder.hpp"

namespace hanse::fabric {
namespace {

class ChaincodeFolder : public testing::Test {
 protected:
  void add(const std::string& name, const std::string& text = "") const {
    std::filesystem::create_directories((folder_.path() / name).parent_path());
    std::ofstream(folder_.path() / name) << text;
  }
  ChaincodeProgram program(const char* type, bool is_edited = false) const {
    return {type, folder_.path(), "", "/out", is_edited};
  }
  static std::string line_of(const Argv& argv) {
    std::string line;
    for (const std::string& word : argv) line += word + " ";
    return line;
  }
  static std::string steps_of(const ChaincodeProgram& program) {
    std::string all;
    for (const Argv& argv : build_steps(program)) all += line_of(argv);
    return all;
  }
  void add_wrapper(const std::string& script) const {
    add("build.gradle");
    add("gradle/wrapper/gradle-wrapper.jar");
    add("gradlew", script);
  }

  const TemporaryFolder folder_{"source"};
};

TEST_F(ChaincodeFolder, OfJarsAloneRunsWithAllOfThem) {
  add("basic-1.0.jar");
  EXPECT_EQ(line_of(start_command(program("java"), "p:1")), "java -jar ./basic-1.0.jar --peerAddress p:1 ");
  add("lib/shim.jar");
  EXPECT_TRUE(build(program("java"), {}));
  EXPECT_EQ(
      line_of(start_command(program("java"), "p:1")),
      "java -cp ./basic-1.0.jar:./lib/shim.jar org.hyperledger.fabric.contract.ContractRouter --peerAddress p:1 ");
}

TEST_F(ChaincodeFolder, IsBuiltByItsOwnWrapperThoughPackagesKeepNoModes) {
  add_wrapper("mkdir -p build/libs && : > build/libs/chaincode.jar");
  add("pom.xml");
  ASSERT_TRUE(build(program("java"), {}));
  EXPECT_EQ(start_command(program("java"), "p:1").at(2), "build/libs/chaincode.jar");
}

TEST_F(ChaincodeFolder, DoesNotTakeALibraryForWhatItsBuildLeft) {
  add_wrapper("true");
  add("library.jar");
  EXPECT_FALSE(build(program("java"), {}));
}

TEST_F(ChaincodeFolder, ShowsTheFirstErrorOfALongFailure) {
  add_wrapper("echo $PWD/A.java: first; seq 5000; echo last; exit 1");
  const auto built = build(program("java"), {});
  ASSERT_FALSE(built);
  EXPECT_TRUE(built.error().text.starts_with("gradlew failed:\nA.java: first\n")) << built.error().text;
  EXPECT_TRUE(built.error().text.ends_with("\nlast"));
  EXPECT_LT(built.error().text.size(), 4000u);
}

TEST_F(ChaincodeFolder, InJavaIsBuiltWithoutCompilingItsTests) {
  add("pom.xml");
  EXPECT_TRUE(steps_of(program("java")).contains("-Dmaven.test.skip=true"));
}

TEST_F(ChaincodeFolder, InTypeScriptIsCompiledAnewUnlessAPackageBringsIt) {
  add("tsconfig.json");
  add("dist/index.js");
  EXPECT_EQ(steps_of(program("node")), "npm install --no-audit --no-fund --omit=dev ");
  EXPECT_EQ(steps_of(program("node", true)),
            "npm install --no-audit --no-fund --include=dev npm run --if-present build ");
}

TEST_F(ChaincodeFolder, InAGoPackageIsNoPartOfAWorkspaceAboveTheNode) {
  EXPECT_TRUE(steps_of(program("golang")).starts_with("GOWORK=off "));
  EXPECT_FALSE(steps_of(program("golang", true)).contains("GOWORK"));
}

}  // namespace
}  // namespace hanse::fabric
