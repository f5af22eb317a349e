// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/manifest_edit.hpp"

#include <memory>

#include "codec/protobuf.hpp"
#include "storage/kv/rocksdb/log_check.hpp"

namespace hanse::kv {

Result<void> remove_from_manifest(rocksdb::Env& env, const std::string& folder, const TableLocation& table) {
  constexpr std::uint64_t kDeletedFileTag = 6, kColumnFamilyTag = 200;
  const auto check = [&](const rocksdb::Status& status) -> Result<void> {
    if (status.ok()) return {};
    return fail(Code::io, "cannot change the MANIFEST of {}: {}", folder, status.ToString());
  };
  std::string edit, current, manifest;
  for (const std::uint64_t value : {kDeletedFileTag, static_cast<std::uint64_t>(table.level), table.file_number,
                                    kColumnFamilyTag, std::uint64_t{table.family_id}})
    protobuf::append_varint(edit, value);
  TRY(check(rocksdb::ReadFileToString(&env, folder + "/CURRENT", &current)));
  const std::string path = folder + "/" + current.substr(0, current.find('\n'));
  TRY(check(rocksdb::ReadFileToString(&env, path, &manifest)));
  append_log_record(manifest, edit);
  TRY(check(rocksdb::WriteStringToFile(&env, manifest, path + ".new", true)));
  TRY(check(env.RenameFile(path + ".new", path)));
  std::unique_ptr<rocksdb::Directory> directory;
  TRY(check(env.NewDirectory(folder, &directory)));
  return check(directory->Fsync());
}

}  // namespace hanse::kv
