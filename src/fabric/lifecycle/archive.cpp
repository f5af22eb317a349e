// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/archive.hpp"

#define ZLIB_CONST
#include <archive.h>
#include <archive_entry.h>
#include <zlib.h>

#include <array>
#include <memory>
#include <numeric>

#include "base/bytes.hpp"
#include "base/check.hpp"
#include "base/text_encoding.hpp"

namespace hanse::fabric {
namespace {

// The layout of a POSIX ustar header.
constexpr std::size_t kBlock = 512, kSizeAt = 124, kChecksumAt = 148, kTypeAt = 156, kMagicAt = 257;
constexpr std::size_t kNameBytesMax = 4096;  // PATH_MAX
constexpr int kGzipWindow = 16 + MAX_WBITS;

// Returns the unpacked size. If `out` is null, only counts the bytes.
Result<std::size_t> gunzip(std::string_view packed, std::string* out) {
  z_stream stream{.next_in = as_bytes(packed).data(), .avail_in = static_cast<uInt>(packed.size())};
  CHECK(inflateInit2(&stream, kGzipWindow) == Z_OK);
  int status = Z_OK;
  for (std::array<std::uint8_t, 16384> part; status == Z_OK && stream.total_out <= kUnpackedBytesMax;) {
    stream.next_out = part.data();
    stream.avail_out = part.size();
    status = inflate(&stream, Z_NO_FLUSH);
    if (out) *out += as_text(BytesView(part).first(part.size() - stream.avail_out));
  }
  const std::size_t size = stream.total_out;
  inflateEnd(&stream);
  if (size > kUnpackedBytesMax) return fail(Code::too_large, "the unpacked archive exceeds 512 MiB");
  if (status != Z_STREAM_END)
    return fail(Code::bad_encoding, "error reading as gzip stream: truncated or not a .tar.gz file");
  return size;
}

Result<std::string> relative_name(std::string_view name) {
  if (name.size() > kNameBytesMax) return fail(Code::bad_request, "a file name exceeds {} bytes", kNameBytesMax);
  while (name.starts_with("./")) name.remove_prefix(2);
  if (name.empty() || name.starts_with('/') || fmt::format("/{}/", name).contains("/../"))
    return fail(Code::bad_request, "path '{:.200}' points outside the package", printable(name));
  return std::string(name);
}

Result<void> record_other_entry(archive_entry* entry, ArchiveLayout& layout) {
  const std::string name = archive_entry_pathname(entry);
  if (archive_entry_filetype(entry) != AE_IFDIR) layout.skipped = name;
  else if (name != "./") layout.directories.push_back(TRY(relative_name(name)));
  return {};
}

Result<Files> read_tar(std::string_view tar, ArchiveLayout* layout) {
  auto damaged = fail(Code::bad_encoding, "error inspecting next tar header: truncated or not a .tar.gz file");
  Files files;
  if (tar.size() < kBlock) return files;
  const std::unique_ptr<::archive, int (*)(::archive*)> reader(archive_read_new(), archive_read_free);
  CHECK(reader && archive_read_support_format_tar(reader.get()) == ARCHIVE_OK);
  if (archive_read_open_memory(reader.get(), tar.data(), tar.size()) != ARCHIVE_OK) return damaged;
  std::size_t bytes_left = tar.size();  // A header must not allocate more than the archive contains.
  while (true) {
    archive_entry* entry = nullptr;
    const int status = archive_read_next_header(reader.get(), &entry);
    if (status == ARCHIVE_EOF) return files;
    // libarchive warns if the locale cannot represent a name, and keeps the name's bytes.
    if ((status != ARCHIVE_OK && status != ARCHIVE_WARN) || !archive_entry_pathname(entry)) return damaged;
    if (archive_entry_filetype(entry) != AE_IFREG || archive_entry_hardlink(entry) ||
        archive_entry_sparse_count(entry) > 0) {
      if (layout) TRY(record_other_entry(entry, *layout));
      continue;
    }
    const std::string name = TRY(relative_name(archive_entry_pathname(entry)));
    const auto size = static_cast<std::size_t>(archive_entry_size(entry));
    if (size > bytes_left) return damaged;
    bytes_left -= size;
    if (layout) layout->modes[name] = archive_entry_perm(entry) & 0777u;
    std::string& content = files[name];
    content.resize(size);
    if (archive_read_data(reader.get(), content.data(), size) != archive_entry_size(entry)) return damaged;
  }
}

std::size_t padded(std::size_t size) { return (size + kBlock - 1) / kBlock * kBlock; }

}  // namespace

Result<Files> unpack(std::string_view archive, ArchiveLayout* layout) {
  const std::size_t tar_size = TRY(gunzip(archive, nullptr));
  std::string tar;
  tar.reserve(tar_size);
  TRY(gunzip(archive, &tar));
  return read_tar(tar, layout);
}

// A package id is the hash of these bytes, so they must never change. libarchive would fill the headers differently.
std::string pack(const Files& files) {
  std::string tar;
  for (const auto& [name, content] : files) {
    CHECK(name.size() < 100);
    std::string header(kBlock, 0);
    const auto set = [&](std::size_t at, const std::string& text) { header.replace(at, text.size(), text); };
    set(0, name);
    set(100, "0000644");
    set(kSizeAt, fmt::format("{:011o}", content.size()));
    set(kChecksumAt, std::string(8, ' '));
    set(kTypeAt, "0");
    set(kMagicAt, "ustar");
    set(kMagicAt + 6, "00");
    const BytesView bytes = as_bytes(header);
    set(kChecksumAt, fmt::format("{:06o}", std::accumulate(bytes.begin(), bytes.end(), 0u)) + '\0');
    tar.append(header).append(content).resize(padded(tar.size()));
  }
  tar.resize(tar.size() + 2 * kBlock);
  z_stream stream{.next_in = as_bytes(tar).data(), .avail_in = static_cast<uInt>(tar.size())};
  CHECK(deflateInit2(&stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, kGzipWindow, 8, Z_DEFAULT_STRATEGY) == Z_OK);
  Bytes out(deflateBound(&stream, tar.size()));
  stream.next_out = out.data();
  stream.avail_out = static_cast<uInt>(out.size());
  CHECK(deflate(&stream, Z_FINISH) == Z_STREAM_END);
  deflateEnd(&stream);
  return std::string(as_text(BytesView(out).first(stream.total_out)));
}

}  // namespace hanse::fabric
