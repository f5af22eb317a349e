// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/snapshot/record_files.hpp"

#include <system_error>

#include "base/check.hpp"
#include "codec/protobuf.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

constexpr char kFileFormat = 1;
constexpr std::uint64_t kStringBytesMax = 128U << 20;  // More than a transaction can write.
constexpr std::uint64_t kReadBytes = 64U << 10;

}  // namespace

StreamingSha256::StreamingSha256() : context_(EVP_MD_CTX_new()) {
  CHECK(context_ && EVP_DigestInit_ex(context_.get(), EVP_sha256(), nullptr) == 1);
}

void StreamingSha256::add(std::string_view bytes) {
  CHECK(EVP_DigestUpdate(context_.get(), bytes.data(), bytes.size()) == 1);
}

std::string StreamingSha256::finish() {
  Bytes digest(Hash::kSize);
  CHECK(EVP_DigestFinal_ex(context_.get(), digest.data(), nullptr) == 1);
  return std::string(as_text(digest));
}

RecordWriter::RecordWriter(std::string path, const encryption::Key* key)
    : path_(std::move(path)), file_(path_, std::ios::binary) {
  if (key != nullptr) encryptor_.emplace(*key, encryption::Layout::chunks);
  append({&kFileFormat, 1});
}

void RecordWriter::append(std::string_view bytes) {
  hash_.add(bytes);
  Bytes encrypted;
  if (encryptor_) encryptor_->add(as_bytes(bytes), encrypted);
  store(encryptor_ ? as_text(encrypted) : bytes);
}

void RecordWriter::store(std::string_view bytes) {
  if (!(file_ << bytes) && error_ == 0) error_ = errno != 0 ? errno : EIO;
}

void RecordWriter::write_number(std::uint64_t number) {
  std::string bytes;
  protobuf::append_varint(bytes, number);
  append(bytes);
}

void RecordWriter::write_string(std::string_view bytes) {
  write_number(bytes.size());
  append(bytes);
}

Result<std::string> RecordWriter::finish() {
  Bytes end;
  if (encryptor_) encryptor_->finish(end);
  store(as_text(end));
  file_.close();
  if (!file_)
    return fail(Code::io, "cannot write {}: {}", path_, std::generic_category().message(error_ != 0 ? error_ : errno));
  TRY(sync_path(path_));
  return hash_.finish();
}

RecordReader::RecordReader(std::string name, std::unique_ptr<std::istream> input)
    : name_(std::move(name)), input_(std::move(input)) {
  if (input_ && input_->get() != kFileFormat) problem_ = "has an unknown format";
}

std::uint64_t RecordReader::read_number() {
  if (!input_ || problem_) return 0;
  std::uint64_t number = 0;
  for (unsigned shift = 0; shift < 64; shift += 7) {
    const int byte = input_->get();
    if (byte == std::istream::traits_type::eof()) break;
    number |= static_cast<std::uint64_t>(byte & 0x7f) << shift;
    if ((byte & 0x80) == 0) return number;
  }
  problem_ = "is truncated or malformed";
  return 0;
}

// The string grows in steps, so that a false length cannot claim more memory than the file has bytes.
std::string RecordReader::read_string() {
  const std::uint64_t size = read_number();
  if (!input_) problem_ = "is missing";
  if (size > kStringBytesMax) problem_ = "has a record of more than 128 MiB";
  std::string bytes;
  while (!problem_ && bytes.size() < size) {
    const std::size_t start = bytes.size();
    bytes.resize(std::min(size, start + kReadBytes));
    if (!input_->read(bytes.data() + start, static_cast<std::streamsize>(bytes.size() - start)))
      problem_ = "is truncated or malformed";
  }
  if (problem_) bytes.clear();
  return bytes;
}

Result<void> RecordReader::finish() {
  if (input_ && !problem_ && input_->peek() != std::istream::traits_type::eof())
    problem_ = "has more records than the snapshot declares";
  if (problem_) return fail(Code::corrupt, "{} {}", name_, problem_);
  return {};
}

}  // namespace hanse::fabric
