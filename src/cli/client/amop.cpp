// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse amop: messages to and from other clients by topic, on any node.
#include <chrono>
#include <cstdio>

#include "base/text_encoding.hpp"
#include "cli/client/rpc_options.hpp"
#include "cli/command.hpp"
#include "client/requests/amop_topics.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

constexpr std::chrono::minutes kReceiveTimeout{1};

void write_data(JsonWriter& json, const Bytes& data) {
  if (is_utf8(as_text(data))) json.key("text").text(as_text(data));
  else json.key("data").hex(data);
}

Result<Answer> publish(const client::TopicRequest& options) {
  auto client = TRY(client::connect_amop(options));
  const auto topic = TRY(client::enter_topic(client, options, true, print_notice));
  const amop::Message message{topic, to_bytes(options.text)};
  JsonWriter json;
  json.begin_object().key("topic").text(topic);
  if (options.to_all) {
    TRY(client.broadcast(message));
    return Answer{"sent to all subscribers", json.end_object().take()};
  }
  const auto answer = TRY(client.request(message));
  if (answer.status != 0)
    return fail(Code::refused, "{}: {} (status {})", topic, printable(as_text(answer.data)), answer.status);
  json.key("answer").begin_object();
  write_data(json, answer.data);
  json.end_object().end_object();
  return Answer{answer.data.empty() ? "delivered" : printable(as_text(answer.data)), json.take()};
}

void print(const sdk::IncomingAmopMessage& incoming, Format format) {
  if (format == Format::text) {
    fmt::print("{}\n", printable(as_text(incoming.message.data)));
  } else {
    JsonWriter json;
    json.begin_object().key("topic").text(incoming.message.topic);
    write_data(json, incoming.message.data);
    print_output(json.key("is_request").boolean(!incoming.sequence.empty()).end_object().take());
  }
  std::fflush(stdout);
}

Result<Answer> subscribe(const client::TopicRequest& options, Format format) {
  auto client = TRY(client::connect_amop(options));
  const auto topic = TRY(client::enter_topic(client, options, false, print_notice));
  TRY(client.subscribe({topic}));
  print_notice(fmt::format("subscribed to {}; press Ctrl-C to stop", topic));
  for (std::uint64_t heard = 0; options.count == 0 || heard < options.count;) {
    const auto incoming = TRY(client.next(kReceiveTimeout));
    if (!incoming) continue;
    ++heard;
    print(*incoming, format);
    if (incoming->sequence.empty()) continue;
    TRY(client.answer(*incoming, {0, to_bytes(options.text)}));
  }
  return Answer{};
}

void add_shared(Command& app, client::TopicRequest& options) {
  app.add_option("--rpc", options.url.text, "URL of a node's FISCO BCOS endpoint")->capture_default_str();
  add_credential_options(app, options.url.credentials);
  app.add_option("--from,--key", options.key,
                 "account to use for a private topic: a stored address, a key file, or test0 to test9");
  app.add_option("--owner", options.owner, "address or account that owns the private topic (default: your account)");
  app.add_option("--allow", options.allowed,
                 "address or account allowed to use your private topic; repeatable; replaces the previous list")
      ->allow_extra_args(false);
  app.add_option("--accounts", options.accounts, "directory containing account keys")->capture_default_str();
}

}  // namespace

void add_amop(Commands& commands) {
  Command& noun = commands.noun("amop", "send messages between clients by topic (AMOP)");
  const auto sent = std::make_shared<client::TopicRequest>(), heard = std::make_shared<client::TopicRequest>();
  Command& publishing = commands.add(noun, "publish", "send a message to one subscriber and print its reply",
                                     "hanse amop publish orders \"100 t of rye\"\n"
                                     "  hanse amop publish orders \"100 t of rye\" --from test0 --allow test1",
                                     [sent](Format) { return publish(*sent); });
  publishing.add_option("TOPIC", sent->topic, "topic name")->required();
  publishing.add_option(kMessage, sent->text, "message to send")->required();
  publishing.add_flag("--all", sent->to_all, "broadcast to all subscribers, without waiting for replies");
  add_shared(publishing, *sent);
  Command& listening = commands.add(noun, "subscribe", "print a topic's messages as they arrive",
                                    "hanse amop subscribe orders\n"
                                    "  hanse amop subscribe orders --from test1 --owner test0",
                                    [heard](Format format) { return subscribe(*heard, format); });
  listening.add_option("TOPIC", heard->topic, "topic name")->required();
  listening.add_option("--answer", heard->text, "reply to send to publishers (default: an acknowledgement)");
  listening.add_option("--count", heard->count, "exit after this many messages (default: run until Ctrl-C)");
  add_shared(listening, *heard);
}

}  // namespace hanse::cli
