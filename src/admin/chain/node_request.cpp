// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/node_request.hpp"

#include <algorithm>
#include <limits>

#include "admin/layout/trust_bundle.hpp"
#include "base/check.hpp"
#include "base/config_file.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "crypto/x509/x509.hpp"
#include "keys/device/device_key.hpp"
#include "net/address.hpp"
#include "protocol/bound_hash.hpp"

namespace hanse::admin {
namespace {

constexpr std::string_view kCertificateBegins = "-----BEGIN CERTIFICATE-----";
constexpr std::size_t kOrganisationSizeMax = 48, kIdSizeMax = 64;

enum class SignedBy : std::uint8_t { node, node_and_governor };

bool is_alphanumeric(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'); }

// These untrusted names end up in file names, certificates and terminal output.
bool is_name(std::string_view text, std::size_t size_max) {
  return !text.empty() && text.size() <= size_max && is_alphanumeric(text.front()) &&
         std::ranges::all_of(text, [](char c) { return is_alphanumeric(c) || c == '.' || c == '_' || c == '-'; });
}

std::string_view suite_text(Suite suite) { return suite == Suite::sm ? "sm" : "standard"; }

std::string signed_text(const NodeRequest& request, const Hash& authority) {
  std::string text = fmt::format(
      "[request]\nchain = {}\norganisation = {}\nnode = {}\naddress = {}\ntime_ms = {}\nauthority = {}\n\n[groups]\n",
      request.chain_id, request.organisation, request.node, request.address, request.time_ms, to_hex(authority));
  for (const RequestedGroup& group : request.groups)
    text += fmt::format("{} = {}\n", group.id, suite_text(group.suite));
  text += "\n[nodes]\n";
  for (const RequestedGroup& group : request.groups) text += fmt::format("{} = {}\n", group.id, to_hex(group.node));
  text += "\n[governors]\n";
  for (const RequestedGroup& group : request.groups)
    text += fmt::format("{} = {}\n", group.id, to_hex0x(group.governor));
  return text;
}

Hash digest_of(const NodeRequest& request, const RequestedGroup& group, std::string_view text) {
  return bound_hash(group.suite, "hanse.node-request.v1", request.chain_id, group.id, as_bytes(text));
}

// Reads keys that must be there; keeps the first error.
class Fields {
 public:
  explicit Fields(ConfigFile& file) : file_(file) {}

  std::string text(std::string_view section, std::string_view key) {
    const auto found = file_.find(section, key);
    if (!found) refuse(section, key, "is missing");
    return found.value_or("");
  }
  std::string name(std::string_view section, std::string_view key) {
    std::string found = text(section, key);
    if (!is_name(found, kIdSizeMax))
      refuse(section, key, "must be a name of letters, digits, dots, dashes and underscores");
    return found;
  }
  template <std::size_t N>
  FixedBytes<N> bytes(std::string_view section, std::string_view key) {
    const auto found = fixed_from_hex<N>(text(section, key));
    if (!found) refuse(section, key, found.error().text);
    return found.value_or(FixedBytes<N>{});
  }
  void refuse(std::string_view section, std::string_view key, std::string_view why) {
    if (!error_) error_ = file_.error_at(section, key, why);
  }
  const std::optional<Error>& error() const { return error_; }

 private:
  ConfigFile& file_;
  std::optional<Error> error_;
};

std::vector<RequestedGroup> read_groups(ConfigFile& file, Fields& fields) {
  std::vector<RequestedGroup> groups;
  for (const std::string& id : file.keys("groups")) {
    const std::string suite = fields.text("groups", id);
    if (!is_name(id, kIdSizeMax)) fields.refuse("groups", "", "contains an invalid group id");
    else if (suite != "standard" && suite != "sm") fields.refuse("groups", id, "must be standard or sm");
    if (fields.error()) return {};
    groups.push_back({.id = id,
                      .suite = suite == "sm" ? Suite::sm : Suite::standard,
                      .node = fields.bytes<NodeId::kSize>("nodes", id),
                      .governor = fields.bytes<Address::kSize>("governors", id)});
  }
  if (groups.empty()) fields.refuse("groups", "", "must list at least one group");
  std::ranges::sort(groups, {}, &RequestedGroup::id);
  return groups;
}

// Returns the fingerprint of the CA's certificate, or a hash of both fingerprints if it also has an SM2 certificate.
Hash fingerprint_of(const std::vector<x509::Certificate>& authority) {
  Bytes all;
  for (const x509::Certificate& one : authority) append(all, one.fingerprint);
  return authority.size() == 1 ? authority.front().fingerprint : sha256(all);
}

Result<void> check_authority(const NodeRequest& request, const Hash& named, const std::string& name) {
  const auto certificates = x509::parse_certificates(request.authority);
  if (!certificates) return fail(Code::bad_certificate, "{}: {}", name, certificates.error().text);
  if (fingerprint_of(*certificates) != named)
    return fail(Code::bad_signature,
                "{}: the certificate does not match the signed fingerprint; the request was modified", name);
  for (const x509::Certificate& one : *certificates)
    if (!one.authority || one.issuer != one.name || organisation_of(one.name) != request.organisation)
      return fail(Code::bad_certificate, "{}: the certificate is not the self-signed CA certificate of {}", name,
                  request.organisation);
  return {};
}

Result<void> check_signatures(const NodeRequest& request, std::string_view text, Fields& fields,
                              const std::string& name, SignedBy signers) {
  const auto signer = [&](const RequestedGroup& group, std::string_view section) -> Result<PublicKey> {
    const auto signature = TRY(from_hex(fields.text(section, group.id)));
    return recover(group.suite, digest_of(request, group, text), signature);
  };
  for (const RequestedGroup& group : request.groups) {
    const auto node = signer(group, "node_signatures");
    bool is_valid = node && *node == group.node;
    if (signers == SignedBy::node_and_governor) {
      const auto governor = signer(group, "governor_signatures");
      is_valid = is_valid && governor && address_of(group.suite, *governor) == group.governor;
    }
    if (fields.error()) return std::unexpected(*fields.error());
    if (!is_valid)
      return fail(Code::bad_signature,
                  "{}: invalid signature for group {}; the request was modified after signing. Ask {} to send it again",
                  name, group.id, request.organisation);
  }
  return {};
}

Result<std::string> signed_text(const NodeRequest& request) {
  const auto authority = TRY(x509::parse_certificates(request.authority));
  return signed_text(request, fingerprint_of(authority));
}

Result<std::string> signatures_text(const NodeRequest& request, std::span<const KeyPair> keys) {
  CHECK(keys.size() == request.groups.size() && std::ranges::is_sorted(request.groups, {}, &RequestedGroup::id));
  const auto text = TRY(signed_text(request));
  std::string lines;
  for (std::size_t i = 0; i < keys.size(); ++i) {
    const auto signature = TRY(try_sign(keys[i], digest_of(request, request.groups[i], text)));
    lines += fmt::format("{} = {}\n", request.groups[i].id, to_hex(signature));
  }
  return lines;
}

Result<NodeRequest> read_signed(std::string_view saved, const std::string& name, SignedBy signers) {
  const auto text = TRY(decode_text(saved, name));
  const auto certificates = split_certificates(text);
  const std::string authority_text = fmt::format("{}", fmt::join(certificates, ""));
  const bool has_twin = certificates.size() == 2 && x509::suite_of(certificates.back()) == Suite::sm;
  if ((certificates.size() != 1 && !has_twin) ||
      trimmed(authority_text) != trimmed(std::string_view(text).substr(text.find(kCertificateBegins))))
    return fail(Code::bad_config, "{} is not a complete request: it must end with the certificate of exactly one CA",
                name);
  auto file = TRY(ConfigFile::parse(std::string_view(text).substr(0, text.find(kCertificateBegins)), name));

  Fields fields(file);
  NodeRequest request{.chain_id = fields.name("request", "chain"),
                      .organisation = fields.name("request", "organisation"),
                      .node = fields.name("request", "node"),
                      .address = fields.text("request", "address"),
                      .groups = {},
                      .authority = authority_text};
  const Hash authority = fields.bytes<Hash::kSize>("request", "authority");
  const auto time = TRY(file.number_or("request", "time_ms", 0, 0, std::numeric_limits<TimeMs>::max()));
  request.time_ms = static_cast<TimeMs>(time);
  if (const auto good = check_organisation_name(request.organisation); !good)
    fields.refuse("request", "organisation", good.error().text);
  if (const auto good = check_address(request.address); !good) fields.refuse("request", "address", good.error().text);
  request.groups = read_groups(file, fields);
  if (fields.error()) return std::unexpected(*fields.error());
  TRY(check_authority(request, authority, name));
  TRY(check_signatures(request, signed_text(request, authority), fields, name, signers));
  TRY(file.check_all_read());
  return request;
}

}  // namespace

Result<void> check_organisation_name(std::string_view name) {
  if (is_name(name, kOrganisationSizeMax)) return {};
  return fail(Code::bad_config,
              "an organisation name must have 1 to {} letters, digits, dots, dashes or underscores, and start with a "
              "letter or digit",
              kOrganisationSizeMax);
}

Result<void> check_address(std::string_view address) {
  const auto parsed = TRY(net::parse_host_port(address));
  const auto may_stand = [](char c) { return is_alphanumeric(c) || std::string_view(".-_:%").contains(c); };
  if (!std::ranges::all_of(parsed.host, may_stand))
    return fail(Code::bad_config, "invalid host: expected an IP address or a name of letters, digits, dots and dashes");
  return {};
}

Result<std::string> sign_as_node(const NodeRequest& request, std::span<const KeyPair> keys) {
  const auto signatures = TRY(signatures_text(request, keys));
  const auto text = TRY(signed_text(request));
  return fmt::format("{}\n[node_signatures]\n{}\n{}", text, signatures, request.authority);
}

Result<std::string> countersign(std::string_view enrolment, const std::string& name, std::span<const KeyPair> keys) {
  const auto request = TRY(read_enrolment(enrolment, name));
  const auto signatures = TRY(signatures_text(request, keys));
  auto text = TRY(decode_text(enrolment, name));
  text.insert(text.find(kCertificateBegins), fmt::format("[governor_signatures]\n{}\n", signatures));
  TRY(read_request(text, name));
  return text;
}

Result<std::string> sign_request(const NodeRequest& request, std::span<const GroupKeys> keys) {
  std::vector<KeyPair> nodes, governors;
  for (const GroupKeys& one : keys) {
    nodes.push_back(one.node);
    governors.push_back(one.governor);
  }
  const auto enrolment = TRY(sign_as_node(request, nodes));
  return countersign(enrolment, "the request", governors);
}

Result<NodeRequest> read_enrolment(std::string_view saved, const std::string& name) {
  return read_signed(saved, name, SignedBy::node);
}

Result<NodeRequest> read_request(std::string_view saved, const std::string& name) {
  return read_signed(saved, name, SignedBy::node_and_governor);
}

}  // namespace hanse::admin
