// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/init.hpp"

#include <fcntl.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <filesystem>

#include "apps/export/group/known_contracts.hpp"
#include "apps/export/mapping/group_mapper.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/group_client.hpp"
#include "os/files.hpp"

namespace hanse::exporter {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kSectionNameSizeMax = 24;

constexpr std::pair<std::string_view, std::string_view> kSinkTemplates[] = {
    {"sqlite", "path = hanse.db"},
    {"postgresql", "host = 127.0.0.1\nport = 5432\ndatabase = hanse\nuser = hanse\n# password_file = password.txt"},
    {"mysql", "host = 127.0.0.1\nport = 3306\ndatabase = hanse\nuser = hanse\n# password_file = password.txt"},
    {"parquet", "path = parquet"},
    {"csv", "path = csv"},
    {"kafka", "brokers = 127.0.0.1:9092\ntopic_prefix = hanse"},
    {"webhook",
     "url = http://127.0.0.1:3000/hanse\nsecret_file = webhook.secret\nstate_directory = webhook-state\n"
     "# To send only the rows of some accounts:\n# accounts = 0x70997970C51812dc3A010C7d01b50e0d17dc79C8"},
};

constexpr std::string_view kConfigTemplate = R"(# Start this export with `hanse export run`. See docs/operate/export.md.
# Paths are relative to this file.

[export]
# The name shown in metrics and status output.
name = default
# The first block to export. It cannot be changed later.
from_block = 0
# Serves /metrics, /health and /status.
# monitoring = 127.0.0.1:8700

[source]
{}
[sink]
# docs/reference/export-sinks.md lists the keys of each type.
type = {}
{}

[tables]
# Blocks, transactions, receipts, logs, and coin and token transfers are exported by default. To omit a table:
# logs = false

# Each contract gets a table per event and method. A contract that you add later is backfilled.
# [contract.example]
# abi = Example.json
# address = 0x5FbDB2315678afecb367f032d93F642f64180aa3

# A token gets a table of its payments with their references.
# [token.cash]
# address = 0x5FbDB2315678afecb367f032d93F642f64180aa3
)";

Result<void> create_new_file(const std::string& path, std::string_view text, unsigned mode = kPublicMode) {
  std::error_code ignored;
  fs::create_directories(config_directory(path), ignored);
  const int descriptor = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
  if (descriptor < 0) return fail(Code::io, "cannot create {}: {}", printable(path), std::strerror(errno));
  Result<void> written = write_and_sync(descriptor, text, path);
  ::close(descriptor);
  if (!written) fs::remove(path, ignored);
  return written;
}

Result<std::string> ini_line(std::string_view key, const std::string& value) {
  if (value.find_first_of("\r\n") != std::string::npos)
    return fail(Code::bad_request, "the value of {} contains a line break", key);
  return value.empty() ? "" : fmt::format("{} = {}\n", key, value);
}

class ConfigWriter {
 public:
  explicit ConfigWriter(const InitOptions& options) : options_(options), directory_(config_directory(options.path)) {}

  Result<InitResult> write() {
    const auto* const sink =
        std::ranges::find(kSinkTemplates, options_.sink, [](const auto& one) { return one.first; });
    if (sink == std::end(kSinkTemplates)) return fail(Code::bad_request, "unknown sink {}", printable(options_.sink));
    const std::string url = client::url_of({options_.node.url, options_.node.group});
    const bool has_secret = TRY(net::split_url(url)).has_secret();
    std::string source = TRY(ini_line("url", url));
    source += TRY(ini_line("group", options_.node.group));
    for (const net::CredentialSetting& setting : net::kCredentialSettings) {
      const std::string& value = options_.node.credentials.*setting.member;
      if (value.empty() || setting.key.empty()) continue;
      source += TRY(ini_line(setting.key, setting.is_path() ? path_in_config(value) : value));
    }
    text_ = fmt::format(kConfigTemplate, source, sink->first, sink->second);
    for (const std::string& argument : options_.abis) TRY(add_abi_argument(argument));
    if (options_.abis.empty() && !options_.without_contracts) TRY(add_known_contracts());
    TRY(TRY(parse()).source.make_mapper({}, 0, {}));
    TRY(create_new_file(options_.path, text_, has_secret ? kSecretMode : kPublicMode));
    return result_;
  }

 private:
  Result<ExportConfig> parse() const {
    ConfigFile file = TRY(ConfigFile::parse(text_, options_.path));
    return read_export_config(file, directory_);
  }

  // Paths below the configuration's directory are relative, so that the directory can be moved.
  std::string path_in_config(const std::string& path) const {
    std::error_code ignored;
    const fs::path relative = fs::proximate(path, directory_, ignored);
    return relative.empty() || *relative.begin() == ".." ? fs::absolute(path, ignored) : relative;
  }

  std::string unique_name(const std::string& title) const {
    std::string stem = in_lower_case(title.substr(0, title.find('.')));
    std::ranges::replace_if(stem, [](unsigned char c) { return std::isalnum(c) == 0; }, '_');
    stem.erase(0, stem.find_first_not_of('_'));
    if (stem.empty()) stem = "contract";
    if (stem[0] <= '9') stem = "contract_" + stem;
    stem = stem.substr(0, kSectionNameSizeMax);
    std::string name = stem;
    for (int i = 2; std::ranges::count(result_.contracts, name) > 0; ++i) name = fmt::format("{}_{}", stem, i);
    return name;
  }

  Result<void> add_section(const std::string& name, const std::string& abi_path, const std::string& addresses) {
    text_ += fmt::format("\n[contract.{}]\n", name);
    text_ += TRY(ini_line("abi", path_in_config(abi_path)));
    text_ += TRY(ini_line("address", addresses));
    result_.contracts.push_back(name);
    return {};
  }

  Result<void> add_abi_argument(const std::string& argument) {
    std::error_code ignored;
    const std::size_t separator = fs::exists(argument, ignored) ? std::string::npos : argument.rfind('=');
    const std::string path = argument.substr(0, separator);
    TRY(read_abi_file(path));
    const std::string name = unique_name(fs::path(path).filename());
    if (separator != std::string::npos) return add_section(name, path, argument.substr(separator + 1));
    result_.warnings.push_back(fmt::format("{} matches any contract; to restrict it, set its address", name));
    return add_section(name, path, "any");
  }

  Result<void> add_known_contracts() {
    GroupSourceOptions source = *TRY(parse()).source.group;
    source.credentials.source = net::CredentialSource::options;  // The file does not exist yet.
    const auto contracts = known_contracts(source);
    if (!contracts)
      return fail(contracts.error(),
                  "cannot list the chain's contracts: {}. Check --rpc, or use --abi or --no-contracts",
                  contracts.error().text);
    for (const KnownContract& contract : *contracts) TRY(add_known_contract(contract));
    if (contracts->empty())
      result_.warnings.emplace_back("the chain stores no ABIs; for typed tables, add a [contract.NAME] section");
    return {};
  }

  Result<void> add_known_contract(const KnownContract& known) {
    ContractOptions contract{.name = known.name, .abis = {known.abi}};
    for (const Address& address : known.addresses) contract.addresses.push_back(to_hex0x(address));
    if (const auto mapper = make_group_mapper({.contracts = {contract}}, {}, 0, {}); !mapper) {
      result_.warnings.push_back(fmt::format("skipped {}: {}", known.name, mapper.error().text));
      return {};
    }
    const std::string path = fmt::format("{}/abis/{}.json", directory_, known.name);
    if (read_small_file(path) != known.abi) TRY(create_new_file(path, known.abi));
    TRY(add_section(known.name, path, fmt::to_string(fmt::join(contract.addresses, ", "))));
    if (known.from_block) text_ += fmt::format("from_block = {}\n", *known.from_block);
    return {};
  }

  const InitOptions& options_;
  std::string directory_;
  std::string text_;
  InitResult result_;
};

}  // namespace

std::vector<std::string> sink_types() {
  std::vector<std::string> types;
  for (const auto& sink : kSinkTemplates) types.emplace_back(sink.first);
  return types;
}

Result<InitResult> init_export(const InitOptions& options) {
  std::error_code ignored;
  if (fs::exists(options.path, ignored))
    return fail(Code::bad_request, "{} already exists; edit it, or choose another file name", printable(options.path));
  return ConfigWriter(options).write();
}

}  // namespace hanse::exporter
