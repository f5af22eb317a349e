// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/access/revocation_commands.hpp"
#include "base/display/name_list.hpp"
#include "base/display/text_table.hpp"
#include "cli/access/client_output.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

Result<Answer> show_revocations(const std::string& folder) {
  std::vector<TextRow> rows{{"NAME", "REVOKED ON"}};
  JsonWriter json;
  json.begin_object().key("revocations").begin_array();
  for (const auto& [name, labels] : TRY(list_revocations(folder))) {
    rows.push_back({name, some_of(labels)});
    json.begin_object().key("name").text(name).key("nodes").begin_array();
    for (const std::string& label : labels) json.text(label);
    json.end_array().end_object();
  }
  Answer answer;
  answer.text = rows.size() == 1 ? "nothing is revoked\n" : format_table(rows);
  answer.json = json.end_array().end_object().take();
  return answer;
}

}  // namespace

void add_revocation(Commands& commands) {
  constexpr const char* kFolderHelp = "chain, organisation, site or node directory";
  const auto folder = std::make_shared<std::string>();
  const auto names = std::make_shared<std::vector<std::string>>();
  Command& noun = commands.noun("revocation", "list and lift the revocations that nodes have recorded");
  commands
      .add(noun, "list", "list the revoked clients, keys, tokens, accounts, nodes, CAs and certificates",
           "hanse revocation list ./mychain", [folder](Format) { return show_revocations(*folder); })
      .add_option("DIR", *folder, kFolderHelp)
      ->required();
  Command& lift =
      commands.add(noun, "lift", "undo revocations that the access policy and config.ini no longer contain",
                   "hanse revocation lift ./mychain client:payments", [folder, names](Format) -> Result<Answer> {
                     return render_client_change({TRY(lift_revocations(*folder, {names->begin(), names->end()}))});
                   });
  lift.add_option("DIR", *folder, kFolderHelp)->required();
  lift.add_option("NAME", *names, "names as shown by `hanse revocation list`")->required();
}

}  // namespace hanse::cli
