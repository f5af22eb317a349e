// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/verification/etherscan.hpp"

#include "base/config_file.hpp"
#include "base/lower_case.hpp"
#include "server/console/arguments.hpp"

namespace hanse::console {
namespace {

// Clients recognise this text, and the other capitalised results below.
constexpr char kNotVerified[] = "Contract source code not verified";

struct EtherscanRequest {
  std::string field(const std::string& name) const { return fields.value(name, ""); }

  Result<Json> call(const std::string& method, Json arguments) const {
    arguments["group"] = group;
    net::HttpRequest inner = http;
    inner.method = "POST";
    inner.target = "/api/v1/" + method;
    inner.body = json_text(arguments);
    // The tools insist on an API key. A key that cannot be a console token is a placeholder.
    if (fixed_from_hex<Hash::kSize>(field("apikey")))
      inner.fields.push_back({"Authorization", "Bearer " + field("apikey")});
    const net::HttpResponse response = api(inner);
    Json answer = TRY(parse_json(response.body));
    if (response.status == 200) return answer;
    const Json& error = answer.at("error");
    const bool is_denied = response.status == 401 || response.status == 403;
    return fail(static_cast<Code>(error.value("code", 0)), "{}{}", error.value("text", ""),
                is_denied ? "; use the token of a console login as the API key" : "");
  }

  const net::HttpRequest& http;
  const std::string& group;
  const ApiCaller& api;
  Json fields = Json::object();  // by lower-case name
};

Json single_file_input(const EtherscanRequest& request, const std::string& path) {
  constexpr int kLibrariesMax = 10;
  Json input{{"language", "Solidity"}};
  input["sources"][path]["content"] = request.field("sourcecode");
  Json& settings = input["settings"];
  settings["optimizer"] = {{"enabled", request.field("optimizationused") == "1"},
                           {"runs", number_in(request.field("runs"), 0, 1ull << 32).value_or(200)}};
  if (const std::string version = in_lower_case(request.field("evmversion")); !version.empty() && version != "default")
    settings["evmVersion"] = version;
  if (request.field("viair") == "true") settings["viaIR"] = true;
  for (int i = 1; i <= kLibrariesMax; ++i)
    if (const std::string name = request.field(fmt::format("libraryname{}", i)); !name.empty())
      settings["libraries"][path][name] = request.field(fmt::format("libraryaddress{}", i));
  return input;
}

// Verification finishes before the response, so the address can serve as the ticket that clients poll.
Result<Json> submit_source(const EtherscanRequest& request) {
  if (request.http.method != "POST") return fail(Code::bad_request, "this action requires POST");
  const std::string address = request.field("contractaddress"), format = request.field("codeformat"),
                    name = request.field("contractname");
  Json input = request.field("sourcecode");
  if (format.empty() || format == "solidity-single-file")
    input = single_file_input(request, name.contains(':') ? name.substr(0, name.rfind(':')) : name + ".sol");
  else if (format != "solidity-standard-json-input")
    return fail(Code::not_supported, "codeformat must be solidity-standard-json-input or solidity-single-file");
  const auto verified = request.call(
      "verify-contract",
      {{"address", address}, {"name", name}, {"compiler", request.field("compilerversion")}, {"input", input}});
  if (!verified && verified.error().code == Code::not_found)
    return fail(Code::not_found, "Unable to locate ContractCode at {}", address);
  if (!verified) return fail(Code::bad_request, "Fail - Unable to verify: {}", verified.error().text);
  if (verified->at("is_saved") == false) return fail(Code::bad_request, "Contract source code already verified");
  return Json(address);
}

Json source_code_of(const Json& contract, const Json& source) {
  const Json& implementation = contract.at("implementation");
  Json item{{"ABI", kNotVerified},
            {"EVMVersion", "Default"},
            {"LicenseType", "Unknown"},
            {"Proxy", implementation.is_null() ? "0" : "1"},
            {"Implementation", implementation.is_null() ? Json("") : implementation}};
  for (const char* name : {"SourceCode", "ContractName", "CompilerVersion", "OptimizationUsed", "Runs",
                           "ConstructorArguments", "Library", "SwarmSource"})
    item[name] = "";
  if (source.is_null()) return item;
  const Json &settings = source.at("settings"), &arguments = source.at("constructor_arguments");
  // Etherscan marks standard JSON with a second pair of braces.
  item["SourceCode"] =
      "{" + json_text({{"language", "Solidity"}, {"sources", source.at("sources")}, {"settings", settings}}) + "}";
  item["ABI"] = source.at("abi");
  item["ContractName"] = source.at("name");
  item["CompilerVersion"] = "v" + source.value("compiler", "");
  item["OptimizationUsed"] = settings.value("/optimizer/enabled"_json_pointer, false) ? "1" : "0";
  item["Runs"] = json_text(settings.value("/optimizer/runs"_json_pointer, Json(200)));
  item["EVMVersion"] = settings.value("evmVersion", "Default");
  if (arguments.is_string()) item["ConstructorArguments"] = arguments.get<std::string>().substr(2);
  return item;
}

Result<Json> creation_of(const EtherscanRequest& request) {
  const std::string address = request.field("contractaddresses");
  const Json account = TRY(request.call("account", {{"address", address}}));
  if (account.at("creator").is_null()) return fail(Code::not_found, "No data found");
  return Json::array({{{"contractAddress", address},
                       {"contractCreator", account.at("creator")},
                       {"txHash", account.at("created_by")}}});
}

Result<Json> run_action(const EtherscanRequest& request) {
  const std::string action = request.field("module") == "contract" ? request.field("action") : "";
  if (action == "verifysourcecode") return submit_source(request);
  if (action == "getcontractcreation") return creation_of(request);
  if (action != "checkverifystatus" && action != "getabi" && action != "getsourcecode")
    return fail(Code::unknown_method,
                "expected module=contract, and action=verifysourcecode, checkverifystatus, getabi, getsourcecode or "
                "getcontractcreation");
  const Json subject{{"address", request.field(action == "checkverifystatus" ? "guid" : "address")}};
  const Json source = TRY(request.call("verified-source", subject));
  if (action == "getsourcecode") {
    const Json contract = TRY(request.call("contract", subject));
    return Json::array({source_code_of(contract, source)});
  }
  if (source.is_null()) return fail(Code::not_found, "{}", kNotVerified);
  return action == "getabi" ? source.at("abi") : Json("Pass - Verified");
}

Result<void> add_fields(std::string_view form, Json& fields) {
  constexpr std::ptrdiff_t kFieldsMax = 100;
  if (std::ranges::count(form, '&') >= kFieldsMax)
    return fail(Code::too_large, "expected a URL-encoded form with at most {} fields", kFieldsMax);
  const Json parsed = parse_query(form);
  for (const auto& [name, value] : parsed.items()) fields[in_lower_case(name)] = value;
  return {};
}

}  // namespace

std::optional<std::string> etherscan_group(std::string_view path) {
  constexpr std::string_view kPrefix = "/groups/", kSuffix = "/api";
  if (path.ends_with('/')) path.remove_suffix(1);
  if (!path.ends_with(kSuffix)) return std::nullopt;
  path.remove_suffix(kSuffix.size());
  if (path.empty()) return "";
  return path.starts_with(kPrefix) ? std::optional(std::string(path.substr(kPrefix.size()))) : std::nullopt;
}

net::HttpResponse answer_etherscan(const net::HttpRequest& request, const std::string& group, const ApiCaller& api) {
  const auto result = guarded([&]() -> Result<Json> {
    EtherscanRequest parsed{request, group, api};
    TRY(add_fields(request.target.substr(request.target.find('?') + 1), parsed.fields));
    TRY(add_fields(request.body, parsed.fields));
    return run_action(parsed);
  });
  return {.body = json_text({{"status", result ? "1" : "0"},
                             {"message", result ? "OK" : "NOTOK"},
                             {"result", result ? *result : Json(result.error().text)}})};
}

}  // namespace hanse::console
