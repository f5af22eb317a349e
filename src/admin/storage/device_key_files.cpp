// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/device_key_files.hpp"

#include <unistd.h>

#include <filesystem>
#include <future>

#include "keys/device/device_requests.hpp"
#include "keys/device/pkcs11_token.hpp"
#include "node/journal/change_journal.hpp"

namespace hanse::admin {
namespace {

// Validates the request before the device is changed.
Result<DeviceReference> reference_for(const DeviceKeyRequest& request) {
  auto reference = TRY(parse_key_uri(request.uri));
  std::error_code ignored;
  if (std::filesystem::exists(std::filesystem::symlink_status(request.file, ignored)))
    return fail(Code::in_use, "{} already exists and may be the only copy of a key; move it elsewhere first",
                request.file);
  const std::string folder = std::filesystem::absolute(request.file, ignored).parent_path();
  if (::access(folder.c_str(), W_OK) != 0)
    return fail(Code::io, "cannot write to {}: {}", folder, std::strerror(errno));
  return reference;
}

Result<KeyFileInfo> link_key(DeviceReference reference, const std::string& file) {
  reference.public_key = TRY(ask_public_key(reference));
  const KeyPair key = key_in_device(std::move(reference));
  TRY(key.device->probe());
  TRY(save_key_file(file, key));
  return KeyFileInfo{key, file};
}

// The journal records that the token had no such key, so a repeated command may adopt the key that it finds.
Result<void> create_token_key(const DeviceUri& uri, const KeyPair* imported, const std::string& operation,
                              node::ChangeJournal& journal) {
  const auto present = pkcs11_public_key(uri);
  if (!present && present.error().code != Code::not_found && present.error().code != Code::bad_key)
    return pass(present);
  if (present && journal.pending().value_or(node::JournalRecord()).operation == operation) return {};
  if (!present) TRY(journal.commit(operation));
  auto made = pkcs11_make_signing_key(uri, imported);
  if (!made) journal.finish();
  return made;
}

Result<KeyFileInfo> create_and_link_key(const DeviceKeyRequest& request, const std::string& operation,
                                        node::ChangeJournal& journal) {
  auto reference = TRY(reference_for(request));
  if (reference.suite == Suite::sm)
    return fail(
        Code::not_supported,
        "GM/T 0018 cannot generate or import a key inside the device; use the vendor's tool, then `hanse key link`");
  std::optional<KeyPair> imported;
  if (!request.from.empty()) {
    auto key = TRY(load_key_file(request.from));
    if (key.device)
      return fail(Code::bad_key, "{} refers to a key in a device, which cannot be exported", request.from);
    if (key.suite == Suite::sm)
      return fail(Code::bad_key, "{} is an SM2 key, which PKCS#11 does not support", request.from);
    imported = std::move(key);
  }
  const auto made = create_token_key(reference.uri, imported ? &*imported : nullptr, operation, journal);
  if (!made && made.error().code == Code::in_use)
    return fail(Code::in_use, "{}; create a key file for it with `hanse key link`", made.error().text);
  if (!made) return pass(made);
  auto linked = link_key(std::move(reference), request.file);
  journal.finish();
  if (!linked)
    return fail(linked.error(),
                "the key is on the token, but its file was not written; fix this error, then run `hanse key link`: {}",
                linked.error().text);
  linked->imported_from = request.from;
  return linked;
}

// Signs in batches of one request per device session, so that no request is rejected for waiting too long.
Result<void> sign_many(const KeyPair& key, std::size_t count) {
  DeviceRequests requests;
  for (std::size_t done = 0; done < count;) {
    std::vector<DeviceRequests::Item> items;
    for (; done < count && items.size() < key.device->reference().uri.sessions; ++done)
      items.push_back({key, sha256(as_bytes(fmt::format("hanse key check {}", done)))});
    std::promise<Result<std::vector<Bytes>>> promise;
    auto answer = promise.get_future();
    requests.sign_all(items, DeviceKey::Urgency::first,
                      [promise = std::move(promise)](auto made) mutable { promise.set_value(std::move(made)); });
    TRY(answer.get());
  }
  return {};
}

}  // namespace

Result<KeyFileInfo> key_new(const DeviceKeyRequest& request) {
  TRY(parse_key_uri(request.uri));
  std::error_code ignored;
  const std::filesystem::path file = std::filesystem::absolute(request.file, ignored);
  auto journal = node::ChangeJournal::open(file.parent_path(), file.filename());
  if (!journal)
    return fail(journal.error(), "cannot write to {}: {}", file.parent_path().string(), journal.error().text);
  const std::string operation = fmt::format("key new {} {}", request.uri, request.from);
  if (journal->pending().value_or(node::JournalRecord()).operation != operation ||
      !std::filesystem::exists(file, ignored))
    return create_and_link_key(request, operation, *journal);
  journal->finish();
  return key_show(request);
}

Result<KeyFileInfo> key_link(const DeviceKeyRequest& request) {
  auto reference = TRY(reference_for(request));
  return link_key(std::move(reference), request.file);
}

Result<KeyFileInfo> key_show(const DeviceKeyRequest& request) {
  const auto key = TRY(load_key_file(request.file));
  return KeyFileInfo{key, request.file};
}

Result<DeviceCheck> key_check(const DeviceKeyRequest& request) {
  const auto key = TRY(load_key_file(request.file));
  if (!key.device)
    return fail(Code::bad_key, "{} contains a software key, so there is no device to check", request.file);
  const std::size_t sessions = key.device->reference().uri.sessions;
  TRY(sign_many(key, sessions));
  const DeviceKey::Status first = key.device->status();
  const auto began = std::chrono::steady_clock::now();
  TRY(sign_many(key, request.count));
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began;
  const DeviceKey::Status last = key.device->status();
  const std::uint64_t each_us = (last.busy_us - first.busy_us) / (last.signatures - first.signatures);
  const auto rate = static_cast<std::uint64_t>(static_cast<double>(request.count) / took.count());
  return DeviceCheck{{key, request.file}, request.count, sessions, each_us, rate, last.failures};
}

}  // namespace hanse::admin
