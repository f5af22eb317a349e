// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/streams/file_sink.hpp"

#include <cstring>
#include <filesystem>
#include <fstream>

#include "apps/export/streams/manifest.hpp"
#include "apps/export/streams/row_text.hpp"
#include "apps/export/streams/table_file.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "os/files.hpp"

namespace hanse::exporter {
namespace {

// No table can have this name, and Spark and pyarrow skip it.
constexpr const char* kManifestDirectory = "/.hanse";

std::string_view extension_of(FileFormat format) { return format == FileFormat::parquet ? "parquet" : "csv"; }

// The manifest's section whose keys are the stems of a table's committed files. Its values are their row counts.
std::string files_section(const std::string& table) { return "files/" + table; }

// A file is staged as FIRST-LAST-REVISION.TABLE.staged, and published as TABLE/FIRST-LAST-REVISION.EXTENSION.
struct DataFile {
  std::string table;
  std::int64_t first_block = 0;
  std::int64_t last_block = 0;
  std::uint64_t revision = 0;

  std::string stem() const { return fmt::format("{:012}-{:012}-{:012}", first_block, last_block, revision); }
};

// Parses a name without its last extension. Only the name of a staged file includes the table.
std::optional<DataFile> parse_data_file(std::string_view name) {
  const auto pop_number = [&](char separator) {
    const std::string_view digits = name.substr(0, name.find(separator));
    name.remove_prefix(std::min(name.size(), digits.size() + 1));
    return parse_int<std::int64_t>(digits);
  };
  const auto first_block = pop_number('-');
  const auto last_block = pop_number('-');
  const auto revision = pop_number('.');
  if (!first_block || !last_block || !revision) return std::nullopt;
  return DataFile{std::string(name), *first_block, *last_block, static_cast<std::uint64_t>(*revision)};
}

// Ignores files with other names. A missing directory is empty.
Result<std::vector<DataFile>> list_data_files(const std::string& directory, std::string_view extension) {
  const std::string suffix = fmt::format(".{}", extension);
  std::vector<DataFile> files;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(directory, error), end; entry != end; entry.increment(error)) {
    if (entry->path().extension() != suffix) continue;
    if (auto file = parse_data_file(entry->path().stem().string())) files.push_back(std::move(*file));
  }
  if (error && error != std::errc::no_such_file_or_directory)
    return fail(Code::io, "cannot list {}: {}", directory, error.message());
  return files;
}

class FileSink final : public Sink {
 public:
  FileSink(const FileOptions& options, Manifest manifest)
      : options_(options), staging_(options.path + kManifestDirectory + "/staging"), manifest_(std::move(manifest)) {}

  // Publishes the staged files that are committed, and removes the others.
  Result<void> recover() {
    TRY(create_synced_directory(staging_));
    const std::uint64_t revision = TRY(manifest_.revision());
    const auto files = TRY(list_data_files(staging_, "staged"));
    for (const DataFile& file : files) {
      if (file.revision <= revision) TRY(publish(file));
      else if (std::remove(staged_path(file).c_str()) != 0) return io_failure("remove", staged_path(file));
    }
    return sync_path(staging_);
  }

  Result<Checkpoint> load() override { return manifest_.checkpoint(); }

  Result<void> create_tables(std::span<const TablePtr> tables) override {
    const std::uint64_t revision = TRY(manifest_.revision());
    const State known = TRY(manifest_.definitions());
    for (const TablePtr& table : tables) {
      const std::string directory = directory_of(table->name);
      const std::uint64_t revision_max = known.contains(table->name) ? revision : 0;
      const auto files = TRY(list_data_files(directory, extension_of(options_.format)));
      for (const DataFile& file : files) {
        if (file.revision <= revision_max) continue;
        return fail(Code::bad_config,
                    "{} has files newer than revision {} that are not in the manifest, so the export would duplicate "
                    "them; remove them or choose another path",
                    directory, revision_max);
      }
      TRY(create_synced_directory(directory));
      if (files.empty() && options_.format == FileFormat::parquet) TRY(write_schema_file(table));
    }
    return manifest_.define_tables(tables);
  }

  Result<void> commit(const Batch& batch, std::uint64_t revision) override {
    const std::uint64_t stored = TRY(manifest_.revision());
    TRY(check_sink_revision(stored, revision));
    std::vector<DataFile> files;
    Manifest::Changes changes;
    for (const Rows& rows : batch.tables) {
      if (rows.size() == 0) continue;
      files.push_back(file_for(rows, revision + 1));
      changes[files_section(rows.table().name)][files.back().stem()] = std::to_string(rows.size());
      const std::string path = staged_path(files.back());
      if (rows.table().kind == TableKind::mirror) TRY(write_file(path, to_change_log(rows, revision + 1)));
      else TRY(write_file(path, rows));
      TRY(sync_path(path));
    }
    TRY(sync_path(staging_));
    TRY(manifest_.commit(batch.state_changes, revision, std::move(changes)));
    for (const DataFile& file : files) TRY(publish(file));
    return {};
  }

  Result<void> scan(const TablePtr& table, std::int64_t first_block, std::int64_t last_block,
                    const RowVisitor& visit) override {
    TRY(check_scannable(*table));
    bool is_open = false;
    const RowVisitor visit_range = [&](const Rows& rows) {
      is_open = true;
      Rows selected(table);
      for (std::size_t row = 0; row < rows.size(); ++row) {
        const std::int64_t block = rows.integer(row, table->block_column);
        if (block >= first_block && block <= last_block) selected.add_row(rows, row);
      }
      return selected.size() == 0 ? Result<void>() : visit(selected);
    };
    const auto files = TRY(committed_files(table->name));
    for (const auto& [stem, file] : files) {
      if (file.last_block < first_block || file.first_block > last_block) continue;
      // A writer may rename the file at any moment, so the old name comes first.
      is_open = false;
      auto result = read_file(staged_path(file), table, visit_range);
      if (!result && !is_open) result = read_file(published_path(file), table, visit_range);
      if (!result && !is_open) TRY(check_not_removed(file));
      TRY(result);
    }
    return {};
  }

 private:
  static std::unexpected<Error> io_failure(std::string_view action, const std::string& path) {
    return fail(Code::io, "cannot {} {}: {}", action, path, std::strerror(errno));
  }

  static DataFile file_for(const Rows& rows, std::uint64_t revision) {
    const std::size_t column = rows.table().block_column;
    DataFile file{rows.table().name, rows.integer(0, column), rows.integer(0, column), revision};
    for (std::size_t row = 1; row < rows.size(); ++row) {
      file.first_block = std::min(file.first_block, rows.integer(row, column));
      file.last_block = std::max(file.last_block, rows.integer(row, column));
    }
    return file;
  }

  std::string directory_of(const std::string& table) const { return options_.path + "/" + table; }
  std::string staged_path(const DataFile& file) const {
    return fmt::format("{}/{}.{}.staged", staging_, file.stem(), file.table);
  }
  std::string published_path(const DataFile& file) const {
    return fmt::format("{}/{}.{}", directory_of(file.table), file.stem(), extension_of(options_.format));
  }

  // The user may have moved the table's directory away after loading its files.
  Result<void> publish(const DataFile& file) const {
    TRY(create_synced_directory(directory_of(file.table)));
    const std::string path = published_path(file);
    if (std::rename(staged_path(file).c_str(), path.c_str()) != 0) return io_failure("publish", path);
    return sync_path(directory_of(file.table));
  }

  Result<void> check_not_removed(const DataFile& file) const {
    for (const std::string& path : {staged_path(file), published_path(file)})
      if (std::error_code error; std::filesystem::exists(path, error) || error) return {};
    return fail(Code::io, "cannot read blocks {} to {} of the export: {} was moved or deleted; restore the file",
                file.first_block, file.last_block, printable(published_path(file)));
  }

  // Lists the staging directory first, so that a concurrent rename cannot hide a file. Includes missing files.
  Result<std::map<std::string, DataFile>> committed_files(const std::string& table) {
    const std::uint64_t revision = TRY(manifest_.revision());
    auto files = TRY(list_data_files(staging_, "staged"));
    auto published = TRY(list_data_files(directory_of(table), extension_of(options_.format)));
    const State recorded = TRY(manifest_.read(files_section(table)));
    for (const auto& entry : recorded)
      if (auto file = parse_data_file(entry.first)) published.push_back(std::move(*file));
    for (DataFile& file : published) {
      file.table = table;
      files.push_back(std::move(file));
    }
    std::map<std::string, DataFile> committed;
    for (const DataFile& file : files)
      if (file.table == table && file.revision <= revision) committed.emplace(file.stem(), file);
    return committed;
  }

  // Query engines fail on a directory without files. The name is not that of a data file, so scans ignore it.
  Result<void> write_schema_file(const TablePtr& table) const {
    const std::string staged = staging_ + "/schema";
    const std::string path = directory_of(table->name) + "/schema.parquet";
    if (std::error_code ignored; std::filesystem::exists(path, ignored)) return {};
    TRY(write_file(staged, table->kind == TableKind::mirror ? to_change_log(Rows(table), 0) : Rows(table)));
    TRY(sync_path(staged));
    if (std::rename(staged.c_str(), path.c_str()) != 0) return io_failure("publish", path);
    return {};
  }

  Result<void> write_file(const std::string& path, const Rows& rows) const {
    if (options_.format == FileFormat::parquet) return write_parquet_table(path, rows);
    std::ofstream out(path, std::ios::binary);
    write_csv_table(out, rows);
    out.close();
    if (!out) return io_failure("write", path);
    return {};
  }

  Result<void> read_file(const std::string& path, const TablePtr& table, const RowVisitor& visit) const {
    if (options_.format == FileFormat::parquet) return read_parquet_table(path, table, visit);
    std::ifstream in(path, std::ios::binary);
    if (!in) return io_failure("open", path);
    return read_csv_table(in, path, table, visit);
  }

  FileOptions options_;
  std::string staging_;
  Manifest manifest_;
};

}  // namespace

Result<FileOptions> read_file_options(ConfigFile& config, const std::string& directory, FileFormat format) {
  const std::string path = config.text_or("sink", "path", "export");
  if (path.empty() || path.contains("://"))
    return std::unexpected(config.error_at("sink", "path", "must name a directory in the file system"));
  return FileOptions{format, std::filesystem::path(directory) / path};
}

std::string describe(const FileOptions& options) {
  const std::string_view format = options.format == FileFormat::parquet ? "Parquet" : "CSV";
  return fmt::format("{} files in {}", format, printable(options.path));
}

Result<std::unique_ptr<Sink>> open_file_sink(const FileOptions& options, SinkAccess access) {
  auto manifest = TRY(Manifest::open(options.path + kManifestDirectory, extension_of(options.format), access));
  auto sink = std::make_unique<FileSink>(options, std::move(manifest));
  if (access == SinkAccess::write) TRY(sink->recover());
  return sink;
}

}  // namespace hanse::exporter
