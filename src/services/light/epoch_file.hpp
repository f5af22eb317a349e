// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Caches epoch ends on disk as consecutive records (Epochs::record_of). The file is untrusted: records are verified
// again on loading. It is never synced, because records lost in a crash can be fetched again.
#pragma once

#include "base/log.hpp"
#include "os/file_descriptor.hpp"
#include "services/light/epochs.hpp"

namespace hanse::light {

class EpochFile {
 public:
  // Replays the valid records into `epochs` and truncates the file after them. Errors: io, in_use, too_large.
  static Result<std::unique_ptr<EpochFile>> open(const std::string& path, Epochs& epochs, const Log& log);

  Result<void> append(const proof::EpochEnd& end);  // errors: io

 private:
  EpochFile(std::string path, FileDescriptor file) : path_(std::move(path)), file_(std::move(file)) {}
  std::unexpected<Error> failure() const;  // by errno

  std::string path_;
  FileDescriptor file_;
};

}  // namespace hanse::light
