// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which accounts and slots a run touches that an access list (EIP-2930) would warm: not the sender, the receiver and
// the precompiled contracts, which are warm already.
#pragma once

#include <map>
#include <set>

#include "computing/tracing/trace_budget.hpp"
#include "computing/vm/tracer.hpp"

namespace hanse::tracing {

class AccessListTracer final : public vm::Tracer {
 public:
  explicit AccessListTracer(TraceBudget& budget) : budget_(budget) {}  // outlives it

  bool wants_instructions() const override { return true; }
  void begin(const vm::Message& message, const vm::BlockInfo& block, state::Journal& journal) override;
  bool enter(std::uint8_t opcode, const vm::Callee& frame) override;
  bool instruction(const vm::Instruction& next) override;
  void leave(const vm::FrameEnd& end) override;
  void end(std::uint64_t, std::string_view) override {}

  // Adds the entries that the client supplied.
  void add(std::span<const AccessListEntry> entries);

  // Of all runs so far.
  std::size_t count() const { return touched_.size() + slot_count_; }
  const std::string& error() const { return error_; }  // of the last run, as geth words it
  std::vector<AccessListEntry> list() const;  // in the order of addresses and slots

 private:
  bool allowed();
  void touch(const Address& address);

  TraceBudget& budget_;
  state::Journal* journal_ = nullptr;
  std::set<Address> warm_;
  std::map<Address, std::set<Hash>> touched_;
  std::size_t slot_count_ = 0;
  std::string error_;
};

}  // namespace hanse::tracing
