// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse proof make, check.
#include <CLI/CLI.hpp>
#include <charconv>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "access/sdk/client.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "management/admin/client/abi_text.hpp"
#include "management/cli/command.hpp"
#include "management/admin/client/group_client.hpp"
#include "management/proof/proof_file.hpp"
#include "management/proof/proof_words.hpp"
#include "os/files.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::cli {
namespace {

struct ProofOptions {
  std::string file, genesis_file, fingerprint;
  Endpoint endpoint;
  std::string block = "latest", account, table, key, transaction, receipt;
  std::vector<std::string> slots;
  std::optional<std::uint32_t> event;
  bool is_numeric = false;
};

Result<nlohmann::json> account_subject(const ProofOptions& options) {
  const auto address = fixed_from_hex<Address::kSize>(options.account);
  if (const std::string why = address ? wrong_checksum(options.account) : address.error().text; !why.empty())
    return fail(Code::bad_request, "--account {}: {}", printable(options.account), why);
  auto slots = nlohmann::json::array();
  for (const std::string& typed : options.slots) {
    const auto slot = parse_number(typed);
    if (!slot) return fail(Code::bad_request, "--slot {}: {}", printable(typed), slot.error().text);
    slots.push_back(to_hex0x(slot->to_be()));
  }
  return nlohmann::json{{"kind", "account"}, {"address", to_hex0x(*address)}, {"slots", slots}};
}

// Keys as the tables keep them: docs/STORAGE.md §1.
Result<nlohmann::json> row_subject(const ProofOptions& options) {
  Bytes row = to_bytes(options.key);
  if (options.is_numeric) {
    std::int64_t number = 0;
    const std::string_view digits = options.key;
    if (const auto [end, error] = std::from_chars(digits.begin(), digits.end(), number);
        error != std::errc() || end != digits.end())
      return fail(Code::bad_request, "--key {} is no number of 64 bits", printable(digits));
    row.clear(), append_be(row, number), row[0] ^= 0x80;
  }
  if (!is_utf8(options.table)) return fail(Code::bad_request, "the name of the table is not UTF-8");
  const std::string table = options.table.starts_with('/') ? options.table : "/tables/" + options.table;
  return nlohmann::json{{"kind", "row"}, {"table", table}, {"row", to_hex0x(row)}};
}

Result<nlohmann::json> subject_of(const ProofOptions& options) {
  if (!options.account.empty()) return account_subject(options);
  if (!options.table.empty()) return row_subject(options);
  const std::string typed = options.transaction + options.receipt;
  if (typed.empty()) return nlohmann::json{{"kind", "block"}};
  const auto hash = fixed_from_hex<Hash::kSize>(typed);
  if (!hash)
    return fail(Code::bad_request, "\"{}\" is not the hash of a transaction: {}", printable(typed), hash.error().text);
  const char* kind = options.event ? "event" : options.receipt.empty() ? "transaction" : "receipt";
  return nlohmann::json{{"kind", kind}, {"hash", to_hex0x(*hash)}, {"log", options.event.value_or(0)}};
}

Result<std::string> block_param(const std::string& typed) {
  if (CLI::detail::to_lower(typed) == "latest") return "latest";
  if (const auto hash = fixed_from_hex<Hash::kSize>(typed)) return to_hex0x(*hash);
  if (const auto number = parse_number(typed)) return number->to_quantity();
  return fail(Code::bad_request, "--block {} is neither a number, a hash nor latest", printable(typed));
}

struct Question {
  nlohmann::json subject;
  std::string block;
};

Result<Question> question_of(const ProofOptions& options) {
  const auto subject = subject_of(options);
  if (!subject) return pass(subject);
  const auto block = block_param(options.block);
  if (!block) return pass(block);
  return Question{*subject, *block};
}

// A node can answer with a true proof of something else, and a script looks at nothing but the exit status.
bool answers(const proof::Proven& proven, const Question& question) {
  const auto facts = nlohmann::json::parse(proof::facts_json(proven));
  nlohmann::json fact = facts["fact"];
  if (fact.contains("slots"))
    for (nlohmann::json& one : fact["slots"]) one = nlohmann::json(one["slot"]);
  fact.emplace("log", 0);
  for (const auto& [key, asked] : question.subject.items())
    if (fact[key] != asked) return false;
  const nlohmann::json hash(question.block);
  return question.block == "latest" || hash == facts["block"]["hash"] || hash == facts["block"]["ethereum_hash"] ||
         question.block == U256(static_cast<std::uint64_t>(proven.block.header.number)).to_quantity();
}

Result<std::string> ask_for_proof(const ProofOptions& options, const Question& question) {
  const auto& [subject, block] = question;
  const Endpoint& endpoint = options.endpoint;
  if (const auto reached = connect(endpoint); !reached) return pass(reached);
  sdk::JsonRpcClient node(url_of(endpoint));
  if (endpoint.group.empty()) return node.call("hanse_getProof", nlohmann::json::array({subject, block}).dump());
  return node.call("getProof", nlohmann::json::array({endpoint.group, subject, block}).dump());
}

// What the user trusts. With a fingerprint alone the genesis is the proof's own.
Result<Genesis> trusted_genesis(const ProofOptions& options, const proof::Proof& proof) {
  if (!options.genesis_file.empty()) return Genesis::load(options.genesis_file);
  std::string digits = CLI::detail::to_lower(options.fingerprint);
  std::erase_if(digits, [](char c) { return c == ' ' || c == ':' || c == '-'; });
  if (digits.starts_with("0x")) digits.erase(0, 2);
  if (const std::string own = proof::fingerprint_of(proof.genesis); digits != own)
    return fail(Code::wrong_genesis, "the proof's genesis has the fingerprint {}, not {}", own, printable(digits));
  return Genesis::parse(proof.genesis, "the proof's genesis");
}

Result<Answer> told(const ProofOptions& options, const proof::Proof& proof, const Question* question = nullptr) {
  const auto genesis = trusted_genesis(options, proof);
  if (!genesis) return pass(genesis);
  const auto proven = proof::verify(*genesis, proof);
  if (!proven) return fail(proven.error().code, "the proof does not hold: {}", printable(proven.error().text));
  if (question != nullptr && !answers(*proven, *question))
    return fail(Code::refused, "the node answered with a proof of something else than was asked: ask another node");
  const std::string fingerprint = proof::fingerprint_of(proof.genesis);
  return Answer{fmt::format("{}\nThe genesis has the fingerprint {}.", proof::in_words(*proven), fingerprint),
                fmt::format(R"({{"fingerprint":"{}",{})", fingerprint, proof::facts_json(*proven).substr(1))};
}

Result<Answer> make_proof_file(ProofOptions options) {
  if (std::error_code ignored; std::filesystem::exists(options.file, ignored))
    return fail(Code::io, "{} exists: name another file, or remove it", options.file);
  const auto question = question_of(options);
  if (!question) return pass(question);
  const auto text = ask_for_proof(options, *question);
  const auto proof = text ? proof::parse_proof(*text) : pass(text);
  if (!proof) return pass(proof);
  options.fingerprint = proof::fingerprint_of(proof->genesis);
  auto answer = told(options, *proof, &*question);
  if (!answer) return answer;
  const std::string indented = nlohmann::ordered_json::parse(*text, nullptr, false).dump(1) + "\n";
  if (const auto written = write_small_file(options.file, indented, kPublicMode); !written) return pass(written);
  answer->text += fmt::format(
      "\n\nThe proof is in {}. Whoever has the group's genesis checks it without a node:\n"
      "  hanse proof check FILE --genesis GENESIS",
      options.file);
  return answer;
}

Result<std::string> read_proof_file(const std::string& path) {
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  if (error) return fail(Code::io, "{} cannot be read: {}", path, error.message());
  if (size > proof::kFileBytesMax)
    return fail(Code::too_large, "{}: a proof has at most {} MiB", path, proof::kFileBytesMax >> 20);
  std::string saved(size, '\0');
  if (!std::ifstream(path, std::ios::binary).read(saved.data(), static_cast<std::streamsize>(size)))
    return fail(Code::io, "{} cannot be read", path);
  return saved;
}

Result<Answer> check_proof_file(const ProofOptions& options) {
  const auto saved = read_proof_file(options.file);
  const auto proof = saved ? proof::parse_proof(*saved) : pass(saved);
  if (!proof) return pass(proof);
  if (options.genesis_file.empty() && options.fingerprint.empty())
    return fail(
        Code::bad_request,
        "anybody can make up a group and prove anything in it, so name the group that you "
        "mean: --genesis FILE, or --fingerprint DIGITS, from its members and not from whoever gave you the proof");
  return told(options, *proof);
}

void add_subject_options(CLI::App& app, ProofOptions& options) {
  CLI::Option* account =
      app.add_option("--account", options.account, "its balance, nonce and code, or that it does not exist");
  app.add_option("--slot", options.slots, "and a word of its storage; may be given several times")
      ->needs(account)
      ->allow_extra_args(false);
  CLI::Option* table =
      app.add_option("--table", options.table, "a row of this table, or that there is none")->excludes(account);
  CLI::Option* key = app.add_option("--key", options.key, "the row's key")->needs(table);
  table->needs(key);
  app.add_flag("--numeric", options.is_numeric, "the table's keys are numbers")->needs(table);
  CLI::Option* block =
      app.add_option("--block", options.block, "after this block, by number or hash")->capture_default_str();
  CLI::Option* transaction =
      app.add_option("--tx", options.transaction, "that the transaction with this hash is in a block")
          ->excludes(account, table, block);
  CLI::Option* receipt = app.add_option("--receipt", options.receipt, "that too, whether it succeeded, and its events")
                             ->excludes(account, table, block, transaction);
  app.add_option("--event", options.event, "only this one of them, counted from 0")->needs(receipt);
}

}  // namespace

void add_proof(Commands& commands) {
  CLI::App& noun = commands.noun("proof", "a file that proves a fact of the chain to somebody who runs no node");
  const auto options = std::make_shared<ProofOptions>();
  CLI::App& make = commands.add(
      noun, "make", "asks a node for a proof; without a subject, of the block itself",
      "hanse proof make paid.json --receipt 0x88df…\nhanse proof make balance.json --account 0xf39F… --block 120",
      [=](Format) { return make_proof_file(*options); });
  make.add_option("FILE", options->file)->required();
  add_subject_options(make, *options);
  make.add_option("--genesis", options->genesis_file,
                  "the group's genesis; without it the node is believed about that");
  make.add_option("--rpc", options->endpoint.url,
                  "a node's address; without it http://127.0.0.1:8545, with --group :20200");
  make.add_option("--group", options->endpoint.group, "use the FISCO BCOS port and this group");

  CLI::App& check = commands.add(noun, "check", "checks a proof without a node, and says what it proves",
                                 "hanse proof check paid.json --genesis node0/groups/group0/genesis",
                                 [=](Format) { return check_proof_file(*options); });
  check.add_option("FILE", options->file)->required();
  CLI::Option* genesis = check.add_option("--genesis", options->genesis_file, "the group's genesis file");
  check.add_option("--fingerprint", options->fingerprint, "or the 40 digits by which its members know it")
      ->excludes(genesis);
}

}  // namespace hanse::cli
