// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/export/group/export_client.hpp"

#include <filesystem>

#include "access/net/http/blocking_http_client.hpp"
#include "access/rpc/answer.hpp"
#include "access/sdk/jsonrpc_text.hpp"
#include "base/base64.hpp"
#include "base/text_encoding.hpp"
#include "codec/json_writer.hpp"
#include "os/files.hpp"

namespace hanse::exporter {
namespace {

constexpr std::chrono::seconds kResponseTimeout{60};
constexpr std::size_t kResponseBytesMax = 32U << 20;
constexpr std::uint64_t kPageBytesMax = 8ULL << 30;

Result<net::PemFile> read_pem_files(const std::string& directory, std::initializer_list<std::string_view> names) {
  net::PemFile joined{fmt::format("{}/{}", directory, *names.begin()), {}};
  for (const std::string_view name : names) {
    joined.text += TRY(read_text_file(fmt::format("{}/{}", directory, name)));
    joined.text += '\n';
  }
  return joined;
}

Result<std::shared_ptr<const net::TlsContext>> load_client_certificates(const GroupSourceOptions& options) {
  const std::string& directory = options.certificates;
  if (directory.empty()) return nullptr;
  const auto has_file = [&](std::string_view name) {
    std::error_code ignored;
    return std::filesystem::exists(std::filesystem::path(directory) / name, ignored);
  };
  std::string protocol = options.tls_protocol;
  if (protocol.empty()) protocol = has_file("sm_sdk.crt") ? "tlcp" : "tls";
  net::TlsFiles files{.protocols = std::vector{protocol}};
  if (protocol == "tls") {
    files.authorities = TRY(read_pem_files(directory, {"ca.crt"}));
    files.certificate = TRY(read_pem_files(directory, {"sdk.crt"}));
    files.key = TRY(read_pem_files(directory, {"sdk.key"}));
  } else {
    files.authorities = TRY(read_pem_files(directory, {"sm_ca.crt"}));
    files.certificate = TRY(read_pem_files(directory, {"sm_sdk.crt", "sm_ensdk.crt"}));
    files.key = TRY(read_pem_files(directory, {"sm_sdk.key", "sm_ensdk.key"}));
  }
  // The server must present a node's certificate, so another client of the same CA cannot pose as the node.
  return net::TlsContext::from(std::move(files), net::TlsPeers::nodes);
}

Result<std::unique_ptr<net::BlockingHttpClient>> make_http_client(const GroupSourceOptions& options) {
  constexpr std::string_view kSecureScheme = "https://";
  const bool is_secure = options.url.starts_with(kSecureScheme);
  if (is_secure == options.certificates.empty())
    return fail(Code::bad_config, "an https URL and [source] certificates must be used together");
  auto url = TRY(net::parse_url(std::string_view(options.url).substr(is_secure ? kSecureScheme.size() : 0)));
  auto tls = TRY(load_client_certificates(options));
  return std::make_unique<net::BlockingHttpClient>(std::move(url), std::move(tls),
                                                   net::HttpLimits{.body_bytes_max = kResponseBytesMax});
}

std::string export_request_text(const std::string& group, const port::ExportRequest& request,
                                const AwaitedBlock& awaited) {
  JsonWriter params;
  params.begin_array();
  if (!group.empty()) params.text(group);
  params.hex(tars::encode(request));
  if (awaited.timeout.count() > 0) params.number(awaited.number).number(std::int64_t{awaited.timeout.count()});
  return sdk::request_text(group.empty() ? "hanse_readExport" : "readExport", params.end_array().take());
}

std::unexpected<Error> classify_rpc_error(const Error& error) {
  if (error.cause == Cause::unknown_method)
    return fail(Code::not_supported,
                "this port does not serve exports; set [source] group for a native port and omit it for a Web3 port, "
                "or upgrade the node if it runs an older version");
  if (error.cause == Cause::unknown_group) return fail(Code::group_not_found, "{}; check [source] group", error.text);
  if (error.rpc_code == rpc::kBusy || error.rpc_code == rpc::kInternalError)
    return fail(Code::unreachable, "{}", error.text);
  if (error.rpc_code <= 0) return std::unexpected(error);
  const auto code = static_cast<Code>(error.rpc_code);
  if (code == Code::not_supported) return fail(code, "{}; upgrade the nodes behind this RPC service", error.text);
  // The port knows the group, so group_not_found means that it is stopped.
  const bool is_temporary = code == Code::rate_limited || code == Code::group_not_found || code == Code::io;
  return fail(is_temporary ? Code::unreachable : code, "{}", error.text);
}

}  // namespace

Result<std::string> parse_export_response(int status, std::string_view body) {
  if (status == 403)
    return fail(Code::refused,
                "HTTP status 403; use an https URL with [source] certificates, or allow this machine in the node's "
                "[rpc] plain");
  if (status == 408 || status == 429 || status >= 500) return fail(Code::unreachable, "HTTP status {}", status);
  if (status != 200) return fail(Code::bad_config, "HTTP status {}; check that this is a JSON-RPC port", status);
  const auto result = sdk::result_of(body);
  if (!result) return classify_rpc_error(result.error());
  if (!result->starts_with('"')) return fail(Code::bad_encoding, "the result is not a string");
  auto chunk = from_base64(std::string_view(*result).substr(1, result->size() - 2));
  if (!chunk) return fail(chunk.error(), "the result {}", chunk.error().text);
  return chunk;
}

Result<Bytes> ExportClient::fetch_encoded(port::ExportQuery query, const AwaitedBlock& awaited) {
  port::ExportRequest request{std::move(query)};
  Bytes page;
  while (true) {
    const std::string reply = TRY(transport_(request, awaited));
    const auto chunk = TRY(tars::decode<port::ExportChunk>(as_bytes(reply)));
    const bool is_valid = (chunk.suite == Suite::standard || chunk.suite == Suite::sm) && chunk.head >= 0 &&
                          chunk.page_size <= kPageBytesMax && (page.empty() || chunk.digest == request.digest);
    if (!is_valid) break;
    suite_ = chunk.suite;
    head_ = chunk.head;
    append(page, chunk.bytes);
    if (page.size() == chunk.page_size) return page;
    if (page.size() > chunk.page_size || chunk.bytes.empty() || !chunk.digest) break;
    request.offset = page.size();
    request.digest = chunk.digest;
  }
  return fail(Code::bad_encoding, "the node sent an inconsistent reply to an export query");
}

Result<std::unique_ptr<ExportClient>> open_export_client(const GroupSourceOptions& options) {
  // Copies of the transport share the connection.
  const std::shared_ptr<net::BlockingHttpClient> http = TRY(make_http_client(options));
  return std::make_unique<ExportClient>(
      [http, options](const port::ExportRequest& request, const AwaitedBlock& awaited) -> Result<std::string> {
        const auto response = http->post(export_request_text(options.group, request, awaited), kResponseTimeout);
        auto chunk = response ? parse_export_response(response->status, response->body) : pass(response);
        if (!chunk) return fail(chunk.error(), "{}: {}", describe(options), printable(chunk.error().text));
        return chunk;
      });
}

Result<bool> is_node_syncing(const GroupSourceOptions& options) {
  const auto http = TRY(make_http_client(options));
  const auto call = [&](std::string_view method, std::string_view params) -> Result<std::string> {
    return sdk::result_of(TRY(http->post(sdk::request_text(method, params), kResponseTimeout)).body);
  };
  if (options.group.empty()) return TRY(call("eth_syncing", "[]")) != "false";
  const std::string params = JsonWriter().begin_array().text(options.group).text("").end_array().take();
  // The status is JSON within a JSON string.
  return !TRY(call("getSyncStatus", params)).contains(R"(\"isSyncing\":false)");
}

}  // namespace hanse::exporter
