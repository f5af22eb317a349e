// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The first byte selects a part of a snapshot, and the rest is its content. Whatever is accepted encodes again to
// something equivalent, and an import either fails or leaves a ledger that begins after the snapshot.
#include <sstream>

#include "base/fuzz_target.hpp"
#include "base/hex.hpp"
#include "fabric/config/test_network.hpp"
#include "fabric/ledger/view.hpp"
#include "fabric/snapshot/import.hpp"

namespace hanse::fabric {
namespace {

std::string with_length(std::string_view bytes) {
  std::string out;
  protobuf::append_varint(out, bytes.size());
  return out.append(bytes);
}

// The content is a pair's metadata file, 0xfe, and its data file. The public state gets a valid configuration in front.
void import_pair(const std::string& pair, std::string_view content) {
  static const std::string kConfig =
      with_length(encode_record(kChannelConfigKey, {.value = encode(ConfigEnvelope{TestNetwork().config()->tree})}));
  const std::size_t split = std::min(content.find('\xfe'), content.size());
  std::map<std::string, std::string> files{{"public_state.metadata", {"\1\1\0\1", 4}},
                                           {"public_state.data", "\1" + kConfig}};
  files[pair + kMetadataSuffix] = content.substr(0, split);
  files[pair + kDataSuffix] += content.substr(std::min(split + 1, content.size()));
  const auto open = [&](const std::string& name) -> std::unique_ptr<std::istream> {
    return files.contains(name) ? std::make_unique<std::istringstream>(files.at(name)) : nullptr;
  };
  const std::shared_ptr<kv::KvStore> store = kv::open_memory();
  const bool is_imported = import_records(open, {"channel", 9}, store, {}).has_value();
  CHECK(LedgerView::of(store).value()->first_block == (is_imported ? 10 : 0));
}

void parse_signable(const std::string& signable) {
  MetadataTexts texts = metadata_texts({.commit_hash = digest_of("")});
  const std::string hash = to_hex(as_bytes(digest_of(texts.signable)));
  texts.additional.replace(texts.additional.find(hash), hash.size(), to_hex(as_bytes(digest_of(signable))));
  const auto metadata = parse_metadata({signable, texts.additional});
  if (metadata) CHECK(snapshot_hash(parse_metadata(metadata_texts(*metadata)).value()) == snapshot_hash(*metadata));
}

}  // namespace
}  // namespace hanse::fabric

FUZZ_TARGET(fabric_snapshot, .per_byte = 4096, .fixed = 16U << 20) {
  using namespace hanse::fabric;
  if (input.empty()) return;
  const std::array pairs{kTxIdFiles, kPublicStateFiles, kPrivateHashFiles, kConfigHistoryFiles};
  const std::size_t part = input[0] % (pairs.size() + 1);
  const std::string content(hanse::as_text(input.subspan(1)));
  if (part < pairs.size()) import_pair(pairs.at(part), content);
  else parse_signable(content);
}
