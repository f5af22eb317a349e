// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Translates fabric-ca-server-config.yaml. As in Fabric CA, keys match in any case, and cfg.identities.allowremove may
// be written with dots or nested.
#include <yaml-cpp/yaml.h>

#include "base/lower_case.hpp"
#include "base/parse_int.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"
#include "fabric/ca/fabric_ca_files.hpp"
#include "fabric/ca/issuer.hpp"
#include "fabric/ca/messages.hpp"

namespace hanse::fabric::ca {
namespace {

constexpr std::size_t kYamlBytesMax = 1u << 20, kYamlDepthMax = 8, kYamlNodesMax = 100'000;

// The scalars of a document by dotted path. A list of scalars is joined with commas.
class FlatYaml {
 public:
  // Aliases can make a small document huge or endless, so the walk is bounded.
  Result<void> add(const YAML::Node& node, const std::string& path, std::size_t depth) {
    size_ += path.size() + (node.IsScalar() ? node.Scalar().size() : 0);
    if (++node_count_ > kYamlNodesMax || size_ > 4 * kYamlBytesMax)
      return fail(Code::bad_config, "{} has too many values", kFabricConfigFile);
    if (node.IsScalar()) values_[path] += (values_[path].empty() ? "" : ",") + node.Scalar();
    if (depth == kYamlDepthMax) return {};
    for (const auto& item : node) {
      if (node.IsSequence()) TRY(add(item, path, depth + 1));
      else TRY(add(item.second, (path.empty() ? "" : path + ".") + in_lower_case(item.first.Scalar()), depth + 1));
    }
    return {};
  }

  std::string text(const std::string& path, const std::string& fallback = "") const {
    const auto found = values_.find(path);
    return found == values_.end() || found->second.empty() ? fallback : found->second;
  }
  bool flag(const std::string& path) const { return parse_flag(text(path)).value_or(false); }

  Result<void> read_number(const std::string& path, std::int64_t& number) const {
    const auto parsed = parse_int<std::int64_t>(text(path, std::to_string(number)));
    if (!parsed) return fail(Code::bad_config, "{}: {} must be a number", kFabricConfigFile, path);
    number = *parsed;
    return {};
  }

  Result<void> read_hours(const std::string& path, std::int64_t& hours) const {
    const auto seconds = parse_duration_s(text(path, fmt::format("{}h", hours)));
    if (!seconds) return fail(Code::bad_config, "{}: {} must be a duration such as 8760h", kFabricConfigFile, path);
    hours = (*seconds + kHourS - 1) / kHourS;
    return {};
  }

  const std::map<std::string, std::string>& values() const { return values_; }

 private:
  std::map<std::string, std::string> values_;
  std::size_t node_count_ = 0, size_ = 0;
};

Result<FlatYaml> parse_flat_yaml(std::string_view saved) {
  if (saved.size() > kYamlBytesMax) return fail(Code::bad_config, "{} exceeds 1 MiB", kFabricConfigFile);
  const auto text = TRY(decode_text(saved, kFabricConfigFile));
  FlatYaml yaml;
  try {
    TRY(yaml.add(YAML::Load(text), "", 0));
  } catch (const YAML::Exception& error) {
    return fail(Code::bad_config, "{}: {}", kFabricConfigFile, printable(error.what()));
  }
  return yaml;
}

Result<Settings> translate_settings(const FlatYaml& yaml) {
  Settings settings;
  settings.name = yaml.text("ca.name");
  if (auto hosts = split_list(yaml.text("csr.hosts")); !hosts.empty()) settings.hosts = std::move(hosts);
  settings.allows_identity_removal = yaml.flag("cfg.identities.allowremove");
  settings.allows_affiliation_removal = yaml.flag("cfg.affiliations.allowremove");
  settings.reenrolls_expired = yaml.flag("ca.reenrollignorecertexpiry");
  TRY(yaml.read_number("port", settings.port));
  TRY(yaml.read_number("registry.maxenrollments", settings.max_enrollments));
  TRY(yaml.read_number("cfg.identities.passwordattempts", settings.password_attempts));
  settings.password_attempts = std::max<std::int64_t>(settings.password_attempts, 0);
  TRY(yaml.read_hours("signing.default.expiry", settings.enrollment_hours));
  TRY(yaml.read_hours("signing.profiles.tls.expiry", settings.tls_hours));
  TRY(yaml.read_hours("signing.profiles.ca.expiry", settings.ca_hours));
  TRY(yaml.read_hours("crl.expiry", settings.crl_hours));
  return settings;
}

std::vector<std::string> warnings_for(const FlatYaml& yaml) {
  std::vector<std::string> warnings;
  for (const auto& [path, value] : yaml.values()) {
    const auto parts = split(path, '.');
    if (path.starts_with("signing.profiles.") && parts.back() == "usage" && parts[2] != "tls" && parts[2] != "ca")
      warnings.push_back(fmt::format("the signing profile '{}' is not imported", printable(parts[2])));
  }
  if (yaml.text("signing.default.usage", "digital signature") != "digital signature")
    warnings.emplace_back(
        "signing.default.usage is not imported; enrolment certificates allow only digital signatures");
  if (!yaml.text("cafiles").empty() || yaml.text("cacount", "0") != "0")
    warnings.emplace_back("only the server's default CA is imported; import each other CA from its own directory");
  for (const char* path :
       {"signing.default.expiry", "signing.profiles.tls.expiry", "signing.profiles.ca.expiry", "crl.expiry"})
    if (const std::int64_t seconds = parse_duration_s(yaml.text(path, "1h")).value_or(0); seconds % kHourS != 0)
      warnings.push_back(fmt::format("{} is rounded up from {} to {}h, because ca.ini counts whole hours", path,
                                     printable(yaml.text(path)), (seconds / kHourS) + 1));
  if (yaml.flag("cors.enabled")) warnings.emplace_back("CORS is not supported");
  return warnings;
}

}  // namespace

Result<FabricConfig> parse_fabric_config(std::string_view saved) {
  const FlatYaml yaml = TRY(parse_flat_yaml(saved));
  if (yaml.flag("ldap.enabled")) return fail(Code::not_supported, "a CA whose users are in LDAP cannot be imported");
  if (const std::string type = yaml.text("db.type", "sqlite3"); type != "sqlite3")
    return fail(Code::not_supported, "only a SQLite database can be imported, and this CA uses {}", printable(type));
  FabricConfig config;
  config.settings = TRY(translate_settings(yaml));
  config.certificate_file = yaml.text("ca.certfile", "ca-cert.pem");
  config.key_file = yaml.text("ca.keyfile", "ca-key.pem");
  config.chain_file = yaml.text("ca.chainfile", "ca-chain.pem");
  config.keystore = yaml.text("bccsp.sw.filekeystore.keystore", "msp/keystore");
  config.database_file = yaml.text("db.datasource", "fabric-ca-server.db");
  config.tls_certificate_file = yaml.text("tls.certfile", "tls-cert.pem");
  config.expects_tls_certificate = yaml.flag("tls.enabled") || !yaml.text("tls.certfile").empty();
  config.tls_key_file = yaml.text("tls.keyfile", "tls-key.pem");
  if (in_lower_case(yaml.text("tls.clientauth.type")).starts_with("require")) {
    config.client_ca_files = split_list(yaml.text("tls.clientauth.certfiles"));
    if (config.client_ca_files.empty())
      config.warnings.emplace_back("tls.clientauth lists no CAs, so clients will not need a certificate");
  }
  for (std::string& warning : warnings_for(yaml)) config.warnings.push_back(std::move(warning));
  return config;
}

}  // namespace hanse::fabric::ca
