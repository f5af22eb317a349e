// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/enrolment/enrolment_bundle.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ranges>

#include "admin/chain/node_enrolment.hpp"
#include "admin/chain/organisation.hpp"
#include "admin/layout/chain_config.hpp"
#include "admin/layout/trust_bundle.hpp"
#include "admin/pki/web3_certificates.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "codec/json_writer.hpp"
#include "crypto/x509/x509.hpp"
#include "keys/pem_file.hpp"
#include "node/config/paths.hpp"
#include "node/stores/encrypted_node.hpp"
#include "os/directories.hpp"

namespace hanse::admin {
namespace {

constexpr std::string_view kBundleBegins = R"({"enrolment":)";
constexpr std::size_t kBundleSizeMax = 256u << 10;

std::optional<EnrolmentBundle> parse_bundle(std::string_view line) {
  if (line.size() > kBundleSizeMax) return std::nullopt;
  const auto json = nlohmann::json::parse(line, nullptr, false);
  const auto has_text = [&](const char* key) { return json.contains(key) && json.at(key).is_string(); };
  if (!has_text("enrolment") || !has_text("tls_request") || !has_text("web3_request")) return std::nullopt;
  if (!json.contains("web3_hosts") || !json.at("web3_hosts").is_array()) return std::nullopt;
  EnrolmentBundle bundle{.enrolment = json.at("enrolment").get<std::string>(),
                         .tls_request = json.at("tls_request").get<std::string>(),
                         .web3_request = json.at("web3_request").get<std::string>(),
                         .web3_hosts = {}};
  for (const auto& host : json.at("web3_hosts")) {
    if (!host.is_string()) return std::nullopt;
    bundle.web3_hosts.push_back(host.get<std::string>());
  }
  return bundle;
}

Result<RequestedGroup> draft_group(const EnrolRequest& request, const GroupPlan& group) {
  const bool is_sm = group.suite == Suite::sm;
  const auto governor = fixed_from_hex<Address::kSize>(is_sm ? request.sm_governor : request.governor);
  if (!governor)
    return fail(Code::bad_config, "group {} needs {}, the account that `hanse org new` printed", group.id,
                is_sm ? "--sm-governor" : "--governor");
  return RequestedGroup{.id = group.id, .suite = group.suite, .node = {}, .governor = *governor};
}

// The name and the group IDs become file names, so they are checked before any key is created.
Result<NodeRequest> draft_from_options(const EnrolRequest& request, TimeMs now_ms) {
  if (!check_organisation_name(request.name))
    return fail(Code::bad_config, "a node name must have 1 to 48 letters, digits, dots, dashes or underscores");
  TRY(check_address(request.address));
  const ChainPlan plan{.chain_id = request.chain_id, .groups = request.groups};
  TRY(check_plan(plan));
  for (std::size_t i = 0; i < plan.groups.size(); ++i)
    TRY(planned_genesis(plan, i, {{KeyPair::generate(plan.groups[i].suite).public_key}, {}}, now_ms));

  const auto pem = TRY(read_pem_file(request.ca_file));
  const auto certificate = x509::parse_certificate(pem);
  if (!certificate || !certificate->authority)
    return fail(Code::bad_certificate, "{} is not a CA certificate; use the organisation's ca/ca.crt", request.ca_file);
  NodeRequest draft{.chain_id = request.chain_id,
                    .organisation = organisation_of(certificate->name),
                    .node = request.name,
                    .address = request.address,
                    .time_ms = now_ms};
  draft.authority = TRY(own_certificates(pem));
  for (const GroupPlan& group : request.groups) draft.groups.push_back(TRY(draft_group(request, group)));
  return draft;
}

// A directory that already has a key is left to `hanse encryption on`.
Result<void> encrypt_if_new(const EnrolRequest& request) {
  const node::NodeConfig config{.folder = request.folder};
  if (!request.encryption || node::is_encrypted(config) || node::path_exists(request.folder + "/groups")) return {};
  encryption::EncryptionPlan plan = *request.encryption;
  const bool has_sm = std::ranges::count(request.groups, Suite::sm, &GroupPlan::suite) > 0;
  if (!plan.cipher) plan.cipher = has_sm ? encryption::Cipher::sm4 : encryption::Cipher::aes;
  TRY(encryption::check_service(plan.service));
  TRY(make_directories(request.folder));
  return node::write_first_key(config, plan);
}

}  // namespace

std::string to_text(const EnrolmentBundle& bundle) {
  JsonWriter json;
  json.begin_object().key("enrolment").text(bundle.enrolment);
  json.key("tls_request").text(bundle.tls_request).key("web3_request").text(bundle.web3_request);
  json.key("web3_hosts").begin_array();
  for (const std::string& host : bundle.web3_hosts) json.text(host);
  return json.end_array().end_object().take();
}

Result<std::vector<EnrolmentBundle>> read_bundles(std::string_view saved, const std::string& name) {
  const auto text = TRY(decode_text(saved, name));
  std::vector<EnrolmentBundle> bundles;
  std::size_t number = 0;
  for (const auto part : std::views::split(text, '\n')) {
    ++number;
    const std::string_view line(part.begin(), part.end());
    const std::size_t start = line.find(kBundleBegins);
    if (start == line.npos) continue;
    auto bundle = parse_bundle(line.substr(start));
    if (!bundle) return fail(Code::bad_config, "{}, line {}: the enrolment is truncated or damaged", name, number);
    if (bundles.size() == kNodeCountMax)
      return fail(Code::bad_config, "{} contains more than {} enrolments", name, kNodeCountMax);
    bundles.push_back(std::move(*bundle));
  }
  if (bundles.empty())
    return fail(Code::bad_config, "{} contains no enrolment; expected the output of `hanse node enrol`", name);
  return bundles;
}

Result<EnrolmentBundle> create_bundle(const EnrolRequest& request, TimeMs now_ms) {
  const auto draft = TRY(draft_from_options(request, now_ms));
  EnrolmentBundle bundle;
  bundle.web3_hosts = TRY(complete_web3_hosts(request.web3_hosts, "localhost"));
  TRY(encrypt_if_new(request));
  bundle.enrolment = TRY(enrol_node(request.folder, draft));
  const Suite suite = x509::suite_of(draft.authority);
  bundle.tls_request = TRY(request_certificate(request.folder + "/conf/tls.key", request.name, suite));
  bundle.web3_request = TRY(request_certificate(request.folder + "/" + kWeb3KeyFile, request.name, Suite::standard));
  return bundle;
}

}  // namespace hanse::admin
