// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The methods that the deployment page calls. Each takes a JSON object, calls the library and returns JSON. The file is
// read again for every call. The API is private to the page; scripts use `hanse deploy ... -o json`.
#pragma once

#include "apps/deploy/page/apply_job.hpp"

namespace hanse::deploy::page {

class PageApi {
 public:
  PageApi(std::string file, ReportProgress report) : file_(std::move(file)), job_(std::move(report)) {}

  // Returns true if the method waits for hosts, which can take minutes.
  static bool contacts_hosts(std::string_view method);

  // It blocks, and is thread-safe. Errors: unknown_method, bad_request, in_use (the file has changed, or a run is in
  // progress), and those of the library.
  Result<std::string> call(std::string_view method, std::string_view body);

  bool is_applying() const { return job_.is_running(); }

 private:
  const std::string file_;
  std::mutex save_mutex_;
  ApplyJob job_;
};

}  // namespace hanse::deploy::page
