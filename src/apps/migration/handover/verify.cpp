// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/handover/verify.hpp"

#include <fmt/ranges.h>

#include <fstream>

#include "apps/migration/handover/findings.hpp"
#include "apps/migration/handover/manifest.hpp"
#include "apps/migration/handover/signatures.hpp"
#include "apps/migration/replay/old_block.hpp"
#include "base/hex.hpp"
#include "base/temporary_folder.hpp"
#include "client/requests/proof_client.hpp"
#include "node/archive/files.hpp"
#include "node/config/paths.hpp"
#include "node/proof/describe_proof.hpp"
#include "os/files.hpp"

namespace hanse::handover {
namespace {

std::string address_list(const std::vector<Address>& addresses) {
  std::vector<std::string> texts;
  texts.reserve(addresses.size());
  for (const Address& address : addresses) texts.push_back(to_hex0x(address));
  return fmt::format("{}", fmt::join(texts, ", "));
}

// No block hash covers the configuration, so the auditor must see what it says about who may seal.
void add_configured_validators(const replay::ChainConfig& chain, const replay::MigrationStatus& status,
                               std::vector<std::string>& assumptions) {
  for (const auto& [number, validators] : chain.validator_sets)
    if (std::cmp_less_equal(number, status.last_block))
      assumptions.push_back(fmt::format("it sets the validators of block {} to {}", number, address_list(validators)));
  std::set<Address> contracts;
  replay::Rules rules;
  for (const replay::RuleChange& change : chain.changes) {
    change.apply(rules);
    if (rules.uses_validator_contract && contracts.insert(rules.validator_contract).second)
      assumptions.push_back(
          fmt::format("it lets the contract {} choose validators", to_hex0x(rules.validator_contract)));
  }
}

// A replay resumes only for the same two files, because it does not read the blocks again that it has verified.
Result<std::string> replay_directory_in(const VerifyOptions& options, const Hash& genesis_digest) {
  Hasher hasher(Suite::standard);
  hasher.update(genesis_digest);
  std::ifstream blocks(options.blocks_file, std::ios::binary);
  for (std::string buffer(1u << 20, '\0'); blocks;) {
    blocks.read(buffer.data(), std::ssize(buffer));
    hasher.update(as_bytes(buffer).first(static_cast<std::size_t>(blocks.gcount())));
  }
  if (!blocks.eof() || blocks.bad()) return fail(Code::io, "cannot read {}", options.blocks_file);
  return fmt::format("{}/replay-{}", options.work_directory, to_hex(hasher.finish()));
}

Result<void> check_is_new_block(const Genesis& genesis, BlockNumber number, const std::string& source) {
  if (number > genesis.number()) return {};
  return fail(Code::refused, "{} ends at block {}, but only a block after {} shows that the new group decided it",
              source, number, genesis.number());
}

// The members of the genesis certify each later block. Only blocks from the first one on also form a hash chain to it.
std::string describe_descent(BlockNumber number, bool is_hash_chain) {
  return fmt::format("new block {} is certified by the members that follow from that genesis{}", number,
                     is_hash_chain ? ", and its parent hashes lead to it" : "");
}

Result<std::string> verify_proof_descent(const Genesis& genesis, const Hash& genesis_hash, const std::string& file) {
  const auto verified =
      client::check_proof_file({.file = file, .fingerprint = proof::fingerprint_of(genesis.to_text())});
  if (!verified) return fail(verified.error(), "{}: {}", file, verified.error().text);
  const BlockHeader& header = verified->proven.block.header;
  TRY(check_is_new_block(genesis, header.number, file));
  const bool is_first = header.number == genesis.number() + 1;
  if (is_first && header.parent_hash != genesis_hash)
    return fail(Code::wrong_genesis, "{}: the parent of block {} is not the manifest's genesis", file, header.number);
  return describe_descent(header.number, is_first);
}

Result<std::string> verify_archive_descent(const Genesis& genesis, const Hash& genesis_hash,
                                           const VerifyOptions& options) {
  const auto summary =
      TRY(node::archive::check_archive(node::archive::Origin(genesis), options.archive, options.on_progress));
  TRY(check_is_new_block(genesis, summary.last, options.archive));
  if (summary.first == genesis.number() + 1 && summary.parent_hash != genesis_hash)
    return fail(Code::wrong_genesis, "{} does not start at the manifest's genesis", options.archive);
  return describe_descent(summary.last, summary.first <= genesis.number() + 1);
}

// Later blocks are not replayed, so this shows what the file claims, and not that the old validators sealed it.
Result<void> check_no_later_transactions(const std::string& file, const replay::ChainConfig& chain, BlockNumber last) {
  const auto source = TRY(replay::open_block_file(file));
  for (BlockNumber next = last + 1;;) {
    const auto encoded = TRY(source->read(next, std::numeric_limits<BlockNumber>::max()));
    if (encoded.empty()) return {};
    for (const auto& block : replay::decode_blocks(chain, encoded)) {
      if (!block) return fail(block.error(), "{}: block {}: {}", file, next, block.error().text);
      if (const std::size_t count = block->stored.transactions.size(); count > 0)
        return fail(Code::refused, "old block {} follows the last block, so its {} transaction(s) did not move",
                    block->header.number, count);
      ++next;
    }
  }
}

Result<void> verify_path(const VerifyOptions& options, replay::Migration& migration, Verification& verification) {
  std::vector<std::string>& facts = verification.facts;
  const auto manifest = TRY(load_manifest(options.manifest_file));
  const auto signatures = TRY(load_signatures(options.signature_files));
  const Genesis& genesis = manifest.genesis;
  const auto source = TRY(replay::open_block_file(options.blocks_file));
  const auto replayed =
      migration.import(*source, {.last_block = genesis.imported->last_block, .on_progress = options.on_progress});
  if (!replayed)
    return fail(replayed.error(), "cannot replay the old chain up to the manifest's last block: {}",
                replayed.error().text);
  const auto status = TRY(migration.status());
  facts.push_back(fmt::format("old blocks 0 to {} follow from the genesis {}, and replay to the state root {}",
                              status.last_block, to_hex0x(status.genesis_hash), to_hex0x(status.header.state_root)));
  const std::uint64_t unsealed = status.totals.unsealed_blocks;
  facts.push_back(fmt::format("their {} seals are valid{}", name_of(status.rules.consensus),
                              unsealed > 0 ? fmt::format("; {} block(s) have no seal to check", unsealed) : ""));

  add_configured_validators(migration.config(), status, verification.assumptions);
  if (replaces_validators_next(migration.config(), status))
    return fail(Code::refused, "the genesis file replaces the validators right after the manifest's last block");
  TRY(check_no_later_transactions(options.blocks_file, migration.config(), status.last_block));
  TRY(check_manifest(migration, manifest));
  const auto signers = TRY(check_quorum(manifest.hash(), signatures, status.validators, status.quorum));
  facts.push_back(fmt::format("the manifest {} matches them, and {} of {} validator(s) signed it (quorum {}): {}",
                              to_hex0x(manifest.hash()), signers.size(), status.validators.size(), status.quorum,
                              address_list(signers)));

  const Hash genesis_hash = header_hash(Suite::standard, genesis_header(genesis, genesis.imported->state_root));
  facts.push_back(
      fmt::format("the new genesis {} is block {}, and has that state", to_hex0x(genesis_hash), genesis.number()));
  facts.push_back(TRY(options.archive.empty() ? verify_proof_descent(genesis, genesis_hash, options.proof_file)
                                              : verify_archive_descent(genesis, genesis_hash, options)));
  return {};
}

}  // namespace

Result<Verification> verify_move(const VerifyOptions& options) {
  const std::string& evidence = options.archive.empty() ? options.proof_file : options.archive;
  if (!node::path_exists(evidence)) return fail(Code::io, "{} does not exist", evidence);
  const std::string genesis_text = TRY(read_whole_file(options.genesis_file));
  const Hash digest = sha256(as_bytes(genesis_text));
  std::optional<TemporaryFolder> temporary;
  std::string directory;
  if (options.work_directory.empty()) directory = temporary.emplace("verify").path();
  else directory = TRY(replay_directory_in(options, digest));
  const auto migration =
      TRY(replay::Migration::create(directory, options.genesis_file, replay::client_named(options.client)));
  Verification verification{
      .assumptions = {fmt::format("the genesis file with the SHA-256 {} is authentic", to_hex(digest))}};
  const auto verified = verify_path(options, *migration, verification);
  if (!verified && verified.error().code == Code::io) return pass(verified);
  if (!verified) verification.failure = verified.error().text;
  return verification;
}

}  // namespace hanse::handover
