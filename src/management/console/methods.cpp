// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/console/methods.hpp"

namespace hanse::console {

namespace {

std::span<const Method> own_methods() {
  using enum Effect;
  using enum node::ConsoleRole;
  constexpr Field kGroup{"group", Kind::name, false}, kName{"name"}, kAddress{"address", Kind::address},
      kHash{"hash", Kind::hash};
  constexpr Field kBefore{"before", Kind::number, false}, kFrom{"from", Kind::number, false},
      kCount{"count", Kind::count, false};
  constexpr Field kPassword{"password", Kind::secret}, kTopic{"topic"};
  // clang-format off: a table
  static const Method kMethods[] = {
      {"openapi.json", viewer, reads, {kGroup}, open_api, "this list, as OpenAPI", "{*:any}"},
      {"session", Role::none, reads, {}, session, "who asks and with which role; with a role also the node and its groups", "Session"},
      {"login", Role::none, changes, {kName, kPassword}, log_in, "a token, for `Authorization: Bearer`",
       "{token:text until_ms:integer}"},
      {"logout", viewer, changes, {}, log_out, "ends the token of this request"},
      {"change-password", viewer, changes, {kPassword, {"new_password", Kind::secret}}, change_password, "of who is logged in; ends the user's sessions"},
      {"users", admin, reads, {}, list_users, "names and roles",
       "[{name:text role:Role}]"},
      {"save-user", admin, changes, {kName, {"role", Kind::choice, true, "viewer developer admin"}, {"password", Kind::secret, false}}, save_user, "adds a user, or changes role or password"},
      {"remove-user", admin, changes, {kName}, remove_user, "and the user's sessions"},
      {"audit", admin, reads, {kBefore, kCount}, audit, "who changed what, the newest first",
       "{items:[AuditEntry] older:integer|null}"},

      {"status", viewer, reads, {kGroup}, status, "head, consensus, members, settings, rate and raised alerts", "Status"},
      {"quorum", viewer, reads, {kGroup, {"weight", Kind::number}}, quorum, "the weight that a decision would need if the sealers had this much together", "{quorum:integer}"},
      {"blocks", viewer, reads, {kGroup, kBefore, kCount}, blocks, "the newest blocks before a number",
       "{items:[BlockSummary] older:integer|null}"},
      {"block", viewer, reads, {kGroup, {"number", Kind::number}}, block, "its header, and who signed it", "Block"},
      {"transactions", viewer, reads, {kGroup, {"address", Kind::address, false}, {"only", Kind::choice, false, "transfers events"}, {"block", Kind::number, false}, kBefore, kCount},
       transactions, "the newest of the chain, a block or an address; `older` is the `before` of the next page",
       "{items:[TransactionSummary] older:integer|null}"},
      {"transaction", viewer, reads, {kGroup, kHash, kFrom}, transaction, "with its receipt, and 100 events from a place on", "Transaction"},
      {"trace", viewer, reads, {kGroup, kHash, kFrom, kCount}, trace, "the calls of a transaction, a page at a time",
       "{items:[TracedCall] count:integer}"},
      {"account", viewer, reads, {kGroup, kAddress}, account, "balance, nonce, size of its code, and who created it",
       "{balance:wei nonce:integer code_size:integer creator:address|null created_by:hash|null}"},
      {"contracts", viewer, reads, {kGroup, kBefore, kCount}, contracts, "the newest contracts, whoever deployed them",
       "{items:[{address:address creator:address block:integer}] older:integer|null}"},
      {"search", viewer, reads, {kGroup, {"text"}}, search, "by number, hash, address, path, label or the name of a node",
       "[{kind:'transaction'|'block'|'address'|'path'|'node' id:text|integer group:text name:text}]"},
      {"web3", viewer, relays, {kGroup, {"method"}, {"params", Kind::list, false}}, web3, "a method of Ethereum's JSON-RPC that only reads, in a group of any suite; also as web3/METHOD", "JsonRpcAnswer"},
      {"send", developer, changes, {kGroup, {"transaction", Kind::data}, {"native", Kind::flag, false}}, send, "a signed transaction; answers its hash once it is in the pool", "{hash:hash}"},
      {"rebuild-index", admin, changes, {kGroup}, rebuild_index, "deletes the index and builds it again"},

      {"labels", viewer, reads, {kGroup}, labels, "the names that people gave to addresses",
       "[{address:address label:text}]"},
      {"set-label", developer, changes, {kGroup, kAddress, {"label", Kind::name, false}}, set_label, "without a label it removes it"},
      {"contract", viewer, reads, {kGroup, kAddress, {"with_source", Kind::flag, false}}, contract, "the ABI that was saved here, or else came with the deployment; of a proxy also its implementation",
       "{abi:text source:text implementation:address|null}"},
      {"save-contract", developer, changes, {kGroup, kAddress, {"abi", Kind::list}, {"source", Kind::text, false}, {"label", Kind::name, false}}, save_contract, "ABI and source of an address"},
      {"sources", viewer, reads, {}, sources, "the files of the workbench",
       "[{name:text author:text at_ms:integer}]"},
      {"source", viewer, reads, {kName}, source, "one of them",
       "{name:text text:text author:text at_ms:integer}"},
      {"save-source", developer, changes, {kName, {"text", Kind::text}}, save_source, "adds or replaces one"},
      {"remove-source", developer, changes, {kName}, remove_source, "removes one"},

      {"network", viewer, reads, {kGroup}, network, "connected processes, refusals, traffic and certificates", "Network"},
      {"site", viewer, reads, {}, site_processes, "what `hanse site status` says of this node's processes", "{processes:[Process]}"},
      {"groups", viewer, reads, {}, groups, "what `hanse group list` says of this node",
       "{groups:[Group] errors?:[{node:text text:text}] proposed?:[{group:text genesis:text in:text proposal:integer decided:flag}]}"},
      {"change-group", admin, changes, {kName, {"action", Kind::choice, true, "start stop remove recover"}, {"force", Kind::flag, false}}, change_group, "runs `hanse group ACTION` for this node; `force` stops or removes it also where it would stand still", "{groups:[Group]}"},
      {"logs", viewer, reads, {{"process", Kind::name, false}, {"level", Kind::choice, false, "trace debug info warn error"}, {"text", Kind::name, false}, kCount}, logs, "the newest lines of the node or one of its services",
       "{lines:[text] processes:[text]}"},
      {"amop-listen", developer, acts, {kTopic}, amop_listen, "subscribes for ten seconds, and answers what has come",
       "[{at_ms:integer text:text size:integer}]"},
      {"amop-publish", developer, changes, {kTopic, {"text", Kind::text}, {"all", Kind::flag, false}}, amop_publish, "to one subscriber, who answers, or to all", "{answer?:text}"},

      {"samples", viewer, reads, {kGroup, {"seconds", Kind::number, false}}, samples, "rate, latency and resources of up to a day",
       "{items:[Sample] step_s:integer}"},
      {"alerts", viewer, reads, {kBefore, kCount}, alerts, "those that are raised, and the history",
       "{items:[PastAlert] older:integer|null raised:[Alert]}"},
      {"rules", viewer, reads, {}, rules, "the operator's rules over metrics",
       "[{name:text metric:text comparison:'above'|'below' threshold:number for_s:integer}]"},
      {"save-rule", admin, changes, {kName, {"metric"}, {"comparison", Kind::choice, true, "above below"}, {"threshold", Kind::decimal}, {"for_s", Kind::number, false}}, save_rule, "counters are compared by what they gain in a second"},
      {"remove-rule", admin, changes, {kName}, remove_rule, "removes one"},
      {"receivers", admin, reads, {}, receivers, "who is told of alerts, without secrets",
       "[{name:text kind:text url:text level:Level mail_to:text last_error:text}]"},
      {"save-receiver", admin, changes, {kName, {"kind", Kind::choice, true, "webhook mail slack wecom dingtalk feishu"}, {"url", Kind::secret}, {"level", Kind::choice, false, "warning error"},
       {"mail_from", Kind::name, false}, {"mail_to", Kind::name, false}, {"login", Kind::secret, false}, {"secret", Kind::secret, false}, {"ca_file", Kind::name, false}}, save_receiver,
       "`login` is name:password; `secret` signs for DingTalk or Feishu; `ca_file` is a PEM file on the node's machine"},
      {"remove-receiver", admin, changes, {kName}, remove_receiver, "removes one"},
      {"test-receiver", admin, changes, {kName}, test_receiver, "sends it a test, and says why that failed"},
  };
  // clang-format on
  return kMethods;
}

}  // namespace

std::vector<const Method*> methods_of(const NodeContext& node) {
  std::vector<const Method*> all;
  for (const std::span<const Method> some : {own_methods(), node.more_methods})
    for (const Method& one : some) all.push_back(&one);
  return all;
}

}  // namespace hanse::console
