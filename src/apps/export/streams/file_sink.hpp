// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Exports to Parquet or CSV files, with a directory per table. A commit writes its files to a staging directory,
// commits the manifest, and then renames the files into place. The next writer finishes the renames after a crash. A
// table's directory therefore never contains a partial, uncommitted or duplicate file.
#pragma once

#include "apps/export/model/sink.hpp"
#include "base/config_file.hpp"

namespace hanse::exporter {

enum class FileFormat : std::uint8_t { parquet, csv };

struct FileOptions {
  FileFormat format = FileFormat::parquet;
  std::string path;  // the directory that contains the tables
};

// Reads [sink], except for `type`. Relative paths start at `directory`.
Result<FileOptions> read_file_options(ConfigFile& config, const std::string& directory, FileFormat format);
std::string describe(const FileOptions& options);
// A writer locks the directory until the sink is destroyed. A second writer fails with in_use.
Result<std::unique_ptr<Sink>> open_file_sink(const FileOptions& options, SinkAccess access);

}  // namespace hanse::exporter
