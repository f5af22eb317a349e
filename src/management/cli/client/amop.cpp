// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse amop: messages to and from other clients by topic, on any node.
#include <chrono>
#include <cstdio>

#include "base/text_encoding.hpp"
#include "codec/json_writer.hpp"
#include "management/admin/client/amop_topics.hpp"
#include "management/cli/command.hpp"

namespace hanse::cli {
namespace {

constexpr std::chrono::minutes kLookEvery{1};

void write_data(JsonWriter& json, const Bytes& data) {
  if (is_utf8(as_text(data))) json.key("text").text(as_text(data));
  else json.key("data").hex(data);
}

Result<Answer> publish(const TopicRequest& options) {
  auto client = TRY(connect_amop(options));
  const auto topic = TRY(enter_topic(client, options, true, print_notice));
  const amop::Message message{topic, to_bytes(options.text)};
  JsonWriter json;
  json.begin_object().key("topic").text(topic);
  if (options.to_all) {
    TRY(client.broadcast(message));
    return Answer{"sent to all who subscribed", json.end_object().take()};
  }
  const auto answer = TRY(client.request(message));
  if (answer.status != 0)
    return fail(Code::refused, "{}: {} (status {})", topic, printable(as_text(answer.data)), answer.status);
  json.key("answer").begin_object();
  write_data(json, answer.data);
  json.end_object().end_object();
  return Answer{answer.data.empty() ? "delivered" : printable(as_text(answer.data)), json.take()};
}

void print(const sdk::IncomingAmopMessage& news, Format format) {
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

Result<Answer> subscribe(const TopicRequest& options, Format format) {
  auto client = TRY(connect_amop(options));
  const auto topic = TRY(enter_topic(client, options, false, print_notice));
  TRY(client.subscribe({topic}));
  fmt::print(stderr, "listening to {}; Ctrl-C stops\n", topic);
  for (std::uint64_t heard = 0; options.count == 0 || heard < options.count;) {
    const auto news = TRY(client.next(kLookEvery));
    if (!news) continue;
    ++heard;
    print(*news, format);
    if (news->sequence.empty()) continue;
    TRY(client.answer(*news, {0, to_bytes(options.text)}));
  }
  return Answer{};
}

void add_shared(Command& app, TopicRequest& options) {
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
  Command& noun = commands.noun("amop", "messages between clients by topic, on any node of the chain");
  const auto sent = std::make_shared<TopicRequest>(), heard = std::make_shared<TopicRequest>();
  Command& publishing = commands.add(noun, "publish", "send a message to a subscriber, and show what it answers",
                                     "hanse amop publish orders \"100 t of rye\"\n"
                                     "  hanse amop publish orders \"100 t of rye\" --key test0 --allow test1",
                                     [sent](Format) { return publish(*sent); });
  publishing.add_option("TOPIC", sent->topic, "its name")->required();
  publishing.add_option(kMessage, sent->text, "the message")->required();
  publishing.add_flag("--all", sent->to_all, "to all subscribers, who do not answer");
  add_shared(publishing, *sent);
  Command& listening = commands.add(noun, "subscribe", "print the messages of a topic as they come",
                                    "hanse amop subscribe orders\n"
                                    "  hanse amop subscribe orders --key test1 --owner test0",
                                    [heard](Format format) { return subscribe(*heard, format); });
  listening.add_option("TOPIC", heard->topic, "its name")->required();
  listening.add_option("--answer", heard->text, "what whoever asks is told; without it that the message came");
  listening.add_option("--count", heard->count, "end after so many messages; without it with Ctrl-C");
  add_shared(listening, *heard);
}

}  // namespace hanse::cli
