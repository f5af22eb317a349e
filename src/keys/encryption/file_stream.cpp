// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/encryption/file_stream.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>

#include "os/directories.hpp"
#include "os/files.hpp"

namespace hanse::encryption {
namespace {

std::unexpected<Error> unreadable() { return fail(Code::io, "cannot be read: {}", std::strerror(errno)); }

int open_to_read(const std::string& path) { return ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK); }

ReadAt reader_of_file(int descriptor) {
  return [descriptor](std::uint64_t offset, std::span<std::uint8_t> into) -> Result<std::size_t> {
    std::size_t size = 0;
    while (size < into.size()) {
      const ssize_t got =
          ::pread(descriptor, into.data() + size, into.size() - size, static_cast<off_t>(offset + size));
      if (got == 0) break;
      if (got > 0) size += static_cast<std::size_t>(got);
      else if (errno != EINTR) return unreadable();
    }
    return size;
  };
}

}  // namespace

Result<std::optional<Header>> header_of_file(const std::string& path) {
  std::array<std::uint8_t, kHeaderSize> first{};
  const int descriptor = open_to_read(path);
  const auto got = descriptor < 0 ? unreadable() : reader_of_file(descriptor)(0, first);
  if (descriptor >= 0) ::close(descriptor);
  if (got && !as_text(first).starts_with(kEncryptedMagic)) return std::nullopt;
  const auto header = got ? decode_header(std::span(first).first(*got)) : pass(got);
  if (!header) return std::unexpected(about_file(path, header.error()));
  return *header;
}

Result<void> encrypt_in_place(const std::string& path, const Key& key) {
  const std::string partial = path + ".encrypting";
  std::ifstream input(path, std::ios::binary);
  std::ofstream output(partial, std::ios::binary);
  Encryptor encryptor(key, Layout::chunks);
  for (std::string buffer(1U << 20, 0); input && output;) {
    input.read(buffer.data(), std::ssize(buffer));
    Bytes stored;
    encryptor.add(as_bytes(std::string_view(buffer.data(), static_cast<std::size_t>(input.gcount()))), stored);
    if (input.eof()) encryptor.finish(stored);
    output << as_text(stored);
  }
  output.close();
  if (!input.eof() || !output) {
    const int reason = errno;
    ::unlink(partial.c_str());
    return fail(Code::io, "cannot encrypt {}: {}", path, std::generic_category().message(reason));
  }
  TRY(sync_path(partial));
  return publish_path(partial, path);
}

Result<std::unique_ptr<DecryptedFile>> DecryptedFile::open(const std::string& path) {
  std::unique_ptr<DecryptedFile> file(new DecryptedFile);
  file->path_ = path;
  file->descriptor_ = open_to_read(path);
  struct stat found{};
  if (file->descriptor_ < 0 || ::fstat(file->descriptor_, &found) != 0)
    return std::unexpected(about_file(path, unreadable().error()));
  const auto keys = TRY(keys_for(path));
  auto decryptor = Decryptor::open(reader_of_file(file->descriptor_), keys.ring);
  if (!decryptor) return std::unexpected(keys.explain(path, decryptor.error()));
  file->size_ = content_size(static_cast<std::uint64_t>(found.st_size));
  file->decryptor_.emplace(std::move(*decryptor));
  return file;
}

DecryptedFile::~DecryptedFile() {
  if (descriptor_ >= 0) ::close(descriptor_);
}

DecryptedFile::int_type DecryptedFile::underflow() {
  const auto piece = decryptor_->next();
  if (!piece) error_ = about_file(path_, piece.error());
  if (!piece || piece->empty()) return traits_type::eof();
  char* const begin = const_cast<char*>(as_text(*piece).data());  // a stream that is only read writes nothing
  setg(begin, begin, begin + piece->size());
  return traits_type::to_int_type(*begin);
}

Result<Bytes> DecryptedFile::read_all() {
  Bytes all;
  while (underflow() != traits_type::eof()) all.insert(all.end(), gptr(), egptr());
  if (error_) return std::unexpected(*error_);
  return all;
}

}  // namespace hanse::encryption
