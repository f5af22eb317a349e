// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/proof_client.hpp"

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "access/sdk/client.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/abi_text.hpp"
#include "node/proof/describe_proof.hpp"
#include "node/proof/proof_file.hpp"
#include "os/files.hpp"
#include "protocol/checksum_address.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "protocol/payment_id.hpp"

namespace hanse::client {
namespace {

Result<nlohmann::json> account_subject(const ProofRequest& request) {
  const auto address = fixed_from_hex<Address::kSize>(request.account);
  if (const std::string why = address ? wrong_checksum(request.account) : address.error().text; !why.empty())
    return fail(Code::bad_request, "--account {}: {}", printable(request.account), why);
  auto slots = nlohmann::json::array();
  for (const std::string& typed : request.slots) {
    const auto slot = parse_number(typed);
    if (!slot) return fail(Code::bad_request, "--slot {}: {}", printable(typed), slot.error().text);
    slots.push_back(to_hex0x(slot->to_be()));
  }
  return nlohmann::json{{"kind", "account"}, {"address", to_hex0x(*address)}, {"slots", slots}};
}

// Encodes the key as it is stored; see docs/internals/storage/keys.md.
Result<nlohmann::json> row_subject(const ProofRequest& request) {
  Bytes row = to_bytes(request.key);
  if (request.is_numeric) {
    const auto number = parse_int<std::int64_t>(request.key);
    if (!number) return fail(Code::bad_request, "--key {} is not a 64-bit integer", printable(request.key));
    row.clear();
    append_be(row, *number);
    row[0] ^= 0x80;
  }
  if (!is_utf8(request.table)) return fail(Code::bad_request, "the table name is not valid UTF-8");
  const std::string table = request.table.starts_with('/') ? request.table : "/tables/" + request.table;
  return nlohmann::json{{"kind", "row"}, {"table", table}, {"row", to_hex0x(row)}};
}

Result<Bytes> payment_row_of(const ProofRequest& request, Suite suite) {
  const Address sender = TRY(parse_address(TRY(account_subject(request))["address"].get<std::string>()));
  return payment_row(sender, payment_key(suite, TRY(parse_payment_id(request.payment_id))));
}

// A proof names only the hash of an ID, and the absence of a row means nothing in a group without payment IDs.
Result<void> check_payment(const ProofRequest& request, const proof::Proven& proven) {
  const auto* fact = std::get_if<proof::ProvenRow>(&proven.fact);
  const bool is_payment = fact != nullptr && fact->table == kPaymentTable;
  if (is_payment && !has_payment_ids(proven.config.features) && proven.block.header.number > 0)
    return fail(Code::not_supported, "the group lacked {} at block {}", kPaymentIdsKey, proven.block.header.number);
  if (request.payment_id.empty()) return {};
  if (is_payment && fact->row == TRY(payment_row_of(request, proven.config.suite))) return {};
  return fail(Code::refused, "the proof is not about this account and payment ID");
}

Result<nlohmann::json> subject_of(const ProofRequest& request) {
  if (!request.payment_id.empty()) {
    const Bytes row = TRY(payment_row_of(request, TRY(connect(request.endpoint))->suite()));
    return nlohmann::json{{"kind", "row"}, {"table", kPaymentTable}, {"row", to_hex0x(row)}};
  }
  if (!request.account.empty()) return account_subject(request);
  if (!request.table.empty()) return row_subject(request);
  const std::string typed = request.transaction + request.receipt;
  if (typed.empty()) return nlohmann::json{{"kind", "block"}};
  const auto hash = fixed_from_hex<Hash::kSize>(typed);
  if (!hash) return fail(Code::bad_request, "invalid transaction hash \"{}\": {}", printable(typed), hash.error().text);
  const char* kind = request.event ? "event" : request.receipt.empty() ? "transaction" : "receipt";
  return nlohmann::json{{"kind", kind}, {"hash", to_hex0x(*hash)}, {"log", request.event.value_or(0)}};
}

Result<std::string> block_param(const std::string& typed) {
  if (in_lower_case(typed) == "latest") return "latest";
  if (const auto hash = fixed_from_hex<Hash::kSize>(typed)) return to_hex0x(*hash);
  if (const auto number = parse_number(typed)) return number->to_quantity();
  return fail(Code::bad_request, "invalid --block {}: expected a number, a hash or latest", printable(typed));
}

struct ProofQuery {
  nlohmann::json subject;
  std::string block;
};

// A node could return a valid proof of something else, which a script that checks only the exit status would accept.
bool matches_query(const proof::Proven& proven, const ProofQuery& query) {
  const auto facts = nlohmann::json::parse(proof::facts_json(proven));
  nlohmann::json fact = facts["fact"];
  if (fact.contains("slots"))
    for (nlohmann::json& one : fact["slots"]) one = nlohmann::json(one["slot"]);
  fact.emplace("log", 0);
  for (const auto& [key, asked] : query.subject.items())
    if (fact[key] != asked) return false;
  const nlohmann::json hash(query.block);
  return query.block == "latest" || hash == facts["block"]["hash"] ||
         query.block == to_hex0x(web3_hash_of(proven.block.header, proven.block.hash)) ||
         query.block == U256(static_cast<std::uint64_t>(proven.block.header.number)).to_quantity();
}

Result<std::string> request_proof(const ProofRequest& request, const ProofQuery& query) {
  const auto& [subject, block] = query;
  const Endpoint& endpoint = request.endpoint;
  TRY(connect(endpoint));
  sdk::JsonRpcClient node(server_of(endpoint));
  if (endpoint.group.empty()) return node.call("hanse_getProof", nlohmann::json::array({subject, block}).dump());
  return node.call("getProof", nlohmann::json::array({endpoint.group, subject, block}).dump());
}

// Loads the user's genesis file, or uses the proof's genesis if it matches the user's fingerprint.
Result<Genesis> trusted_genesis(const ProofRequest& request, const proof::Proof& proof) {
  if (!request.genesis_file.empty()) return Genesis::load(request.genesis_file);
  std::string digits = in_lower_case(request.fingerprint);
  std::erase_if(digits, [](char c) { return c == ' ' || c == ':' || c == '-'; });
  if (digits.starts_with("0x")) digits.erase(0, 2);
  if (const std::string own = proof::fingerprint_of(proof.genesis); digits != own)
    return fail(Code::wrong_genesis, "the proof's genesis has fingerprint {}, expected {}", own, printable(digits));
  return Genesis::parse(proof.genesis, "the proof's genesis");
}

Result<VerifiedProof> verify_trusted(const ProofRequest& request, const proof::Proof& proof,
                                     const ProofQuery* query = nullptr) {
  const auto genesis = TRY(trusted_genesis(request, proof));
  const auto proven = proof::verify(genesis, proof);
  if (!proven) return fail(proven.error(), "invalid proof: {}", printable(proven.error().text));
  if (query != nullptr && !matches_query(*proven, *query))
    return fail(Code::refused, "the node returned a proof that does not match the request; try another node");
  TRY(check_payment(request, *proven));
  return VerifiedProof{*proven, proof::fingerprint_of(proof.genesis)};
}

Result<std::string> read_proof_file(const std::string& path) {
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  if (error) return fail(Code::io, "cannot read {}: {}", path, error.message());
  if (size > proof::kFileBytesMax)
    return fail(Code::too_large, "{} exceeds the proof size limit of {} MiB", path, proof::kFileBytesMax >> 20);
  std::string saved(size, '\0');
  if (!std::ifstream(path, std::ios::binary).read(saved.data(), static_cast<std::streamsize>(size)))
    return fail(Code::io, "cannot read {}", path);
  return saved;
}

}  // namespace

Result<VerifiedProof> fetch_proof(ProofRequest request, std::string& text) {
  ProofQuery query;
  query.subject = TRY(subject_of(request));
  query.block = TRY(block_param(request.block));
  text = TRY(request_proof(request, query));
  const auto proof = TRY(proof::parse_proof(text));
  request.fingerprint = proof::fingerprint_of(proof.genesis);
  return verify_trusted(request, proof, &query);
}

Result<VerifiedProof> check_proof_text(const ProofRequest& request, std::string_view text) {
  const auto proof = TRY(proof::parse_proof(text));
  if (request.genesis_file.empty() && request.fingerprint.empty())
    return fail(Code::bad_request,
                "--genesis FILE or --fingerprint DIGITS is required, because anyone can forge a proof for a group of "
                "their own; get it from the group's members, not from the sender of the proof");
  return verify_trusted(request, proof);
}

Result<VerifiedProof> make_proof_file(const ProofRequest& request) {
  if (std::error_code ignored; std::filesystem::exists(request.file, ignored))
    return fail(Code::io, "{} already exists; remove it or choose another file", request.file);
  std::string text;
  auto verified = TRY(fetch_proof(request, text));
  const std::string indented = nlohmann::ordered_json::parse(text, nullptr, false).dump(1) + "\n";
  TRY(write_small_file(request.file, indented, kPublicMode));
  return verified;
}

Result<VerifiedProof> check_proof_file(const ProofRequest& request) {
  const auto saved = TRY(read_proof_file(request.file));
  return check_proof_text(request, saved);
}

}  // namespace hanse::client
