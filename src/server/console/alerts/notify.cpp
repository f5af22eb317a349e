// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/alerts/notify.hpp"

#include <fmt/chrono.h>

#include "base/encoding/base64.hpp"
#include "base/encoding/percent_coding.hpp"
#include "base/hex.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"
#include "crypto/tokens.hpp"
#include "keys/encryption/gcm.hpp"
#include "net/client/server_url.hpp"

namespace hanse::console {
namespace {

bool is_mail_address(const std::string& text) {
  return std::ranges::count(text, '@') == 1 &&
         std::ranges::all_of(text, [](char c) { return c > ' ' && !std::string_view("<>\",;").contains(c); });
}

std::string describe_alerts(const std::string& node_name, std::span<const Alert> changes) {
  std::string text;
  for (const auto& [finding, since_ms, is_raised] : changes) {
    const std::string where = finding.group.empty() ? node_name : node_name + ", " + finding.group;
    text += printable(fmt::format("[{}] {}: {}", is_raised ? finding.level() : "resolved", where, finding.text)) + "\n";
    if (is_raised && !finding.fix.empty()) text += "  " + printable(finding.fix) + "\n";
    if (is_raised && !finding.runbook.empty()) text += fmt::format("  runbook: {}\n", finding.runbook);
  }
  return text;
}

// The bytes of alerts in one message. WeCom accepts 2,048 bytes of text, including what message_text() adds. The other
// chat services accept several times this limit for them.
std::size_t alert_bytes_max(const Receiver& receiver) {
  if (receiver.kind == "webhook" || receiver.kind == "mail") return std::string::npos;
  return receiver.kind == "wecom" ? 2'000 : 4'000;
}

// Cuts between two characters of UTF-8.
std::string shortened_to(std::string text, std::size_t size) {
  if (text.size() <= size) return text;
  while (size > 0 && (text[size] & 0xc0) == 0x80) --size;
  return text.substr(0, size) + "…\n";
}

// Robots can be set to accept only messages with a keyword, so their messages all start with the same word.
std::string message_text(const Receiver& receiver, const std::string& node_name, std::span<const Alert> changes) {
  const std::size_t count = alerts_per_message(receiver, node_name, changes);
  std::string text = receiver.kind == "webhook" || receiver.kind == "slack" ? "" : "Hanse ";
  text += shortened_to(describe_alerts(node_name, changes.first(count)), alert_bytes_max(receiver));
  if (count < changes.size()) text += fmt::format("and {} more in the next message\n", changes.size() - count);
  return text;
}

std::string hmac_sha256_base64(std::string_view key, std::string_view message) {
  return to_base64(as_text(hmac_sha256(key, message)));
}

// DingTalk takes the signature in the query, with the time in milliseconds.
std::string signed_url(const Receiver& receiver, TimeMs now_ms) {
  if (receiver.kind != "dingtalk" || receiver.secret.empty()) return receiver.url;
  const std::string signature = hmac_sha256_base64(receiver.secret, fmt::format("{}\n{}", now_ms, receiver.secret));
  return fmt::format("{}{}timestamp={}&sign={}", receiver.url, receiver.url.contains('?') ? '&' : '?', now_ms,
                     percent_encode(signature));
}

// Feishu takes the signature in the body. The time in seconds and the secret are the key, and the message is empty.
Json feishu_body(const std::string& text, const std::string& secret, TimeMs now_ms) {
  Json body{{"msg_type", "text"}, {"content", {{"text", text}}}};
  if (secret.empty()) return body;
  body["timestamp"] = std::to_string(now_ms / 1000);
  body["sign"] = hmac_sha256_base64(fmt::format("{}\n{}", now_ms / 1000, secret), "");
  return body;
}

// Only a relay on this machine may be used without verified TLS, and only without a password.
bool mail_requires_tls(const Receiver& receiver) {
  constexpr std::string_view kPlainScheme = "smtp://";
  if (!receiver.url.starts_with(kPlainScheme) || receiver.url.contains('@')) return true;
  const auto relay = net::parse_url(receiver.url.substr(kPlainScheme.size()));
  return !relay || !net::is_loopback_host(relay->host) || !receiver.login.empty() || !receiver.ca_file.empty();
}

// Slack reads < and & as its markup.
std::string for_slack(std::string_view text) {
  std::string out;
  for (const char c : text) out += c == '<' ? "&lt;" : c == '>' ? "&gt;" : c == '&' ? "&amp;" : std::string{c};
  return out;
}

Json webhook_body(const Receiver& receiver, const std::string& node_name, std::span<const Alert> changes,
                  TimeMs now_ms) {
  const std::string text = message_text(receiver, node_name, changes);
  if (receiver.kind == "slack") return {{"text", for_slack(text)}};
  if (receiver.kind == "feishu") return feishu_body(text, receiver.secret, now_ms);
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
    if (c != '\n' && column >= kLineMax) {
      out += "=\r\n";
      column = 0;
    }
    const std::string letter = c == '\n'                          ? "\r\n"
                               : c >= ' ' && c < 0x7f && c != '=' ? std::string(1, static_cast<char>(c))
                                                                  : fmt::format("={:02X}", c);
    out += letter;
    column = c == '\n' ? 0 : column + letter.size();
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
      "Message-ID: <{:.32}@{}>\r\n"
      "Content-Type: text/plain; charset=utf-8\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n{}",
      fmt::gmtime(static_cast<std::time_t>(now_ms / 1000)), receiver.mail_from,
      fmt::join(split_list(receiver.mail_to), ", "), name, first.finding.kind,
      first.is_raised ? first.finding.level() : "resolved", changes.size() > 1 ? ", and other alerts" : "",
      to_hex(encryption::random_secret()), receiver.mail_from.substr(receiver.mail_from.find('@') + 1),
      quoted_printable(describe_alerts(node_name, changes)));
}

}  // namespace

Receiver receiver_of(const Json& row) {
  return {row.value("kind", ""),  row.value("url", ""),    row.value("mail_from", ""), row.value("mail_to", ""),
          row.value("login", ""), row.value("secret", ""), row.value("ca_file", "")};
}

Result<void> check_receiver(const Receiver& receiver) {
  const std::string scheme = receiver.kind == "mail" ? "smtp" : "http";
  if (!receiver.url.starts_with(scheme + "://") && !receiver.url.starts_with(scheme + "s://"))
    return fail(Code::bad_request, "url: must start with {0}s:// or {0}://", scheme);
  if (!receiver.secret.empty() && receiver.kind != "dingtalk" && receiver.kind != "feishu")
    return fail(Code::bad_request, "secret: only dingtalk and feishu receivers support signing");
  if (!receiver.ca_file.empty() && !receiver.ca_file.starts_with('/'))
    return fail(Code::bad_request, "ca_file: must be the absolute path of a PEM file on the node's machine");
  if (receiver.kind != "mail") return {};
  const auto addresses = split_list(receiver.mail_to);
  if (is_mail_address(receiver.mail_from) && !addresses.empty() && std::ranges::all_of(addresses, is_mail_address))
    return {};
  return fail(Code::bad_request,
              "mail_from must be one email address, and mail_to a comma-separated list of addresses");
}

Json alert_json(const Alert& alert) {
  const Finding& finding = alert.finding;
  return {{"key", finding.key},         {"kind", finding.kind},        {"level", finding.level()},
          {"group", finding.group},     {"text", finding.text},        {"fix", finding.fix},
          {"since_ms", alert.since_ms}, {"is_over", !alert.is_raised}, {"runbook", finding.runbook}};
}

std::size_t alerts_per_message(const Receiver& receiver, const std::string& node_name, std::span<const Alert> changes) {
  std::size_t bytes = 0;
  for (std::size_t i = 0; i < changes.size(); ++i) {
    bytes += describe_alerts(node_name, changes.subspan(i, 1)).size();
    if (i > 0 && bytes > alert_bytes_max(receiver)) return i;
  }
  return changes.size();
}

TransferRequest notification(const Receiver& receiver, const std::string& node_name, std::span<const Alert> changes,
                             TimeMs now_ms) {
  TransferRequest request{.url = signed_url(receiver, now_ms),
                          .login = receiver.login,
                          .ca_file = receiver.ca_file,
                          .uses_curl_environment = true,
                          .fails_on_http_error = true};
  if (receiver.kind == "mail") {
    request.mail = MailEnvelope{receiver.mail_from, split_list(receiver.mail_to), mail_requires_tls(receiver)};
    request.body = mail_body(receiver, node_name, changes, now_ms);
  } else {
    request.headers = {"Content-Type: application/json"};
    request.body = json_text(webhook_body(receiver, node_name, changes, now_ms));
  }
  return request;
}

Result<void> notify(const TransferRequest& notification, const std::stop_token& stop) {
  constexpr std::size_t kShownMax = 300;
  const auto response = transfer(notification, stop);
  if (!response) return fail(Code::unreachable, "{}", printable(trimmed(response.error().diagnostic)));
  if (response->status / 100 != 2)
    return fail(Code::unreachable,
                "the server responded with status {}; redirects are not followed, so use the final URL",
                response->status);
  // WeCom and DingTalk refuse with the status 200 and an errcode, Feishu with a code.
  const Json answer = parse_json(response->body).value_or(Json());
  for (const auto& [code, text] : {std::pair{"errcode", "errmsg"}, {"code", "msg"}})
    if (answer.contains(code) && answer.contains(text) && answer[code] != 0 && answer[code] != 200)
      return fail(Code::unreachable, "the receiver rejected the message: {}",
                  printable(response->body.substr(0, kShownMax)));
  return {};
}

}  // namespace hanse::console
