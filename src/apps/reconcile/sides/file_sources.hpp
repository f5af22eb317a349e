// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lists the tables that a run reads: files, the members of ZIP archives, and sheets.
#pragma once

#include "apps/reconcile/rules.hpp"

namespace hanse::reconcile {

struct NamedFile {
  std::string path;
  std::string name;  // for reports and errors; the default is the last part of the path
};

struct FileSource {
  std::string path;
  std::string name;
  tabular::ReadOptions options;
  bool may_be_empty = false;  // True for a sheet that the rules do not name.
};

class FileSources {
 public:
  // Unpacks archives into a temporary directory, which lasts as long as the result. The list is never empty.
  // Errors: those of tabular::ZipArchive and tabular::open_reader().
  static Result<FileSources> open(const std::vector<NamedFile>& files, const FileOptions& options);

  const std::vector<FileSource>& list() const { return sources_; }
  const std::vector<std::string>& notes() const { return notes_; }

 private:
  struct RemoveDirectory {
    void operator()(const std::string* path) const;
  };

  Result<std::string> make_temporary_path();
  Result<void> add_input(const NamedFile& file, const FileOptions& options);
  Result<void> add_sheets(FileSource source, const FileOptions& options);

  std::unique_ptr<const std::string, RemoveDirectory> directory_;
  std::vector<FileSource> sources_;
  std::vector<std::string> notes_;
};

}  // namespace hanse::reconcile
