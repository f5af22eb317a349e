// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/index/payment_calls.hpp"

#include "codec/abi.hpp"

namespace hanse::node::index {
namespace {

constexpr std::size_t kSelectorSize = 4, kBatchSizeMax = 256, kReferenceBytesMax = 1'024;

enum class Form : std::uint8_t { payment, mint, batch };

struct PaymentFunction {
  std::string_view signature;
  std::string_view layout;  // One letter for each parameter: from, to, amount or reference.
  Form form = Form::payment;
  // Stylus contracts use Keccak in SM groups too.
  Hash keccak = hash_of(Suite::standard, as_bytes(signature)), sm3 = hash_of(Suite::sm, as_bytes(signature));
};

const PaymentFunction* find_function(BytesView input) {
  static const PaymentFunction kFunctions[] = {{"transfer(address,uint256)", "ta"},
                                               {"transferFrom(address,address,uint256)", "fta"},
                                               {"transferWithReference(address,uint256,string)", "tar"},
                                               {"transferFromWithReference(address,address,uint256,string)", "ftar"},
                                               {"transferOnce(address,uint256,string)", "tar"},
                                               {"transferOnceBatch((address,uint256,string)[])", "tar", Form::batch},
                                               {"forceTransfer(address,address,uint256,string)", "ftar"},
                                               {"mint(address,uint256,string)", "tar", Form::mint},
                                               {"redeem(address,uint256,string)", "far"}};
  const auto starts_input = [&](const Hash& hash) {
    return input.size() >= kSelectorSize && equal(BytesView(hash).first(kSelectorSize), input.first(kSelectorSize));
  };
  for (const PaymentFunction& function : kFunctions)
    if (starts_input(function.keccak) || starts_input(function.sm3)) return &function;
  return nullptr;
}

Result<Address> read_address(abi::Reader& reader) {
  const Hash word = TRY(reader.number()).to_be();
  return Address::of(BytesView(word).last(Address::kSize));
}

Result<RequestedPayment> read_payment(const PaymentFunction& function, const Address& sender, abi::Reader reader) {
  RequestedPayment payment{.from = function.form == Form::mint ? Address() : sender};
  for (const char parameter : function.layout)
    if (parameter == 'f') payment.from = TRY(read_address(reader));
    else if (parameter == 't') payment.to = TRY(read_address(reader));
    else if (parameter == 'a') payment.amount = TRY(reader.number());
    else payment.reference = TRY(reader.text()).substr(0, kReferenceBytesMax);
  return payment;
}

Result<std::vector<RequestedPayment>> read_payments(const PaymentFunction& function, const Transaction& tx) {
  abi::Reader reader(BytesView(tx.input).subspan(kSelectorSize));
  if (function.form != Form::batch) return std::vector{TRY(read_payment(function, tx.sender, reader))};
  abi::List batch = TRY(reader.list());
  std::vector<RequestedPayment> payments(std::min(batch.size, kBatchSizeMax));
  for (RequestedPayment& payment : payments) {
    const abi::Reader item = TRY(batch.items.tuple());
    payment = TRY(read_payment(function, tx.sender, item));
  }
  return payments;
}

}  // namespace

std::vector<RequestedPayment> requested_payments(const Transaction& tx) {
  const PaymentFunction* function = tx.to && tx.path.empty() ? find_function(tx.input) : nullptr;
  if (function == nullptr) return {};
  return read_payments(*function, tx).value_or(std::vector<RequestedPayment>());
}

}  // namespace hanse::node::index
