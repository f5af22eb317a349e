// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/group_start.hpp"

#include "admin/chain/group_files.hpp"
#include "apps/deploy/file/section.hpp"
#include "keys/key_file.hpp"
#include "node/journal/folder_writer.hpp"
#include "os/files.hpp"

namespace hanse::deploy {
namespace {

// write_joined() would also generate a governor key, which belongs on the operator's machine.
Result<void> write_added_group(const admin::LocalNode& member, const Genesis& genesis, const std::string& key_group) {
  const node::GroupFolder* source = node::find_group(member.config, key_group);
  if (source == nullptr) return fail(Code::not_found, "{} has no group {}", member.name, key_group);
  const auto key = TRY(load_key_file(source->key_file));
  const auto write = [&](node::FolderWriter& writer) -> Result<void> {
    writer.file("genesis", genesis.to_text(), kPublicMode);
    writer.file("node.key", to_pem(key), kSecretMode);
    return {};
  };
  return node::write_folder(member.folder + "/groups/" + genesis.config.group_id, true, write);
}

}  // namespace

Result<void> start_added_group(const std::string& directory, const AddGroupRequest& request) {
  const auto genesis = TRY(Genesis::parse(request.genesis, "the new group's genesis"));
  const std::string& id = genesis.config.group_id;
  if (!is_plain_name(id)) return fail(Code::bad_request, "invalid group ID");
  std::vector<admin::LocalNode> nodes;
  nodes.push_back(TRY(admin::load_node(directory)));
  TRY(admin::check_pairs_stopped(nodes));
  TRY(admin::check_follows_folder(nodes.front()));
  if (!TRY(admin::group_folder(nodes.front(), id))) TRY(write_added_group(nodes.front(), genesis, request.key_group));
  TRY(admin::check_joinable(nodes.front(), genesis));
  const auto write = [&](std::size_t index) {
    return admin::write_joined(nodes[index], genesis, genesis.config.suite == Suite::standard);
  };
  return admin::apply_group_change(nodes, id, "hanse deploy apply", write, [](const std::string&) {});
}

}  // namespace hanse::deploy
