// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/projects/deployment.hpp"

#include <fmt/ranges.h>

#include "base/text_encoding.hpp"
#include "client/requests/contract_code.hpp"
#include "client/shell/contract_names.hpp"
#include "os/files.hpp"
#include "os/transfer.hpp"

namespace hanse::projects {
namespace {

// Without --contract, chooses the contract that is named like the file, or else the only deployable one.
Result<Json> choose_artifact(const Artifacts& artifacts, const client::ContractRequest& request) {
  std::vector<std::string> deployable;
  for (const auto& [name, artifact] : artifacts)
    if (artifact.at("bytecode") != "0x") deployable.push_back(name);
  if (deployable.empty()) return fail(Code::not_found, "{} contains no deployable contracts", request.file);
  std::string name = request.contract;
  if (name.empty())
    name = deployable.size() == 1 ? deployable.front() : std::filesystem::path(request.file).stem().string();
  if (std::ranges::find(deployable, name) == deployable.end())
    return fail(Code::not_found, "choose a contract of {} with --contract: {}", request.file,
                fmt::join(deployable, ", "));
  const Json& artifact = artifacts.at(name);
  const Json& links = artifact.at("linkReferences");
  if (links.empty()) return artifact;
  return fail(Code::bad_request, "{} needs a library; deploy that first, and add --link {}:{}=ADDRESS", name,
              printable(links.begin().key()), links.front().begin().key());
}

Result<Json> compile_for_group(const client::ContractRequest& request, const CompilerOptions& options,
                               const Notify& notify) {
  const Suite suite = TRY(client::connect(request.endpoint))->suite();
  const CompilationPlan plan = TRY(plan_compilation({request.file}, suite, options));
  const Compilation compilation = TRY(run_compilation(plan));
  if (!compilation.warnings.empty()) notify(compilation.warnings);
  return choose_artifact(compilation.artifacts, request);
}

// Returns "" for plain bytecode, and for a WebAssembly module without --abi.
std::string abi_of_deployment(const client::ContractRequest& request) {
  if (!request.abi_file.empty()) return read_text_file(request.abi_file).value_or("");
  const std::string text = request.artifact.empty() ? read_text_file(request.file).value_or("") : request.artifact;
  const auto code = client::parse_contract_code(text, request.contract);
  return code ? code->abi : "";
}

Result<void> post_to_console(const DeploymentOptions& options, std::string_view method, const Json& arguments) {
  const std::string& url = options.console_url;
  TRY(net::check_server_url({url, {.token_file = options.console_token_file}}));
  TransferRequest request{.url = fmt::format("{}{}api/v1/{}", url, url.ends_with('/') ? "" : "/", method),
                          .headers = {"Content-Type: application/json"},
                          .body = arguments.dump(-1, ' ', false, Json::error_handler_t::replace),
                          .uses_curl_environment = url.starts_with("https:")};
  if (!options.console_token_file.empty()) {
    const std::string token = TRY(read_text_file(options.console_token_file));
    request.headers.push_back("Authorization: Bearer " + printable(trimmed(token)));
  }
  const auto response = transfer(request);
  if (!response) return std::unexpected(response.error().error);
  if (response->status == 200) return {};
  if (response->status == 405)
    return fail(Code::refused, "the console is not enabled; set [console] enabled = yes in config.ini");
  const Json body = Json::parse(response->body, nullptr, false);
  const auto text = "/error/text"_json_pointer;
  if (!body.contains(text) || !body[text].is_string()) return fail(Code::refused, "HTTP status {}", response->status);
  return fail(Code::refused, "{}", printable(body[text].get<std::string>()));
}

Result<void> register_abi(const DeploymentOptions& options, const std::string& group, const client::Outcome& outcome,
                          const std::string& abi) {
  if (abi.empty()) return fail(Code::not_found, "the file has no ABI");
  const auto parsed = TRY(client::parse_contract_abi(abi));
  Json lookup{{"hash", outcome.transaction_hash}};
  Json contract{{"address", outcome.contract_address}, {"abi", Json::parse(parsed.json)}};
  if (!group.empty()) lookup["group"] = contract["group"] = group;
  if (!options.name.empty()) contract["label"] = options.name;
  TRY(post_to_console(options, "transaction", lookup));  // The console may belong to another chain.
  return post_to_console(options, "save-contract", contract);
}

std::string default_console_url(const client::Endpoint& endpoint) {
  if (const char* const variable = std::getenv("HANSE_CONSOLE_URL")) return variable;
  return client::url_of(endpoint) == client::url_of({}) ? "http://127.0.0.1:8600" : "";
}

bool save_name(const client::Endpoint& endpoint, const std::string& name, const std::string& address,
               const std::string& abi, const Notify& notify) {
  const auto previous = shell::load_contract(endpoint, name);
  const auto added = shell::add_contract(endpoint, name, address, abi);
  if (!added)
    notify(fmt::format("warning: the contract was deployed, but its name was not saved: {}", added.error().text));
  else if (previous && previous->address != address)
    notify(fmt::format("note: {} now refers to the new contract instead of {}", name, previous->address));
  return added.has_value();
}

}  // namespace

Result<Deployment> deploy_contract(client::ContractRequest request, DeploymentOptions options, const Notify& notify) {
  const client::Endpoint& endpoint = request.endpoint;
  if (!options.name.empty()) TRY(shell::contract_files(endpoint).path_of(options.name));
  const bool is_source = is_solidity_file(request.file);
  if (is_source) {
    const Json artifact = TRY(compile_for_group(request, options.compiler, notify));
    request.artifact = artifact.dump();
    if (options.name.empty()) options.name = artifact.at("contractName");
  }
  Deployment deployment;
  deployment.outcome = TRY(client::contract_deploy(request, notify));
  const std::string abi = abi_of_deployment(request);
  if (!options.name.empty() && save_name(endpoint, options.name, deployment.outcome.contract_address, abi, notify))
    deployment.name = options.name;

  // A FISCO BCOS transaction stores the ABI on the chain. An Ethereum transaction has no field for it.
  if (is_source && endpoint.group.empty() && options.console_url.empty()) {
    options.console_url = default_console_url(endpoint);
    if (options.console_url.empty()) notify("note: to register the ABI with a console, deploy with --console-url");
  }
  if (options.console_url.empty()) return deployment;
  if (const auto registered = register_abi(options, endpoint.group, deployment.outcome, abi); !registered)
    notify(fmt::format("warning: the contract was deployed, but its ABI was not registered with the console at {}: {}",
                       net::redact_url(options.console_url), registered.error().text));
  return deployment;
}

}  // namespace hanse::projects
