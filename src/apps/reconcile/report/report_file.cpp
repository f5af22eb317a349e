// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/report/report_file.hpp"

#include <unistd.h>

#include <filesystem>
#include <random>

#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "os/files.hpp"

namespace hanse::reconcile {
namespace {

std::string extension_of(const std::string& path) {
  return in_lower_case(std::filesystem::path(path).extension().string());
}

}  // namespace

std::string check_report_extension(const std::string& path) {
  static constexpr std::string_view kExtensions[] = {".csv", ".xlsx", ".html", ".json", ".jsonl"};
  if (std::ranges::count(kExtensions, extension_of(path)) > 0) return {};
  return fmt::format("the name of a report must end in one of {}", fmt::join(kExtensions, ", "));
}

Result<std::unique_ptr<ReportFile>> ReportFile::create(const std::string& path) {
  if (const std::string reason = check_report_extension(path); !reason.empty())
    return fail(Code::bad_request, "{}", reason);
  auto file = std::make_unique<ReportFile>();
  file->path_ = path;
  const std::string temporary_path = fmt::format("{}.{:08x}.partial", path, std::random_device()());
  file->stream_.open(temporary_path, std::ios::binary | std::ios::noreplace);
  if (!file->stream_) return file->write_error();
  file->temporary_path_ = temporary_path;
  const std::string extension = extension_of(path);
  if (extension == ".xlsx") file->writer_ = TRY(make_xlsx_report(temporary_path));
  else if (extension == ".csv") file->writer_ = make_csv_report(file->stream_);
  else if (extension == ".html") file->writer_ = make_html_report(file->stream_);
  else file->writer_ = make_json_report(file->stream_, extension == ".jsonl");
  return file;
}

ReportFile::~ReportFile() {
  if (!temporary_path_.empty()) ::unlink(temporary_path_.c_str());
}

std::unexpected<Error> ReportFile::write_error() const {
  const char* reason = std::strerror(errno);
  return fail(Code::io, "cannot write the report {}: {}", printable(path_), reason);
}

Result<void> ReportFile::publish(const Summary& summary) {
  TRY(writer_->finish(summary));
  stream_.close();
  if (!stream_) return write_error();
  TRY(sync_path(temporary_path_));
  if (std::rename(temporary_path_.c_str(), path_.c_str()) != 0) return write_error();
  temporary_path_.clear();
  return {};
}

}  // namespace hanse::reconcile
