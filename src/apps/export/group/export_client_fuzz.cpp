// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/group/sources.hpp"
#include "apps/export/group/test_group.hpp"
#include "apps/export/group/user_table_rows.hpp"
#include "base/fuzz_target.hpp"

namespace hanse::exporter {
namespace {

// The client receives `reply` twice, and then loses the connection.
std::unique_ptr<ExportClient> replaying_client(BytesView reply) {
  return std::make_unique<ExportClient>([reply, count = 0](const auto&, const auto&) mutable -> Result<std::string> {
    if (++count > 2) return fail(Code::unreachable, "closed");
    return std::string(as_text(reply));
  });
}

void decode_export_reply(BytesView reply) {
  if (const auto page = make_node_source(replaying_client(reply))->read({1, 3})) {
    BlockNumber expected = 1;
    for (const SourceBlock& block : page->blocks) {
      CHECK(block.number == expected);
      ++expected;
    }
  }
  if (const auto page = replaying_client(reply)->fetch(port::ExportTableRows{})) {
    Rows rows(make_user_table(1));
    for (const port::ExportedRow& row : page->rows) add_user_table_row(row, rows);
    CHECK(rows.size() == page->rows.size());
  }
  std::ignore = replaying_client(reply)->fetch(port::ExportContracts{});
}

// Reads the input as an HTTP body, as a chunk and as a page.
FUZZ_TARGET(export_reply, .per_byte = 1'024, .fixed = 1U << 20) {
  std::ignore = parse_export_response(as_text(input));
  decode_export_reply(input);
  decode_export_reply(tars::encode(port::ExportChunk{.page_size = input.size(), .bytes = input}));
}

FUZZ_TARGET(export_request, .per_byte = 512, .fixed = 64U << 20) {
  static const auto group = [] {
    auto created = std::make_unique<TestGroup>();
    created->deploy("[]");
    created->call(built_in(0x1002), "createKVTable(string,string,string)", {"kv", "k", "v"});
    created->call(created->table("kv"), "set(string,string)", {"a", "b"});
    created->limits.chunk_bytes = 256;
    return created;
  }();
  const auto request = tars::decode<port::ExportRequest>(input);
  if (!request) return;
  const auto reply = node::export_chunk(group->ledger->view(), *request, group->cache, group->limits);
  if (reply) CHECK(tars::decode<port::ExportChunk>(*reply).value().bytes.size() <= group->limits.chunk_bytes);
  else CHECK(reply.error().code != Code::corrupt);
}

}  // namespace
}  // namespace hanse::exporter
