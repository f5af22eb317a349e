// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/access/audit.hpp"
#include "cli/chain/node_enrolment.hpp"
#include "cli/command.hpp"
#include "cli/confidential/confidential_command.hpp"
#include "cli/deploy/deploy_command.hpp"
#include "cli/export/export_command.hpp"
#include "cli/fabric/ca_command.hpp"
#include "cli/fabric/commands.hpp"
#include "cli/parser/help_groups.hpp"
#include "cli/pay/pay_command.hpp"
#include "cli/privacy/privacy_command.hpp"
#include "cli/projects/project_commands.hpp"
#include "cli/reconcile/reconcile_command.hpp"
#include "cli/shell/commands.hpp"
#include "cli/storage/encryption_command.hpp"
#include "cli/storage/storage_command.hpp"

namespace hanse::cli {

void add_all_commands(Commands& commands) {
  add_dev(commands, fabric::dev_extension());
  add_new_project(commands);
  Command& chain = commands.noun("chain", "create and manage a chain on this machine");
  add_chain_new(commands, chain);
  add_chain_assemble(commands, chain);
  add_chain_run(commands, chain);
  add_chain_status(commands, chain);
  Command& node = commands.noun("node", kNodeHelp);
  add_node_run(commands, node);
  add_node_request(commands, node);
  add_node_enrolment(commands, node);
  add_node_members(commands, node);
  add_group(commands);
  fabric::add_channel(commands);
  fabric::add_chaincode(commands);
  fabric::add_migrate(commands);
  fabric::add_ca(commands);
  add_site(commands);
  add_service_run(commands);
  add_deploy(commands);
  add_org(commands);
  add_proposal(commands);
  add_certificate(commands);
  add_revocation(commands);
  add_client(commands);
  add_committee(commands, node);
  add_shell(commands);
  add_profile(commands);
  add_account(commands);
  add_payments(commands);
  add_pay(commands);
  add_outbox(commands);
  add_confidential(commands);
  add_key(commands);
  add_contract(commands);
  add_sql(commands);
  add_query(commands);
  add_proof(commands);
  add_crypto(commands);
  add_light(commands);
  add_amop(commands);
  add_console(commands);
  add_signer(commands);
  add_bench(commands);
  add_doctor(commands);
  add_audit(commands);
  add_backup(commands);
  add_archive(commands);
  add_storage(commands);
  add_export(commands);
  add_reconcile(commands);
  add_encryption(commands);
  add_recover(commands);
  add_manual(commands);
  group_help(commands.root().parser());
}

}  // namespace hanse::cli
