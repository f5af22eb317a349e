// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/tracing/access_list.hpp"

#include "computing/tracing/names.hpp"
#include "protocol/authority.hpp"

namespace hanse::tracing {

void AccessListTracer::begin(const vm::Message& message, const vm::BlockInfo& block, state::Journal& journal) {
  journal_ = &journal;
  warm_.insert(message.from);
  for (const Authorization& authorization : message.authorizations) {
    if (!authorization.chain_id.is_zero() && authorization.chain_id != U256(block.chain_id)) continue;
    if (const auto authority = authority_of(authorization)) warm_.insert(*authority);
  }
}

void AccessListTracer::add(std::span<const AccessListEntry> entries) {
  for (const AccessListEntry& entry : entries) {
    auto& slots = touched_[entry.address];
    for (const Hash& slot : entry.slots) slot_count_ += slots.insert(slot).second;
  }
}

bool AccessListTracer::enter(std::uint8_t opcode, const vm::Callee& frame) {
  if (frame.depth == 0 && opcode != vm::SELFDESTRUCT) warm_.insert(frame.to);
  else if (!creates(opcode)) touch(frame.to);
  return allowed();
}

bool AccessListTracer::allowed() { return budget_.allows(touched_.size() * 100 + slot_count_ * 70); }

// The first frame is left last.
void AccessListTracer::leave(const vm::FrameEnd& end) { error_ = failure_name(vm::CALL, end); }

bool AccessListTracer::instruction(const vm::Instruction& next) {
  if (next.stack.empty()) return true;
  const Hash top = next.stack.back().to_be();
  switch (next.opcode) {
    case vm::SLOAD:
    case vm::SSTORE:
      slot_count_ += touched_[next.contract].insert(top).second;
      break;
    case vm::BALANCE:
    case vm::EXTCODESIZE:
    case vm::EXTCODECOPY:
    case vm::EXTCODEHASH:
      touch(Address::of(BytesView(top).subspan(12)));
      break;
    default:
      break;
  }
  return allowed();
}

void AccessListTracer::touch(const Address& address) {
  if (warm_.contains(address) || touched_.contains(address)) return;
  const auto* account = journal_->peek_account(address);
  if (account != nullptr && !account->is_precompile) touched_[address];
}

std::vector<AccessListEntry> AccessListTracer::list() const {
  std::vector<AccessListEntry> entries;
  for (const auto& [address, slots] : touched_) entries.push_back({address, {slots.begin(), slots.end()}});
  return entries;
}

}  // namespace hanse::tracing
