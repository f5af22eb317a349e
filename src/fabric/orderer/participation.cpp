// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric's channel participation API: what osnadmin calls.
#include "base/config_file.hpp"
#include "base/text_encoding.hpp"
#include "codec/json_writer.hpp"
#include "fabric/orderer/orderer.hpp"

namespace hanse::fabric {
namespace {

constexpr std::string_view kChannels = "/participation/v1/channels";

net::HttpResponse rejection(int status, std::string_view text) {
  JsonWriter json;
  return {.status = status, .body = json.begin_object().key("error").text(printable(text)).end_object().take()};
}

net::HttpResponse not_allowed(const net::HttpRequest& request, const char* allowed) {
  net::HttpResponse response = rejection(405, "invalid request method: " + request.method);
  response.fields.push_back({"Allow", allowed});
  return response;
}

std::string url_of(const std::string& id) { return fmt::format("{}/{}", kChannels, id); }

net::HttpResponse info_of(const std::string& id, const OrderedChannel& channel, int http_status = 200) {
  const OrderingStatus status = channel.status();
  JsonWriter json;
  json.begin_object().key("name").text(id).key("url").text(url_of(id)).key("consensusRelation").text(status.relation);
  json.key("status").text(status.status).key("height").number(channel.height()).end_object();
  return {.status = http_status,
          .fields = {http_status == 200 ? net::HttpField{"Cache-Control", "no-store"}
                                        : net::HttpField{"Location", url_of(id)}},
          .body = json.take()};
}

net::HttpResponse list(const Orderer& orderer) {
  JsonWriter json;
  json.begin_object().key("systemChannel").null().key("channels");
  if (orderer.channels().empty()) json.null();
  else json.begin_array();
  for (const auto& [id, channel] : orderer.channels())
    json.begin_object().key("name").text(id).key("url").text(url_of(id)).end_object();
  if (!orderer.channels().empty()) json.end_array();
  return {.fields = {{"Cache-Control", "no-store"}}, .body = json.end_object().take()};
}

template <class T>
Result<T> only_part(const net::HttpRequest& request, const std::string& name, std::string_view what) {
  const std::string_view type = request.field("Content-Type");
  if (!type.starts_with("multipart/form-data")) return fail(Code::bad_request, "unsupported Content-Type: [{}]", type);
  const auto parts = parts_of_form(type, request.body);
  if (!parts) return fail(Code::bad_request, "cannot read form from request body: malformed or truncated");
  if (!parts->contains(name)) return fail(Code::bad_request, "form does not contains part key: {}", name);
  if (parts->size() > 1) return fail(Code::bad_request, "form contains too many parts");
  auto message = decode<T>(parts->at(name));
  if (!message) return within(fmt::format("cannot unmarshal file part {} into {}", name, what), message.error());
  return message;
}

net::HttpResponse join(Orderer& orderer, const net::HttpRequest& request) {
  const auto block = only_part<Block>(request, "config-block", "a block");
  if (!block) return rejection(400, block.error().text);
  const auto config = ChannelConfig::from(*block);
  if (!config) return rejection(400, "invalid join block: " + config.error().text);
  if (!(*config)->orderable) return rejection(400, "invalid join block: " + (*config)->orderable.error().text);
  const std::string& id = (*config)->id;
  const auto joined = orderer.join(*block);
  if (joined) return info_of(id, *orderer.find(id), 201);
  if (joined.error().code == Code::bad_config) return rejection(400, "invalid join block: " + joined.error().text);
  if (joined.error().code != Code::in_use) return rejection(500, "cannot join: " + joined.error().text);
  net::HttpResponse response = rejection(405, "cannot join: " + joined.error().text);
  response.fields.push_back({"Allow", "GET, DELETE"});
  return response;
}

void update(Orderer& orderer, const net::HttpRequest& request, std::move_only_function<void(net::HttpResponse)> reply) {
  auto envelope = only_part<Envelope>(request, "config-update-envelope", "an envelope");
  if (!envelope) return reply(rejection(400, envelope.error().text));
  const auto payload = open_payload(envelope->payload);
  if (!payload || payload->channel.type != HeaderType::config_update)
    return reply(rejection(
        400, payload ? "invalid config update envelope: bad type" : "invalid config update envelope: bad payload"));
  const std::string& id = payload->channel.channel_id;
  const auto channel = orderer.find(id);
  if (!channel) return reply(rejection(405, "cannot update: channel does not exist"));
  orderer.broadcast(
      std::move(*envelope), [id, channel, reply = std::move(reply)](const BroadcastResponse& response) mutable {
        reply(response.status == Status::success
                  ? info_of(id, *channel, 201)
                  : rejection(400,
                              fmt::format("cannot update: failed update config of channel {}: {}", id, response.info)));
      });
}

net::HttpResponse fetch(const OrderedChannel& channel, std::string_view which) {
  auto number = which == "oldest"                        ? 0
                : which == "newest" || which == "config" ? channel.height() - 1
                                                         : number_in(which, 0, ~0ull);
  if (!number)
    return rejection(400, fmt::format("invalid block ID: '{}' not equal <newest|oldest|config|(number)>", which));
  auto block = channel.block(*number);
  if (block && which == "config")
    block = channel.block(last_config_of(decode<Block>(*block).value_or(Block())).value_or(0));
  if (!block) return rejection(404, block.error().text);
  return {.content_type = "application/octet-stream", .body = std::move(*block)};
}

// `path` is "ID" or "ID/blocks/WHICH".
net::HttpResponse of_channel(Orderer& orderer, const net::HttpRequest& request, std::string_view path) {
  const std::string id(path.substr(0, path.find('/')));
  path.remove_prefix(id.size());
  if (!path.empty() && !path.starts_with("/blocks/")) return rejection(404, "path not found");
  if (request.method != "GET" && (request.method != "DELETE" || !path.empty()))
    return not_allowed(request, path.empty() ? "GET, DELETE" : "GET");
  if (!is_channel_id(id))
    return rejection(400, fmt::format("invalid channel ID: '{}' contains illegal characters", id));
  if (request.method == "DELETE") {
    const auto removed = orderer.remove(id);
    if (removed) return {.status = 204, .content_type = ""};
    return rejection(removed.error().code == Code::not_found ? 404 : 400, "cannot remove: " + removed.error().text);
  }
  const auto channel = orderer.find(id);
  if (!channel) return rejection(404, "channel does not exist");
  return path.empty() ? info_of(id, *channel) : fetch(*channel, path.substr(path.rfind('/') + 1));
}

}  // namespace

// Parses the names and contents of an RFC 7578 form.
std::optional<std::map<std::string, std::string>> parts_of_form(std::string_view content_type, std::string_view body) {
  const auto parameter = [](std::string_view text, std::string_view name) {
    const std::size_t at = text.find(name);
    text = at == text.npos ? "" : text.substr(at + name.size());
    return text.starts_with('"') ? text.substr(1, text.find('"', 1) - 1) : text.substr(0, text.find_first_of(";\r"));
  };
  const std::string border = fmt::format("\r\n--{}", parameter(content_type, "boundary="));
  const std::size_t first = body.find(border.substr(2));
  if (border.size() == 4 || border.size() > 74 || first == body.npos) return std::nullopt;
  std::map<std::string, std::string> parts;
  for (body.remove_prefix(first + border.size() - 2); !body.starts_with("--");) {
    const std::size_t end = body.find(border), content = body.substr(0, end).find("\r\n\r\n");
    if (end == body.npos || content == body.npos) return std::nullopt;
    parts[std::string(parameter(body.substr(0, content), " name="))] = body.substr(content + 4, end - content - 4);
    body.remove_prefix(end + border.size());
  }
  return parts;
}

void answer_participation(Orderer& orderer, const net::HttpRequest& request,
                          std::move_only_function<void(net::HttpResponse)> reply) {
  const std::string_view path = std::string_view(request.target).substr(0, request.target.find('?')),
                         accepts = request.field("Accept");
  if (!request.certificate) return reply(rejection(403, "a TLS client certificate is required"));
  if (const auto may = orderer.check_administrator(*request.certificate); !may)
    return reply(rejection(403, may.error().text));
  if (path == "/participation/v1/") return reply({.status = 302, .fields = {{"Location", std::string(kChannels)}}});
  if (!path.starts_with(kChannels) || (path != kChannels && path[kChannels.size()] != '/'))
    return reply(rejection(404, "path not found"));
  if (!accepts.empty() && !accepts.contains("application/json") && !accepts.contains("/*"))
    return reply(rejection(406, "response Content-Type is application/json only"));
  if (path != kChannels) return reply(of_channel(orderer, request, path.substr(kChannels.size() + 1)));
  if (request.method == "PUT") return update(orderer, request, std::move(reply));
  reply(request.method == "GET"    ? list(orderer)
        : request.method == "POST" ? join(orderer, request)
                                   : not_allowed(request, "GET, POST, PUT"));
}

}  // namespace hanse::fabric
