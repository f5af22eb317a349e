// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Handlers for labels, saved contracts and source files.
#include <sstream>

#include "base/text_encoding.hpp"
#include "os/files.hpp"
#include "server/console/contract_patterns.hpp"
#include "server/console/methods.hpp"
#include "server/console/named_record.hpp"

namespace hanse::console {
namespace {

constexpr std::int64_t kLabelsListedMax = 20'000, kAbiEntriesListedMax = 20'000;

std::optional<Address> address_in_word(BytesView word) {
  if (word.size() != Hash::kSize || Hash::of(word).is_zero()) return std::nullopt;
  return Address::of(word.last(Address::kSize));
}

// Reads the implementation from the storage slots of ERC-1967 and its predecessors, or from the beacon named there.
Result<std::optional<Address>> stored_implementation(const Call& call, const Address& proxy, const port::BlockRef& at) {
  const auto read = [&](std::string_view name) -> Result<std::optional<Address>> {
    U256 slot = U256::from_be(keccak256(as_bytes(name)));
    if (name.starts_with("eip1967")) static_cast<void>(subtract_from(slot, 1));
    return address_in_word(TRY(call.ask(port::GetStorage{proxy, slot.to_be(), at})));
  };
  for (const char* name : {"eip1967.proxy.implementation", "org.zeppelinos.proxy.implementation", "PROXIABLE"})
    if (const auto implementation = TRY(read(name))) return implementation;
  const auto beacon = TRY(read("eip1967.proxy.beacon"));
  if (!beacon) return std::nullopt;
  const Hash selector = hash_of(call.ledger.endpoint.suite, as_bytes("implementation()"));
  const auto asked = call.ask(port::CallContract{
      .to = beacon, .input = to_bytes(BytesView(selector).first(4)), .gas_limit = 200'000, .at = at});
  return asked && asked->status == 0 ? address_in_word(asked->output) : std::nullopt;
}

// Returns the contracts that a call to `proxy` is delegated to, in order. A delegate or a clone's target can be a proxy
// itself, and then uses the storage of `proxy`.
Result<std::vector<Address>> implementations_of(const Call& call, const Address& proxy, Bytes code,
                                                const port::BlockRef& at) {
  constexpr std::size_t kHopsMax = 4;
  std::vector<Address> chain;
  while (!code.empty() && chain.size() < kHopsMax) {
    auto next = chain.empty() ? delegate_in(code) : std::nullopt;
    if (!next) next = clone_target_in(code);
    if (!next && is_safe_proxy(code)) next = address_in_word(TRY(call.ask(port::GetStorage{proxy, Hash(), at})));
    // An account keeps the storage that an earlier delegate wrote.
    if (!next && (chain.empty() || uses_erc1967_slot(code))) next = TRY(stored_implementation(call, proxy, at));
    if (!next || std::ranges::count(chain, *next) != 0) break;
    chain.push_back(*next);
    code = TRY(call.ask(port::GetAccount{*next, at})).code;
  }
  return chain;
}

}  // namespace

std::int64_t page_count(const Call& call) {
  return std::clamp<std::int64_t>(call.arguments.number_or("count", kPageCountDefault), 1, kPageCountMax);
}

Result<Json> page_of_rows(const Call& call, std::string_view selection) {
  auto rows = TRY(call.database.run(
      fmt::format("{} WHERE id < ?1 ORDER BY id DESC LIMIT ?2", selection),
      {call.arguments.number_or("before", std::numeric_limits<std::int64_t>::max()), page_count(call)}));
  Json older = std::ssize(rows) == page_count(call) ? rows.back().at("id") : Json();
  return Json{{"items", std::move(rows)}, {"older", std::move(older)}};
}

Result<Json> remove_named(const Call& call, std::string_view table) {
  const auto gone =
      call.database.run(fmt::format("DELETE FROM {} WHERE name = ?1 RETURNING name", table), {call.arguments["name"]});
  const std::string_view noun = table.substr(0, table.size() - 1);  // Table names are regular plurals.
  if (gone && gone->empty()) return fail(Code::not_found, "{} '{}' not found", noun, call.arguments.text("name"));
  return empty_response(gone);
}

Result<Json> labels(const Call& call) {
  Json all = TRY(call.database.run("SELECT address, label FROM labels WHERE ledger = ?1 ORDER BY label LIMIT ?2",
                                   {call.ledger.id(), kLabelsListedMax}));
  // `hanse chain assemble` and `hanse org trust` record whose governor each account is. A saved label takes precedence.
  std::istringstream governors(read_text_file(call.node.config.folder + "/conf/governors").value_or(""));
  for (std::string word, organisation; governors >> word && std::getline(governors, organisation);) {
    const auto address = fixed_from_hex<Address::kSize>(word);
    if (!address) continue;
    const Json hex = to_hex0x(*address);
    if (std::ranges::none_of(all, [&](const Json& saved) { return saved.at("address") == hex; }))
      all.push_back({{"address", hex}, {"label", fmt::format("{} governor", trimmed(organisation))}});
  }
  return all;
}

Result<Json> set_label(const Call& call) {
  const Json& address = call.arguments["address"];
  const std::string label = call.arguments.text("label");
  if (label.empty())
    return empty_response(
        call.database.run("DELETE FROM labels WHERE ledger = ?1 AND address = ?2", {call.ledger.id(), address}));
  return empty_response(
      call.database.run("INSERT OR REPLACE INTO labels VALUES (?1, ?2, ?3)", {call.ledger.id(), address, label}));
}

Result<Json> contract(const Call& call) {
  auto saved = TRY(
      call.database.run("SELECT abi, iif(?3, source, '') AS source FROM contracts WHERE ledger = ?1 AND address = ?2",
                        {call.ledger.id(), call.arguments["address"], call.arguments.flag("with_source") ? 1 : 0}));
  const Address address = Address::of(call.arguments.bytes("address"));
  port::BlockRef at;
  if (call.arguments.has("block")) at = call.arguments.number_or("block", 0);
  const auto deployed = TRY(call.ask(port::GetAccount{address, at}));
  Json answer = saved.empty() ? Json{{"abi", deployed.abi}, {"source", ""}} : saved.front();
  const std::vector<Address> chain = TRY(implementations_of(call, address, deployed.code, at));
  answer["implementation"] = chain.empty() ? Json() : Json(to_hex0x(chain.back()));
  answer["implementations"] = Json::array();
  for (const Address& one : chain) answer["implementations"].push_back(to_hex0x(one));
  answer["delegate"] = hex_or_null(delegate_in(deployed.code));
  answer["kind"] = contract_kind(deployed.code);
  answer["path"] = deployed.path;
  answer["verified"] = nullptr;
  const Json verified = TRY(select_verified(call, deployed.code, "abi, level AS verified"));
  if (!verified.empty()) answer.update(verified.front());
  return answer;
}

Result<Json> abi_entries(const Call& call) {
  const Json rows = TRY(call.database.run(
      "SELECT DISTINCT entry.value FROM (SELECT abi FROM verified_contracts WHERE ledger = ?1 UNION SELECT abi FROM "
      "contracts WHERE ledger = ?1), json_each(iif(json_valid(abi), abi, '[]')) AS entry WHERE length(entry.value) <= "
      "4096 AND (entry.type = 'text' AND entry.value LIKE ?2 || ' %' OR iif(entry.type = 'object', "
      "coalesce(json_extract(entry.value, '$.type'), 'function'), '') = ?2) LIMIT ?3",
      {call.ledger.id(), call.arguments["type"], kAbiEntriesListedMax}));
  Json entries = Json::array();
  for (const Json& row : rows) entries.push_back(row.at("value"));
  return entries;
}

Result<Json> save_contract(const Call& call) {
  const Arguments& arguments = call.arguments;
  const auto saved = call.database.run(
      "INSERT OR REPLACE INTO contracts VALUES (?1, ?2, ?3, ?4)",
      {call.ledger.id(), arguments["address"], json_text(arguments["abi"]), arguments.text("source")});
  return saved && arguments.has("label") ? set_label(call) : empty_response(saved);
}

Result<Json> sources(const Call& call) {
  return call.database.run("SELECT name, author, at_ms FROM sources ORDER BY name");
}

Result<Json> source(const Call& call) {
  auto found = TRY(call.database.run("SELECT * FROM sources WHERE name = ?1", {call.arguments["name"]}));
  if (found.empty()) return fail(Code::not_found, "source '{}' not found", call.arguments.text("name"));
  return found.front();
}

Result<Json> save_source(const Call& call) {
  const std::lock_guard lock(call.kept.mutex);
  const auto stored = TRY(call.database.run("SELECT * FROM sources WHERE name = ?1", {call.arguments["name"]}));
  const auto update = TRY(plan_record_update("file", stored, call.arguments, {{"text", nullptr, true}}));
  TRY(call.database.run("INSERT OR REPLACE INTO sources VALUES (?1, ?2, ?3, ?4)",
                        {call.arguments["name"], call.arguments["text"], call.visitor.name, wall_ms()}));
  call.note.detail = update.summary;
  return Json::object();
}

Result<Json> remove_source(const Call& call) { return remove_named(call, "sources"); }

}  // namespace hanse::console
