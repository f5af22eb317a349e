// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/transaction_contents.hpp"

#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kScopeNameBytesMax = 1'000;

// Counts all entries, and keeps those of one page.
struct AccessPager {
  std::size_t first = 0, count = 0;
  AccessPage page = {};
  Scope scope = {};

  void add(KeyAccess entry) {
    const std::size_t index = page.total++;
    if (index < first || index - first >= count) return;
    if (page.scopes.empty() || page.scopes.back().scope != scope) page.scopes.push_back({scope});
    page.scopes.back().entries.push_back(std::move(entry));
  }

  void add_reads(AccessKind kind, const std::vector<KeyRead>& reads) {
    for (const KeyRead& one : reads) add({.kind = kind, .key = one.key, .version = one.version});
  }

  void add_range(const RangeQuery& range) {
    add({.kind = AccessKind::range,
         .key = range.start_key,
         .value = range.end_key,
         .is_exhausted = range.is_exhausted,
         .is_summarised = range.summary.has_value()});
    if (range.reads) add_reads(AccessKind::range_read, range.reads->reads);
  }

  void add_writes(const std::vector<KeyWrite>& writes, const std::vector<MetadataWrite>& metadata_writes) {
    for (const KeyWrite& one : writes) {
      if (one.is_purge && scope.is_private()) add({AccessKind::purge, one.key});
      else if (one.is_delete) add({AccessKind::remove, one.key});
      else add({AccessKind::write, one.key, one.value});
    }
    for (const MetadataWrite& one : metadata_writes)
      add({.kind = AccessKind::metadata, .key = one.key, .metadata = one.entries});
  }
};

}  // namespace

TransactionContents read_contents(std::string_view envelope) {
  TransactionContents contents;
  const auto payload = open_committed_payload(decode_committed<Envelope>(envelope).payload);
  if (!payload || payload->channel.type != HeaderType::endorser_transaction) return contents;
  const auto transaction = decode_committed<TransactionActions>(payload->data);
  if (transaction.actions.empty()) return contents;
  const auto action = decode_committed<ActionPayload>(transaction.actions.front().payload);
  auto call =
      decode<InvocationSpec>(decode<ProposalPayload>(action.proposal_payload).value_or(ProposalPayload()).input);
  if (call && call->spec && call->spec->input) contents.arguments = std::move(call->spec->input->args);
  if (action.action)
    contents.action =
        decode_committed<ChaincodeAction>(decode_committed<ResponsePayload>(action.action->response_payload).action);
  return contents;
}

AccessPage read_accesses(std::string_view results, std::size_t first, std::size_t count) {
  AccessPager pager{first, count};
  const auto all = decode_committed<ReadWriteSet>(results);
  for (const NamespaceSet& chaincode : all.namespaces) {
    pager.scope = {chaincode.name.substr(0, kScopeNameBytesMax)};
    const auto keys = decode_committed<KeySet>(chaincode.set);
    pager.add_reads(AccessKind::read, keys.reads);
    for (const RangeQuery& range : keys.ranges) pager.add_range(range);
    pager.add_writes(keys.writes, keys.metadata_writes);
    for (const CollectionSet& collection : chaincode.collections) {
      pager.scope.collection = collection.collection.substr(0, kScopeNameBytesMax);
      const auto hashes = decode_committed<HashedSet>(collection.set);
      pager.add_reads(AccessKind::read, hashes.reads);
      pager.add_writes(hashes.writes, hashes.metadata_writes);
    }
  }
  return std::move(pager.page);
}

}  // namespace hanse::fabric
