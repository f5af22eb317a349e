// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A CA's identities, affiliations and certificates, in a SQLite file. Nothing is cached, so commands can use the file
// while the server runs. One thread at a time uses a Registry. All functions may fail with io or corrupt.
#pragma once

#include "fabric/ca/records.hpp"
#include "sqlite/statements.hpp"

namespace hanse::fabric::ca {

// Empty members match everything.
struct CertificateFilter {
  std::string scope;  // The owner's affiliation must be within it.
  std::string owner;
  CertificateId id;
  TimeRange expires, revoked;
  bool is_not_revoked = false;
};

struct Revocation {
  std::string serial;
  std::int64_t revoked_s = 0;
  bool is_pseudonym = false;
};

class Registry {
 public:
  // Creates the file, which only its owner may read. Without `is_durable`, this Registry does not sync its commits.
  static Result<Registry> create(const std::string& path, bool is_durable = true);
  // Errors: also newer_data.
  static Result<Registry> open(const std::string& path);

  // Changes between begin() and commit() become durable together.
  Result<void> begin();
  Result<void> commit();
  void roll_back();

  Result<std::optional<Identity>> find_identity(const std::string& id);
  // Returns at most `limit` identities within `scope`, by id. `types` are in lower case; empty means all.
  Result<std::vector<Identity>> list_identities(const std::string& scope, const std::vector<std::string>& types,
                                                std::int64_t limit);
  Result<void> save_identity(const Identity& identity);
  Result<void> remove_identity(const std::string& id);

  Result<bool> has_affiliation(const std::string& name);
  // Returns at most `limit` names within `scope`, sorted.
  Result<std::vector<std::string>> list_affiliations(const std::string& scope, std::int64_t limit);
  Result<void> add_affiliation(const std::string& name);  // Also adds its missing parents.
  Result<void> remove_affiliations(const std::string& scope);

  Result<void> add_certificate(const CertificateRecord& record);
  Result<std::optional<CertificateRecord>> find_certificate(const CertificateId& id);
  // Returns at most `limit` PEM certificates, in the order of issue. Pseudonyms are never listed.
  Result<std::vector<std::string>> list_certificates(const CertificateFilter& filter, std::int64_t limit);
  Result<void> revoke_certificate(const CertificateId& id, std::int64_t reason, std::int64_t now_s);
  // Revokes the owner's certificates other than pseudonyms, and returns those that were not revoked yet.
  Result<std::vector<CertificateId>> revoke_certificates_of(const std::string& owner, std::int64_t reason,
                                                            std::int64_t now_s);
  // `revoked` does not filter pseudonyms, because narrowing the range would show which were revoked together.
  Result<std::vector<Revocation>> list_revocations(const TimeRange& expires, const TimeRange& revoked);

  Result<std::int64_t> count_pseudonyms(const std::string& owner, std::int64_t now_s);  // only unexpired ones
  Result<bool> has_pseudonyms(const std::string& owner);                                // also expired ones
  // Records that a pseudonym has the key with this digest. Returns false if an earlier pseudonym has it.
  Result<bool> claim_pseudonym_key(const std::string& digest);
  // Revokes the owner's pseudonyms that expire at or after `expires_from_s`.
  Result<void> revoke_pseudonyms_of(const std::string& owner, std::int64_t expires_from_s, std::int64_t reason,
                                    std::int64_t now_s);

 private:
  static Result<Registry> connect(const std::string& path);
  Result<nlohmann::json> run(std::string_view statement, std::initializer_list<nlohmann::json> values);
  Result<void> change(std::string_view statement, std::initializer_list<nlohmann::json> values);
  Result<void> run_script(const std::string& statements);

  std::string path_;
  sqlite::DatabaseHandle database_;
};

}  // namespace hanse::fabric::ca
