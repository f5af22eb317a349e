// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// geth's prestateTracer: the accounts and slots that a run met, as they were before it; or what it changed.
// Parity's stateDiff is another format of the same data.
#include <map>
#include <set>

#include "base/hex.hpp"
#include "computing/tracing/names.hpp"
#include "computing/tracing/tracers.hpp"
#include "protocol/authority.hpp"

namespace hanse::tracing {
namespace {

struct Seen {
  U256 balance;
  std::uint64_t nonce = 0;
  Hash code_hash;  // zero: no code
  state::CodeRef code;
  std::map<Hash, U256> slots;
  bool is_empty = false;
};

// What is written of an account, before or after.
struct Shown {
  std::optional<U256> balance;
  std::uint64_t nonce = 0;  // zero is left out
  std::optional<Hash> code_hash;
  BytesView code;
  std::map<Hash, U256> slots;
  bool is_nothing() const { return !balance && nonce == 0 && !code_hash && slots.empty(); }
};

// The JSON values of an account's fields in a stateDiff, or empty strings if the account does not exist.
struct DiffFields {
  std::string balance, code, nonce;
  bool operator==(const DiffFields&) const = default;
};

DiffFields diff_fields(const U256& balance, const state::CodeRef& code, std::uint64_t nonce) {
  return {JsonWriter().quantity(balance).take(), JsonWriter().hex(code ? BytesView(code->bytes) : BytesView()).take(),
          JsonWriter().quantity(nonce).take()};
}

std::string delta_json(const std::string& from, const std::string& to) {
  if (from == to) return R"("=")";
  if (from.empty()) return fmt::format(R"({{"+":{}}})", to);
  if (to.empty()) return fmt::format(R"({{"-":{}}})", from);
  return fmt::format(R"({{"*":{{"from":{},"to":{}}}}})", from, to);
}

class Prestate final : public vm::Tracer {
 public:
  Prestate(const port::TraceOptions& options, JsonWriter& json, TraceBudget& budget)
      : options_(options), json_(json), budget_(budget) {}

  bool wants_instructions() const override { return true; }

  void begin(const vm::Message& message, const vm::BlockInfo& block, state::Journal& journal) override {
    journal_ = &journal;
    seen_.clear();
    created_.clear();
    destroyed_.clear();
    size_ = 0;
    look_at(message.from);
    if (message.to) look_at_callee(*message.to);
    look_at(block.beneficiary);
    for (const Authorization& authorization : message.authorizations)
      if (const auto authority = authority_of(authorization)) look_at(*authority);
  }

  bool enter(std::uint8_t opcode, const vm::Callee& frame) override {
    look_at_callee(frame.to);
    if (creates(opcode)) created_.insert(frame.to);
    if (opcode == vm::SELFDESTRUCT && created_.contains(frame.from)) destroyed_.insert(frame.from);  // EIP-6780
    return budget_.allows(json_.size() + size_);
  }

  bool instruction(const vm::Instruction& next) override {
    if (next.stack.empty()) return true;
    const U256& top = next.stack.back();
    switch (next.opcode) {
      case vm::SLOAD:
      case vm::SSTORE:
        look_at(next.contract, top);
        break;
      case vm::BALANCE:
      case vm::EXTCODESIZE:
      case vm::EXTCODECOPY:
      case vm::EXTCODEHASH:
        look_at(Address::of(BytesView(top.to_be()).subspan(12)));
        break;
      default:
        break;
    }
    return budget_.allows(json_.size() + size_);
  }

  void end(std::uint64_t, std::string_view) override {
    if (options_.tracer == port::TracerKind::state_diff) {
      json_.begin_object();
      for (const auto& [address, account] : seen_) write_deltas(address, account);
      json_.end_object();
      return;
    }
    if (options_.as_diff) return write_diff();
    std::map<Address, Shown> before;
    for (const auto& [address, account] : seen_)
      if (!account.is_empty || options_.with_empty) before[address] = shown(account, account.slots);
    write(before);
  }

 private:
  Seen& look_at(const Address& address) {
    const auto [place, is_new] = seen_.try_emplace(address);
    if (!is_new) return place->second;
    if (const auto* now = journal_->peek_account(address)) {
      place->second = {now->balance, now->nonce, now->code_hash, now->code, {}, now->is_empty()};
      size_ += 300 + (options_.with_code && now->code ? 2 * now->code->bytes.size() : 0);
    }
    return place->second;
  }

  void look_at_callee(const Address& address) {
    if (const auto delegate = delegate_of(look_at(address).code)) look_at(*delegate);
  }

  void look_at(const Address& address, const U256& key) {
    if (!options_.with_storage) return;
    const auto [place, is_new] = look_at(address).slots.try_emplace(key.to_be());
    if (!is_new) return;
    place->second = journal_->peek_slot(address, key);
    size_ += 140;
  }

  Shown shown(const Seen& account, std::map<Hash, U256> slots) const {
    Shown all{.balance = account.balance, .nonce = account.nonce, .slots = std::move(slots)};
    if (!account.code) return all;
    all.code_hash = account.code_hash;
    if (options_.with_code) all.code = account.code->bytes;
    return all;
  }

  void write_diff() {
    std::map<Address, Shown> before, after;
    for (const auto& [address, account] : seen_) {
      if (destroyed_.contains(address)) {
        if (!account.is_empty) before[address] = shown(account, account.slots);
        continue;
      }
      Shown changed = changes_of(address, account);
      std::map<Hash, U256> slots_before;
      for (const auto& [slot, value] : account.slots) {
        const U256 now = journal_->peek_slot(address, U256::from_be(slot));
        if (now == value) continue;
        if (!value.is_zero()) slots_before[slot] = value;
        if (!now.is_zero()) changed.slots[slot] = now;
      }
      if (changed.is_nothing() && slots_before.empty()) continue;
      if (!account.is_empty) before[address] = shown(account, std::move(slots_before));
      after[address] = std::move(changed);
    }
    json_.begin_object().key("post");
    write(after);
    json_.key("pre");
    write(before);
    json_.end_object();
  }

  // Writes the account's entry of a stateDiff, unless the account is unchanged.
  void write_deltas(const Address& address, const Seen& before) {
    const auto* now = journal_->peek_account(address);
    const bool exists = now != nullptr && !now->is_empty() && !destroyed_.contains(address);
    const DiffFields from = before.is_empty ? DiffFields() : diff_fields(before.balance, before.code, before.nonce);
    const DiffFields to = exists ? diff_fields(now->balance, now->code, now->nonce) : DiffFields();
    const auto word = [](const U256& value) { return JsonWriter().hex(value.to_be()).take(); };
    std::map<Hash, std::string> slots;
    for (const auto& [slot, old_value] : before.slots) {
      const U256 value = exists ? journal_->peek_slot(address, U256::from_be(slot)) : U256();
      if (value != old_value)
        slots[slot] = delta_json(before.is_empty ? "" : word(old_value), exists ? word(value) : "");
    }
    if (from == to && slots.empty()) return;
    json_.key(to_hex0x(address)).begin_object().key("balance").raw(delta_json(from.balance, to.balance));
    json_.key("code").raw(delta_json(from.code, to.code)).key("nonce").raw(delta_json(from.nonce, to.nonce));
    json_.key("storage").begin_object();
    for (const auto& [slot, delta] : slots) json_.key(to_hex0x(slot)).raw(delta);
    json_.end_object().end_object();
  }

  // But for slots.
  Shown changes_of(const Address& address, const Seen& before) const {
    const auto* now = journal_->peek_account(address);
    Shown changed;
    if (now == nullptr) return changed;
    if (now->balance != before.balance) changed.balance = now->balance;
    if (now->nonce != before.nonce) changed.nonce = now->nonce;
    if (now->code_hash == before.code_hash) return changed;
    changed.code_hash = now->code_hash;
    if (options_.with_code && now->code) changed.code = now->code->bytes;
    return changed;
  }

  void write(const std::map<Address, Shown>& accounts) {
    json_.begin_object();
    for (const auto& [address, account] : accounts) write(address, account);
    json_.end_object();
  }

  void write(const Address& address, const Shown& account) {
    json_.key(to_hex0x(address)).begin_object();
    if (account.balance) json_.key("balance").quantity(*account.balance);
    if (!account.code.empty()) json_.key("code").hex(account.code);
    if (account.code_hash) json_.key("codeHash").hex(*account.code_hash);
    if (account.nonce != 0) json_.key("nonce").number(account.nonce);
    if (!account.slots.empty()) {
      json_.key("storage").begin_object();
      for (const auto& [slot, value] : account.slots) json_.key(to_hex0x(slot)).hex(value.to_be());
      json_.end_object();
    }
    json_.end_object();
  }

  const port::TraceOptions options_;
  JsonWriter& json_;
  TraceBudget& budget_;
  state::Journal* journal_ = nullptr;
  std::map<Address, Seen> seen_;
  std::set<Address> created_, destroyed_;  // by this run
  std::size_t size_ = 0;                   // of what it will be as JSON
};

}  // namespace

std::unique_ptr<vm::Tracer> trace_prestate(const port::TraceOptions& options, const TraceOutput& out) {
  return std::make_unique<Prestate>(options, out.json, out.budget);
}

}  // namespace hanse::tracing
