// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Previews and saves the page's changes to deploy.ini. The page keeps its unsaved changes as a Draft and sends the
// whole draft each time, so a rejected save loses nothing, and the form's edits can be applied to a newer version of
// the file.
#pragma once

#include "apps/deploy/file/deployment.hpp"
#include "apps/deploy/page/ini_document.hpp"

namespace hanse::deploy::page {

struct Draft {
  std::optional<std::string> text;  // If set, it replaces the file's text before the edits are applied.
  std::vector<IniEdit> edits;
};

struct FileProblem {
  std::string text;
  std::size_t line = 0;      // in FileView::result; 0 if unknown
  std::string section, key;  // `key` is the word after the section in the message, which may not be a key.
  bool is_error = true;      // Otherwise the file is valid, but a release that it names is missing.
};

struct FileView {
  std::string revision;  // identifies the bytes on disk
  IniDocument saved;
  IniDocument base;    // with the draft's text
  IniDocument result;  // with the draft's edits too
  std::optional<FileProblem> problem;
};

// Applies the draft in memory and validates the result. Errors: io, bad_encoding, too_large.
Result<FileView> preview_draft(const std::string& file, const Draft& draft);

// Writes the draft, keeping the file's permissions and any symbolic link to it. A valid file is never replaced by an
// invalid one, but an invalid file can be completed in several steps. Calls for one file must not overlap.
// Errors: in_use (the file no longer has this revision), bad_config, and those of preview_draft().
Result<void> save_draft(const std::string& file, const std::string& revision, const Draft& draft);

struct LoadedFile {
  Deployment deployment;
  std::string revision;
};

// Errors: those of load_deployment().
Result<LoadedFile> load_with_revision(const std::string& file);

std::string json_of(const FileView& view);

}  // namespace hanse::deploy::page
