// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/archive.hpp"

#define ZLIB_CONST
#include <zlib.h>

#include <array>
#include <charconv>
#include <numeric>

#include "base/bytes.hpp"
#include "base/check.hpp"
#include "base/text_encoding.hpp"

namespace hanse::fabric {
namespace {

// POSIX ustar, with the long names of pax and GNU.
constexpr std::size_t kBlock = 512, kSizeAt = 124, kChecksumAt = 148, kTypeAt = 156, kMagicAt = 257, kPrefixAt = 345;
constexpr std::size_t kNameBytesMax = 4096;  // PATH_MAX
constexpr int kGzipWindow = 16 + MAX_WBITS;

// Answers the unpacked size. Without `out` nothing is kept.
Result<std::size_t> gunzip(std::string_view packed, std::string* out) {
  z_stream stream{.next_in = as_bytes(packed).data(), .avail_in = static_cast<uInt>(packed.size())};
  CHECK(inflateInit2(&stream, kGzipWindow) == Z_OK);
  int status = Z_OK;
  for (std::array<std::uint8_t, 16384> part; status == Z_OK && stream.total_out <= kUnpackedBytesMax;) {
    stream.next_out = part.data(), stream.avail_out = part.size();
    status = inflate(&stream, Z_NO_FLUSH);
    if (out) *out += as_text(BytesView(part).first(part.size() - stream.avail_out));
  }
  const std::size_t size = stream.total_out;
  inflateEnd(&stream);
  if (size > kUnpackedBytesMax) return fail(Code::too_large, "it unpacks to more than 512 MiB");
  if (status != Z_STREAM_END)
    return fail(Code::bad_encoding, "error reading as gzip stream: it is no .tar.gz, or is cut off");
  return size;
}

std::string text_at(std::string_view bytes, std::size_t at, std::size_t size) {
  const std::string_view field = bytes.substr(at, size);
  return std::string(field.substr(0, field.find('\0')));
}

std::string path_in_pax(std::string_view records) {
  const std::size_t at = records.find(" path=");
  return at == records.npos ? "" : std::string(records.substr(at + 6, records.find('\n', at) - at - 6));
}

std::size_t padded(std::size_t size) { return (size + kBlock - 1) / kBlock * kBlock; }

}  // namespace

Result<Files> unpack(std::string_view archive) {
  const auto tar_size = gunzip(archive, nullptr);
  if (!tar_size) return pass(tar_size);
  std::string tar;
  tar.reserve(*tar_size);
  if (const auto kept = gunzip(archive, &tar); !kept) return pass(kept);
  Files files;
  std::string long_name;
  for (std::string_view rest = tar; rest.size() >= kBlock && rest.front() != 0;) {
    const std::string octal(trimmed(text_at(rest, kSizeAt, 12)));
    std::size_t size = 0;
    if (std::from_chars(octal.data(), octal.data() + octal.size(), size, 8).ec != std::errc() ||
        size > rest.size() - kBlock)
      return fail(Code::bad_encoding, "error inspecting next tar header: it is no .tar.gz, or is cut off");
    const char type = rest[kTypeAt];
    const std::string_view content = rest.substr(kBlock, size);
    const std::string prefix = text_at(rest, kMagicAt, 6) == "ustar" ? text_at(rest, kPrefixAt, 155) : "";
    std::string name = !long_name.empty() ? long_name : (prefix.empty() ? "" : prefix + "/") + text_at(rest, 0, 100);
    rest.remove_prefix(std::min(rest.size(), kBlock + padded(size)));
    long_name = type == 'L' ? text_at(content, 0, size) : type == 'x' ? path_in_pax(content) : "";
    if (long_name.size() > kNameBytesMax)
      return fail(Code::bad_request, "the name of a file has more than {} bytes", kNameBytesMax);
    if ((type != '0' && type != 0) || name.ends_with('/')) continue;  // old archives mark a folder by its name alone
    while (name.starts_with("./")) name.erase(0, 2);
    if (name.empty() || name.starts_with('/') || name.contains('\0') || ("/" + name + "/").contains("/../"))
      return fail(Code::bad_request, "the file '{:.200}' would lie outside the package", printable(name));
    files[name] = content;
  }
  return files;
}

std::string pack(const Files& files) {
  std::string tar;
  for (const auto& [name, content] : files) {
    CHECK(name.size() < 100);
    std::string header(kBlock, 0);
    const auto set = [&](std::size_t at, const std::string& text) { header.replace(at, text.size(), text); };
    set(0, name), set(100, "0000644"), set(kSizeAt, fmt::format("{:011o}", content.size()));
    set(kChecksumAt, std::string(8, ' ')), set(kTypeAt, "0"), set(kMagicAt, "ustar"), set(kMagicAt + 6, "00");
    const BytesView bytes = as_bytes(header);
    set(kChecksumAt, fmt::format("{:06o}", std::accumulate(bytes.begin(), bytes.end(), 0u)) + '\0');
    tar.append(header).append(content).resize(padded(tar.size()));
  }
  tar.resize(tar.size() + 2 * kBlock);
  z_stream stream{.next_in = as_bytes(tar).data(), .avail_in = static_cast<uInt>(tar.size())};
  CHECK(deflateInit2(&stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, kGzipWindow, 8, Z_DEFAULT_STRATEGY) == Z_OK);
  Bytes out(deflateBound(&stream, tar.size()));
  stream.next_out = out.data(), stream.avail_out = static_cast<uInt>(out.size());
  CHECK(deflate(&stream, Z_FINISH) == Z_STREAM_END);
  deflateEnd(&stream);
  return std::string(as_text(BytesView(out).first(stream.total_out)));
}

}  // namespace hanse::fabric
