// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/methods.hpp"

#include "server/console/named_record.hpp"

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
      {"openapi.json", viewer, reads, {kGroup}, open_api, "get the OpenAPI description of this API", "{*:any}"},
      {"session", Role::none, reads, {}, session, "get the caller's name and role and, if authorised, the node and its groups", "Session"},
      {"login", Role::none, changes, {kName, kPassword}, log_in, "log in and get a token for `Authorization: Bearer`",
       "{token:text until_ms:integer}"},
      {"login-ldap", Role::none, changes, {kName, kPassword}, log_in_with_ldap, "log in with an LDAP account and get a token",
       "{token:text until_ms:integer}"},
      {"login-oidc-start", Role::none, acts, {}, start_oidc_login, "start an OIDC login: keep `ticket` secret and open `url` in a browser",
       "{url:text ticket:text redirect_url:text}"},
      {"login-oidc", Role::none, changes, {{"ticket", Kind::secret}, {"state", Kind::secret}, {"code", Kind::secret, false}, {"error", Kind::secret, false}}, finish_oidc_login,
       "finish an OIDC login with its ticket and the parameters of the provider's redirect, and get a token", "{token:text until_ms:integer}"},
      {"logout", viewer, changes, {}, log_out, "revoke this request's token"},
      {"change-password", viewer, changes, {kPassword, {"new_password", Kind::secret}}, change_password, "change your password and end all your sessions"},
      {"users", admin, reads, {}, list_users, "list users and their roles",
       "[{name:text role:Role}]"},
      {"save-user", admin, changes, {kName, {"role", Kind::choice, false, "viewer developer admin"}, {"password", Kind::secret, false}, kAcceptField}, save_user, "create a user, by default a viewer, or change a user's role or password"},
      {"remove-user", admin, changes, {kName, kAcceptField}, remove_user, "delete a user and end their sessions"},
      {"external-users", admin, reads, {}, list_external_users, "list the users who are logged in through OIDC or LDAP",
       "[{name:text role:Role until_ms:integer}]"},
      {"end-sessions", admin, changes, {{"name", Kind::text}}, end_sessions, "end the sessions of an OIDC or LDAP user"},
      {"audit", admin, reads, {kBefore, kCount}, audit, "list the console's own changes and logins, newest first; `audit-search` also covers RPC clients",
       "{items:[AuditEntry] older:integer|null}"},
      {"audit-search", admin, reads, {{"process", Kind::name, false}, {"text", Kind::name, false}, {"kind", Kind::choice, false, "change denial login read"}, {"caller", Kind::name, false}, {"since", Kind::name, false}, {"until", Kind::name, false}, {"before", Kind::name, false}, kCount},
       audit_search, "search the audit log of the node or of an RPC service, newest first; `since` and `until` are ISO 8601 times; for the next page, pass `older` as `before`; continue until `older` is null, even if a page is empty",
       "{items:[AuditRecord] older:text|null damaged_lines:integer}"},
      {"audit-verify", admin, reads, {{"process", Kind::name, false}, {"head", Kind::name, false}}, audit_verify, "verify the newest 32 MiB of the audit log's hash chain, and check that it contains an earlier `head`",
       "{is_recording:flag write_error:text records:integer first_sequence:integer last_sequence:integer head:text is_partial:flag has_head:flag dropped_events:integer gaps:integer losses:integer unacknowledged_loss:text problem:text processes:[text]}"},
      {"audit-acknowledge", admin, changes, {{"process", Kind::name, false}, {"reason"}}, audit_acknowledge, "end the alert about lost or altered audit records, like `hanse audit acknowledge`; `loss` is empty if there was no alert",
       "{loss:text}"},

      {"status", viewer, reads, {kGroup}, status, "get the latest block, consensus state, members, settings, throughput and active alerts", "Status"},
      {"quorum", viewer, reads, {kGroup, {"weight", Kind::number}}, quorum, "calculate the quorum for a given total sealer weight", "{quorum:integer}"},
      {"blocks", viewer, reads, {kGroup, kBefore, kCount}, blocks, "list blocks, newest first",
       "{items:[BlockSummary] older:integer|null}"},
      {"block", viewer, reads, {kGroup, {"number", Kind::number}}, block, "get a block's header and signers", "Block"},
      {"transactions", viewer, reads, {kGroup, {"address", Kind::address, false}, {"only", Kind::choice, false, "transfers events"}, {"token", Kind::address, false}, {"block", Kind::number, false}, kBefore, kCount,
       {"direction", Kind::choice, false, "in out"}, {"status", Kind::choice, false, "success failed"}, {"since_ms", Kind::number, false}, {"until_ms", Kind::number, false}},
       transactions, "list transactions of the group, a block or an address, newest first; for the next page, pass `older` as `before`; continue until `older` is null, even if a page is empty; `until_ms` is exclusive; `token` filters a list of transfers; `requested_payments` has the first two payments that the input asks for; for an address, `coins` is null in `coin_gaps`, which are pairs of a first and a last block",
       "{items:[TransactionSummary] older:integer|null genesis_balance?:wei coin_gaps?:[[integer]]}"},
      {"transaction", viewer, reads, {kGroup, kHash, kFrom}, transaction, "get a transaction, its receipt and up to 100 events starting at index `from`", "Transaction"},
      {"trace", viewer, reads, {kGroup, kHash, kFrom, kCount}, trace, "get one page of a transaction's call trace; `caught_failures` counts the failed calls, except static ones, that did not make their transaction fail",
       "{items:[TracedCall] count:integer caught_failures:integer}"},
      {"account", viewer, reads, {kGroup, kAddress}, account, "get an account's balance, nonce, code size and creator",
       "{balance:wei nonce:integer code_size:integer creator:address|null created_by:hash|null}"},
      {"contracts", viewer, reads, {kGroup, kBefore, kCount}, contracts, "list deployed contracts, newest first",
       "{items:[{address:address creator:address block:integer}] older:integer|null}"},
      {"tokens", viewer, reads, {kGroup, {"address", Kind::address, false}, kBefore, kCount}, tokens, "list tokens by their number of transfers; `supply` is mints minus burns, and `unexplained` counts accounts whose events sum to an impossible balance",
       "{items:[{address:address standard:Standard transfers:integer holders:integer unexplained:integer skipped_ids:integer supply:wei|null}] older:integer|null first_block:integer last_block:integer}"},
      {"holders", viewer, reads, {kGroup, kAddress, {"by_id", Kind::flag, false}, {"before", Kind::data, false}, kCount}, holders, "list a token's holders, largest first, or the owners of each ID; amounts are sums of transfer events", "Holdings"},
      {"holdings", viewer, reads, {kGroup, kAddress, {"before", Kind::data, false}, kCount}, holdings, "list an account's balance of each token, then the token IDs that it owns; amounts are sums of transfer events", "Holdings"},
      {"search", viewer, reads, {kGroup, {"text"}}, search, "search by block number, hash, address, path, label or node name",
       "[{kind:'transaction'|'block'|'address'|'path'|'node' id:text|integer group:text name:text}]"},
      {"payments", viewer, reads, {kGroup, {"reference"}, {"source", Kind::choice, false, "events transactions"}, kBefore, kCount}, payments, "find token payments whose reference contains these words, newest first; `events`, the default, has the successful ones; `transactions` has the failed ones, and any transaction with this payment ID; a null `token` means coins; the blocks from `first_block` on have been searched; continue until `older` is null, even if a page is empty",
       "{items:[{hash:hash time_ms:integer status:integer token:address|null reference:text transfer:{from:address to:address amount:wei}|null}] older:integer|null first_block:integer}"},
      {"web3", viewer, relays, {kGroup, {"method"}, {"params", Kind::list, false}}, web3, "call a read-only Ethereum JSON-RPC method on any group; also available as web3/METHOD", "JsonRpcAnswer"},
      {"send", developer, changes, {kGroup, {"transaction", Kind::data}, {"native", Kind::flag, false}}, send, "submit a signed transaction and return its hash once it is in the pool", "{hash:hash}"},
      {"rebuild-index", admin, changes, {kGroup}, rebuild_index, "delete and rebuild the transaction index"},

      {"labels", viewer, reads, {kGroup}, labels, "list address labels",
       "[{address:address label:text}]"},
      {"set-label", developer, changes, {kGroup, kAddress, {"label", Kind::name, false}}, set_label, "set an address's label; omit `label` to remove it"},
      {"contract", viewer, reads, {kGroup, kAddress, {"with_source", Kind::flag, false}, {"block", Kind::number, false}}, contract,
       "get a contract's kind, path and verified, saved or deployed ABI, now or after `block`; `implementations` lists the contracts that a proxy delegates to, in order, and `implementation` is the last; `delegate` is an account's EIP-7702 delegate",
       "{abi:text source:text implementation:address|null implementations:[address] delegate:address|null kind:'evm'|'stylus'|'liquid'|null path:text verified:Match|null}"},
      {"abi-entries", viewer, reads, {kGroup, {"type", Kind::choice, true, "function event error"}}, abi_entries, "list up to 20,000 distinct entries of all saved and verified ABIs, each as JSON or as a Solidity declaration", "[text]"},
      {"compilers", viewer, reads, {kGroup}, compilers, "list the installed solc versions for this group, newest first", "[text]"},
      {"compile", developer, acts, {kGroup, {"compiler"}, {"path"}, {"input", Kind::text}}, compile, "compile the file `path` of solc's standard JSON `input`, and return solc's output", "{*:any}"},
      {"verify-contract", developer, changes, {kGroup, kAddress, kName, {"compiler"}, {"input", Kind::text}}, verify_contract,
       "compile solc's standard JSON `input`, and publish it if the contract `name` (`*` for any) matches the deployed code", "{match:Match is_saved:flag}"},
      {"remove-verification", admin, changes, {kGroup, kAddress}, remove_verification, "delete a contract's verified source"},
      {"verified-source", viewer, reads, {kGroup, kAddress}, verified_source, "get a contract's verified source; `constructor_arguments` is null unless the creation code matched too", "VerifiedSource|null"},
      {"check-wasm", viewer, reads, {{"module", Kind::data}}, check_wasm, "check whether a WebAssembly module can be deployed, like `hanse contract check`",
       "{kind:'stylus'|'liquid' functions:integer initial_pages:integer load_gas:integer deploy_gas:integer}"},
      {"save-contract", developer, changes, {kGroup, kAddress, {"abi", Kind::list}, {"source", Kind::text, false}, {"label", Kind::name, false}}, save_contract, "save a contract's ABI and source code"},
      {"sources", viewer, reads, {}, sources, "list the workbench's source files",
       "[{name:text author:text at_ms:integer}]"},
      {"source", viewer, reads, {kName}, source, "get a source file",
       "{name:text text:text author:text at_ms:integer}"},
      {"save-source", developer, changes, {kName, {"text", Kind::text}, kAcceptField}, save_source, "create or overwrite a source file"},
      {"remove-source", developer, changes, {kName}, remove_source, "delete a source file"},

      {"network", viewer, reads, {kGroup}, network, "get peer connections, rejection and traffic counters, and certificates", "Network"},
      {"site", viewer, reads, {}, site_processes, "get the status of this site's processes, like `hanse site status`", "{processes:[Process] verdict?:'passed'|'failed'|'incomplete' unchecked?:[text]}"},
      {"groups", viewer, reads, {}, groups, "list this node's groups, like `hanse group list`",
       "{groups:[Group] errors?:[{node:text text:text}] proposed?:[{group:text genesis:text in:text proposal:integer decided:flag}] verdict?:'passed'|'failed'|'incomplete' unchecked?:[text]}"},
      {"change-group", admin, changes, {kName, {"action", Kind::choice, true, "start stop remove recover"}, {"force", Kind::flag, false}}, change_group, "run `hanse group ACTION` on this node; `force` stops or removes the group even if it would lose its quorum", "{groups:[Group]}"},
      {"logs", viewer, reads, {{"process", Kind::name, false}, {"level", Kind::choice, false, "trace debug info warn error"}, {"text", Kind::name, false}, kCount}, logs, "get the latest log lines of the node or one of its services",
       "{lines:[text] processes:[text]}"},
      {"amop-listen", developer, acts, {kTopic, {"listener", Kind::number, false}, {"stop", Kind::flag, false}}, amop_listen,
       "subscribe to an AMOP topic for 10 seconds and return its latest 50 messages; `stop` ends the subscription of that `listener`, a number that the caller chooses",
       "[{at_ms:integer text:text size:integer}]"},
      {"amop-publish", developer, changes, {kTopic, {"text", Kind::text}, {"all", Kind::flag, false}}, amop_publish, "send an AMOP message to one subscriber and return the reply, or broadcast it with `all`", "{answer?:text}"},

      {"samples", viewer, reads, {kGroup, {"seconds", Kind::number, false}}, samples, "get up to 31 days of throughput, latency and resource samples",
       "{items:[Sample] step_s:integer}"},
      {"alerts", viewer, reads, {kBefore, kCount}, alerts, "list active and past alerts",
       "{items:[PastAlert] older:integer|null raised:[Alert]}"},
      {"rules", viewer, reads, {}, rules, "list custom alert rules",
       "[{name:text metric:text comparison:'above'|'below' threshold:number for_s:integer}]"},
      {"save-rule", admin, changes, {kName, {"metric", Kind::name, false}, {"comparison", Kind::choice, false, "above below"}, {"threshold", Kind::decimal, false}, {"for_s", Kind::number, false}, kAcceptField}, save_rule, "create or change an alert rule; a new rule needs `metric`, `comparison` and `threshold`; counters are evaluated as per-second rates"},
      {"remove-rule", admin, changes, {kName}, remove_rule, "delete an alert rule"},
      {"receivers", admin, reads, {}, receivers, "list alert receivers, without their secrets",
       "[{name:text kind:text url:text level:Level mail_to:text last_error:text}]"},
      {"save-receiver", admin, changes, {kName, {"kind", Kind::choice, false, "webhook mail slack wecom dingtalk feishu"}, {"url", Kind::secret, false}, {"level", Kind::choice, false, "warning error"},
       {"mail_from", Kind::name, false}, {"mail_to", Kind::name, false}, {"login", Kind::secret, false}, {"secret", Kind::secret, false}, {"ca_file", Kind::name, false}, kAcceptField}, save_receiver,
       "create or change an alert receiver; a new receiver needs `kind` and `url`; `login` is name:password, `secret` is the DingTalk or Feishu signing secret, and `ca_file` is a PEM file on the node's machine"},
      {"remove-receiver", admin, changes, {kName}, remove_receiver, "delete an alert receiver"},
      {"test-receiver", admin, changes, {kName}, test_receiver, "send a test alert to a receiver"},

      {"exporters", viewer, reads, {}, exporters, "get the status of each registered exporter",
       "[{name:text url:text phase:text source:text|null sink:text|null exported_block:integer|null lag_blocks:integer|null lag_seconds:number|null error:text|null}]"},
      {"save-exporter", admin, changes, {kName, {"url"}, kAcceptField}, save_exporter, "register an exporter's monitoring address"},
      {"remove-exporter", admin, changes, {kName}, remove_exporter, "remove an exporter from the list without stopping it"},
      {"reconcile-preview", developer, acts, {kName, {"file", Kind::data}, {"encoding", Kind::name, false}, {"separator", Kind::name, false}, {"sheet", Kind::name, false}, {"header_row", Kind::name, false}},
       reconcile_preview, "get the format, columns and first rows of a file of up to 4 MiB, like `hanse reconcile --preview`", "{*:any}"},
      {"reconcile-tables", developer, acts, {kGroup, {"rules", Kind::list, false}}, reconcile_tables, "list the ledger's tables, like `hanse reconcile --tables`",
       "{tables:[{name:text columns:[{name:text type:text}]}]}"},
      {"reconcile", developer, changes, {kGroup, kName, {"file", Kind::data}, {"more_files", Kind::list, false}, {"rules", Kind::list, false}, {"rules_file", Kind::text, false}, {"lookups", Kind::list, false},
       {"from", Kind::name, false}, {"to", Kind::name, false}, {"from_block", Kind::name, false}, {"to_block", Kind::name, false}, {"differences_only", Kind::flag, false}},
       reconcile_upload, "compare files of up to 4 MiB in total with the group; pass `rules` as a list of [section, key, value], or `rules_file` as text; `more_files` and `lookups` are lists of [name, hex], and the reports are in base64",
       "{summary:{*:any} differences:[{*:text}] rules:text is_currency_checked:flag reports:{csv:text xlsx:text html:text}}"},
  };
  // clang-format on
  return kMethods;
}

}  // namespace

std::vector<const Method*> methods_of(const NodeContext& node) {
  std::vector<const Method*> all;
  for (const std::span<const Method> some : {own_methods(), task_methods(), node.more_methods})
    for (const Method& one : some) all.push_back(&one);
  return all;
}

}  // namespace hanse::console
