// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse confidential: its verbs and their options.
#include "cli/confidential/confidential_command.hpp"

#include "cli/client/rpc_options.hpp"
#include "cli/confidential/confidential_actions.hpp"
#include "cli/shell/commands.hpp"

namespace hanse::cli {
namespace confidential_verbs {
namespace {

using Run = std::function<Result<Answer>(const Options&)>;
using wallet::Operation;

struct Verbs {
  Commands& commands;
  Command& noun;
  std::shared_ptr<Options> options;  // Shared with the actions.

  Command& add_offline(const std::string& verb, const char* description, const std::string& example, Run run) const {
    const auto action = [options = options, run = std::move(run)](Format format) {
      options->format = format;
      return run(*options);
    };
    return commands.add(noun, verb, description, fmt::format("hanse confidential {} {}", verb, example), action);
  }

  Command& add_online(const std::string& verb, const char* description, const std::string& example, Run run) const {
    Command& command = add_offline(verb, description, example + " --token Cash", std::move(run));
    wallet::Connection& connection = options->connection;
    command.add_option("--token", connection.token, "address or name of the confidential token")->required();
    command.add_option("--light", connection.light_url, "URL of a light client that verifies all state that is read");
    add_endpoint_options(command, connection.profile.endpoint);
    return command;
  }

  Option* add_sender(Command& command) const {
    return add_account_options(command, options->connection.profile.from, options->connection.profile.accounts);
  }

  void add_password(Command& command) const {
    command.add_option("--password-file", options->password_files, "file with the key's password (default: prompt)")
        ->allow_extra_args(false);
  }

  void add_keys(Command& command, const char* description) const {
    command.add_option("--key", options->key_files, description)->required()->allow_extra_args(false);
    add_password(command);
  }

  // Adds a verb that needs an account and its encryption key.
  Command& add_owner(const std::string& verb, const char* description, const std::string& arguments, Run run) const {
    const std::string example = (arguments.empty() ? "" : arguments + " ") + "--from test1 --key bank.json";
    Command& command = add_online(verb, description, example, std::move(run));
    add_sender(command)->required();
    add_keys(command, "the account's encryption key file; repeat it to add earlier keys");
    return command;
  }

  void add_amount(Command& command) const {
    command.add_option("AMOUNT", options->amount, "number of tokens, or - to read it from standard input")->required();
  }

  void add_acknowledge(Command& command) const {
    command.add_flag("--acknowledge", options->acknowledges,
                     "spend even though an interrupted payment was or may have been executed");
  }

  Command& add_payment(const std::string& verb, const char* description, const std::string& arguments,
                       Operation operation) const {
    Command& command =
        add_owner(verb, description, arguments, [operation](const Options& typed) { return pay(typed, operation); });
    if (operation != Operation::withdraw) {
      command.add_option("TO", options->to, "recipient: address, contract name, key file or test account")->required();
      command.add_option("--reference", options->reference, "payment reference, which is public");
    }
    add_amount(command);
    add_acknowledge(command);
    add_id_option(command, options->id);
    return command;
  }
};

void add_owner_verbs(const Verbs& verbs) {
  Command& key =
      verbs.add_offline("new-key", "create an encrypted key file for an account or an auditor", "bank.json", new_key);
  key.add_option("FILE", verbs.options->file, "keystore to create, with the extension .json")->required();
  verbs.add_password(key);
  verbs.add_owner("register", "register an account's encryption key", "", register_key);
  Command& replacing = verbs.add_online("replace-key", "give an account a new encryption key, and move its funds to it",
                                        "new.json --key bank.json --from test1", replace_key);
  replacing.add_option("FILE", verbs.options->file, "the new key file")->required();
  verbs.add_sender(replacing)->required();
  replacing.add_option("--key", verbs.options->key_files, "the current or an earlier key file; omit it if it is lost")
      ->allow_extra_args(false);
  verbs.add_password(replacing);
  verbs.add_acknowledge(replacing);
  Command& depositing =
      verbs.add_online("deposit", "make tokens confidential; the amount is public", "1000 --from test1", deposit);
  verbs.add_amount(depositing);
  add_id_option(depositing, verbs.options->id);
  verbs.add_sender(depositing)->required();
  verbs.add_owner("balance", "decrypt an account's balance", "", show_balance);
  verbs.add_owner("payments", "decrypt the payments from and to an account", "", show_payments)
      .add_option("--from-block", verbs.options->first_block, "first block to search");
  verbs.add_payment("transfer", "pay a hidden amount", "test2 12.50", Operation::transfer);
  verbs.add_payment("withdraw", "make tokens public again; the amount is public", "100", Operation::withdraw);
  verbs.add_acknowledge(
      verbs.add_owner("refresh", "merge an account's buckets under the current auditor", "", refresh));
}

void add_hold_verbs(const Verbs& verbs) {
  Command& hold = verbs.add_payment("hold", "reserve a hidden amount until a settler releases it",
                                    "test2 12.50 --settler test3 --deadline 2030-01-31T17:00:00Z", Operation::hold);
  hold.add_option("--settler", verbs.options->settler, "account or contract that may release the hold")->required();
  hold.add_option("--deadline", verbs.options->deadline, "RFC 3339 time after which anyone may cancel the hold")
      ->required();
  verbs.add_owner("holds", "decrypt the holds from and to an account", "", show_holds)
      .add_option("ID", verbs.options->hold_id, "ID of one hold (default: search all of the token's holds)");
  for (const auto& [verb, description] : {std::pair("release", "pay a hold to its recipient, as its settler"),
                                          std::pair("cancel", "return a hold to its sender")}) {
    const auto run = [signature = fmt::format("{}(uint256)", verb)](const Options& typed) {
      return end_hold(typed, signature);
    };
    Command& command = verbs.add_online(verb, description, "1 --from test3", run);
    command.add_option("ID", verbs.options->hold_id, "ID of the hold")->required();
    verbs.add_sender(command)->required();
  }
}

void add_receipt_verbs(const Verbs& verbs) {
  Options& options = *verbs.options;
  Command& make = verbs.add_owner("receipt", "write a receipt that discloses one of your payments", "0x88df… paid.json",
                                  write_receipt);
  make.add_option("TRANSACTION", options.transaction, "hash of the transfer, or of the hold's release")->required();
  make.add_option("FILE", options.file, "receipt file to create")->required();
  make.add_option("--event", options.event, "zero-based index of the event, if the transaction has several payments");
  Command& verify = verbs.add_offline("verify-receipt", "verify a payment's receipt offline",
                                      "paid.json --token 0x5FbD… --genesis genesis", verify_receipt);
  verify.add_option("FILE", options.file, "receipt file")->required();
  verify.add_option("--token", options.connection.token, "address of the token that you expect")->required();
  const Option* genesis =
      verify.add_option("--genesis", options.trust.genesis_file, "a trusted copy of the group's genesis file");
  verify
      .add_option("--fingerprint", options.trust.fingerprint,
                  "40-digit genesis fingerprint to use instead of --genesis")
      ->excludes(genesis);
}

void add_auditor_verbs(const Verbs& verbs) {
  Options& options = *verbs.options;
  Command& appoint = verbs.add_online("set-auditor", "appoint an auditor, which starts a new epoch",
                                      "--key auditor.json --from test0", set_auditor);
  verbs.add_keys(appoint, "the new auditor's key file");
  const auto taking = [](Operation operation) {
    return [operation](const Options& typed) { return seize(typed, operation); };
  };
  Command& seizing =
      verbs.add_online("seize", "move a frozen account's balance to a public balance",
                       "test2 test0 --reason order-17 --key auditor.json --from test0", taking(Operation::seize));
  Command& recovering =
      verbs.add_online("recover", "encrypt an account's balance for a new key or account, without revealing it",
                       "test2 test2 --reason lost-key --key auditor.json --from test0", taking(Operation::recover));
  for (Command* command : {&seizing, &recovering}) {
    command->add_option("ACCOUNT", options.account, "account that has the tokens")->required();
    command->add_option("TO", options.to, "account that receives the tokens")->required();
    command->add_option("--reason", options.reference, "reason to record, which is public")->required();
  }
  for (Command* command : {&appoint, &seizing, &recovering}) {
    verbs.add_sender(*command);
    command->add_flag("--dry-run", options.is_dry_run, "print the call data instead of sending it");
  }
  Command& auditing =
      verbs.add_online("audit", "check that all balances and holds add up to the pool", "--key auditor.json", audit);
  for (Command* command : {&seizing, &recovering, &auditing})
    verbs.add_keys(*command, "an auditor's key file; repeat it for each epoch that still has funds");
}

}  // namespace
}  // namespace confidential_verbs

void add_confidential(Commands& commands) {
  using namespace confidential_verbs;
  const Verbs verbs{commands, commands.noun("confidential", "pay with hidden amounts that an auditor can read"),
                    std::make_shared<confidential_verbs::Options>()};
  add_owner_verbs(verbs);
  add_hold_verbs(verbs);
  add_receipt_verbs(verbs);
  add_auditor_verbs(verbs);
}

}  // namespace hanse::cli
