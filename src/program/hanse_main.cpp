// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <sysexits.h>

#include "cli/command.hpp"
#include "computing/trace_process/serve.hpp"
#include "keys/device/pkcs11_pin.hpp"
#include "os/private_files.hpp"

// The libldap of RHEL 9, which its libpq needs, imports this function only to recognise MD2. With this definition it
// also loads alongside an OpenSSL that was built without MD2, as most others are.
// NOLINTNEXTLINE(readability-identifier-naming): the name is OpenSSL's.
extern "C" [[gnu::visibility("default")]] const void* EVP_md2() { return nullptr; }

int main(int argc, char** argv) {
  using namespace hanse::cli;
  hanse::restrict_new_files();
  if (argc == 2 && argv[1] == hanse::trace_process::kArgument) return hanse::trace_process::serve();
  Commands commands;
  // A node would keep the options and the code of all other commands in memory for its life.
  if (argc > 2 && std::string_view(argv[1]) == "node" && std::string_view(argv[2]) == "run") {
    add_node_run(commands, commands.noun("node", kNodeHelp));
    const int exit_code = commands.run(argc, argv);
    // Tells a supervisor that a restart will not help.
    return exit_code == kFailed && hanse::has_rejected_pin() ? EX_CONFIG : exit_code;
  }
  add_all_commands(commands);
  return commands.run(argc, argv);
}
