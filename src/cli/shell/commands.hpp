// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "cli/command.hpp"
#include "client/shell/profile.hpp"

namespace hanse::cli {

// Adds --from and --accounts, and returns --from.
Option* add_account_options(Command& command, std::string& from, std::string& accounts);
// Adds --id, for a command that sends one transaction.
void add_id_option(Command& command, std::string& id);
inline constexpr char kRepeatNotice[] = "note: this repeats an earlier payment, and shows that payment's transaction";

void add_outbox(Commands& commands);
void add_shell(Commands& commands);
void add_profile(Commands& commands);
void add_payments(Commands& commands);  // balance, transfer
void add_sql(Commands& commands);
void add_contract_names(Commands& commands, Command& contract);  // add, list, remove

}  // namespace hanse::cli
