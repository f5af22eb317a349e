// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/liquid/requests.hpp"

#include "base/hex.hpp"
#include "base/released_wording.hpp"
#include "computing/liquid/functions.hpp"
#include "computing/liquid/paths.hpp"
#include "computing/liquid/storage.hpp"
#include "computing/liquid/transcode.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::liquid {
namespace {

using Operation = vm::WasmOperation;
using Converter = Result<Bytes> (*)(std::string_view, BytesView, const ConversionHooks&);

constexpr std::uint64_t kRequestGas = 100;

class RequestHandler {
 public:
  RequestHandler(const vm::WasmRequest& request, vm::Evm& evm, precompiled::Call& call)
      : request_(request), evm_(evm), call_(call) {}

  Result<Bytes> run() {
    TRY(call_.charge(kRequestGas));
    switch (request_.operation) {
      case Operation::get_storage:
        return get_storage(call_, request_.contract, request_.key);
      case Operation::set_storage:
        TRY(set_storage(call_, request_.contract, request_.key, request_.value));
        return Bytes();
      case Operation::name_of:
        return to_bytes(TRY(name_of(call_, request_.contract)));
      case Operation::resolve: {
        const auto address = TRY(resolve_name(call_, as_text(request_.key)));
        return address ? to_bytes(*address) : Bytes();
      }
      case Operation::register_stylus:
      case Operation::register_liquid:
        return register_contract();
      case Operation::input_to_scale:
        return convert_input(to_scale);
      case Operation::input_to_abi:
        return convert_input(to_abi);
      case Operation::output_to_abi:
        return convert_output(to_abi);
      case Operation::output_to_scale:
        return convert_output(to_scale);
      case Operation::checksum_address:
        return to_bytes(checksum_address(call_.config.suite, request_.contract).substr(2));
    }
    return fail(Code::internal, "unknown WebAssembly request");
  }

 private:
  Result<Bytes> register_contract() {
    const bool has_path = request_.depth == 0 && !evm_.path().empty();
    if (has_path) {
      const bool is_added = TRY(add_contract_path(call_, evm_.path(), request_.contract));
      if (!is_added) return fail(Code::in_use, "the path is in use");
    }
    const Abi abi = TRY(register_abi(call_, request_.contract, as_text(request_.key)));
    if (request_.operation == Operation::register_stylus) return Bytes();
    if (has_path) return to_bytes(request_.value);
    if (request_.key.empty() && !request_.value.empty())
      return fail(Code::bad_request, "cannot convert the constructor's arguments: deploy the contract with its ABI");
    auto arguments = to_scale(abi.constructor_inputs, request_.value, hooks(false));
    if (arguments) return arguments;
    return std::unexpected(wrap_error(arguments.error(), "cannot convert the constructor's arguments: {}"));
  }

  Result<Bytes> convert_input(Converter convert) {
    const auto* account = evm_.journal().peek_account(request_.contract);
    if (account == nullptr) return std::unexpected(*evm_.journal().error());
    if (!account->code && !account->is_precompile && evm_.route_of(request_.contract) == vm::Route::evm) {
      // The executor gives such a transaction the status that clients expect.
      if (request_.depth == 0) return to_bytes(request_.value);
      return fail(Code::not_found, "there is no contract at {}", to_hex0x(request_.contract));
    }
    const FoundFunction found = TRY(find(request_.value, request_.key));
    const auto arguments =
        convert(found.function.inputs, request_.value.subspan(Selector::kSize), hooks(found.has_text_addresses));
    const std::string signature = found.function.signature();
    if (!arguments)
      return std::unexpected(wrap_error(arguments.error(), "cannot convert the arguments of {}: {}", signature));
    // The Stylus SDK computes selectors with Keccak, whatever the group's hash is.
    const bool is_stylus = account->code && wasm_interface_of(account->code->bytes) == WasmInterface::stylus;
    Bytes input = to_bytes(selector_of(is_stylus ? Suite::standard : call_.config.suite, signature));
    append(input, *arguments);
    return input;
  }

  Result<Bytes> convert_output(Converter convert) {
    if (request_.value.empty()) return Bytes();
    const BytesView name = request_.key.subspan(std::min(Selector::kSize, request_.key.size()));
    const FoundFunction found = TRY(find(request_.key, name));
    auto results = convert(found.function.outputs, request_.value, hooks(found.has_text_addresses));
    if (results) return results;
    return std::unexpected(
        wrap_error(results.error(), "cannot convert the results of {}: {}", found.function.signature()));
  }

  // `input` starts with the selector. `name` is the name that a Liquid contract called.
  Result<FoundFunction> find(BytesView input, BytesView name) {
    if (input.size() < Selector::kSize)
      return fail(Code::bad_request, "cannot convert the call: the input does not start with a function selector");
    return find_function(call_, request_.contract, Selector::of(input),
                         request_.depth == 0 ? evm_.path() : as_text(name));
  }

  // As a string, the zero address is empty, like Liquid's Address::empty().
  ConversionHooks hooks(bool has_text_addresses) {
    ConversionHooks result{.charge = [this](std::uint64_t gas) { return call_.charge(gas); }};
    if (!has_text_addresses) return result;
    result.address_of = [this](std::string_view name) -> Result<Address> {
      if (name.empty()) return Address{};
      if (const auto address = TRY(resolve_name(call_, name))) return *address;
      return fail(Code::not_found, "an address is neither 40 hex digits nor the path of a contract");
    };
    result.name_of = [this](const Address& account) -> Result<std::string> {
      if (account.is_zero()) return std::string();
      return name_of(call_, account);
    };
    return result;
  }

  const vm::WasmRequest& request_;
  vm::Evm& evm_;
  precompiled::Call& call_;
};

}  // namespace

vm::Answer handle_request(const GroupConfig& config, const vm::WasmRequest& request, vm::Evm& evm) {
  // A request accesses rows like a built-in function without arguments, and at the same prices.
  const Selector no_arguments;
  const vm::Callee callee{.to = request.contract,
                          .input = no_arguments,
                          .gas = request.gas,
                          .depth = request.depth,
                          .is_static = request.is_static};
  precompiled::Call call(callee, evm, config);
  Result<Bytes> output = RequestHandler(request, evm, call).run();
  if (output) return {.gas_used = call.gas_used(), .output = std::move(*output)};
  const Error& error = output.error();
  if (error.code == Code::in_use) return {.status = vm::Answered::failed, .gas_used = call.gas_used()};
  return {.status = vm::Answered::reverted, .gas_used = call.gas_used(), .output = to_bytes(error.text)};
}

}  // namespace hanse::liquid
