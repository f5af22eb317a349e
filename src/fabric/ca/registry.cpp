// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ca/registry.hpp"

#include "fabric/ca/messages.hpp"
#include "os/files.hpp"
#include "sqlite/database.hpp"

namespace hanse::fabric::ca {
namespace {

constexpr std::int64_t kSchemaVersion = 1;
// The tables are STRICT, so a column always has the JSON type that this file reads from it.
constexpr char kSchema[] = R"(BEGIN;
CREATE TABLE identities (id TEXT PRIMARY KEY, type TEXT NOT NULL, affiliation TEXT NOT NULL, attributes TEXT NOT NULL,
  max_enrollments INTEGER NOT NULL, password_hash TEXT NOT NULL, enrollments INTEGER NOT NULL,
  wrong_passwords INTEGER NOT NULL, is_revoked INTEGER NOT NULL) STRICT;
CREATE TABLE affiliations (name TEXT PRIMARY KEY) STRICT;
CREATE TABLE certificates (serial TEXT NOT NULL, aki TEXT NOT NULL, owner TEXT NOT NULL, expires_s INTEGER NOT NULL,
  revoked_s INTEGER, reason INTEGER NOT NULL, is_pseudonym INTEGER NOT NULL, pem TEXT NOT NULL,
  UNIQUE (serial, aki)) STRICT;
CREATE INDEX certificates_by_owner ON certificates (owner, expires_s);
CREATE INDEX revoked_certificates ON certificates (revoked_s) WHERE revoked_s IS NOT NULL;
PRAGMA user_version = 1;
COMMIT)";

// Returns is_within(column, ?1) in SQL. LIKE would ignore case and treat _ as a wildcard. '/' follows '.' in ASCII.
std::string within_scope(std::string_view column) {
  return fmt::format("(?1 = '' OR {0} = ?1 OR ({0} > ?1 || '.' AND {0} < ?1 || '/'))", column);
}

Json or_null(const std::optional<std::int64_t>& number) { return number ? Json(*number) : Json(); }

Result<Identity> identity_of(const Json& row) {
  auto attributes = parse_attributes(row["attributes"].get_ref<const std::string&>());
  if (!attributes) return fail(Code::corrupt, "the stored attributes of {} are damaged", json_text(row["id"]));
  return Identity{row["id"],
                  row["type"],
                  row["affiliation"],
                  std::move(*attributes),
                  row["max_enrollments"],
                  row["password_hash"],
                  row["enrollments"],
                  row["wrong_passwords"],
                  row["is_revoked"] != 0};
}

std::vector<std::string> column_of(const Json& rows, const char* name) {
  std::vector<std::string> values;
  for (const Json& row : rows) values.push_back(row[name]);
  return values;
}

}  // namespace

Result<Json> Registry::run(std::string_view statement, std::initializer_list<Json> values) {
  auto rows = sqlite::run_statement(database_.get(), statement, {values.begin(), values.size()});
  if (!rows) return fail(Code::io, "{}: {}", path_, rows.error().text);
  return rows;
}

Result<void> Registry::change(std::string_view statement, std::initializer_list<Json> values) {
  TRY(run(statement, values));
  return {};
}

Result<void> Registry::run_script(const std::string& statements) {
  const auto done = sqlite::run_script(database_.get(), statements);
  return done ? done : fail(Code::io, "{}: {}", path_, done.error().text);
}

Result<Registry> Registry::connect(const std::string& path) {
  auto database = sqlite::open_database(path, sqlite::Access::write);
  if (!database) return fail(Code::io, "{}: {}", path, database.error().text);
  Registry registry;
  registry.path_ = path;
  registry.database_ = std::move(*database);
  TRY(registry.run_script("PRAGMA busy_timeout = 5000"));
  sqlite::use_rollback_journal(registry.database_.get());
  return registry;
}

Result<Registry> Registry::create(const std::string& path, bool is_durable) {
  TRY(write_small_file(path, "", kSecretMode, is_durable));
  Registry registry = TRY(connect(path));
  if (!is_durable) TRY(registry.run_script("PRAGMA synchronous = OFF"));
  TRY(registry.run_script(kSchema));
  return registry;
}

Result<Registry> Registry::open(const std::string& path) {
  Registry registry = TRY(connect(path));
  const Json rows = TRY(registry.run("PRAGMA user_version", {}));
  const std::int64_t version = rows[0]["user_version"];
  if (version > kSchemaVersion) return fail(Code::newer_data, "{} was written by a newer version of Hanse", path);
  if (version != kSchemaVersion)
    return fail(Code::corrupt, "{} is not the database of a Hanse CA; restore it from a backup", path);
  return registry;
}

Result<void> Registry::begin() { return run_script("BEGIN IMMEDIATE"); }
Result<void> Registry::commit() { return run_script("COMMIT"); }
void Registry::roll_back() { std::ignore = run_script("ROLLBACK"); }  // SQLite may have rolled back already.

Result<std::optional<Identity>> Registry::find_identity(const std::string& id) {
  const Json rows = TRY(run("SELECT * FROM identities WHERE id = ?1", {id}));
  if (rows.empty()) return std::optional<Identity>();
  return std::optional(TRY(identity_of(rows[0])));
}

Result<std::vector<Identity>> Registry::list_identities(const std::string& scope, const std::vector<std::string>& types,
                                                        std::int64_t limit) {
  const Json rows = TRY(run("SELECT * FROM identities WHERE " + within_scope("affiliation") +
                                " AND (?2 = '[]' OR lower(type) IN (SELECT value FROM json_each(?2)))"
                                " ORDER BY id LIMIT ?3",
                            {scope, json_text(types), limit}));
  std::vector<Identity> identities;
  for (const Json& row : rows) identities.push_back(TRY(identity_of(row)));
  return identities;
}

Result<void> Registry::save_identity(const Identity& identity) {
  return change("REPLACE INTO identities VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9)",
                {identity.id, identity.type, identity.affiliation, json_text(attributes_json(identity.attributes)),
                 identity.max_enrollments, identity.password_hash, identity.enrollments, identity.wrong_passwords,
                 identity.is_revoked ? 1 : 0});
}

Result<void> Registry::remove_identity(const std::string& id) {
  return change("DELETE FROM identities WHERE id = ?1", {id});
}

Result<bool> Registry::has_affiliation(const std::string& name) {
  return !TRY(run("SELECT 1 FROM affiliations WHERE name = ?1", {name})).empty();
}

Result<std::vector<std::string>> Registry::list_affiliations(const std::string& scope, std::int64_t limit) {
  const Json rows = TRY(
      run("SELECT name FROM affiliations WHERE " + within_scope("name") + " ORDER BY name LIMIT ?2", {scope, limit}));
  return column_of(rows, "name");
}

Result<void> Registry::add_affiliation(const std::string& name) {
  for (std::size_t end = 0; end != name.npos;) {
    end = name.find('.', end + 1);
    TRY(change("INSERT OR IGNORE INTO affiliations VALUES (?1)", {name.substr(0, end)}));
  }
  return {};
}

Result<void> Registry::remove_affiliations(const std::string& scope) {
  return change("DELETE FROM affiliations WHERE " + within_scope("name"), {scope});
}

Result<void> Registry::add_certificate(const CertificateRecord& record) {
  return change("INSERT INTO certificates VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)",
                {record.id.serial, record.id.authority_key_id, record.owner, record.expires_s,
                 or_null(record.revoked_s), record.reason, record.is_pseudonym ? 1 : 0, record.pem});
}

Result<std::optional<CertificateRecord>> Registry::find_certificate(const CertificateId& id) {
  const Json rows =
      TRY(run("SELECT * FROM certificates WHERE serial = ?1 AND aki = ?2", {id.serial, id.authority_key_id}));
  if (rows.empty()) return std::optional<CertificateRecord>();
  const Json& row = rows[0];
  CertificateRecord record{id, row["owner"], row["pem"], row["expires_s"], {}, row["reason"], row["is_pseudonym"] != 0};
  if (!row["revoked_s"].is_null()) record.revoked_s = row["revoked_s"].get<std::int64_t>();
  return std::optional(std::move(record));
}

Result<std::vector<std::string>> Registry::list_certificates(const CertificateFilter& filter, std::int64_t limit) {
  // Only the conditions that apply are in the statement, so that SQLite can use its indexes.
  std::string statement = "SELECT pem FROM certificates WHERE NOT is_pseudonym";
  const auto require = [&](bool applies, const std::string& condition) {
    if (applies) statement += " AND " + condition;
  };
  require(!filter.scope.empty(), "owner IN (SELECT id FROM identities WHERE " + within_scope("affiliation") + ")");
  require(!filter.owner.empty(), "owner = ?2");
  require(!filter.id.serial.empty(), "serial = ?3");
  require(!filter.id.authority_key_id.empty(), "aki = ?4");
  require(filter.expires.from_s.has_value(), "expires_s >= ?5");
  require(filter.expires.until_s.has_value(), "expires_s <= ?6");
  require(filter.revoked.from_s.has_value(), "revoked_s >= ?7");
  require(filter.revoked.until_s.has_value(), "revoked_s <= ?8");
  require(filter.is_not_revoked, "revoked_s IS NULL");
  const Json rows = TRY(
      run(statement + " ORDER BY rowid LIMIT ?9",
          {filter.scope, filter.owner, filter.id.serial, filter.id.authority_key_id, or_null(filter.expires.from_s),
           or_null(filter.expires.until_s), or_null(filter.revoked.from_s), or_null(filter.revoked.until_s), limit}));
  return column_of(rows, "pem");
}

Result<std::int64_t> Registry::count_pseudonyms(const std::string& owner, std::int64_t now_s) {
  const Json rows =
      TRY(run("SELECT count(*) AS count FROM certificates WHERE owner = ?1 AND expires_s > ?2 AND is_pseudonym",
              {owner, now_s}));
  return rows[0]["count"].get<std::int64_t>();
}

Result<bool> Registry::has_pseudonyms(const std::string& owner) {
  return !TRY(run("SELECT 1 FROM certificates WHERE owner = ?1 AND is_pseudonym LIMIT 1", {owner})).empty();
}

// The table is not part of the schema's version, so releases that do not know it can still open the file.
Result<bool> Registry::claim_pseudonym_key(const std::string& digest) {
  TRY(run_script("CREATE TABLE IF NOT EXISTS pseudonym_keys (digest TEXT PRIMARY KEY) STRICT, WITHOUT ROWID"));
  return !TRY(run("INSERT OR IGNORE INTO pseudonym_keys VALUES (?1) RETURNING digest", {digest})).empty();
}

Result<void> Registry::revoke_pseudonyms_of(const std::string& owner, std::int64_t expires_from_s, std::int64_t reason,
                                            std::int64_t now_s) {
  return change(
      "UPDATE certificates SET revoked_s = ?3, reason = ?4 WHERE owner = ?1 AND expires_s >= ?2 AND is_pseudonym"
      " AND revoked_s IS NULL",
      {owner, expires_from_s, now_s, reason});
}

Result<void> Registry::revoke_certificate(const CertificateId& id, std::int64_t reason, std::int64_t now_s) {
  return change("UPDATE certificates SET revoked_s = ?3, reason = ?4 WHERE serial = ?1 AND aki = ?2",
                {id.serial, id.authority_key_id, now_s, reason});
}

Result<std::vector<CertificateId>> Registry::revoke_certificates_of(const std::string& owner, std::int64_t reason,
                                                                    std::int64_t now_s) {
  const Json rows =
      TRY(run("UPDATE certificates SET revoked_s = ?2, reason = ?3 WHERE owner = ?1 AND revoked_s IS NULL"
              " AND NOT is_pseudonym RETURNING serial, aki",
              {owner, now_s, reason}));
  std::vector<CertificateId> revoked;
  for (const Json& row : rows) revoked.push_back({row["serial"], row["aki"]});
  return revoked;
}

Result<std::vector<Revocation>> Registry::list_revocations(const TimeRange& expires, const TimeRange& revoked) {
  const Json rows =
      TRY(run("SELECT serial, revoked_s, is_pseudonym FROM certificates WHERE revoked_s IS NOT NULL"
              " AND (is_pseudonym OR revoked_s BETWEEN ?1 AND ?2) AND expires_s BETWEEN ?3 AND ?4",
              {revoked.from_s.value_or(INT64_MIN), revoked.until_s.value_or(INT64_MAX),
               expires.from_s.value_or(INT64_MIN), expires.until_s.value_or(INT64_MAX)}));
  std::vector<Revocation> revocations;
  for (const Json& row : rows) revocations.push_back({row["serial"], row["revoked_s"], row["is_pseudonym"] != 0});
  return revocations;
}

}  // namespace hanse::fabric::ca
