// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The ends of epochs on disk, one record after the other (Epochs::record_of). They are checked again when they are
// read, so the file is believed no more than a node is, and it is never synced: what a crash loses is fetched again.
#pragma once

#include "base/log.hpp"
#include "management/light/epochs.hpp"

namespace hanse::light {

class EpochFile {
 public:
  // Makes `epochs` follow what the file holds, and cuts off the rest. Errors: io, in_use, too_large.
  static Result<std::unique_ptr<EpochFile>> open(const std::string& path, Epochs& epochs, const Log& log);
  ~EpochFile();
  EpochFile(const EpochFile&) = delete;
  EpochFile& operator=(const EpochFile&) = delete;

  Result<void> append(const proof::EpochEnd& end);  // errors: io

 private:
  EpochFile(std::string path, int descriptor) : path_(std::move(path)), descriptor_(descriptor) {}
  std::unexpected<Error> failure() const;  // by errno

  std::string path_;
  int descriptor_;
};

}  // namespace hanse::light
