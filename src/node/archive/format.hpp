// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The records of an archive file (docs/internals/storage/archives.md). This layer checks order, sizes and checksums,
// which detects accidental damage. check.hpp verifies that the blocks belong to a group.
#pragma once

#include <iosfwd>
#include <variant>

#include "protocol/block.hpp"
#include "protocol/proof/proof.hpp"

namespace hanse::node::archive {

constexpr std::string_view kMagic = "hanse-archive-1\n";
constexpr std::size_t kRecordBytesMax = 1u << 30;  // Limits a record's body and the lists decoded from it.

struct FileHead {
  std::string genesis;  // canonical
  BlockNumber first = 0;
  static void fields(auto& self, auto&& field) { field(1, self.genesis), field(2, self.first); }
};

struct Block {
  proof::SignedHeader signed_header;
  Proposal proposal;
  std::vector<EncodedTransaction> transactions;  // of the payload, in order
  std::vector<Receipt> receipts;                 // One per executed transaction.
  Bytes next_config;                             // tars of GroupConfig; empty unless the block ends an epoch
  // The genesis block and imported blocks have this in place of `signed_header`. Imported transactions name their
  // sender.
  std::optional<BlockHeader> unsigned_header;
  std::optional<BlockHeader> header_0;  // With block 1 of a group that has imported history.
  BlockNumber number() const { return proposal.head.number; }
  static void fields(auto& self, auto&& field) {
    field(1, self.signed_header), field(2, self.proposal), field(3, self.transactions), field(4, self.receipts);
    field(5, self.next_config), field(6, self.unsigned_header), field(7, self.header_0);
  }
};

struct FileEnd {
  BlockNumber last = 0;
  // If `last` is imported: the headers that lead to it from the genesis, newest first and without the block itself.
  std::vector<BlockHeader> path;
  static void fields(auto& self, auto&& field) { field(1, self.last), field(2, self.path); }
};

// The alternatives are in file order. A record's kind is its index in this variant.
using Record = std::variant<FileHead, proof::EpochEnd, Block, FileEnd>;

class RecordEncoder {
 public:
  // Returns the next bytes of the file, starting with kMagic for the first record. Errors: too_large.
  Result<Bytes> encode(const Record& record);

 private:
  std::optional<Hash> checksum_;  // of the last record
};

// Reads one record at a time, and allocates memory for it only if the input has that many bytes.
class RecordReader {
 public:
  // `input` has `size` bytes and must outlive the reader.
  RecordReader(std::istream& input, std::uint64_t size) : input_(input), size_(size) {}

  // Returns the next record: a FileHead, epoch ends, one or more consecutive blocks, then a FileEnd. Do not call it
  // after the FileEnd or an error. Errors: corrupt, io.
  Result<Record> next();

 private:
  Result<Bytes> read(std::size_t count);
  Result<Record> read_record();
  Result<void> check_order(const Record& record);
  std::string position() const;

  std::istream& input_;
  const std::uint64_t size_;
  std::uint64_t offset_ = 0;
  Hash checksum_;
  std::optional<std::size_t> last_kind_;
  BlockNumber first_ = 0, next_number_ = 0;
};

}  // namespace hanse::node::archive
