// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/group/export_client.hpp"

#include "access/rpc/answer.hpp"
#include "access/rpc/fisco/errors.hpp"
#include "access/sdk/jsonrpc_text.hpp"
#include "access/sdk/transport.hpp"
#include "base/encoding/base64.hpp"
#include "base/text_encoding.hpp"
#include "codec/json_writer.hpp"

namespace hanse::exporter {
namespace {

constexpr std::chrono::seconds kResponseTimeout{60};
constexpr std::size_t kResponseBytesMax = 32U << 20;
constexpr std::uint64_t kPageBytesMax = 8ULL << 30;

// Returns the body of a response with status 200.
Result<std::string> post_query(sdk::HttpTransport& transport, std::string_view request) {
  auto response = transport.post(request);
  // The node may have closed an idle connection just as the query was sent. A query is safe to repeat.
  if (!response && response.error().code == Code::unreachable) response = transport.post(request);
  if (!response) return pass(response);
  if (response->status == 200) return std::move(response->body);
  return std::unexpected(classify_rejection(transport.endpoint(), *response));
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
                "this port does not serve exports; set [source] group for a native port and omit it for a Web3 port");
  if (error.rpc_code == rpc::fisco::kGroupNotExist && !sdk::retry_after(error))
    return fail(Code::group_not_found, "{}; check [source] group", error.text);
  if (error.rpc_code == rpc::kBusy || error.rpc_code == rpc::kInternalError)
    return fail(Code::unreachable, "{}", error.text);
  if (error.rpc_code <= 0 || sdk::is_access_error(error)) return std::unexpected(error);
  const auto code = static_cast<Code>(error.rpc_code);
  // The port knows the group, so group_not_found means that it is stopped.
  const bool is_temporary = code == Code::rate_limited || code == Code::group_not_found || code == Code::io;
  return fail(is_temporary ? Code::unreachable : code, "{}", error.text);
}

// Only an age shows that the node checks its head at all.
HeadState head_state_of(const port::ExportChunk& chunk) {
  if (chunk.is_stale) return HeadState::stale;
  return chunk.quorum_age_ms ? HeadState::current : HeadState::unknown;
}

}  // namespace

Error classify_rejection(const net::Endpoint& endpoint, const net::HttpResponse& response) {
  const int status = response.status;
  if (status == 408 || status >= 500) return {Code::unreachable, fmt::format("HTTP status {}", status)};
  Error error = sdk::describe_rejection(endpoint, response);
  if (error.code == Code::rate_limited) error.code = Code::unreachable;
  if (error.code == Code::bad_encoding) error.code = Code::bad_config;
  return error;
}

Result<std::string> parse_export_response(std::string_view body) {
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
                          chunk.quorum_age_ms.value_or(0) >= 0 && chunk.page_size <= kPageBytesMax &&
                          (page.empty() || chunk.digest == request.digest);
    if (!is_valid) break;
    suite_ = chunk.suite;
    head_ = chunk.head;
    head_state_ = head_state_of(chunk);
    quorum_age_ms_ = chunk.quorum_age_ms;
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
  auto endpoint = TRY(net::Endpoint::open(options.server()));
  const auto http = std::make_shared<sdk::HttpTransport>(std::move(endpoint), kResponseTimeout, kResponseBytesMax);
  return std::make_unique<ExportClient>(
      [http, options](const port::ExportRequest& request, const AwaitedBlock& awaited) -> Result<std::string> {
        const auto body = post_query(*http, export_request_text(options.group, request, awaited));
        auto chunk = body ? parse_export_response(*body) : pass(body);
        if (!chunk && body) chunk = std::unexpected(sdk::with_credential_hint(http->endpoint(), chunk.error()));
        if (!chunk) return fail(chunk.error(), "{}: {}", describe(options), printable(chunk.error().text));
        return chunk;
      });
}

std::function<Result<port::ExportTableRows::Page>(port::ExportTableRows)> fisco2_row_pages(GroupSourceOptions options) {
  return [options = std::move(options), client = std::shared_ptr<ExportClient>(),
          block = BlockNumber()](port::ExportTableRows query) mutable -> Result<port::ExportTableRows::Page> {
    if (!client) {
      auto opened = TRY(open_export_client(options));
      const Hash head = TRY(opened->fetch(port::ExportInfo{})).head_hash;
      block = opened->head();
      if (!TRY(opened->fetch(port::ExportTableWrites{{}, block, head, block, true})).has_fisco2_tables)
        return fail(Code::not_supported, "this node cannot list the tables of FISCO BCOS 2.x; upgrade it");
      client = std::move(opened);
    }
    query.block = block;
    return client->fetch(query);
  };
}

}  // namespace hanse::exporter
