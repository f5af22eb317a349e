// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/migration.hpp"

#include <filesystem>

#include "admin/chain/new_chain.hpp"
#include "admin/process/node_pair.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "fabric/migration/core_conversion.hpp"
#include "fabric/msp/msp_folder.hpp"
#include "fabric/service/credentials.hpp"
#include "fabric/wire/envelopes.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

Result<CoreValues> read_core_values(const NodeFromFabricOptions& options, const std::string& file) {
  CoreValues core(options.core_file.empty() ? "ORDERER_" : "CORE_");
  const auto yaml = TRY(read_text_file(file));
  TRY(core.add_yaml(yaml, file));
  if (!options.environment_file.empty()) {
    const auto environment = TRY(read_text_file(options.environment_file));
    TRY(core.add_environment(environment, options.environment_file));
  }
  for (const std::string& assignment : options.assignments) TRY(core.add_assignment(assignment));
  return core;
}

// Without NodeOUs, no identity has the role, and policies name members instead.
bool lacks_peer_role(const Credentials& own) {
  const auto& node_units = own.msp.config().node_units;
  if (!node_units || !node_units->enable) return false;
  const auto identity = own.msp.identify(decode<SerializedIdentity>(own.signer.identity().serialized)->certificate);
  return identity && !identity->has(Role::peer);
}

Result<void> check_credentials(const Settings& settings, std::vector<std::string>& warnings) {
  if (settings.orderer) TRY(read_orderer_credentials(settings));
  const Credentials own = TRY(read_credentials(settings.peer ? *settings.peer : *settings.orderer));
  warnings.insert(warnings.end(), own.warnings.begin(), own.warnings.end());
  if (settings.peer && lacks_peer_role(own))
    warnings.push_back(
        fmt::format("the certificate in {}/signcerts is not a peer's, so its endorsements do not satisfy {}.peer; "
                    "enrol an identity of type peer",
                    settings.peer->msp_folder, settings.peer->msp_id));
  return {};
}

Result<Settings> settings_of_peer(const MigrationOptions& options) {
  if (!is_channel_id(options.channel_id))
    return fail(Code::bad_request, "invalid channel name: use a-z, 0-9, '.' and '-', starting with a letter");
  const auto network = TRY(LocalNetwork::open(options.peer.folder));
  if (network->is_remote()) return fail(Code::not_supported, "run this command on the peer's host");
  return TRY(choose_peer(*network, options.peer))->settings;
}

// Only this organisation's TLS CAs are trusted, because a peer hands out its own implicit collection to any reader.
Result<LedgerSourcePtr> connect_as_peer(const RoleSettings& role, BlockingDeliver::Target target,
                                        SourceContent content) {
  const auto own = TRY(read_credentials(role));
  std::vector<std::string> skipped;
  auto msp_config = TRY(read_node_msp(role.msp_id, role.msp_folder, role.tls_cert_file, role.tls_ca_file, &skipped));
  target.authorities = TRY(Msp::from(std::move(msp_config))).tls_authorities();
  target.tls = own.tls;
  return open_peer_source(target, own.signer, content);
}

Result<LedgerSourcePtr> open_source(const MigrationOptions& options, const Settings& settings, SourceContent content) {
  const std::string& address = options.source_address;
  if (address.empty() == options.source_directory.empty())
    return fail(Code::bad_request, "specify the Fabric peer with either --files or --peer");
  if (address.empty()) return open_file_source(options.source_directory, options.channel_id, content);
  const auto other = settings.reached_at.find(address);
  return connect_as_peer(*settings.peer,
                         {options.channel_id, other == settings.reached_at.end() ? address : other->second, address},
                         content);
}

std::vector<std::string> packages_of(const MigrationOptions& options) {
  return options.source_directory.empty() ? std::vector<std::string>() : installed_packages(options.source_directory);
}

Result<std::size_t> copy_packages(const MigrationOptions& options, const node::ChannelFiles& files) {
  std::size_t count = 0;
  for (const fs::path path : packages_of(options)) {
    std::error_code error;
    if (fs::exists(files.packages_folder() / path.filename(), error)) continue;
    fs::create_directories(files.install_folder(), error);
    const std::string bytes = TRY(read_whole_file(path));
    TRY(write_small_file(files.install_folder() / path.filename(), bytes, kSecretMode));
    ++count;
  }
  return count;
}

}  // namespace

Result<NodeFromFabric> create_node_from_fabric(const NodeFromFabricOptions& options) {
  const bool is_peer = !options.core_file.empty();
  if (is_peer == !options.orderer_file.empty())
    return fail(Code::bad_request, "specify the Fabric node with either --core or --orderer-yaml");
  const std::string& file = is_peer ? options.core_file : options.orderer_file;
  CoreValues core = TRY(read_core_values(options, file));
  const std::string directory = fs::absolute(file).parent_path();
  auto converted =
      is_peer ? convert_core_values(core, directory, options.reference_peer) : convert_orderer_values(core, directory);
  if (!converted) return within(file, converted.error());
  for (const std::string& assignment : options.assignments)
    if (const std::string key(trimmed(std::string_view(assignment).substr(0, assignment.find('='))));
        !core.is_used(key))
      converted->warnings.push_back(fmt::format("--set {} has no effect; check its spelling", printable(key)));
  const std::string node_folder = options.folder + "/node0";
  const auto settings = parse_settings(converted->text, node_folder);
  if (!settings) return within("the converted settings are invalid", settings.error());
  if (const auto readable = check_credentials(*settings, converted->warnings); !readable)
    return fail(readable.error().code, "{}; to override a path in the Fabric settings, pass --set KEY=PATH",
                readable.error().text);
  TRY(admin::write_chain(options.chain, options.folder));
  TRY(write_small_file(settings_file_in(node_folder), converted->text, kPublicMode));
  return NodeFromFabric{node_folder, core.used(), core.ignored(), std::move(converted->warnings)};
}

Verdict MigrationReport::verdict(const std::vector<std::string>& skipped) const {
  Verdict verdict;
  if (std::ranges::any_of(findings, &MigrationFinding::is_blocker)) verdict.fail();
  if (first_block > 0 && std::ranges::count(skipped, "history") == 0)
    verdict.omit(
        fmt::format("the source has no blocks before {}; to check only the rest, pass `--skip history`", first_block));
  return verdict;
}

Result<MigrationReport> check_migration(const MigrationOptions& options, const OnProgress& on_progress) {
  const Settings settings = TRY(settings_of_peer(options));
  const auto source = TRY(open_source(options, settings, SourceContent::blocks));
  MigrationReport report{source->first_block(), source->height()};
  std::optional<CouchDbCheck> couchdb;
  if (settings.follows_couchdb) couchdb.emplace(settings.peer->msp_id, settings.has_couchdb_reads);
  HistoryCheck check(std::move(couchdb));
  ProgressStage stage(on_progress, "checking", ProgressUnit::blocks, report.height - report.first_block);
  for (std::uint64_t number = report.first_block; number < report.height; ++number) {
    const SourceBlock next = TRY(source->read(number));
    check.add_block(next.block);
    report.tx_count += next.block.data->envelopes.size();
    stage.advance();
  }
  for (const fs::path path : packages_of(options)) {
    const std::string bytes = TRY(read_whole_file(path));
    check.add_package(path.filename(), bytes, settings.builds_chaincode || !settings.builders.builders.empty());
  }
  report.findings = check.findings();
  return report;
}

Result<ImportedChannel> import_channel(const MigrationOptions& options, const OnProgress& on_progress) {
  const Settings settings = TRY(settings_of_peer(options));
  const node::ChannelFiles files = TRY(stopped_peer_files(options.peer));
  const auto locks = TRY(admin::lock_pair(files.folder));
  const auto source = TRY(open_source(options, settings, SourceContent::blocks_and_private_data));
  const ImportTarget target{files.folder_of({node::kPeerRole, options.channel_id}), options.channel_id,
                            settings.peer->msp_id, settings.follows_couchdb};
  ImportedChannel imported{TRY(import_ledger(*source, target, on_progress))};
  imported.package_count = TRY(copy_packages(options, files));
  return imported;
}

Result<Comparison> compare_channel(const MigrationOptions& options, std::uint64_t first_block,
                                   const OnProgress& on_progress) {
  const Settings settings = TRY(settings_of_peer(options));
  const RoleSettings& role = *settings.peer;
  const TlsIdentity tls = TRY(read_tls(role));
  const std::string address = net::to_text({net::reachable_host(settings.listen_host), role.port});
  const std::string other_address = in_lower_case(options.source_address);
  if (other_address == address || other_address == in_lower_case(settings.peer_address))
    return fail(
        Code::bad_request,
        "{} is this Hanse peer's own address; pass another peer with --peer, or correct [peer] address in fabric.ini",
        printable(options.source_address));
  const std::string certified = net::to_text({verifiable_host(tls.certificate.text), role.port});
  const auto own = connect_as_peer(role, {options.channel_id, address, certified}, SourceContent::blocks);
  if (!own) return within("the Hanse peer must be running and have joined the channel", own.error());
  const auto other = TRY(open_source(options, settings, SourceContent::blocks));
  return compare_ledgers(**own, *other, first_block, on_progress);
}

}  // namespace hanse::fabric
