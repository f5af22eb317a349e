// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One channel's ledger at another peer: either the files of a stopped Fabric peer, or a running peer of either kind.
// A source only reads. Its blocks are unverified, and carry that peer's validation codes and commit hashes.
#pragma once
#include "fabric/transport/blocking_deliver.hpp"
#include "fabric/validator/committer.hpp"

namespace hanse::fabric {

struct SourceBlock {
  Block block;  // Always has its data.
  Committer::PrivateWrites private_writes;
};

class LedgerSource {
 public:
  virtual ~LedgerSource() = default;
  virtual std::uint64_t first_block() const = 0;  // Not 0 if the peer has joined by snapshot.
  virtual std::uint64_t height() const = 0;       // At the time when the source was opened.
  // Returns a block in [first_block(), height()). Reading in ascending order is fastest.
  virtual Result<SourceBlock> read(std::uint64_t number) = 0;
};

using LedgerSourcePtr = std::unique_ptr<LedgerSource>;

enum class SourceContent : std::uint8_t { blocks, blocks_and_private_data };

// Opens the ledger under a Fabric peer's fileSystemPath, and keeps that peer from starting until the source is
// destroyed. Errors: in_use (the peer is running), not_found, io, corrupt.
Result<LedgerSourcePtr> open_file_source(const std::string& directory, const std::string& channel_id,
                                         SourceContent content);
// Returns the paths of the chaincode packages that are installed under a Fabric peer's fileSystemPath.
std::vector<std::string> installed_packages(const std::string& directory);

// Errors, also of read(): unreachable, refused, not_found, bad_encoding.
Result<LedgerSourcePtr> open_peer_source(const BlockingDeliver::Target& peer, Signer signer, SourceContent content);

// Appends the writes in an encoded private KeySet, each with its hashes. Errors: bad_encoding.
Result<void> add_private_writes(const Version& version, const Scope& scope, std::string_view set,
                                Committer::PrivateWrites& out);

}  // namespace hanse::fabric
