// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse key new, link, show, check.
#include "admin/storage/device_key_files.hpp"
#include "base/hex.hpp"
#include "cli/command.hpp"
#include "codec/json_writer.hpp"
#include "keys/device/device_key.hpp"

namespace hanse::cli {
namespace {

// Leaves the object open.
std::string describe_key(const KeyPair& key, const std::string& file, JsonWriter& json) {
  const char* const suite = key.suite == Suite::sm ? "sm" : "standard";
  const Address address = address_of(key.suite, key.public_key);
  const std::string uri = key.device ? key.device->reference().uri_text() : "";
  json.begin_object().key("file").text(file).key("suite").text(suite).key("node_id").text(to_hex(key.public_key));
  json.key("address").hex(address).key("device");
  key.device ? json.text(uri) : json.null();
  return fmt::format("{}: {} suite key\n  location {}\n  node id  {}\n  address  {}\n", file, suite,
                     key.device ? uri : "this file", to_hex(key.public_key), to_hex0x(address));
}

Answer render_key(const KeyFileInfo& info) {
  JsonWriter json;
  std::string text = describe_key(info.key, info.file, json);
  if (!info.imported_from.empty())
    text += fmt::format("{} still contains the private key; replace it with the new file\n", info.imported_from);
  return {std::move(text), json.end_object().take()};
}

Answer render_device_check(const DeviceCheck& check) {
  const auto& [info, count, sessions, each_us, rate, failures] = check;
  JsonWriter json;
  std::string text = describe_key(info.key, info.file, json);
  text += fmt::format("{} signatures verified: {} µs each, {} per second in {} session(s)\n", count, each_us, rate,
                      sessions);
  if (failures > 0) text += fmt::format("{} call(s) failed and were retried\n", failures);
  json.key("signatures").number(count).key("microseconds_each").number(each_us).key("per_second").number(rate);
  json.key("failures").number(failures);
  return Answer{std::move(text), json.end_object().take(), kDone, check.verdict()};
}

}  // namespace

void add_key(Commands& commands) {
  Command& noun = commands.noun("key", "manage keys stored in a PKCS#11 or SDF device");
  const auto options = std::make_shared<DeviceKeyRequest>();
  const auto add = [&](const char* verb, const char* description, const char* example, auto run,
                       auto to_answer) -> Command& {
    return commands.add(noun, verb, description, example,
                        [=](Format) { return render_with(to_answer, run(*options)); });
  };
  Command& fresh =
      add("new", "generate a key on a PKCS#11 token and write a key reference file",
          "hanse key new 'pkcs11:token=bank;object=node0?module-path=/usr/lib/p11.so&pin-source=/etc/pin' node.key",
          key_new, render_key);
  Command& linking = add("link", "write a reference file for an existing key on a PKCS#11 or SDF device",
                         "hanse key link 'sdf:index=1?module-path=/usr/lib/sdf.so&pin-source=/etc/pin' node.key",
                         key_link, render_key);
  for (Command* app : {&fresh, &linking}) {
    app->add_option("URI", options->uri, "URI of the key, including the vendor library and PIN file")->required();
    app->add_option("FILE", options->file,
                    "reference file to create; contains no secrets and works wherever a key file does")
        ->required();
  }
  fresh.add_option("--from", options->from, "import the key in this file instead of generating one");
  Command& showing =
      add("show", "show a key's node ID, address and location", "hanse key show node.key", key_show, render_key);
  Command& checking = add("check", "test a key on a PKCS#11 or SDF device and measure its signing speed",
                          "hanse key check node.key", key_check, render_device_check);
  for (Command* app : {&showing, &checking}) app->add_option("FILE", options->file, "key file")->required();
  checking.add_option("--count", options->count, "number of signatures to generate")
      ->check(Range(1, 1'000'000))
      ->capture_default_str();
}

}  // namespace hanse::cli
