// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/policy/policy_file.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "access/auth/address_range.hpp"
#include "access/auth/policy/api_key.hpp"
#include "access/auth/policy/section_reader.hpp"
#include "access/auth/tokens/issuers.hpp"
#include "access/auth/tokens/uri.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "codec/abi_type.hpp"
#include "os/files.hpp"

namespace hanse::auth {
namespace {

constexpr std::size_t kIssuerCountMax = 16, kRoleFunctionsMax = 1'024, kSelectorSize = 4, kWalletSecretSizeMin = 32;
constexpr std::uint64_t kLimitMax = 1'000'000'000'000;
constexpr std::array<std::string_view, 3> kKeysNamingFiles{"keys_file", "ca", "secret_file"};

class PolicyParser {
 public:
  PolicyParser(ConfigFile file, const PolicyFiles& files, std::span<const std::string_view> method_names)
      : file_(std::move(file)), files_(files), method_names_(method_names) {}

  Result<Policy> parse() {
    TRY(check_sections());
    read_each("contract ", &PolicyParser::read_contract);
    read_each("role ", &PolicyParser::read_role);
    read_each("client ", &PolicyParser::read_client);
    read_each("issuer ", &PolicyParser::read_issuer);
    if (sections_.contains("wallet")) read_wallet(SectionReader(file_, "wallet", status_));
    read_access(SectionReader(file_, "access", status_));
    SectionReader audit(file_, "audit", status_);
    policy_.audits_reads = audit.is_other("reads", "no", "yes");
    policy_.audits_ahead = audit.is_other("write_ahead", "no", "yes");
    policy_.sends_without_audit = audit.is_other("when_failing", "reject", "continue");
    TRY(file_.check_all_read());  // A misspelt key explains a missing one, so it is reported first.
    TRY(status_);
    return std::move(policy_);
  }

 private:
  Result<void> check_sections() {
    std::size_t issuer_count = 0;
    for (const std::string& section : file_.sections()) {
      const std::string kind = section.substr(0, section.find(' '));
      const bool is_named = kind == "role" || kind == "client" || kind == "contract" || kind == "issuer";
      if (!is_named && section != "access" && section != "audit" && section != "wallet")
        return fail(Code::bad_config,
                    "{}: unknown section [{}]; expected [access], [audit], [wallet], [role NAME], [client NAME], "
                    "[contract NAME] or [issuer NAME]",
                    files_.path, printable(section));
      if (is_named && (kind == section || !is_policy_name(section.substr(kind.size() + 1))))
        return fail(Code::bad_config,
                    "{}: [{}] needs a name of up to 64 letters, digits, dots, hyphens and underscores; "
                    "`none` is reserved",
                    files_.path, printable(section));
      if (!sections_.insert(section).second)
        return fail(Code::bad_config, "{}: the section [{}] appears twice", files_.path, section);
      if (kind == "issuer" && ++issuer_count > kIssuerCountMax)
        return fail(Code::bad_config, "{}: there are more than {} issuers", files_.path, kIssuerCountMax);
    }
    // An empty file is more likely an interrupted save than a wish to lock everyone out.
    if (sections_.empty()) return fail(Code::bad_config, "{}: the policy has no sections", files_.path);
    return {};
  }

  void read_each(std::string_view prefix, void (PolicyParser::*read)(const std::string&, SectionReader)) {
    for (const std::string& section : file_.sections())
      if (section.starts_with(prefix)) (this->*read)(section.substr(prefix.size()), {file_, section, status_});
  }

  void read_access(SectionReader section) {
    policy_.only_logs = section.is_other("mode", "enforce", "log");
    policy_.anonymous_role = section.role("anonymous", policy_);
    std::ignore = section.text("local");  // Stored files have this key, which has no effect.
    policy_.certificate_role = section.role("certificates", policy_);
    for (const std::string& item : section.items("trusted_proxies")) {
      if (auto address = canonical_range(item)) policy_.trusted_proxies.push_back(std::move(*address));
      else
        section.reject("trusted_proxies",
                       fmt::format("= {}: must be an IP address, or a range such as 10.0.0.0/24", printable(item)));
    }
  }

  void read_contract(const std::string& name, SectionReader section) {
    const auto addresses = section.addresses("address").value_or(std::vector<Address>());
    if (addresses.size() != 1) section.reject("address", "must be a single address");
    const Address contract = addresses.empty() ? Address() : addresses.front();
    std::vector<ContractFunction>& functions = contracts_[name];
    for (const std::string& item : section.required_list("functions")) {
      if (item == "*") {
        functions.push_back({contract});
      } else if (const auto selector = from_hex(item); selector && selector->size() == kSelectorSize) {
        functions.push_back({.contract = contract, .selector = *selector});
      } else if (const auto parsed = abi::parse_declarations("function " + item); parsed && parsed->size() == 1) {
        functions.push_back({contract, parsed->front().signature()});
      } else {
        section.reject("functions", fmt::format("= {}: must be a signature such as balanceOf(address), a selector "
                                                "such as 0x70a08231, or *",
                                                printable(item)));
      }
    }
    const auto groups = section.patterns("groups");
    for (ContractFunction& function : functions) function.groups = groups;
  }

  void read_role(const std::string& name, SectionReader section) {
    Role role{name};
    for (const std::string& written : section.items("classes")) {
      const std::string item = in_lower_case(written);
      const auto* const found = std::ranges::find(kMethodClassNames, item);
      if (item == "*") role.classes.set();
      else if (found != kMethodClassNames.end()) role.classes.set(found - kMethodClassNames.begin());
      else
        section.reject("classes", fmt::format("= {}: must be * or any of {}", printable(item),
                                              fmt::join(kMethodClassNames, ", ")));
    }
    role.methods = read_methods(section, "methods");
    role.denied_methods = read_methods(section, "denied_methods");
    role.groups = section.patterns("groups");
    role.topics = section.patterns("topics");
    role.senders = section.addresses("senders");
    role.is_confined = section.is_other("confined", "no", "yes");
    if (role.is_confined && role.senders)
      section.reject("senders", "does not apply to a confined role, which sends only from the caller's accounts");
    read_functions(section, role);
    Limits& limits = role.limits;
    limits.rate = section.number("rate", 0, 1, kLimitMax);
    limits.burst = section.number("burst", limits.rate, 1, kLimitMax);
    if (limits.burst != 0 && limits.rate == 0) section.reject("burst", "requires `rate`");
    limits.daily_quota = section.number("daily_quota", 0, 1, kLimitMax);
    limits.concurrent_requests = section.number("concurrent_requests", 0, 1, kLimitMax);
    limits.websockets = section.number("websockets", 0, 1, kLimitMax);
    policy_.roles.emplace(name, std::make_shared<const Role>(std::move(role)));
  }

  std::vector<std::string> read_methods(SectionReader& section, std::string_view key) const {
    auto patterns = section.patterns(key).value_or(std::vector<std::string>());
    for (const std::string& pattern : patterns) {
      const auto is_matched = [&](std::string_view method) { return matches_pattern(pattern, method); };
      if (!method_names_.empty() && std::ranges::none_of(method_names_, is_matched))
        section.reject(key, fmt::format("= {}: no method has this name; check its spelling and letter case in "
                                        "docs/reference/rpc.md",
                                        printable(pattern)));
    }
    return patterns;
  }

  void read_functions(SectionReader& section, Role& role) const {
    for (const std::string& name : section.items("contracts")) {
      const auto found = contracts_.find(name);
      if (!role.is_confined) section.reject("contracts", "requires `confined = yes`");
      else if (found == contracts_.end())
        section.reject("contracts", fmt::format("= {0}: there is no section [contract {0}]", printable(name)));
      else if (role.functions.size() + found->second.size() > kRoleFunctionsMax)
        section.reject("contracts", fmt::format("lists more than {} functions", kRoleFunctionsMax));
      else role.functions.insert(role.functions.end(), found->second.begin(), found->second.end());
    }
  }

  void read_client(const std::string& name, SectionReader section) {
    ClientEntry client;
    client.role = section.role_named("role", section.required("role"), policy_);
    client.accounts = section.addresses("accounts").value_or(std::vector<Address>());
    client.is_revoked = section.is_other("revoked", "no", "yes");
    for (const std::string& item : section.items("keys")) {
      const auto key = parse_key_entry(item);
      if (!key) section.reject("keys", key.error().text);
      else if (!credentials_.insert(to_hex(key->hash)).second) section.reject("keys", "repeats a key");
      else client.keys.push_back(*key);
    }
    client.certificates = section.items("certificates");
    // The quotes around a single entry may protect a comma in its CA's name.
    if (std::ranges::any_of(client.certificates, [](const std::string& item) { return !item.contains('/'); }))
      client.certificates = section.list("certificates", ListItems::names);
    for (const std::string& item : client.certificates) {
      if (!item.contains('/'))
        section.reject(
            "certificates",
            fmt::format("= {}: must be ISSUER/NAME, the common names of the CA and the certificate", printable(item)));
      else if (!credentials_.insert(item).second)
        section.reject("certificates", fmt::format("= {}: this certificate is already listed", printable(item)));
    }
    policy_.clients.emplace(name, std::move(client));
  }

  void read_issuer(const std::string& name, SectionReader section) {
    constexpr std::string_view kMappingPrefix = "role.";
    IssuerEntry issuer;
    issuer.settings = {.name = name,
                       .issuer = section.required("issuer"),
                       .audience = section.required("audience"),
                       .keys_url = section.text("keys_url"),
                       .keys = section.named_file("keys_file", files_),
                       .ca_pem = section.named_file("ca", files_),
                       .groups_claim = section.text("groups_claim"),
                       .accounts_claim = section.text("accounts_claim"),
                       .audience_claim = section.text("audience_claim", "aud")};
    for (const std::string& key : section.keys()) {
      if (key.starts_with(kMappingPrefix))
        issuer.mappings.push_back(
            {section.role_named(key, key.substr(kMappingPrefix.size()), policy_), section.list(key, ListItems::names)});
    }
    issuer.default_role = section.role("default_role", policy_);
    // "a, b" in quotes may be one subject or two, so both readings are denied.
    issuer.denied = section.list("denied", ListItems::names);
    if (const auto split = section.items("denied"); split != issuer.denied)
      issuer.denied.insert(issuer.denied.end(), split.begin(), split.end());
    if (issuer.mappings.empty() && !issuer.default_role)
      section.reject("default_role", "is missing; set it, or map groups to roles with `role.NAME = GROUP`");
    if (!issuer.mappings.empty() && issuer.settings.groups_claim.empty()) section.reject("groups_claim", "is missing");
    const auto is_same_issuer = [&](const IssuerEntry& other) {
      return other.settings.issuer == issuer.settings.issuer && other.settings.audience == issuer.settings.audience;
    };
    if (std::ranges::any_of(policy_.issuers, is_same_issuer))
      section.reject("issuer", "is used by another section with the same audience");
    if (const auto valid = check_issuer(issuer.settings); !valid)
      section.reject("issuer", "cannot be used: " + valid.error().text);
    policy_.issuers.push_back(std::move(issuer));
  }

  void read_wallet(SectionReader section) {
    constexpr std::uint64_t kDayMinutes = 1'440;
    WalletEntry wallet;
    wallet.settings.domains = section.required_list("domains");
    if (!std::ranges::all_of(wallet.settings.domains, is_host_and_port))
      section.reject("domains", "must list HOST or HOST:PORT, without a scheme, a path or wildcards");
    wallet.settings.secret = trimmed(section.named_file("secret_file", files_));
    if (wallet.settings.secret.size() < kWalletSecretSizeMin)
      section.reject("secret_file", "must name a file with at least 32 random characters; use `openssl rand -hex 32`");
    wallet.settings.session_minutes =
        static_cast<std::uint32_t>(section.number("session_minutes", wallet.settings.session_minutes, 1, kDayMinutes));
    wallet.role = section.role_named("role", section.required("role"), policy_);
    if (wallet.role && !wallet.role->is_confined)
      section.reject("role", "must be a confined role, because anyone can create a wallet and sign in");
    wallet.denied = section.addresses("denied").value_or(std::vector<Address>());
    policy_.wallet = std::move(wallet);
  }

  ConfigFile file_;
  const PolicyFiles& files_;
  const std::span<const std::string_view> method_names_;
  Result<void> status_;
  std::set<std::string> sections_, credentials_;
  std::map<std::string, std::vector<ContractFunction>> contracts_;
  Policy policy_;
};

}  // namespace

Result<PolicyFiles> read_policy_files(const std::string& path) {
  return read_policy_files(path, TRY(read_text_file(path)));
}

Result<PolicyFiles> read_policy_files(const std::string& path, std::string text) {
  auto file = TRY(ConfigFile::parse(text, path));
  PolicyFiles files{path, std::move(text)};
  const std::filesystem::path directory = std::filesystem::path(path).parent_path();
  for (const std::string& section : file.sections()) {
    for (const std::string_view key : kKeysNamingFiles) {
      const std::string named = file.text_or(section, key, "");
      if (named.empty()) continue;
      if (files.named_files.size() > kKeysNamingFiles.size() * kIssuerCountMax)
        return std::unexpected(file.error_at(section, key, "exceeds the limit on files referenced by a policy"));
      auto content = read_text_file((directory / named).string());
      if (!content) return std::unexpected(file.error_at(section, key, "cannot be read: " + content.error().text));
      files.named_files.emplace_back(named, std::move(*content));
    }
  }
  return files;
}

std::uint64_t fingerprint(const PolicyFiles& files) {
  if (files.path.empty()) return 0;
  Bytes hashes = to_bytes(sha256(as_bytes(files.text)));
  for (const auto& named : files.named_files) append(hashes, sha256(as_bytes(named.second)));
  return read_be<std::uint64_t>(sha256(hashes).bytes.data()) >> 16;
}

Result<Policy> parse_policy(const PolicyFiles& files, std::span<const std::string_view> method_names) {
  return PolicyParser(TRY(ConfigFile::parse(files.text, files.path)), files, method_names).parse();
}

}  // namespace hanse::auth
