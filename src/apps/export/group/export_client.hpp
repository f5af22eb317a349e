// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sends export queries to a node, and joins the chunks of each page. Calls block, and are not thread-safe.
#pragma once

#include "apps/export/group/group_source.hpp"
#include "codec/tars.hpp"
#include "net/client/endpoint.hpp"
#include "net/http/http_message.hpp"
#include "protocol/ports/export_port.hpp"

namespace hanse::exporter {

// Delays a query until the block exists or the timeout passes.
struct AwaitedBlock {
  BlockNumber number = 0;
  std::chrono::milliseconds timeout{0};
};

class ExportClient {
 public:
  // Returns the encoded ExportChunk for a request.
  using Transport = std::function<Result<std::string>(const port::ExportRequest&, const AwaitedBlock&)>;

  explicit ExportClient(Transport transport) : transport_(std::move(transport)) {}

  template <class Query>
  Result<typename Query::Page> fetch(const Query& query, const AwaitedBlock& awaited = {}) {
    const Bytes page = TRY(fetch_encoded(query, awaited));
    return tars::decode<typename Query::Page>(page);
  }

  // These return what the node reported with the last page.
  Suite suite() const { return suite_; }
  BlockNumber head() const { return head_; }
  HeadState head_state() const { return head_state_; }
  std::optional<TimeMs> quorum_age_ms() const { return quorum_age_ms_; }

 private:
  Result<Bytes> fetch_encoded(port::ExportQuery query, const AwaitedBlock& awaited);

  Transport transport_;
  Suite suite_ = Suite::standard;
  BlockNumber head_ = 0;
  HeadState head_state_ = HeadState::unknown;
  std::optional<TimeMs> quorum_age_ms_;
};

// Loads the certificates, but does not connect yet.
Result<std::unique_ptr<ExportClient>> open_export_client(const GroupSourceOptions& options);

// Returns a function that reads pages of table rows, all as of the head at its first call, when it also connects. It
// fails with not_supported unless the node can export the tables of a FISCO BCOS 2.x group.
std::function<Result<port::ExportTableRows::Page>(port::ExportTableRows)> fisco2_row_pages(GroupSourceOptions options);

// In the errors of these two functions, temporary failures get the code unreachable or timeout.
Error classify_rejection(const net::Endpoint& endpoint, const net::HttpResponse& response);  // The status is not 200.
Result<std::string> parse_export_response(std::string_view body);  // Extracts the encoded ExportChunk.

}  // namespace hanse::exporter
