// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/pki/certificate_inspection.hpp"

#include <ctime>

#include "admin/pki/certificate_files.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "cli/parser/skip_option.hpp"
#include "client/key_tools/certificate_reports.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

using key_tools::CertificateDetails;

constexpr std::int64_t kSecondsPerDay = 86'400;

struct ListingOptions {
  std::vector<std::string> paths;
  std::optional<std::uint32_t> days;
};

std::string validity_status(const CertificateDetails& certificate) {
  const std::int64_t now_s = std::time(nullptr);
  if (certificate.valid_until_s < now_s) return "expired";
  if (certificate.valid_from_s > now_s) return "not yet valid";
  const std::int64_t days = (certificate.valid_until_s - now_s) / kSecondsPerDay;
  return fmt::format("{} day{} left", days, days == 1 ? "" : "s");
}

// Leaves the object open.
JsonWriter& begin_certificate(JsonWriter& json, const CertificateDetails& certificate) {
  json.begin_object().key("subject").text(certificate.subject).key("issuer").text(certificate.issuer);
  json.key("serial").text(certificate.serial).key("sha256").bare_hex(certificate.fingerprint);
  json.key("valid_from").number(certificate.valid_from_s).key("valid_until").number(certificate.valid_until_s);
  json.key("key").text(certificate.key_type).key("signature").text(certificate.signature_algorithm);
  json.key("ca").boolean(certificate.is_ca).key("extensions").begin_array();
  for (const auto& [name, value] : certificate.extensions)
    json.begin_object().key("name").text(name).key("value").text(value).end_object();
  return json.end_array();
}

Answer render_inspection(const std::vector<CertificateDetails>& certificates) {
  std::string text;
  const auto add_row = [&](std::string_view name, const std::string& value) {
    text += fmt::format("{:<11}{}\n", name, printable(value));
  };
  JsonWriter json;
  json.begin_object().key("certificates").begin_array();
  for (const CertificateDetails& one : certificates) {
    if (!text.empty()) text += "\n";
    add_row("subject", one.subject);
    add_row("issuer", one.issuer);
    add_row("valid",
            fmt::format("{} to {} ({})", date_of(one.valid_from_s), date_of(one.valid_until_s), validity_status(one)));
    add_row("key", one.key_type);
    add_row("signature", one.signature_algorithm);
    add_row("serial", one.serial);
    add_row("SHA-256", to_hex(one.fingerprint));
    for (const auto& [name, value] : one.extensions) add_row("extension", fmt::format("{}: {}", name, value));
    begin_certificate(json, one).end_object();
  }
  return {text, json.end_array().end_object().take()};
}

Answer run_listing(const ListingOptions& options) {
  const auto listing = key_tools::find_certificates(options.paths);
  const std::int64_t deadline_s = std::time(nullptr) + options.days.value_or(0) * kSecondsPerDay;
  Answer answer{.verdict = listing.verdict(options.days ? std::optional(deadline_s) : std::nullopt)};
  JsonWriter json;
  json.begin_object().key("certificates").begin_array();
  for (const auto& [file, one] : listing.certificates) {
    if (options.days && one.valid_until_s > deadline_s) break;
    answer.text += fmt::format("{}  {:<15}  {}  {}\n", date_of(one.valid_until_s), validity_status(one),
                               printable(file), printable(one.subject));
    begin_certificate(json, one).key("file").text(file).end_object();
  }
  json.end_array().key("problems").begin_array();
  for (const std::string& problem : listing.problems) json.text(problem);
  if (answer.text.empty() && listing.problems.empty())
    answer.text =
        fmt::format("no certificate expires before {} ({} checked)", date_of(deadline_s), listing.certificates.size());
  answer.json = json.end_array().end_object().take();
  return answer;
}

Result<Answer> run_verification(const key_tools::VerificationRequest& request) {
  const auto [chains, verdict] = TRY(key_tools::verify_certificates(request, std::time(nullptr)));
  std::string text;
  JsonWriter json;
  json.begin_object().key("chains").begin_array();
  for (const auto& [certificates, unchecked] : chains) {
    json.begin_object().key("certificates").begin_array();
    for (const CertificateDetails& one : certificates) {
      text += fmt::format("{:<11}{} (until {})\n", &one == &certificates.front() ? "valid" : "issued by",
                          printable(one.subject), date_of(one.valid_until_s));
      begin_certificate(json, one).end_object();
    }
    json.end_array().key("revocation_unchecked").begin_array();
    for (const std::string& subject : unchecked) json.text(subject);
    json.end_array().end_object();
  }
  return Answer{text, json.end_array().end_object().take(), kDone, verdict};
}

}  // namespace

void add_certificate_inspection(Commands& commands, Command& certificate) {
  const auto listing = std::make_shared<ListingOptions>();
  Command& list = commands.add(certificate, "list",
                               "list the certificates in the given files or directories, sorted by expiry date",
                               "hanse certificate list ./mychain /etc/payments --expires-within 30",
                               [listing](Format) { return run_listing(*listing); });
  list.add_option("PATH", listing->paths, "certificate files, or directories to search")->required();
  list.add_option("--expires-within", listing->days,
                  "list only certificates that expire within this many days, and exit with status 1 if there are any")
      ->type_name("DAYS");

  const auto file = std::make_shared<std::string>();
  commands
      .add(certificate, "inspect", "show the fields of a certificate", "hanse certificate inspect sdk.crt",
           [file](Format) { return render_with(render_inspection, key_tools::inspect_certificates(*file)); })
      .add_option("FILE", *file, "certificate file in PEM or DER format")
      ->required();

  const auto request = std::make_shared<key_tools::VerificationRequest>();
  Command& verify =
      commands.add(certificate, "verify", "verify a certificate's chain of trust, and that it has not been revoked",
                   "hanse certificate verify sdk.crt --ca ca.crt --crl crl.pem",
                   [request](Format) { return run_verification(*request); });
  verify.add_option("FILE", request->file, "certificate file in PEM or DER format")->required();
  verify.add_option("--ca", request->root_files, "file containing trusted CA certificates; repeatable")
      ->required()
      ->allow_extra_args(false);
  verify
      .add_option("--intermediate", request->intermediate_files,
                  "file containing intermediate CA certificates; repeatable")
      ->allow_extra_args(false);
  verify
      .add_option("--crl", request->revocation_files,
                  "file containing revocation lists, in addition to crl.pem next to each CA file; repeatable")
      ->allow_extra_args(false);
  verify.add_option("--host", request->host, "host name or IP address that the certificate must cover");
  add_skip_option(verify, request->skipped, {"revocation"});
}

}  // namespace hanse::cli
