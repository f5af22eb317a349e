// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/answer_schema.hpp"

#include <algorithm>

#include "base/check.hpp"

namespace hanse::console {
namespace {

struct NamedShape {
  std::string_view name, shape;
};

// clang-format off: tables
constexpr NamedShape kNamedShapes[] = {
    {"Role", "'none'|'viewer'|'developer'|'admin'"},
    {"Level", "'warning'|'error'"},
    {"Session", "{name:text role:Role external_name?:text sign_in?:{oidc?:text ldap?:text} "
                "node?:text folder?:text version?:text groups?:[{id:text is_sm:flag genesis:hash}] "
                "is_development?:flag is_site?:flag more_methods?:[text] signers?:[text] web3?:text native?:text web3_group?:text}"},
    {"AuditEntry", "{id:integer at_ms:integer name:text address:text method:text arguments:text error:text}"},
    {"AuditRecord", "{sequence:integer|null at_ms:integer kind:'change'|'denial'|'login'|'read' source:text caller:text address:text "
                    "action:text group:text target:text outcome:text detail:text transaction:text sender:text count:integer}"},
    {"JsonRpcAnswer", "{jsonrpc:'2.0' id:integer result?:any error?:{code:integer message:text data?:any}}"},

    {"Member", "{id:text name:text role:'sealer'|'candidate'|'observer' weight:integer is_self:flag is_leader:flag number:integer|null}"},
    {"Status", "{group:text chain:text started_ms:integer chain_id:integer is_sm:flag consensus:text is_governed:flag is_stale:flag "
               "number:integer hash:hash epoch:integer view:integer pending:integer transaction_count:integer failed_count:integer "
               "rate:number is_rate_measured:flag latency_ms:number|null quorum:integer members:[Member] settings:[{key:text value:text since:integer}] "
               "alerts:[Alert] indexed:integer|null tokens_indexed:integer|null}"},
    {"BlockSummary", "{number:integer hash:hash time_ms:integer transaction_count:integer gas_used:integer proposer:text is_imported:flag}"},
    {"Block", "{...BlockSummary web3_hash:hash parent_hash:hash state_root:hash transactions_root:hash receipts_root:hash epoch:integer view:integer "
              "sealers:[{id:text name:text weight:integer has_signed:flag}]}"},
    {"Event", "{place:integer address:address topics:[hash] data:data data_size:integer}"},
    {"TransactionSummary", "{hash:hash from:address to:address|null path:text value:wei input:data block:integer|null place?:integer "
                           "authorization_count:integer reported_failures?:integer "
                           "requested_payments?:[{from:address to:address amount:wei reference:text}] "
                           "time_ms?:integer status?:integer gas_used?:integer created?:address|null event_count?:integer events?:[Event] omitted_events?:integer "
                           "coins?:{received:wei paid:wei fee:wei}|null}"},
    {"CoinMovements", "{items:[{kind:text from:address|null to:address|null amount:wei}] count:integer}"},
    {"Transaction", "{...TransactionSummary coin_movements?:CoinMovements|null is_native:flag nonce:text gas_limit:integer output?:data message?:text gas_price?:wei "
                    "authorizations:[{authority:address|null delegate:address chain_id:text nonce:text}]}"},
    {"TracedCall", "{place:integer depth:integer type:text from:address to:address|null value:wei gas_used:integer input:data "
                   "input_size:integer output:data error:text is_undone:flag}"},

    {"Standard", "'ERC-20'|'ERC-721'|'ERC-1155'"},
    {"Holdings", "{items:[{holder:address token:address standard:Standard id:text|null amount:wei}] older:data|null first_block:integer last_block:integer}"},
    {"Match", "'exact'|'partial'"},
    {"VerifiedSource", "{name:text path:text match:Match compiler:text abi:text constructor_arguments:data|null at_ms:integer "
                       "libraries:{*:address} settings:{*:any} sources:{*:{content:text}}}"},

    {"Network", "{neighbours:[{address:text certificate:text nodes:[{group:text id:text name:text}]}] peers:[text] allow:[text] "
                "deny:[text] counters:{*:number} "
                "certificates:[{kind:'own'|'authority'|'revocation_list' name:text file:text until_ms:integer is_revoked:flag}]}"},
    {"Process", "{site:text name:text role:'node'|'rpc'|'gateway' folder:text pid:integer|null build:text|null ready:flag peers:integer "
                "links:[{to:text up:flag}] block_number:integer|null web3:integer|null rpc:integer|null p2p:integer|null "
                "wasm:integer|null console:integer|null problems:[{group:text problem:text severity:text text:text fix:text}]}"},
    {"Group", "{group:text status:'running'|'stopped'|'removed'|'unknown' node?:text suite?:'standard'|'sm' consensus?:text digest?:text "
              "note?:text memory_budget_mb?:integer}"},

    {"Alert", "{key:text kind:text level:Level group:text text:text fix:text runbook:text since_ms:integer is_over:flag}"},
    {"PastAlert", "{id:integer kind:text level:Level group:text text:text since_ms:integer until_ms:integer|null}"},
    {"Sample", "{at_s:integer rate:number|null latency_ms:number|null pending:number|null peers:number|null view_changes:number|null "
               "cores:number|null memory_bytes:number|null disk_free_bytes:number|null peer_bytes:number|null}"},
};

constexpr struct {
  std::string_view name, type, pattern;
} kPlainShapes[] = {
    {"text", "string", ""}, {"integer", "integer", ""}, {"number", "number", ""}, {"flag", "boolean", ""}, {"null", "null", ""},
    {"wei", "string", "^[0-9]+$"}, {"data", "string", "^0x([0-9a-f]{2})*$"},
    {"address", "string", "^0x[0-9a-f]{40}$"}, {"hash", "string", "^0x[0-9a-f]{64}$"},
};
// clang-format on

std::string_view shape_named(std::string_view name) {
  const auto* const found = std::ranges::find(kNamedShapes, name, &NamedShape::name);
  CHECK(found != std::end(kNamedShapes));
  return found->shape;
}

// These functions consume input from the front of `rest`.
bool skip_sign(std::string_view& rest, std::string_view sign) {
  while (rest.starts_with(' ')) rest.remove_prefix(1);
  const bool is_there = rest.starts_with(sign);
  if (is_there) rest.remove_prefix(sign.size());
  return is_there;
}

void expect_sign(std::string_view& rest, std::string_view sign) {
  const bool is_there = skip_sign(rest, sign);
  CHECK(is_there);
}

std::string read_word(std::string_view& rest) {
  std::string word(rest.substr(0, rest.find_first_of(" '|?:]}")));
  CHECK(!word.empty());
  rest.remove_prefix(word.size());
  return word;
}

Json read_shape(std::string_view& rest);

Json read_members(std::string_view& rest) {
  Json object{{"type", "object"}};
  while (!skip_sign(rest, "}")) {
    if (skip_sign(rest, "...")) {
      object = answer_schema(shape_named(read_word(rest)));  // A spread must come first.
    } else if (skip_sign(rest, "*:")) {
      object["additionalProperties"] = read_shape(rest);
    } else {
      const std::string name = read_word(rest);
      if (!skip_sign(rest, "?")) object["required"].push_back(name);
      expect_sign(rest, ":");
      object["properties"][name] = read_shape(rest);
    }
  }
  return object;
}

Json read_alternative(std::string_view& rest) {
  if (skip_sign(rest, "{")) return read_members(rest);
  if (skip_sign(rest, "[")) {
    Json list{{"type", "array"}, {"items", read_shape(rest)}};
    expect_sign(rest, "]");
    return list;
  }
  if (skip_sign(rest, "'")) {
    Json texts{{"type", "string"}, {"enum", Json::array({read_word(rest)})}};
    while (skip_sign(rest, "'|'")) texts["enum"].push_back(read_word(rest));
    expect_sign(rest, "'");
    return texts;
  }
  const std::string word = read_word(rest);
  if (word == "any") return Json::object();
  for (const auto& [name, type, pattern] : kPlainShapes)
    if (name == word) return pattern.empty() ? Json{{"type", type}} : Json{{"type", type}, {"pattern", pattern}};
  CHECK(!shape_named(word).empty());
  return {{"$ref", "#/components/schemas/" + word}};
}

Json read_shape(std::string_view& rest) {
  Json all = Json::array({read_alternative(rest)});
  while (skip_sign(rest, "|")) all.push_back(read_alternative(rest));
  return all.size() == 1 ? all.front() : Json{{"anyOf", all}};
}

}  // namespace

Json answer_schema(std::string_view shape) {
  Json schema = read_shape(shape);
  CHECK(shape.empty());
  return schema;
}

Json named_schemas() {
  Json all;
  for (const auto& [name, shape] : kNamedShapes) all[name] = answer_schema(shape);
  return all;
}

}  // namespace hanse::console
