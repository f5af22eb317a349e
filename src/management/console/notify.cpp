// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/console/notify.hpp"

#include <fmt/chrono.h>

#include <ranges>

#include "base/text_encoding.hpp"

namespace hanse::console {
namespace {

// A line of curl's configuration, where a backslash escapes within quotes.
std::string curl_option(std::string_view name, std::string_view value) {
  std::string line = fmt::format("{} = \"", name);
  for (const char c : value) line += c == '"' || c == '\\' ? std::string{'\\', c} : std::string{c};
  return line + "\"\n";
}

std::vector<std::string> mail_addresses(std::string_view list) {
  std::vector<std::string> all;
  for (const auto part : std::views::split(list, ','))
    if (const std::string_view one = trimmed({part.begin(), part.end()}); !one.empty()) all.emplace_back(one);
  return all;
}

bool is_mail_address(const std::string& text) {
  return std::ranges::count(text, '@') == 1 &&
         std::ranges::all_of(text, [](char c) { return c > ' ' && !std::string_view("<>\",;").contains(c); });
}

std::string words_for(const std::string& node_name, std::span<const Alert> changes) {
  std::string text;
  for (const auto& [finding, since_ms, is_raised] : changes) {
    const std::string where = finding.group.empty() ? node_name : node_name + ", " + finding.group;
    text += printable(fmt::format("[{}] {}: {}", is_raised ? finding.level() : "over", where, finding.text)) + "\n";
    if (is_raised && !finding.fix.empty()) text += "  " + printable(finding.fix) + "\n";
  }
  return text;
}

// Slack reads < and & as its markup.
std::string for_slack(std::string_view text) {
  std::string out;
  for (const char c : text) out += c == '<' ? "&lt;" : c == '>' ? "&gt;" : c == '&' ? "&amp;" : std::string{c};
  return out;
}

Json webhook_body(const Receiver& receiver, const std::string& node_name, std::span<const Alert> changes) {
  const std::string text = words_for(node_name, changes);
  if (receiver.kind == "slack") return {{"text", for_slack(text)}};
  if (receiver.kind == "feishu") return {{"msg_type", "text"}, {"content", {{"text", text}}}};
  if (receiver.kind != "webhook") return {{"msgtype", "text"}, {"text", {{"content", text}}}};
  Json alerts = Json::array();
  for (const Alert& alert : changes) alerts.push_back(alert_json(alert));
  return {{"node", node_name}, {"text", text}, {"alerts", std::move(alerts)}};
}

// Quoted-printable (RFC 2045, 6.7): any server carries it, and no line is too long.
std::string quoted_printable(std::string_view text) {
  constexpr std::size_t kLineMax = 72;
  std::string out;
  std::size_t column = 0;
  for (const unsigned char c : text) {
    if (c != '\n' && column >= kLineMax) out += "=\r\n", column = 0;
    const std::string letter = c == '\n'                          ? "\r\n"
                               : c >= ' ' && c < 0x7f && c != '=' ? std::string(1, static_cast<char>(c))
                                                                  : fmt::format("={:02X}", c);
    out += letter, column = c == '\n' ? 0 : column + letter.size();
  }
  return out;
}

std::string mail_body(const Receiver& receiver, const std::string& node_name, std::span<const Alert> changes,
                      TimeMs now_ms) {
  std::string name = node_name;
  std::ranges::replace_if(name, [](char c) { return c < ' ' || c > '~'; }, '?');
  const Alert& first = changes.front();
  return fmt::format(
      "Date: {:%a, %d %b %Y %T} +0000\r\nFrom: {}\r\nTo: {}\r\nSubject: Hanse {}: {} {}{}\r\nMIME-Version: 1.0\r\n"
      "Content-Type: text/plain; charset=utf-8\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n{}",
      fmt::gmtime(static_cast<std::time_t>(now_ms / 1000)), receiver.mail_from,
      fmt::join(mail_addresses(receiver.mail_to), ", "), name, first.finding.kind,
      first.is_raised ? first.finding.level() : "is over", changes.size() > 1 ? ", and more" : "",
      quoted_printable(words_for(node_name, changes)));
}

}  // namespace

Receiver receiver_of(const Json& row) {
  return {row.value("kind", ""), row.value("url", ""), row.value("mail_from", ""), row.value("mail_to", ""),
          row.value("login", "")};
}

Result<void> check_receiver(const Receiver& receiver) {
  const std::string scheme = receiver.kind == "mail" ? "smtp" : "http";
  if (!receiver.url.starts_with(scheme + "://") && !receiver.url.starts_with(scheme + "s://"))
    return fail(Code::bad_request, "url: it begins with {0}s:// or {0}://", scheme);
  if (receiver.kind != "mail") return {};
  const auto addresses = mail_addresses(receiver.mail_to);
  if (is_mail_address(receiver.mail_from) && !addresses.empty() && std::ranges::all_of(addresses, is_mail_address))
    return {};
  return fail(Code::bad_request,
              "mail_from is one address like node@example.org, and mail_to some, separated by commas");
}

Json alert_json(const Alert& alert) {
  const Finding& finding = alert.finding;
  return {{"key", finding.key},   {"kind", finding.kind}, {"level", finding.level()},   {"group", finding.group},
          {"text", finding.text}, {"fix", finding.fix},   {"since_ms", alert.since_ms}, {"is_over", !alert.is_raised}};
}

Program notification(const Receiver& receiver, const std::string& node_name, std::span<const Alert> changes,
                     TimeMs now_ms) {
  Program curl{.words = {"curl", "--disable", "--silent", "--show-error", "--fail", "--globoff", "--max-time", "10",
                         "--proto", "=http,https,smtp,smtps", "--config", "/dev/fd/3"},
               .secret_input = curl_option("url", receiver.url),
               .time_max = std::chrono::seconds(15)};
  std::string& options = curl.secret_input;
  if (!receiver.login.empty()) options += curl_option("user", receiver.login);
  if (receiver.kind != "mail") {
    options += curl_option("header", "Content-Type: application/json") + curl_option("data-binary", "@-");
    curl.input = json_text(webhook_body(receiver, node_name, changes));
    return curl;
  }
  options += receiver.login.empty() ? "ssl\n" : "ssl-reqd\n";  // a password does not leave without TLS
  options += curl_option("mail-from", receiver.mail_from) + curl_option("upload-file", "-");
  for (const std::string& address : mail_addresses(receiver.mail_to)) options += curl_option("mail-rcpt", address);
  curl.input = mail_body(receiver, node_name, changes, now_ms);
  return curl;
}

Result<void> notify(const Program& notification, const std::stop_token& stop) {
  constexpr std::size_t kShownMax = 300;
  const auto end = run_program(notification, stop);
  if (!end) return pass(end);
  if (!end->succeeded) return fail(Code::unreachable, "{}", printable(trimmed(end->errors).substr(0, kShownMax)));
  // WeCom and DingTalk refuse with the status 200 and an errcode, Feishu with a code.
  const Json answer = parse_json(end->output).value_or(Json());
  for (const auto& [code, text] : {std::pair{"errcode", "errmsg"}, {"code", "msg"}})
    if (answer.contains(code) && answer.contains(text) && answer[code] != 0 && answer[code] != 200)
      return fail(Code::unreachable, "it answered {}", printable(end->output.substr(0, kShownMax)));
  return {};
}

}  // namespace hanse::console
