// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/contract_calls.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/abi_text.hpp"
#include "client/requests/accepting_client.hpp"
#include "client/requests/built_in_calls.hpp"
#include "client/requests/contract_code.hpp"
#include "client/requests/node_queries.hpp"
#include "client/requests/sending.hpp"
#include "client/requests/wasm_contract.hpp"
#include "os/files.hpp"
#include "protocol/contract_path.hpp"

namespace hanse::client {
namespace {

// An inner call's error is passed on unchanged, so any known contract may declare it.
std::optional<std::string> describe_error(const ContractRequest& options, const Order& order, BytesView output) {
  if (auto name = describe_custom_error(order.abi, output)) return name;
  for (const KnownContract& contract : options.known)
    if (auto name = describe_custom_error(contract.abi, output)) return name;
  return std::nullopt;
}

// Replaces the selector of a custom error with its name, and escapes a contract's own text.
Error with_error_name(const Error& error, const ContractRequest& options, const Order& order) {
  if (error.code != Code::execution_reverted) return error;
  const bool has_abi = !options.known.empty() || !order.abi.empty();
  const auto name =
      has_abi ? describe_error(options, order, query_revert_output(options.endpoint, order)) : std::nullopt;
  return error.with_text(name ? "execution reverted: " + *name : printable(error.text));
}

Result<Outcome> sign_and_send(GroupClient& group, const ContractRequest& options, Order order) {
  const auto key = TRY(find_account(options.accounts, options.from, group.suite()));
  if (key.suite != group.suite())
    return fail(Code::bad_key, "account {} uses the wrong crypto suite; the group uses {}", options.from,
                group.suite() == Suite::sm ? "sm" : "standard");
  const auto value = parse_number(options.value);
  if (!value) return fail(Code::bad_request, "--value {}: {}", options.value, value.error().text);
  order.value = *value;
  order.tracking = options.tracking;
  if (order.tracking.directory.empty()) order.tracking.directory = default_outbox_directory();
  auto outcome = group.send(key, order);
  order.from = address_of(key.suite, key.public_key);
  if (!outcome) return std::unexpected(with_error_name(outcome.error(), options, order));
  if (outcome->succeeded) return outcome;
  const auto name = describe_error(options, order, query_output(options.endpoint, *outcome).value_or(Bytes()));
  return fail(Code::execution_failed, "transaction {} failed in block {}: {}{}", outcome->transaction_hash,
              outcome->block_number, printable(outcome->message), name ? ": " + *name : "");
}

struct Prepared {
  std::unique_ptr<GroupClient> group;
  AbiFunction function;
  Order order;
};

// A path may be a link or unused. A transaction to its derived address would then succeed without any effect.
Result<Address> parse_target(const ContractRequest& options) {
  const auto path = options.address.contains('/') ? canonical_contract_path(options.address) : std::nullopt;
  if (!path) return parse_address(options.address);
  const auto group = TRY(connect(options.endpoint));
  return fail(Code::bad_request, "expected an address, not a path; if the contract was deployed at {}, use {}", *path,
              to_hex0x(contract_address_of_path(group->suite(), *path)));
}

Result<Prepared> prepare(const ContractRequest& options) {
  const Address address = TRY(parse_target(options));
  if (options.function.empty() == options.data.empty())
    return fail(Code::bad_request, "specify either a function, such as \"transfer(address,uint256)\", or --data");
  auto data = from_hex(options.data);
  if (!data) return fail(Code::bad_request, "--data: {}", data.error().text);
  auto function = TRY(options.function.empty() ? AbiFunction() : parse_signature(options.function));
  auto group = TRY(connect(options.endpoint));
  Prepared prepared{.group = std::move(group), .order = {.to = address, .input = std::move(*data)}};
  if (options.function.empty()) return prepared;
  const Suite suite = TRY(prepared.group->selector_suite(address));
  auto input = TRY(encode_call(suite, function, options.arguments, options.find_address));
  prepared.function = std::move(function);
  prepared.order.input = std::move(input);
  return prepared;
}

// A call needs no key, so any address will do.
Result<Address> find_caller(const ContractRequest& options, Suite suite) {
  if (options.find_address) return options.find_address(options.from);
  if (auto address = parse_address(options.from)) return address;
  const KeyPair key = TRY(find_account(options.accounts, options.from, suite));
  return address_of(key.suite, key.public_key);
}

// clang-format off: a table
constexpr std::pair<std::int64_t, std::string_view> kReturnCodes[] = {
    {-50000, "permission denied"},
    {-50001, "table already exists"},
    {-50002, "table name is too long"},
    {-50003, "column name is too long"},
    {-50005, "key is too long"},
    {-50006, "value is too long"},
    {-50007, "duplicate column name"},
    {-50100, "table does not exist"},
    {-51003, "rule does not exist"},
    {-51100, "invalid node ID"},
    {-51101, "cannot remove the last sealer"},
    {-51102, "weight is out of range"},
    {-51103, "node is not a member"},
    {-51104, "node must be an observer before it becomes a sealer"},
    {-51202, "invalid address or version"},
    {-51300, "unknown setting or invalid value"},
    {-51400, "invalid user name"},
    {-51401, "invalid amount"},
    {-51402, "user does not exist"},
    {-51403, "user already exists"},
    {-51404, "insufficient balance"},
    {-51405, "balance overflow"},
    {-51506, "key already exists"},
    {-51507, "key does not exist"},
    {-51508, "key does not exist"},
    {-51600, "expected two ciphertexts for the same Paillier key"},
    {-51700, "invalid group signature"},
    {-51800, "invalid ring signature"},
    {-51900, "address belongs to a contract"},
    {-53001, "path does not exist"},
    {-53002, "name already exists"},
    {-53003, "cannot create directory"},
    {-53005, "invalid path"},
    {-53006, "unknown file type"},
};
// clang-format on

// --constructor takes precedence over the types in the ABI.
Result<ConstructorCall> encode_constructor(const ContractRequest& options, const ContractAbi& abi) {
  std::string types = options.constructor.empty() ? abi.constructor : options.constructor;
  if (types.empty()) types = "()";
  const auto constructor = TRY(parse_signature(options.constructor.empty() ? named_constructor(abi.json) : types));
  const auto arguments = encode_values(constructor.inputs, options.arguments, options.find_address);
  const bool knows_types = !options.constructor.empty() || (!abi.json.empty() && !abi.constructor.empty());
  if (!arguments)
    return fail(arguments.error(), "constructor{}: {}{}", types, arguments.error().text,
                knows_types ? "" : "; specify its types, such as --constructor \"(string,uint256)\"");
  return ConstructorCall{constructor.canonical.substr(constructor.name.size()), *arguments};
}

Result<ContractAbi> read_abi_file(const std::string& file) {
  if (file.empty()) return ContractAbi();
  const auto text = TRY(read_text_file(file));
  auto abi = parse_contract_abi(text);
  if (!abi) return fail(abi.error(), "--abi {}: {}", file, abi.error().text);
  return abi;
}

Result<void> require_wasm_feature(GroupClient& group) {
  const auto setting = TRY(ask_setting(group, "feature_wasm"));
  if (setting == "1") return {};
  return fail(Code::not_supported,
              "the group has not enabled WebAssembly contracts; upgrade all nodes, then run "
              "`hanse proposal new DIR setting feature_wasm 1`");
}

Result<Outcome> deploy_wasm(const ContractRequest& options, const WasmContract& contract, const Notify& notify) {
  if (!options.path.empty() && options.endpoint.group.empty())
    return fail(Code::bad_request, "--path requires the FISCO BCOS API; add --group ID");
  const auto abi = TRY(read_abi_file(options.abi_file));
  std::optional<ConstructorCall> constructor;
  if (!abi.constructor.empty() || !options.constructor.empty() || !options.arguments.empty())
    constructor = TRY(encode_constructor(options, abi));
  const auto order = TRY(make_wasm_deployment(contract, abi.json, constructor, options.path));
  const auto group = TRY(connect(options.endpoint));
  TRY(require_wasm_feature(*group));
  auto outcome = TRY(sign_and_send(*group, options, order));
  if (!order.path.empty()) outcome.contract_address = to_hex0x(contract_address_of_path(group->suite(), order.path));
  if (!constructor && contract.summary.interface == WasmInterface::stylus)
    notify(
        "note: no constructor was run. If the contract has one, anyone can call it: deploy again with --constructor");
  return outcome;
}

Result<Outcome> deploy_evm(const ContractRequest& options, std::string_view contents) {
  if (!options.abi_file.empty() || !options.path.empty())
    return fail(Code::bad_request, "{} is not a WebAssembly module, so --abi and --path do not apply", options.file);
  const auto text = TRY(decode_text(contents, options.file));
  auto code = parse_contract_code(text, options.contract);
  if (!code) return fail(code.error(), "{}: {}", options.file, code.error().text);
  const auto constructor = TRY(encode_constructor(options, {code->abi, code->constructor}));
  append(code->init_code, constructor.arguments);
  const auto group = TRY(connect(options.endpoint));
  if (code->suite && *code->suite != group->suite())
    return fail(Code::bad_request, "{} was compiled for {}", options.file,
                group->suite() == Suite::sm ? "standard groups, but this is an SM group; compile it with --sm"
                                            : "SM groups, but this is a standard group; compile it without --sm");
  return sign_and_send(*group, options, {.input = std::move(code->init_code), .abi = std::move(code->abi)});
}

// These contracts report an error as a negative result of a successful transaction.
// A table has an address of its own, whose code names the built-in contract that serves it.
bool is_fisco_built_in(const Endpoint& endpoint, const Address& contract) {
  if (contract >= built_in(0x1000) && contract <= built_in(0x1ffff)) return true;
  return as_text(query_code(endpoint, contract).value_or(Bytes())).starts_with("[PRECOMPILED]");
}

}  // namespace

Result<Outcome> contract_deploy(const ContractRequest& options, const Notify& notify) {
  if (!options.artifact.empty()) return deploy_evm(options, options.artifact);
  if (options.file.ends_with(".wasm")) {
    const auto contract = TRY(read_wasm_contract(options.file));
    return deploy_wasm(options, contract, notify);
  }
  const auto contents = TRY(read_small_file(options.file));
  if (!looks_like_wasm(contents)) return deploy_evm(options, contents);
  const auto contract = parse_wasm_contract(contents);
  if (!contract) return fail(contract.error(), "{}: {}", options.file, contract.error().text);
  return deploy_wasm(options, *contract, notify);
}

Result<Outcome> contract_send(const ContractRequest& options) {
  auto prepared = TRY(prepare(options));
  prepared.group = accept_risks(std::move(prepared.group), options.accepted);
  const bool is_built_in = prepared.order.to && is_fisco_built_in(options.endpoint, *prepared.order.to);
  const bool checks_code = options.checks_code || is_built_in;
  prepared.order.needs_output = checks_code;
  prepared.order.gas_limit_max = options.gas_limit_max;
  auto outcome = TRY(sign_and_send(*prepared.group, options, std::move(prepared.order)));
  if (is_built_in && outcome.is_repeat && outcome.output.empty())
    return fail(Code::not_found, "transaction {} was executed, but the node does not show its return value",
                outcome.transaction_hash);
  if (const auto why = checks_code ? refusal_in(outcome.output) : std::nullopt)
    return fail(Code::refused, "transaction {} returned an error code in block {}: {}", outcome.transaction_hash,
                outcome.block_number, *why);
  return outcome;
}

bool calls_no_contract(const ContractRequest& options) {
  constexpr std::ptrdiff_t kBuiltInZeroCount = 17;  // Built-in contracts have low addresses, and need no code.
  const auto address = parse_address(options.address);
  if (!address || (options.function.empty() && from_hex(options.data).value_or(Bytes()).empty())) return false;
  const bool is_low = std::ranges::count(BytesView(*address).first(kBuiltInZeroCount), 0) == kBuiltInZeroCount;
  if (is_low && *address != Address()) return false;
  const auto code = query_code(options.endpoint, *address);
  return code && code->empty();
}

Result<CallOutput> contract_call(const ContractRequest& options) {
  auto prepared = TRY(prepare(options));
  if (!options.from.empty()) prepared.order.from = TRY(find_caller(options, prepared.group->suite()));
  const auto result = call_at_current_time(options.endpoint, *prepared.group, prepared.order);
  if (!result) return std::unexpected(with_error_name(result.error(), options, prepared.order));
  const Bytes& output = *result;
  if (output.empty() && !prepared.function.outputs.empty())
    return fail(Code::not_found, "{} returned no data; is there a contract at that address?", options.address);
  const auto values = decode_values(prepared.function.outputs, output);
  if (const auto why = values ? std::nullopt : refusal_in(output)) return fail(Code::refused, "{}", *why);
  if (!values)
    return fail(values.error(), "cannot decode result {} as the given types: {}", to_hex0x(output),
                values.error().text);
  auto checksummed = TRY(decode_values(prepared.function.outputs, output, AddressCase::checksum));
  return CallOutput{output, *values, std::move(checksummed)};
}

std::optional<std::string> refusal_in(BytesView output) {
  constexpr std::size_t kWordSize = 32, kSignSize = kWordSize - sizeof(std::int64_t);
  const bool has_false = output.size() == 2 * kWordSize && std::ranges::count(output.last(kWordSize), 0) == kWordSize;
  if ((output.size() != kWordSize && !has_false) || std::ranges::count(output.first(kSignSize), 0xff) != kSignSize)
    return std::nullopt;
  const auto code = static_cast<std::int64_t>(read_be<std::uint64_t>(output.data() + kSignSize));
  if (code >= 0) return std::nullopt;
  const auto* const known = std::ranges::find(kReturnCodes, code, [](const auto& one) { return one.first; });
  return fmt::format("{} ({})", known == std::end(kReturnCodes) ? "unknown contract error" : known->second, code);
}

}  // namespace hanse::client
