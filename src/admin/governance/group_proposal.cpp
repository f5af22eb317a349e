// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/group_proposal.hpp"

#include "base/hex.hpp"
#include "node/group/admission/change_risks.hpp"

namespace hanse::admin {
namespace {

using node::kFoundingMark;

constexpr std::size_t kSpelledBytes = Address::kSize - kFoundingMark.size() - 1;
constexpr std::uint32_t kAbolishedStatus = 2;
enum class Spelled : std::uint8_t { id = 1, digest_of_id, digest_start, digest_rest };

ProposedChange spelling(Spelled what, BytesView bytes) {
  Address account;
  std::ranges::copy(as_bytes(kFoundingMark), account.bytes.begin());
  account.bytes[kFoundingMark.size()] = static_cast<std::uint8_t>(what);
  std::ranges::copy(bytes.first(std::min(bytes.size(), kSpelledBytes)), account.bytes.end() - kSpelledBytes);
  return precompiled::status_change(account, kAbolishedStatus);
}

}  // namespace

std::vector<ProposedChange> founding_changes(const Genesis& genesis) {
  const BytesView id = as_bytes(genesis.config.group_id);
  const Hash digest = sha256(as_bytes(genesis.to_text()));
  return {id.size() <= kSpelledBytes ? spelling(Spelled::id, id) : spelling(Spelled::digest_of_id, sha256(id)),
          spelling(Spelled::digest_start, digest),
          spelling(Spelled::digest_rest, BytesView(digest).subspan(kSpelledBytes))};
}

std::optional<std::string> founding_words(const ProposedChange& change) {
  const BytesView account = change.account, spelled = account.last(kSpelledBytes);
  if (change.type != ProposalType::account_status || change.weight != kAbolishedStatus ||
      !as_text(account).starts_with(kFoundingMark))
    return std::nullopt;
  std::string id(as_text(spelled));
  std::erase_if(id, [](char one) { return one <= ' ' || one > '~'; });
  switch (static_cast<Spelled>(account[kFoundingMark.size()])) {
    case Spelled::id:
      return fmt::format("create group {}", id);
    case Spelled::digest_of_id:
      return "create a group whose id has the SHA-256 prefix " + to_hex(spelled);
    case Spelled::digest_start:
      return "genesis digest starts with " + to_hex(spelled);
    case Spelled::digest_rest:
      return "genesis digest continues with " + to_hex(spelled);
  }
  return std::nullopt;
}

Result<std::optional<NumberedProposal>> find_founding(client::GroupClient& group, const Committee& committee,
                                                      const Genesis& genesis) {
  const std::vector<ProposedChange> changes = founding_changes(genesis);
  const auto id = TRY(ask_last_proposal(group, changes.front()));
  if (id == 0) return std::nullopt;
  auto found = TRY(ask_proposal(group, committee, id));
  const auto& proposal = found.proposal;
  if (proposal.changes() == changes) return found;
  if (proposal.status != ProposalStatus::open && proposal.status != ProposalStatus::passed) return std::nullopt;
  return fail(Code::refused,
              "group id {} is taken: {} has proposed a different genesis for it (proposal {}, {}). Join with that "
              "genesis, or choose another id",
              genesis.config.group_id, to_hex0x(proposal.proposer), id, text_of(proposal.status));
}

}  // namespace hanse::admin
