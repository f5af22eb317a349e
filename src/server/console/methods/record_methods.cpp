// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Handlers for labels, saved contracts and source files.
#include <sstream>

#include "base/text_encoding.hpp"
#include "os/files.hpp"
#include "server/console/methods.hpp"

namespace hanse::console {
namespace {

constexpr std::int64_t kLabelsListedMax = 20'000;

std::optional<Address> address_in_word(BytesView word) {
  if (word.size() != Hash::kSize || Hash::of(word).is_zero()) return std::nullopt;
  return Address::of(word.last(Address::kSize));
}

// Resolves minimal proxies (ERC-1167), and ERC-1967 proxies with or without a beacon.
std::optional<Address> implementation_of(const Call& call, const Address& proxy, BytesView code) {
  constexpr std::size_t kCloneSize = 45, kCloneTarget = 10;
  if (code.empty()) return std::nullopt;
  if (code.size() == kCloneSize && to_hex(code).starts_with("363d3d373d3d3d363d73"))
    return Address::of(code.subspan(kCloneTarget));
  const auto slot = [&](std::string_view name) {
    U256 place = U256::from_be(keccak256(as_bytes(name)));
    static_cast<void>(subtract_from(place, 1));
    return address_in_word(call.ask(port::GetStorage{proxy, place.to_be()}).value_or(Hash()));
  };
  const auto beacon = slot("eip1967.proxy.beacon");
  if (!beacon) return slot("eip1967.proxy.implementation");
  const Hash selector = hash_of(call.ledger.endpoint.suite, as_bytes("implementation()"));
  const auto asked =
      call.ask(port::CallContract{.to = beacon, .input = to_bytes(BytesView(selector).first(4)), .gas_limit = 200'000});
  return asked && asked->status == 0 ? address_in_word(asked->output) : std::nullopt;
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
  const auto deployed = TRY(call.ask(port::GetAccount{address}));
  Json answer = saved.empty() ? Json{{"abi", deployed.abi}, {"source", ""}} : saved.front();
  answer["implementation"] = hex_or_null(implementation_of(call, address, deployed.code));
  answer["kind"] = contract_kind(deployed.code);
  answer["path"] = deployed.path;
  answer["verified"] = nullptr;
  const Json verified = TRY(select_verified(call, deployed.code, "abi, level AS verified"));
  if (!verified.empty()) answer.update(verified.front());
  return answer;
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
  return empty_response(
      call.database.run("INSERT OR REPLACE INTO sources VALUES (?1, ?2, ?3, ?4)",
                        {call.arguments["name"], call.arguments["text"], call.visitor.name, wall_ms()}));
}

Result<Json> remove_source(const Call& call) { return remove_named(call, "sources"); }

}  // namespace hanse::console
