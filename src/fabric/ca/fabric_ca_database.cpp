// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Copies the tables of a Fabric CA's SQLite database. They have no strict types, so each query casts its columns.
#include "base/text_encoding.hpp"
#include "fabric/ca/fabric_ca_files.hpp"
#include "fabric/ca/messages.hpp"
#include "fabric/ca/signed_requests.hpp"

namespace hanse::fabric::ca {
namespace {

constexpr std::int64_t kRevokedState = -1;

std::string text_column(std::string_view name) { return fmt::format("ifnull(CAST({0} AS TEXT), '') AS {0}", name); }
std::string number_column(std::string_view name) { return fmt::format("ifnull(CAST({0} AS INTEGER), 0) AS {0}", name); }

// Calls `copy` for each row, reading a thousand at a time. Returns the number of rows.
Result<std::size_t> copy_table(sqlite3* source, std::string_view table, const std::vector<std::string>& columns,
                               const std::function<Result<void>(const Json& row)>& copy) {
  std::string statement = "SELECT rowid AS position";
  for (const std::string& column : columns) statement += ", " + column;
  statement += fmt::format(" FROM {} WHERE rowid > ?1 ORDER BY rowid LIMIT 1000", table);
  std::size_t count = 0;
  for (Json position = 0;;) {
    const Json rows = TRY(sqlite::run_statement(source, statement, {&position, 1}));
    if (rows.empty()) return count;
    for (const Json& row : rows) TRY(copy(row));
    count += rows.size();
    position = rows.back()["position"];
  }
}

Result<void> copy_user(const Json& row, Registry& registry) {
  const std::int64_t state = row["state"];
  const std::string stored = row["attributes"];
  auto attributes = parse_attributes(stored.empty() ? "null" : stored);
  if (!attributes) return fail(Code::corrupt, "the attributes of {} are damaged", printable(json_text(row["id"])));
  return registry.save_identity({row["id"], row["type"], row["affiliation"], std::move(*attributes),
                                 row["max_enrollments"], row["token"], std::max<std::int64_t>(state, 0),
                                 row["incorrect_password_attempts"], state == kRevokedState});
}

Result<void> copy_certificate(const Json& row, Registry& registry, X509* authority, ImportCounts& counts) {
  const std::string pem = row["pem"];
  const auto parsed = x509::read_certificates(pem);
  if (!parsed)
    return fail(Code::corrupt, "a certificate of {} is damaged: {}", printable(json_text(row["id"])),
                parsed.error().text);
  X509* const certificate = parsed->front().get();
  if (X509_verify(certificate, X509_get0_pubkey(authority)) != 1) ++counts.foreign_certificates;
  CertificateRecord record{id_of(certificate), row["id"], pem, x509::seconds_of(X509_get0_notAfter(certificate))};
  record.reason = row["reason"];
  if (row["status"] == "revoked") record.revoked_s = std::max<std::int64_t>(row["revoked_s"].get<std::int64_t>(), 0);
  return registry.add_certificate(record);
}

Result<ImportCounts> copy_tables(const std::string& path, Registry& registry, X509* authority) {
  const auto database = TRY(sqlite::open_database(path, sqlite::Access::read));
  sqlite3* const source = database.get();
  TRY(sqlite::run_script(source, "PRAGMA busy_timeout = 5000; BEGIN"));
  ImportCounts counts;
  counts.identities = TRY(copy_table(source, "users",
                                     {text_column("id"), text_column("token"), text_column("type"),
                                      text_column("affiliation"), text_column("attributes"), number_column("state"),
                                      number_column("max_enrollments"), number_column("incorrect_password_attempts")},
                                     [&](const Json& row) { return copy_user(row, registry); }));
  counts.affiliations = TRY(copy_table(source, "affiliations", {text_column("name")}, [&](const Json& row) {
    const std::string name = row["name"];
    return name.empty() ? Result<void>() : registry.add_affiliation(name);
  }));
  counts.certificates =
      TRY(copy_table(source, "certificates",
                     {text_column("id"), text_column("pem"), text_column("status"), number_column("reason"),
                      "ifnull(unixepoch(revoked_at), 0) AS revoked_s"},
                     [&](const Json& row) { return copy_certificate(row, registry, authority, counts); }));
  return counts;
}

}  // namespace

Result<ImportCounts> import_fabric_database(const std::string& path, Registry& registry, std::string_view authority) {
  const auto certificates = TRY(x509::read_certificates(authority));
  TRY(registry.begin());
  auto counts = copy_tables(path, registry, certificates.front().get());
  if (!counts) {
    registry.roll_back();
    return fail(counts.error(), "cannot import {}: {}", path, counts.error().text);
  }
  TRY(registry.commit());
  return counts;
}

}  // namespace hanse::fabric::ca
