// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/page/file_editor.hpp"

#include <gtest/gtest.h>

#include "apps/deploy/run/init.hpp"
#include "base/temporary_folder.hpp"
#include "os/files.hpp"

namespace hanse::deploy::page {
namespace {

class FileEditor : public testing::Test {
 protected:
  FileView preview(std::vector<IniEdit> edits = {}) const {
    return preview_draft(file_, {{}, std::move(edits)}).value();
  }
  Result<void> save(std::vector<IniEdit> edits) const {
    return save_draft(file_, preview().revision, {{}, std::move(edits)});
  }
  std::string saved() const { return read_small_file(file_).value(); }

  const TemporaryFolder directory_{"page"};
  const std::string file_ = init_deployment({.directory = directory_.path() / "bank-a"}).value();
  const IniEdit release_{"deployment", "release", "hanse.tar.gz"};
};

TEST_F(FileEditor, CompletesTheFileOfInitInSeveralSteps) {
  ASSERT_TRUE(save({{"host host0", "ssh", "admin@host0.example"}}));
  EXPECT_EQ(preview().problem.value().key, "release");
  EXPECT_TRUE(preview().problem.value().is_error);
  ASSERT_TRUE(save({release_}));
  EXPECT_FALSE(preview().problem.value().is_error);
  ASSERT_TRUE(write_small_file(directory_.path() / "bank-a/hanse.tar.gz", "", kPublicMode));
  EXPECT_FALSE(preview().problem);
}

TEST_F(FileEditor, LocatesAnErrorAtItsKeyAndLine) {
  const FileView view = preview({release_, {"node node2", "weight", "heavy"}});
  const FileProblem& problem = view.problem.value();
  EXPECT_EQ(problem.section, "node node2");
  EXPECT_EQ(problem.key, "weight");
  EXPECT_EQ(view.result.lines().at(problem.line - 1).text, "weight = heavy");
  EXPECT_EQ(preview_draft(file_, {"[chain]\nnonsense\n", {}}).value().problem.value().line, 2U);
}

TEST_F(FileEditor, NeverReplacesAValidFileWithAnInvalidOne) {
  ASSERT_TRUE(save({release_}));
  const std::string before = saved();
  EXPECT_EQ(save({{"settings", "log.level", "loud"}}).error().code, Code::bad_config);
  EXPECT_EQ(saved(), before);
}

TEST_F(FileEditor, RejectsAStaleRevisionAndThenMergesTheEdits) {
  const std::string revision = preview().revision;
  ASSERT_TRUE(write_small_file(file_, saved() + "# by a colleague\n", kPublicMode));
  EXPECT_EQ(save_draft(file_, revision, {{}, {release_}}).error().code, Code::in_use);
  EXPECT_FALSE(saved().contains("hanse.tar.gz"));
  ASSERT_TRUE(save({release_}));
  EXPECT_TRUE(saved().contains("hanse.tar.gz"));
  EXPECT_TRUE(saved().contains("# by a colleague"));
}

TEST_F(FileEditor, KeepsPermissionsAndASymbolicLink) {
  namespace fs = std::filesystem;
  const fs::path target = directory_.path() / "elsewhere.ini";
  fs::rename(file_, target);
  fs::create_symlink(target, file_);
  fs::permissions(target, static_cast<fs::perms>(0660));
  ASSERT_TRUE(save({release_}));
  EXPECT_TRUE(fs::is_symlink(file_));
  EXPECT_EQ(fs::status(target).permissions(), static_cast<fs::perms>(0660));
}

}  // namespace
}  // namespace hanse::deploy::page
