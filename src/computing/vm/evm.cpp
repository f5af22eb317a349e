// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/vm/evm.hpp"

#include "base/check.hpp"
#include "computing/vm/host_table.hpp"
#include "computing/vm/tracer.hpp"
#include "protocol/authority.hpp"

namespace hanse::vm {
namespace {

constexpr std::size_t kBlockHashes = 256;   // that BLOCKHASH can see

struct AccessList {
  std::vector<std::vector<bridge_hash>> slots;   // of each entry
  std::vector<bridge_access> entries;

  explicit AccessList(std::span<const AccessListEntry> list) {
    for (const AccessListEntry& entry : list) {
      auto& keys = slots.emplace_back();
      for (const Hash& slot : entry.slots) keys.push_back(same_bytes<bridge_hash>(slot));
    }
    for (std::size_t i = 0; i < list.size(); ++i)
      entries.push_back({same_bytes<bridge_address>(list[i].address), slots[i].data(), slots[i].size()});
  }
};

std::vector<bridge_authorization> recovered(std::span<const Authorization> authorizations, const Contracts& contracts,
                                            Evm& evm) {
  std::vector<bridge_authorization> list;
  for (const Authorization& each : authorizations) {
    const auto authority = authority_of(each);
    const bool is_valid = authority && (!contracts.may_delegate || contracts.may_delegate(*authority, evm));
    list.push_back({same_bytes<bridge_word>(each.chain_id), same_bytes<bridge_address>(each.address), each.nonce,
                    same_bytes<bridge_address>(authority.value_or(Address{})), is_valid});
  }
  return list;
}

bridge_callee bridge_form(const Callee& callee) {
  return {same_bytes<bridge_address>(callee.to), same_bytes<bridge_address>(callee.from),
          same_bytes<bridge_word>(callee.value), callee.input.data(), callee.input.size(),
          callee.gas, callee.depth, callee.is_static, callee.is_delegated};
}

Outcome outcome_of(const bridge_result& result) {
  Outcome outcome{.ending = static_cast<Ending>(result.ending),
                  .reason = static_cast<Reason>(result.reason),
                  .gas_used = result.gas_used,
                  .output = to_bytes(BytesView(result.output, result.output_size)),
                  .text = std::string(result.text, result.text_size),
                  .peak_gas = result.peak_gas,
                  .last_opcode = result.last_opcode};
  if (result.has_created) outcome.created = same_bytes<Address>(result.created);
  return outcome;
}

std::uint8_t trace_bits(const Tracer* tracer) {
  if (tracer == nullptr) return 0;
  return BRIDGE_TRACE_FRAMES | (tracer->wants_instructions() ? BRIDGE_TRACE_INSTRUCTIONS : 0);
}

}  // namespace

static_assert(int(Reason::other_halt) == BRIDGE_OTHER_HALT && int(Reason::nonce_too_low) == BRIDGE_NONCE_TOO_LOW &&
              int(Reason::other_rejection) == BRIDGE_OTHER_REJECTION);
static_assert(int(Fork::shanghai) == BRIDGE_SHANGHAI && int(Fork::osaka) == BRIDGE_OSAKA);
static_assert(int(Ending::rejected) == BRIDGE_REJECTED && int(Route::native) == BRIDGE_ROUTE_NATIVE);

void Evm::Free::operator()(bridge_vm* vm) const { bridge_vm_free(vm); }

Evm::Evm(const BlockInfo& block, state::Journal& journal, const Contracts& contracts)
    : block_(block), journal_(journal), contracts_(contracts) {}

Evm::~Evm() = default;

void Evm::trace(Tracer* tracer) {
  CHECK(depth_ == 0);
  if (tracer == tracer_) return;
  tracer_ = tracer;
  vms_.clear();  // they are made for a traced run or for another
}

Hash Evm::block_hash(BlockNumber number) {
  if (!block_.block_hash) return {};
  block_hashes_.resize(kBlockHashes);
  auto& hash = block_hashes_[static_cast<std::size_t>(number) % kBlockHashes];
  if (!hash) hash = block_.block_hash(number);
  return *hash;
}

bridge_vm* Evm::push() {
  if (depth_ == vms_.size()) {
    const bridge_config config{.spec = static_cast<std::uint8_t>(block_.fork),
                               .suite_hash = journal_.suite() != Suite::standard,
                               .trace = trace_bits(tracer_),
                               .brief = block_.brief,
                               .guarded = contracts_.permits != nullptr,
                               .chain_id = block_.chain_id,
                               .tx_gas_limit_max = block_.tx_gas_limit_max,
                               .block_number = static_cast<std::uint64_t>(block_.number),
                               .timestamp = block_.timestamp,
                               .block_gas_limit = block_.gas_limit,
                               .prevrandao = same_bytes<bridge_hash>(block_.prevrandao),
                               .beneficiary = same_bytes<bridge_address>(block_.beneficiary),
                               .base_fee = block_.base_fee,
                               .excess_blob_gas = block_.excess_blob_gas,
                               .blob_base_fee = block_.blob_base_fee.value_or(0),
                               .has_blob_base_fee = block_.blob_base_fee.has_value(),
                               .has_wasm = block_.has_wasm,
                               .creates_from_zero = block_.creates_from_zero};
    vms_.emplace_back(bridge_vm_new(&config, &HostTable::callbacks(), this));
    CHECK(vms_.back() != nullptr);
  }
  return vms_[depth_++].get();
}

// Takes a run that ended off the stack.
Result<Outcome> Evm::settle(bridge_vm* vm, std::int32_t status) {
  --depth_;
  if (journal_.error()) return std::unexpected(*journal_.error());
  bridge_result result;
  bridge_outcome(vm, &result);
  if (status == BRIDGE_FAULTED)
    return fail(Code::internal, "the EVM failed: {}", std::string_view(result.text, result.text_size));
  Outcome outcome = outcome_of(result);
  if (depth_ > 0) return outcome;
  // Solidity passes revert data on, so the remark of an inner call can explain why the whole run reverted.
  const bool is_explained = !remark_.empty() && outcome.ending == Ending::reverted && outcome.output == native_output_;
  if (outcome.ending == Ending::success || is_explained) outcome.text = std::move(remark_);
  if (outcome.ending == Ending::reverted && refusal_ != 0) outcome.reason = Reason::refused, outcome.refusal = refusal_;
  return outcome;
}

Result<Outcome> Evm::transact(const Message& message) {
  CHECK(depth_ == 0);
  origin_ = message.from;
  path_ = message.path;
  is_question_ = message.is_question;
  refusal_ = 0;
  remark_.clear();
  const AccessList access(message.access_list);
  const auto authorizations = recovered(message.authorizations, contracts_, *this);
  std::vector<bridge_hash> blobs;
  for (const Hash& blob : message.blobs) blobs.push_back(same_bytes<bridge_hash>(blob));
  bridge_address to{}, created{};
  if (message.to) to = same_bytes<bridge_address>(*message.to);
  if (message.created) created = same_bytes<bridge_address>(*message.created);
  const bridge_tx tx{.type = message.type,
                     .keep_nonce = message.keep_nonce,
                     .sender_may_have_code = message.sender_may_have_code,
                     .from = same_bytes<bridge_address>(message.from),
                     .to = message.to ? &to : nullptr,
                     .created = message.created ? &created : nullptr,
                     .nonce = message.nonce,
                     .gas_limit = message.gas_limit,
                     .code_size_max = message.code_size_max,
                     .gas_price = same_bytes<bridge_word>(message.gas_price),
                     .value = same_bytes<bridge_word>(message.value),
                     .input = message.input.data(),
                     .input_size = message.input.size(),
                     .access_list = access.entries.data(),
                     .access_count = access.entries.size(),
                     .authorizations = authorizations.data(),
                     .authorization_count = authorizations.size(),
                     .blob_fee_max = same_bytes<bridge_word>(message.blob_fee_max),
                     .blobs = blobs.data(),
                     .blob_count = blobs.size(),
                     .skips_base_fee = message.skips_base_fee,
                     .is_scale = !message.path.empty()};
  bridge_vm* vm = push();
  auto outcome = settle(vm, bridge_transact(vm, &tx));
  // A contract that succeeds has handled the failure that an inner call's remark describes.
  const bool has_remark = outcome && outcome->ending == Ending::success && !outcome->text.empty();
  if (has_remark && (!message.to || route_of(*message.to) != Route::native)) outcome->text.clear();
  return outcome;
}

Result<Outcome> Evm::call(const Callee& callee) {
  if (depth_ >= kRunsMax)
    return Outcome{.ending = Ending::halted, .reason = Reason::call_too_deep, .gas_used = callee.gas,
                   .text = "too many calls within calls of native contracts"};
  const bridge_callee form = bridge_form(callee);
  bridge_vm* vm = push();
  return settle(vm, bridge_call(vm, &form));
}

std::shared_ptr<const void> analyse_code(BytesView code) {
  const bridge_code* analysed = bridge_code_new(code.data(), code.size());
  CHECK(analysed != nullptr);
  return {analysed, [](const void* c) { bridge_code_free(static_cast<const bridge_code*>(c)); }};
}

}  // namespace hanse::vm
