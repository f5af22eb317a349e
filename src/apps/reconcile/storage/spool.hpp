// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A sequence of byte strings that moves to an unnamed temporary file when it outgrows its memory. Adding never fails: a
// write error is kept and returned by the next read.
#pragma once

#include <cstdio>
#include <memory>
#include <optional>

#include "base/result.hpp"

namespace hanse::reconcile {

std::string temporary_directory();
// Describes errno. `action` is a verb such as "create".
std::unexpected<Error> temporary_file_error(std::string_view action);

// The item is valid only during the call.
using ItemVisitor = std::function<Result<void>(std::string_view item)>;

class Spool {
 public:
  explicit Spool(std::size_t memory_bytes) : memory_bytes_(memory_bytes) {}

  // The item must not be empty.
  void add(std::string_view item);
  void clear();
  std::uint64_t size_bytes() const { return file_bytes_ + tail_.size(); }
  Result<void> for_each(const ItemVisitor& visit) const;

  // Reads the items between two values of size_bytes(). The spool must not change meanwhile.
  class Cursor {
   public:
    Cursor(const Spool& spool, std::uint64_t begin, std::uint64_t end) : spool_(&spool), offset_(begin), end_(end) {}
    // Returns an empty item at the end. An item is valid until the next call.
    Result<std::string_view> next();

   private:
    Result<std::string_view> read(std::size_t size);

    const Spool* spool_;
    std::uint64_t offset_;
    std::uint64_t end_;
    std::uint64_t buffer_offset_ = 0;
    std::string buffer_;
  };

 private:
  struct CloseFile {
    void operator()(std::FILE* file) const { std::fclose(file); }
  };

  Result<void> write_tail();

  std::size_t memory_bytes_;
  std::unique_ptr<std::FILE, CloseFile> file_;
  std::uint64_t file_bytes_ = 0;
  std::string tail_;
  Result<void> status_;
};

}  // namespace hanse::reconcile
