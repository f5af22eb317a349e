// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse key new, link, show, check: files that name a key in a device (docs/KEYS.md).
#include "management/cli/pki/key_command.hpp"

#include <unistd.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <future>

#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "keys/device/device_requests.hpp"
#include "keys/key_file.hpp"
#include "keys/device/pkcs11_token.hpp"
#include "management/admin/pki/change_journal.hpp"

namespace hanse::cli {
namespace {

struct KeyOptions {
  std::string uri, file, from;
  std::size_t count = 100;
};

// Leaves the object open.
std::string describe_key(const KeyPair& key, const std::string& file, JsonWriter& json) {
  const char* const suite = key.suite == Suite::sm ? "sm" : "standard";
  const Address address = address_of(key.suite, key.public_key);
  const std::string uri = key.device ? key.device->reference().uri_text() : "";
  json.begin_object().key("file").text(file).key("suite").text(suite).key("node_id").text(to_hex(key.public_key));
  json.key("address").hex(address).key("device");
  key.device ? json.text(uri) : json.null();
  return fmt::format("{}: a key of the {} suite\n  kept in  {}\n  node id  {}\n  address  {}\n", file, suite,
                     key.device ? uri : "this file", to_hex(key.public_key), to_hex0x(address));
}

Answer key_answer(const KeyPair& key, const std::string& file) {
  JsonWriter json;
  std::string text = describe_key(key, file, json);
  return {std::move(text), json.end_object().take()};
}

// Before the device is changed.
Result<DeviceReference> reference_for(const KeyOptions& options) {
  auto reference = parse_key_uri(options.uri);
  if (!reference) return reference;
  std::error_code ignored;
  if (std::filesystem::exists(std::filesystem::symlink_status(options.file, ignored)))
    return fail(Code::in_use, "{} is there already, and may be the only copy of a key: move it away first",
                options.file);
  const std::string folder = std::filesystem::absolute(options.file, ignored).parent_path();
  if (::access(folder.c_str(), W_OK) != 0)
    return fail(Code::io, "{} cannot be written into: {}", folder, std::strerror(errno));
  return reference;
}

Result<Answer> link_key(DeviceReference reference, const std::string& file) {
  const auto public_key = ask_public_key(reference);
  if (!public_key) return pass(public_key);
  reference.public_key = *public_key;
  const KeyPair key = key_in_device(std::move(reference));
  if (const auto signs = key.device->probe(); !signs) return pass(signs);
  if (const auto saved = save_key_file(file, key); !saved) return pass(saved);
  return key_answer(key, file);
}

Result<Answer> key_link(const KeyOptions& options) {
  auto reference = reference_for(options);
  return reference ? link_key(std::move(*reference), options.file) : pass(reference);
}

// The journal records that the token had no such key, so a repeated command may adopt the key that it finds.
Result<void> create_token_key(const DeviceUri& uri, const KeyPair* imported, const std::string& operation,
                              ChangeJournal& journal) {
  const auto present = pkcs11_public_key(uri);
  if (!present && present.error().code != Code::not_found && present.error().code != Code::bad_key)
    return pass(present);
  if (present && journal.pending().value_or(JournalRecord()).operation == operation) return {};
  if (!present)
    if (auto begun = journal.commit(operation); !begun) return begun;
  auto made = pkcs11_make_signing_key(uri, imported);
  if (!made) journal.finish();
  return made;
}

Result<Answer> create_and_link_key(const KeyOptions& options, const std::string& operation, ChangeJournal& journal) {
  auto reference = reference_for(options);
  if (!reference) return pass(reference);
  if (reference->suite == Suite::sm)
    return fail(Code::not_supported,
                "GM/T 0018 has no function that makes or imports a key inside the device: use the vendor's tool, then "
                "`hanse key link`");
  std::optional<KeyPair> imported;
  if (!options.from.empty()) {
    auto key = load_key_file(options.from);
    if (!key) return pass(key);
    if (key->device) return fail(Code::bad_key, "{} names a key in a device, which never leaves it", options.from);
    if (key->suite == Suite::sm) return fail(Code::bad_key, "{} is a key of SM2, which PKCS#11 lacks", options.from);
    imported = std::move(*key);
  }
  const auto made = create_token_key(reference->uri, imported ? &*imported : nullptr, operation, journal);
  if (!made && made.error().code == Code::in_use)
    return fail(Code::in_use, "{}: `hanse key link` writes a file for it", made.error().text);
  if (!made) return pass(made);
  auto answer = link_key(std::move(*reference), options.file);
  journal.finish();
  if (!answer)
    return fail(answer.error().code,
                "the token has the key, and `hanse key link` writes the file once this is mended: {}",
                answer.error().text);
  if (imported) answer->text += fmt::format("{} still holds the secret: put this file in its place\n", options.from);
  return answer;
}

Result<Answer> key_show(const KeyOptions& options) {
  const auto key = load_key_file(options.file);
  return key ? Result<Answer>(key_answer(*key, options.file)) : pass(key);
}

Result<Answer> key_new(const KeyOptions& options) {
  if (const auto parsed = parse_key_uri(options.uri); !parsed) return pass(parsed);
  std::error_code ignored;
  const std::filesystem::path file = std::filesystem::absolute(options.file, ignored);
  auto journal = ChangeJournal::open(file.parent_path(), file.filename());
  if (!journal)
    return fail(journal.error().code, "{} cannot be written into: {}", file.parent_path().string(),
                journal.error().text);
  const std::string operation = fmt::format("key new {} {}", options.uri, options.from);
  if (journal->pending().value_or(JournalRecord()).operation != operation || !std::filesystem::exists(file, ignored))
    return create_and_link_key(options, operation, *journal);
  journal->finish();
  return key_show(options);
}

// With as many at once as the device has sessions, so that none waits long enough to be refused.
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
    if (const auto made = answer.get(); !made) return pass(made);
  }
  return {};
}

Result<Answer> key_check(const KeyOptions& options) {
  const auto key = load_key_file(options.file);
  if (!key) return pass(key);
  if (!key->device) return fail(Code::bad_key, "{} holds the key itself: there is no device to check", options.file);
  const std::size_t sessions = key->device->reference().uri.sessions;
  if (const auto opened = sign_many(*key, sessions); !opened) return pass(opened);
  const DeviceKey::Status first = key->device->status();
  const auto began = std::chrono::steady_clock::now();
  if (const auto made = sign_many(*key, options.count); !made) return pass(made);
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began;
  const DeviceKey::Status last = key->device->status();
  const std::uint64_t each_us = (last.busy_us - first.busy_us) / (last.signatures - first.signatures);
  const auto rate = static_cast<std::uint64_t>(static_cast<double>(options.count) / took.count());
  JsonWriter json;
  std::string text = describe_key(*key, options.file, json);
  text += fmt::format("{} signatures hold: {} µs each, {} a second in {} session(s)\n", options.count, each_us, rate,
                      sessions);
  if (last.failures > 0) text += fmt::format("{} call(s) failed and were repeated\n", last.failures);
  json.key("signatures").number(options.count).key("microseconds_each").number(each_us).key("per_second").number(rate);
  json.key("failures").number(last.failures);
  return Answer{std::move(text), json.end_object().take(), last.failures > 0 ? kFailed : kDone};
}

}  // namespace

void add_key(Commands& commands) {
  CLI::App& noun = commands.noun("key", "keys in a device, by PKCS#11 or SDF: their files stand in for any key file");
  const auto options = std::make_shared<KeyOptions>();
  const auto add = [&](const char* verb, const char* description, const char* example,
                       Result<Answer> (*run)(const KeyOptions&)) -> CLI::App& {
    return commands.add(noun, verb, description, example, [options, run](Format) { return run(*options); });
  };
  CLI::App& fresh =
      add("new", "make a key on a PKCS#11 token, and write the file that names it",
          "hanse key new 'pkcs11:token=bank;object=node0?module-path=/usr/lib/p11.so&pin-source=/etc/pin' node.key",
          key_new);
  CLI::App& linking =
      add("link", "write the file that names a key which a device has",
          "hanse key link 'sdf:index=1?module-path=/usr/lib/sdf.so&pin-source=/etc/pin' node.key", key_link);
  for (CLI::App* app : {&fresh, &linking}) {
    app->add_option("URI", options->uri, "the key, the vendor's library and the file of the PIN")->required();
    app->add_option("FILE", options->file, "to write; it holds no secret")->required();
  }
  fresh.add_option("--from", options->from, "a key file whose key the token is to take, in place of a new one");
  CLI::App& showing =
      add("show", "node id and address of a key file, and where its key is", "hanse key show node.key", key_show);
  CLI::App& checking =
      add("check", "let the device sign, verify it, and say how fast it is", "hanse key check node.key", key_check);
  for (CLI::App* app : {&showing, &checking}) app->add_option("FILE", options->file, "a key file")->required();
  checking.add_option("--count", options->count, "so many signatures")
      ->check(CLI::Range(1, 1'000'000))
      ->capture_default_str();
}

}  // namespace hanse::cli
