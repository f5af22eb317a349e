// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/trace_process/serve.hpp"
#include "management/cli/command.hpp"

int main(int argc, char** argv) {
  using namespace hanse::cli;
  if (argc == 2 && argv[1] == hanse::trace_process::kArgument) return hanse::trace_process::serve();
  Commands commands;
  add_dev(commands);
  CLI::App& chain = commands.noun("chain", "a chain of several nodes on this machine");
  add_chain_new(commands, chain);
  add_chain_assemble(commands, chain);
  add_chain_run(commands, chain);
  add_chain_status(commands, chain);
  CLI::App& node = commands.noun("node", "one node, and its part in a chain");
  add_node_run(commands, node);
  add_node_request(commands, node);
  add_node_members(commands, node);
  add_group(commands);
  add_site(commands);
  add_service_run(commands);
  add_org(commands);
  add_proposal(commands);
  add_certificate(commands);
  add_client(commands);
  add_committee(commands, node);
  add_account(commands);
  add_contract(commands);
  add_query(commands);
  add_amop(commands);
  add_bench(commands);
  add_doctor(commands);
  add_backup(commands);
  add_recover(commands);
  add_manual(commands);
  return commands.run(argc, argv);
}
