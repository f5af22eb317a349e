// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse amop: messages to and from other clients by topic, on any node.
#include <CLI/CLI.hpp>
#include <chrono>
#include <cstdio>

#include "access/sdk/amop_client.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "codec/json_writer.hpp"
#include "management/admin/client/account_store.hpp"
#include "management/cli/command.hpp"

namespace hanse::cli {
namespace {

constexpr std::chrono::minutes kLookEvery{1};

struct Options {
  std::string url = "http://127.0.0.1:20200";
  std::string topic, owner, key, accounts = default_account_folder();
  std::vector<std::string> allowed;
  std::string text;  // that is sent, or answered
  std::uint64_t count = 0;
  bool to_all = false;

  bool is_private() const { return !key.empty() || !owner.empty() || !allowed.empty() || amop::is_private(topic); }
};

Result<sdk::AmopClient> connect(const Options& options) {
  auto client = sdk::AmopClient::connect(options.url);
  if (client || client.error().code != Code::unreachable) return client;
  return fail(Code::unreachable, "no node answers at {}; --rpc names another one ({})", options.url,
              client.error().text);
}

Result<Address> address_named(const Options& options, const std::string& name) {
  if (const auto address = fixed_from_hex<Address::kSize>(name)) return *address;
  const auto key = find_account(options.accounts, name, Suite::standard);
  return key ? Result<Address>(address_of(key->suite, key->public_key)) : pass(key);
}

// The topic's whole name. Who names keys without an owner owns it.
Result<std::string> private_name(const Options& options, const Address& own) {
  if (amop::is_private(options.topic))
    return amop::owner_of(options.topic) ? Result<std::string>(options.topic)
                                         : fail(Code::bad_request,
                                                "\"{}\" is written private/0x<owner>/<name>, the "
                                                "owner's address in lower case",
                                                options.topic);
  const auto owner = options.owner.empty() ? Result<Address>(own) : address_named(options, options.owner);
  return owner ? Result<std::string>(amop::private_topic(*owner, options.topic)) : pass(owner);
}

// The present time, so that a later list counts whoever keeps the last number.
std::uint64_t next_version(std::uint64_t present) {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const auto now_ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
  return std::max(present + 1, static_cast<std::uint64_t>(now_ms));
}

Result<void> allow(sdk::AmopClient& client, const Options& options, const KeyPair& key, const std::string& topic,
                   const amop::Rights& rights) {
  if (amop::owner_of(topic) != rights.key)
    return fail(Code::refused, "{} is not yours: only its owner says who may use it", topic);
  amop::AccessList list{.topic = topic, .version = next_version(rights.version)};
  for (const std::string& name : options.allowed) {
    const auto address = address_named(options, name);
    if (!address) return pass(address);
    list.publishers.push_back(*address);
  }
  list.subscribers = list.publishers;
  return client.set_list(key, std::move(list));
}

// Shows the key of a private topic, and sets its list where one was given. Answers the topic's whole name.
Result<std::string> enter(sdk::AmopClient& client, const Options& options, bool publishes) {
  if (!options.is_private()) return options.topic;
  if (options.key.empty()) return fail(Code::bad_request, "the topic is private: name your account with --key");
  const auto key = find_account(options.accounts, options.key, Suite::standard);
  if (!key) return pass(key);
  auto topic = private_name(options, address_of(key->suite, key->public_key));
  if (!topic) return topic;
  const auto rights = client.show_key(*key, *topic);
  if (!rights) return pass(rights);
  if (!options.allowed.empty()) {
    const auto set = allow(client, options, *key, *topic, *rights);
    return set ? topic : pass(set);
  }
  if (publishes ? rights->publishes : rights->subscribes) return topic;
  if (rights->version != 0 || publishes)
    return fail(
        Code::refused, "{} may not use {}: {}", to_hex0x(rights->key), *topic,
        rights->version == 0 ? "its owner has named nobody yet (--allow)" : "its owner's list does not name it");
  fmt::print(stderr, "{}: its owner has named nobody yet; messages come once that is done\n", *topic);
  return topic;
}

void write_data(JsonWriter& json, const Bytes& data) {
  if (is_utf8(as_text(data))) json.key("text").text(as_text(data));
  else json.key("data").hex(data);
}

Result<Answer> publish(const Options& options) {
  auto client = connect(options);
  if (!client) return pass(client);
  const auto topic = enter(*client, options, true);
  if (!topic) return pass(topic);
  const amop::Message message{*topic, to_bytes(options.text)};
  JsonWriter json;
  json.begin_object().key("topic").text(*topic);
  if (options.to_all) {
    if (const auto sent = client->broadcast(message); !sent) return pass(sent);
    return Answer{"sent to all who subscribed", json.end_object().take()};
  }
  const auto answer = client->request(message);
  if (!answer) return pass(answer);
  if (answer->status != 0)
    return fail(Code::refused, "{}: {} (status {})", *topic, printable(as_text(answer->data)), answer->status);
  json.key("answer").begin_object();
  write_data(json, answer->data);
  json.end_object().end_object();
  return Answer{answer->data.empty() ? "delivered" : printable(as_text(answer->data)), json.take()};
}

void print(const sdk::AmopNews& news, Format format) {
  if (format == Format::text) {
    fmt::print("{}\n", printable(as_text(news.message.data)));
  } else {
    JsonWriter json;
    json.begin_object().key("topic").text(news.message.topic);
    write_data(json, news.message.data);
    fmt::print("{}\n", json.key("is_request").boolean(!news.sequence.empty()).end_object().take());
  }
  std::fflush(stdout);
}

Result<Answer> subscribe(const Options& options, Format format) {
  auto client = connect(options);
  if (!client) return pass(client);
  const auto topic = enter(*client, options, false);
  if (!topic) return pass(topic);
  if (const auto subscribed = client->subscribe({*topic}); !subscribed) return pass(subscribed);
  fmt::print(stderr, "listening to {}; Ctrl-C stops\n", *topic);
  for (std::uint64_t heard = 0; options.count == 0 || heard < options.count;) {
    const auto news = client->next(kLookEvery);
    if (!news) return pass(news);
    if (!*news) continue;
    ++heard;
    print(**news, format);
    if ((*news)->sequence.empty()) continue;
    if (const auto answered = client->answer(**news, {0, to_bytes(options.text)}); !answered) return pass(answered);
  }
  return Answer{};
}

void add_shared(CLI::App& app, Options& options) {
  app.add_option("--rpc", options.url, "a node's FISCO BCOS port")->capture_default_str();
  app.add_option(
      "--key", options.key,
      "the topic is private, and this your account: an address of `hanse account list`, a key file, or test0 to "
      "test9");
  app.add_option("--owner", options.owner, "whose private topic it is, an address or an account; without it yours");
  app.add_option(
         "--allow", options.allowed,
         "who else may use your private topic, an address or an account; may be given several times, and takes the "
         "place of the last list")
      ->allow_extra_args(false);
  app.add_option("--accounts", options.accounts, "the folder that keeps the accounts")->capture_default_str();
}

}  // namespace

void add_amop(Commands& commands) {
  CLI::App& noun = commands.noun("amop", "messages between clients by topic, on any node of the chain");
  const auto sent = std::make_shared<Options>(), heard = std::make_shared<Options>();
  CLI::App& publishing = commands.add(noun, "publish", "send a message to a subscriber, and show what it answers",
                                      "hanse amop publish orders \"100 t of rye\"\n"
                                      "  hanse amop publish orders \"100 t of rye\" --key test0 --allow test1",
                                      [sent](Format) { return publish(*sent); });
  publishing.add_option("TOPIC", sent->topic, "its name")->required();
  publishing.add_option(kMessage, sent->text, "the message")->required();
  publishing.add_flag("--all", sent->to_all, "to all subscribers, who do not answer");
  add_shared(publishing, *sent);
  CLI::App& listening = commands.add(noun, "subscribe", "print the messages of a topic as they come",
                                     "hanse amop subscribe orders\n"
                                     "  hanse amop subscribe orders --key test1 --owner test0",
                                     [heard](Format format) { return subscribe(*heard, format); });
  listening.add_option("TOPIC", heard->topic, "its name")->required();
  listening.add_option("--answer", heard->text, "what whoever asks is told; without it that the message came");
  listening.add_option("--count", heard->count, "end after so many messages; without it with Ctrl-C");
  add_shared(listening, *heard);
}

}  // namespace hanse::cli
