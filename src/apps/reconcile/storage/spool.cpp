// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/storage/spool.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cstdlib>

#include "apps/reconcile/storage/packing.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kReadAheadBytes = std::size_t{32} << 10;

}  // namespace

std::string temporary_directory() {
  const char* directory = std::getenv("TMPDIR");
  return directory != nullptr && *directory != '\0' ? directory : "/tmp";
}

std::unexpected<Error> temporary_file_error(std::string_view action) {
  const char* reason = std::strerror(errno);
  return fail(Code::io, "cannot {} a temporary file in {}: {}; set TMPDIR to a directory with free space", action,
              temporary_directory(), reason);
}

void Spool::add(std::string_view item) {
  pack(tail_, static_cast<std::uint32_t>(item.size()));
  tail_ += item;
  if (tail_.size() < memory_bytes_) return;
  if (status_) status_ = write_tail();
  file_bytes_ += tail_.size();
  tail_.clear();
}

void Spool::clear() {
  file_.reset();
  file_bytes_ = 0;
  tail_.clear();
}

Result<void> Spool::write_tail() {
  if (!file_) {
    std::string path = temporary_directory() + "/hanse-reconcile-XXXXXX";
    const int descriptor = ::mkostemp(path.data(), O_CLOEXEC);
    if (descriptor < 0) return temporary_file_error("create");
    ::unlink(path.c_str());
    file_.reset(::fdopen(descriptor, "w+"));
    CHECK(file_ != nullptr);
  }
  if (std::fwrite(tail_.data(), tail_.size(), 1, file_.get()) != 1 || std::fflush(file_.get()) != 0)
    return temporary_file_error("write");
  return {};
}

Result<void> Spool::for_each(const ItemVisitor& visit) const {
  Cursor cursor(*this, 0, size_bytes());
  for (;;) {
    const std::string_view item = TRY(cursor.next());
    if (item.empty()) return {};
    TRY(visit(item));
  }
}

Result<std::string_view> Spool::Cursor::next() {
  if (!spool_->status_) return pass(spool_->status_);
  if (offset_ == end_) return {};
  const std::string_view length = TRY(read(sizeof(std::uint32_t)));
  return read(peek<std::uint32_t>(length));
}

// An item is either wholly in the file or wholly in the tail.
Result<std::string_view> Spool::Cursor::read(std::size_t size) {
  const std::uint64_t start = std::exchange(offset_, offset_ + size);
  if (start >= spool_->file_bytes_) return std::string_view(spool_->tail_).substr(start - spool_->file_bytes_, size);
  if (offset_ > buffer_offset_ + buffer_.size()) {
    buffer_offset_ = start;
    buffer_.resize(std::min(std::max(size, kReadAheadBytes), std::min(end_, spool_->file_bytes_) - start));
    const int descriptor = ::fileno(spool_->file_.get());
    if (::pread(descriptor, buffer_.data(), buffer_.size(), static_cast<off_t>(start)) != std::ssize(buffer_))
      return temporary_file_error("read");
  }
  return std::string_view(buffer_).substr(start - buffer_offset_, size);
}

}  // namespace hanse::reconcile
