// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An organisation lists the accounts that sign for its governor, and how many must agree on a vote. Both change without
// a committee vote, once enough current signers request the same change.
#include <algorithm>
#include <set>

#include "base/hex.hpp"
#include "computing/precompiled/governance/committee.hpp"

namespace hanse::precompiled {
namespace {

struct SignerSet {
  std::vector<Address> accounts;
  std::uint32_t needed = 0;
};

Result<SignerSet> read_signer_set(Call& call) {
  auto list = TRY(call.list(call.arguments));
  if (list.size == 0 || list.size > kSignerCountMax)
    return fail(Code::refused, "a governor must have 1 to {} signers", kSignerCountMax);
  SignerSet wanted;
  for (std::size_t i = 0; i < list.size; ++i) {
    const auto account = TRY(list.items.number());
    wanted.accounts.push_back(address_in(account));
  }
  const auto needed = TRY(call.arguments.number());
  if (needed.is_zero() || needed > U256(list.size))
    return fail(Code::refused, "cannot require {} signatures from {} signers", needed.to_decimal(), list.size);
  wanted.needed = static_cast<std::uint32_t>(needed.limbs[0]);
  return wanted;
}

// An account signs for one governor: its vote is never counted twice.
Result<void> check_signer_accounts(const Committee& committee, const Governor& own,
                                   const std::vector<Address>& accounts) {
  std::set<Address> named;
  for (const Address& account : accounts) {
    if (account == Address{} || !named.insert(account).second)
      return fail(Code::refused, "signer {} is listed twice or is the zero address", to_hex0x(account));
    const Governor *governor = governor_of(committee, account), *other = governor_for(committee, account);
    if ((governor != nullptr && governor != &own) || (other != nullptr && other != &own))
      return fail(Code::refused, "{} already votes on behalf of another governor", to_hex0x(account));
  }
  return {};
}

// The hash does not depend on the order of the accounts.
Hash hash_signer_set(Suite suite, SignerSet wanted) {
  std::ranges::sort(wanted.accounts);
  Bytes bytes;
  append_be(bytes, wanted.needed);
  for (const Address& account : wanted.accounts) append(bytes, account);
  return hash_of(suite, bytes);
}

// Records the request, and returns how many signers now request the same change.
std::ptrdiff_t add_request(Governor& governor, const SignerRequest& request) {
  std::erase_if(governor.requests, [&](const SignerRequest& each) { return each.from == request.from; });
  governor.requests.push_back(request);
  return std::ranges::count(governor.requests, request.wanted, &SignerRequest::wanted);
}

// A signer that remains keeps the votes that it has cast.
void replace_signers(Governor& governor, const SignerSet& wanted, std::uint64_t change) {
  std::vector<Signer> signers;
  for (const Address& account : wanted.accounts) {
    const auto before = std::ranges::find(governor.signers, account, &Signer::account);
    const bool signed_alone = governor.signers.empty() && account == governor.account;
    signers.push_back({account, before != governor.signers.end() ? before->since
                                : signed_alone                   ? governor.since
                                                                 : change});
  }
  governor.signers = std::move(signers);
  governor.signers_needed = wanted.needed;
  governor.requests.clear();
}

Bytes signers_changed(const Governor& governor) {
  const auto accounts = list_of(governor.signers, [](const Signer& signer) { return U256::from_be(signer.account); });
  return abi::encode({U256::from_be(governor.account), accounts, U256(governor.signers_needed)});
}

}  // namespace

Result<void> set_signers(Call& call) {
  const auto wanted = TRY(read_signer_set(call));
  auto committee = TRY(committee_of(call));
  const Address& caller = call.callee.from;
  const Governor* found = governor_for(committee, caller);
  if (found == nullptr)
    return fail(Code::refused, "{} is not a signer for any governor of this group", to_hex0x(caller));
  TRY(check_signer_accounts(committee, *found, wanted.accounts));
  Governor& governor = committee.governors[static_cast<std::size_t>(found - committee.governors.data())];
  const auto requests = add_request(governor, {caller, hash_signer_set(call.config.suite, wanted)});
  const bool is_changed = requests >= std::max<std::ptrdiff_t>(governor.signers_needed, 1);
  if (is_changed) {
    replace_signers(governor, wanted, ++committee.change);
    TRY(call.log(kCommittee, "signersChanged(address,address[],uint32)", signers_changed(governor)));
  } else {
    call.remark = "request recorded: more of the governor's signers must submit the same request";
  }
  TRY(set_committee(call, committee));
  return answer(call, is_changed);
}

}  // namespace hanse::precompiled
