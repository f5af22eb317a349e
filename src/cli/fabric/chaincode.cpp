// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse chaincode run, deploy, invoke, query; hanse dev --fabric
#include <unistd.h>

#include "admin/channels/ca/development_cas.hpp"
#include "admin/channels/ca/pseudonym_store.hpp"
#include "admin/channels/deployment.hpp"
#include "admin/dev/dev_options.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "cli/fabric/commands.hpp"
#include "fabric/query/collation.hpp"

namespace hanse::fabric {
namespace {

struct ChaincodeOptions : Deployment {
  std::string organisation;
  std::optional<std::string> pseudonyms;  // An empty value must not fall back to the administrator's certificate.
  std::vector<std::string> args;
  bool is_init = false;
};

std::string json_text(const Json& json) { return json.dump(-1, ' ', false, Json::error_handler_t::replace); }

Result<cli::Answer> chaincode_deploy(const ChaincodeOptions& options) {
  const DefinitionArgs defined = TRY(deploy_chaincode(options));
  return cli::Answer{
      fmt::format("{} is defined on {}, at sequence {}, version {}{}", options.plan.name, options.plan.channel_id,
                  defined.sequence, printable(defined.version),
                  defined.init_required ? "; initialise each new version with `hanse chaincode invoke --init`" : ""),
      json_text({{"sequence", defined.sequence}, {"version", defined.version}})};
}

Result<cli::Answer> chaincode_run(const ChaincodeOptions& options) {
  TRY(run_chaincode(options, cli::print_output));
  return cli::Answer{fmt::format("{} stopped; restart it with `hanse chaincode run` or `deploy`", options.plan.name)};
}

// The peer uses Fabric's wording, which does not mention this command.
std::unexpected<Error> with_hint(Error error) {
  if (error.cause == Cause::init_required) error.text += "\ninitialise it with `hanse chaincode invoke --init`";
  return std::unexpected(std::move(error));
}

// Selects the organisation, and makes an unused pseudonym its signer.
Result<void> sign_with_pseudonym(ChaincodeOptions& options) {
  if (options.pseudonyms->empty()) return fail(Code::bad_request, "--pseudonyms must name a directory");
  const auto network = TRY(LocalNetwork::open(options.folder));
  const auto peers = network->peers();
  if (options.organisation.empty() && !peers.empty()) options.organisation = peers.front()->settings.peer->msp_id;
  const auto msp_folder = TRY(ca::take_pseudonym(*options.pseudonyms, wall_clock_ms() / 1000));
  options.signers = {options.organisation + "=" + msp_folder};
  return {};
}

Result<cli::Answer> chaincode_call(ChaincodeOptions options, bool submits) {
  if (options.pseudonyms) TRY(sign_with_pseudonym(options));
  const auto network = TRY(LocalNetwork::open(options.folder, options.signers));
  const auto peer = TRY(network->peer_of(options.organisation, options.plan.channel_id));
  const Call call{options.plan.channel_id, options.plan.name, options.args, options.is_init};
  const auto shown = [](const std::string& result) {
    return ::isatty(STDOUT_FILENO) != 0 ? printable(result) : result;
  };
  if (!submits) {
    const auto result = network->evaluate(*peer, call);
    if (!result) return with_hint(result.error());
    return cli::Answer{shown(*result), json_text({{"result", *result}, {"hex", to_hex(as_bytes(*result))}})};
  }
  const auto done = network->submit(*peer, call);
  if (!done) return with_hint(done.error());
  return cli::Answer{
      fmt::format("transaction {} is valid, in block {}\n{}", done->tx_id, done->block_number, shown(done->result)),
      json_text({{"id", done->tx_id},
                 {"block", done->block_number},
                 {"result", done->result},
                 {"hex", to_hex(as_bytes(done->result))}})};
}

Result<cli::Answer> finish_development(const std::string& home, const std::vector<DevelopmentCa>& authorities) {
  const auto network = TRY(LocalNetwork::open(home));
  const ConfigPtr config = TRY(deploy_sample(*network));
  std::string text = fmt::format("\nFabric channel {} with chaincode basic, ordered by {}\n", kDefaultChannel,
                                 config->describe_consensus());
  Json json{{"channel", kDefaultChannel}, {"chaincode", "basic"}, {"organizations", home + "/organizations"}};
  for (const LocalNode* peer : network->peers()) {
    text += fmt::format("  {}  {}\n", peer->settings.peer->msp_id, peer->settings.peer_address);
    json["peers"].push_back({{"mspId", peer->settings.peer->msp_id}, {"address", peer->settings.peer_address}});
  }
  for (const DevelopmentCa& one : authorities) {
    text += fmt::format("  {}  {}  (registrar {}, password {})\n", one.name, one.url, kDevelopmentAdmin,
                        kDevelopmentPassword);
    Json& entry = json["cas"].emplace_back(Json{{"mspId", one.msp_id}, {"name", one.name}, {"url", one.url}});
    if (!one.profile_file.empty()) entry.update({{"profile", one.profile_file}, {"wallet", one.wallet_folder}});
  }
  if (!authorities.empty())
    text += fmt::format("  connection profiles: {0}/organizations/peerOrganizations/*/\n  wallets: {0}/wallet\n", home);
  text += fmt::format(
      "  keys and certificates: {0}/organizations\nnext: hanse chaincode invoke basic InitLedger --dir {0}\n", home);
  return cli::Answer{text, json_text(json)};
}

// The CAs start before the nodes, whose consoles look for them.
Result<void> prepare_with_cas(const std::string& home, const NetworkPlan& plan,
                              std::vector<DevelopmentCa>& authorities) {
  TRY(prepare_development(home, plan));
  const auto network = TRY(LocalNetwork::open(home));
  authorities = start_development_cas(home, *network, cli::print_notice);
  return {};
}

// Nodes and CAs use up to five ports at each multiple of 1000 above the first port.
Result<void> choose_free_ports(NetworkPlan& plan, std::size_t node_count) {
  std::vector<unsigned> offsets;
  for (unsigned thousands = 0; thousands < 2 * node_count; ++thousands)
    for (unsigned i = 0; i < 5; ++i) offsets.push_back(1000 * thousands + i);
  plan.first_port = TRY(admin::find_free_ports(offsets));
  return {};
}

}  // namespace

void add_chaincode(cli::Commands& commands) {
  cli::Command& chaincode = commands.noun("chaincode", "deploy and call Hyperledger Fabric chaincode");
  const auto options = std::make_shared<ChaincodeOptions>();
  cli::Command& run = commands.add(
      chaincode, "run", "build, define and run Go, JavaScript or Java chaincode against `hanse dev --fabric`",
      "hanse chaincode run ./chaincode-go --name assets --dir /tmp/dev",
      [options](cli::Format) { return chaincode_run(*options); });
  cli::Command& deployment = commands.add(
      chaincode, "deploy", "install a package, approve it for each local organisation, and commit its definition",
      "hanse chaincode deploy basic.tar.gz --name basic --dir /tmp/chain",
      [options](cli::Format) { return chaincode_deploy(*options); });
  run.add_option("SOURCE", options->source, "chaincode source directory")->required();
  deployment
      .add_option("PACKAGE", options->source,
                  "file written by `peer lifecycle chaincode package`, or `sample` for the built-in sample")
      ->required();
  for (cli::Command* app : {&run, &deployment}) {
    app->add_option("--name", options->plan.name, "chaincode name")->required();
    app->add_option("--policy", options->plan.policy,
                    "endorsement policy, such as OR('Org1MSP.peer', 'Org2MSP.peer'), or the path of a channel policy "
                    "(default: unchanged, or /Channel/Application/Endorsement for new chaincode)");
    app->add_option("--collections", options->plan.collections_file,
                    "private data collection definitions, in the JSON format used by `peer lifecycle` "
                    "(default: unchanged)");
  }
  deployment
      .add_option("--version", options->plan.version,
                  "chaincode version (defaults to the sequence number when the definition changes)")
      ->check([](const std::string& text) {
        return text.empty() || text.size() > 256 || text.starts_with('-')
                   ? "must be 1 to 256 characters and must not start with -"
                   : "";
      });
  deployment.add_flag_callback(
      "--init-required", [options] { options->plan.init_required = true; },
      "require `hanse chaincode invoke --init` before each version can be used; upgrades keep this setting");
  deployment
      .add_flag_callback(
          "--no-init-required", [options] { options->plan.init_required = false; }, "stop requiring a call to Init")
      ->excludes("--init-required");
  cli::Command& invoke = commands.add(chaincode, "invoke", "submit a transaction and wait for it to commit",
                                      "hanse chaincode invoke basic TransferAsset asset1 Riga --dir /tmp/chain",
                                      [options](cli::Format) { return chaincode_call(*options, true); });
  cli::Command& query = commands.add(chaincode, "query", "evaluate a function on one peer without changing state",
                                     "hanse chaincode query basic GetAllAssets --dir /tmp/chain",
                                     [options](cli::Format) { return chaincode_call(*options, false); });
  invoke.add_flag_callback(
      "--init",
      [options, &invoke] {
        options->is_init = true;
        invoke.get_option(cli::kVerbatim)->required(false);
      },
      "call Init on chaincode deployed with --init-required; the function name is optional");
  for (cli::Command* app : {&invoke, &query}) {
    app->add_option("NAME", options->plan.name, "chaincode name")->required();
    app->add_word_list(
        cli::kVerbatim, options->args,
        "function name and arguments; if an argument looks like an option, put `--` before the arguments");
    app->get_option(cli::kVerbatim)->required();
    app->add_option("--org", options->organisation,
                    "call as the administrator of this MSP (default: the first organisation)");
  }
  for (cli::Command* app : {&run, &deployment, &invoke, &query}) {
    app->add_option("--dir", options->folder, "chain or node directory")->required();
    add_sign_option(*app, options->signers);
    app->add_option("--channel", options->plan.channel_id, "channel name")->capture_default_str();
  }
  const auto set_pseudonyms = [options](const std::string& folder) { options->pseudonyms = folder; };
  for (cli::Command* app : {&invoke, &query})
    app->add_option_function("--pseudonyms", set_pseudonyms,
                             "sign with an unused pseudonym from this directory, which `hanse ca pseudonyms` fills")
        ->excludes("--sign");
}

cli::DevExtension dev_extension() {
  struct Wanted {
    bool is_wanted = false;
    NetworkPlan plan{.is_development = true};
    std::vector<DevelopmentCa> authorities;
  };
  const auto wanted = std::make_shared<Wanted>();  // the parser and each step hold it
  return {[wanted](cli::Command& app) {
            cli::Option* flag = app.add_flag("--fabric", wanted->is_wanted,
                                             "also create a Fabric channel with sample chaincode and CAs; uses at "
                                             "least two nodes, one per organisation");
            app.add_option("--fabric-port", wanted->plan.first_port,
                           "node0's orderer port; the peer, chaincode and osnadmin use the next three ports; each "
                           "subsequent node's ports are 2000 higher")
                ->check(cli::Range(1, 65'532))
                ->capture_default_str()
                ->needs(flag)
                ->excludes("--free-ports");
          },
          [wanted] { return wanted->is_wanted; },
          [wanted](std::size_t node_count) { return choose_free_ports(wanted->plan, node_count); },
          [wanted](const std::string& home) { return prepare_with_cas(home, wanted->plan, wanted->authorities); },
          [wanted](const std::string& home) { return finish_development(home, wanted->authorities); }};
}

}  // namespace hanse::fabric
