// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The result of anything that checks, verifies, backs up or reports health. A verdict has passed only if nothing was
// wrong and nothing was left out, so a check that lacks its facts cannot be mistaken for a success. The exit status,
// the JSON and the console's colour all derive from it.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace hanse {

class Verdict {
 public:
  // Records that a fact was checked and is wrong. The caller's report says which.
  void fail() { has_failed_ = true; }
  // Records what could not be checked, and why: "group trade: its database is missing".
  void omit(std::string what) {
    if (std::ranges::count(unchecked_, what) == 0) unchecked_.push_back(std::move(what));
  }
  void add(const Verdict& part) {
    has_failed_ |= part.has_failed_;
    for (const std::string& what : part.unchecked_) omit(what);
  }

  bool has_passed() const { return !has_failed_ && unchecked_.empty(); }
  bool has_failed() const { return has_failed_; }
  const std::vector<std::string>& unchecked() const { return unchecked_; }
  std::string_view name() const {
    if (has_failed_) return "failed";
    return has_passed() ? "passed" : "incomplete";
  }

 private:
  bool has_failed_ = false;
  std::vector<std::string> unchecked_;
};

}  // namespace hanse
