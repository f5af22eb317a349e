// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The tasks. Each needs a title in web/src/administration/catalogue.ts, and each parameter a label in labels.ts.
#include "server/console/tasks/task.hpp"

namespace hanse::console {
namespace {

using enum ParameterType;
using enum TaskAccess;
using enum TaskRisk;

constexpr TaskParameter required(TaskParameter parameter) {
  parameter.is_required = true;
  return parameter;
}

constexpr TaskParameter list(TaskParameter parameter) {
  parameter.is_list = true;
  return parameter;
}

constexpr TaskParameter positional(std::string_view key, ParameterType type = name, std::string_view detail = {}) {
  return required({key, type, "{}", detail});
}

constexpr TaskParameter kGroup{"group", name, "--group={}"};
constexpr TaskParameter kNodes = list({"nodes", node, "--node={}"});
constexpr TaskParameter kForce{"force", flag, "--accept=outage"};
constexpr TaskParameter kLoseHistory{"lose_history", flag, "--accept=data-loss"};
constexpr TaskParameter kIrreversible{"irreversible", flag, "--accept=irreversible"};
constexpr TaskParameter kSm{"sm", flag, "--sm"};
constexpr TaskParameter kDays{"days", number, "--days={}"};
constexpr TaskParameter kPassword{"password", ca_password, ""};
constexpr TaskParameter kWeb3{"web3", flag, "--web3"};
constexpr TaskParameter kVotingGroup{"voting_group", name, "--in={}"};
constexpr TaskParameter kNoProposal{"no_proposal", flag, "--no-proposal"};
constexpr TaskParameter kGovernors = list({"governors", text, "--governor={}"});
constexpr TaskParameter kSaveDecision{"collect_signatures", flag, "--file=decision.txt"};
constexpr TaskParameter kSaveUpdate{"collect_signatures", flag, "--out=update.pb"};
constexpr TaskParameter kRole = required({"role", name, "--role={}"});
constexpr TaskParameter kAccounts = list({"accounts", name, "--account={}"});
constexpr TaskParameter kBlockSize{"block_size", number, "--block-size={}"};
constexpr TaskParameter kNode = positional("node");
constexpr TaskParameter kClient = positional("client");
constexpr TaskParameter kChannel = positional("channel");
constexpr TaskParameter kProposal = positional("proposal", number);
constexpr TaskParameter kDecision = positional("decision", upload, "decision.txt");
constexpr TaskParameter kSigningRequest = required({"signing_request", upload, "", "request.csr"});

// An MSP's config.yaml cannot be uploaded, because it can name files on this machine.
constexpr char kStandardNodeUnits[] = R"(NodeOUs:
  Enable: true
  ClientOUIdentifier:
    OrganizationalUnitIdentifier: client
  PeerOUIdentifier:
    OrganizationalUnitIdentifier: peer
  AdminOUIdentifier:
    OrganizationalUnitIdentifier: admin
  OrdererOUIdentifier:
    OrganizationalUnitIdentifier: orderer
)";

}  // namespace

std::span<const Task> all_tasks() {
  // clang-format off: a table
  static const Task kTasks[] = {
      {"doctor", any_admin, routine, "doctor $DIR"},
      {"chain-status", any_admin, routine, "chain status $DIR", {kGroup}},
      {"backup", any_admin, dangerous, "backup $NODE $BACKUP"},
      {"encryption-status", any_admin, routine, "encryption status $NODE"},
      {"encryption-rotate", organisation, dangerous, "encryption rotate $NODE"},

      {"group-new", organisation, dangerous, "group new $DIR",
       {positional("new_group"), {"consensus", choice, "--consensus={}", "pbft raft rpbft"}, kNodes, kSm, kWeb3,
        list({"sealers", name, "--sealer={}"}), list({"observers", name, "--observer={}"}), kGovernors,
        list({"settings", text, "--set={}"}), {"web3_chain_id", number, "--web3-chain-id={}"},
        {"epoch_sealers", number, "--epoch-sealers={}"}, {"epoch_blocks", number, "--epoch-blocks={}"},
        kVotingGroup, kNoProposal,
        {"native", flag, "--native"}, {"open", flag, "--open"}, {"fund_test_accounts", flag, "--fund-test-accounts"}},
       {"$DIR/{}.genesis"}},
      {"group-join", organisation, dangerous, "group join $DIR",
       {positional("genesis", upload, "group.genesis"), kNodes, kWeb3, kVotingGroup, kNoProposal}},
      {"group-leave", organisation, dangerous, "group leave $DIR", {positional("group"), kNodes, kForce}},
      {"group-key", organisation, routine, "group key $DIR", {kNodes, kSm}},
      {"group-usage", any_admin, routine, "group usage $DIR",
       {positional("group"), {"from_block", number, "--from-block={}"}, {"to_block", number, "--to-block={}"},
        {"account", name, "--account={}"}, {"top", number, "--top={}"},
        {"sort_by", choice, "--by={}", "gas transactions sent_bytes stored_bytes"}, {"csv", flag, "--csv"}}},

      {"node-add", organisation, dangerous, "node add $DIR",
       {kGroup, {"seal", flag, "--seal"}, {"snapshot", flag, "--snapshot"}}},
      {"node-promote", organisation, dangerous, "node promote $DIR",
       {kNode, kGroup, {"weight", number, "--weight={}"}, kForce}},
      {"node-demote", organisation, dangerous, "node demote $DIR", {kNode, kGroup, kForce}},
      {"node-remove", organisation, dangerous, "node remove $DIR",
       {kNode, kGroup, {"keep_governor", flag, "--keep-governor"}, kForce, kLoseHistory}},
      {"node-suspend", organisation, dangerous, "node suspend $DIR",
       {kNode, kGroup, {"blocks", number, "--blocks={}"}, kSaveDecision, kForce}, {"decision.txt"}},
      {"chain-start", organisation, dangerous, "chain start $DIR"},

      {"chain-invite", organisation, routine, "chain invite $DIR chain.invitation",
       {list({"groups", name, "--group={}"})}, {"chain.invitation"}},
      {"org-trust", organisation, dangerous, "org trust $DIR", {positional("node_request", upload, "node.request")}},
      {"org-distrust", organisation, dangerous, "org distrust $DIR", {positional("organisation"), kForce}},

      {"certificate-show", any_admin, routine, "certificate show $DIR"},
      {"certificate-renew", organisation, dangerous, "certificate renew $DIR",
       {kDays, kPassword, {"new_key", flag, "--new-key"}}},
      {"certificate-request", organisation, routine, "certificate request $SITE node.csr", {kSm}, {"node.csr"}},
      {"certificate-issue", organisation, dangerous, "certificate issue $DIR request.csr node.crt",
       {kSigningRequest, kDays, kPassword}, {"node.crt"}},
      {"certificate-install", organisation, dangerous, "certificate install $SITE",
       {positional("certificate", upload, "node.crt"), kForce}},
      {"certificate-install-crl", organisation, dangerous, "certificate install $DIR",
       {positional("revocation_list", upload, "crl.pem"), kForce}},
      {"certificate-web3", organisation, dangerous, "certificate web3 $DIR",
       {list({"hosts", text, "--host={}"}), kDays, kPassword}},
      {"certificate-revoke", organisation, dangerous, "certificate revoke $DIR",
       {list({"holders", name, "{}"}), {"certificate", upload, "{}", "revoked.crt"}, kPassword, kForce},
       {"$DIR/ca/crl.pem"}},
      {"certificate-trust", organisation, dangerous, "certificate trust $DIR",
       {positional("ca_certificate", upload, "ca.crt")}},
      {"certificate-distrust", organisation, dangerous, "certificate distrust $DIR", {positional("ca", text), kForce}},
      {"certificate-new-authority", organisation, dangerous, "certificate new-authority $DIR",
       {kDays, kPassword, kSm}, {"$DIR/ca/ca.crt"}},

      {"client-list", any_admin, routine, "client list $DIR"},
      {"client-explain", any_admin, routine, "client explain $DIR",
       {required({"client", name, "--client={}"}), positional("method"), kGroup, {"account", name, "--sender={}"},
        {"topic", text, "--topic={}"}}},
      {"client-init", organisation, dangerous, "client init $DIR", {{"log_only", flag, "--log-only"}}},
      {"client-add", organisation, dangerous, "client add $DIR", {kClient, kRole, kAccounts, kDays}, {},
       /*prints_secret=*/true},
      {"client-add-certificate", organisation, dangerous, "client add $DIR",
       {kClient, kRole, required({"certificate", upload, "--certificate={}", "sdk.crt"}), kAccounts}},
      {"client-rotate", organisation, dangerous, "client rotate $DIR",
       {kClient, {"overlap", name, "--overlap={}"}, kDays}, {}, /*prints_secret=*/true},
      {"client-revoke", organisation, dangerous, "client revoke $DIR", {kClient, {"key_id", name, "--key={}"}}},
      {"client-reload", organisation, dangerous, "client reload $DIR"},
      {"client-issue", organisation, dangerous, "client issue $DIR request.csr issued",
       {kSigningRequest, {"client", name, "--name={}"}, kDays, kPassword},
       {"issued/ca.crt", "issued/sdk.crt", "issued/sm_ca.crt", "issued/sm_sdk.crt", "issued/sm_ensdk.crt"}},
      {"client-renew", organisation, routine, "client renew $DIR", {kClient, kDays, kPassword},
       {"$DIR/clients/{}/sdk.crt", "$DIR/clients/{}/sm_sdk.crt", "$DIR/clients/{}/sm_ensdk.crt"}},

      {"committee-show", any_admin, routine, "committee show $DIR", {kGroup}},
      {"committee-account", organisation, routine, "committee account $DIR", {kGroup}},
      {"committee-new", organisation, dangerous, "committee new $DIR", {kGroup, kGovernors, kSaveDecision},
       {"decision.txt"}},
      {"committee-sign", organisation, dangerous, "committee sign $DIR", {kDecision}, {"decision.txt"}},
      {"committee-send", organisation, dangerous, "committee send $DIR", {kDecision, kForce}},
      {"proposal-new", organisation, dangerous, "proposal new $DIR",
       {positional("change", choice, "setting governor rates threshold node remove-node deployers deployer admin "
                                     "account mint vote-computer committee-rules"),
        list(positional("arguments")), kGroup, {"expiry", name, "--expiry={}"}, {"expiry_blocks", number, "--expiry-blocks={}"},
        kForce, kLoseHistory, kIrreversible}},
      {"proposal-vote", organisation, dangerous, "proposal vote $DIR",
       {kProposal, kGroup, {"against", flag, "--against"}, kForce, kLoseHistory, kIrreversible}},
      {"proposal-withdraw", organisation, dangerous, "proposal withdraw $DIR", {kProposal, kGroup}},
      {"proposal-signers", organisation, dangerous, "proposal signers $SITE",
       {list(positional("signers")), {"needed", number, "--needed={}"}, kGroup}},

      {"site-status", any_admin, routine, "site status $SITE"},
      {"site-log", any_admin, routine, "site log $SITE --lines=1000", {{"request_id", text, "--call={}"}}},
      {"site-add-rpc", organisation, dangerous, "site add rpc $SITE"},
      {"site-add-gateway", organisation, dangerous, "site add gateway $SITE"},
      {"site-add-executor", organisation, dangerous, "site add executor $SITE"},
      {"site-remove", organisation, dangerous, "site remove $SITE", {positional("service", service)}},
      {"site-restart", organisation, dangerous, "site upgrade $SITE", {positional("service", service)}},
      {"site-renew", organisation, routine, "site renew $SITE", {kDays}},
      {"site-sync", organisation, routine, "site sync $SITE"},

      {"channel-new", organisation, dangerous, "channel new --dir=$DIR",
       {kChannel, {"consensus", choice, "--consensus={}", "pbft raft"}, kBlockSize}, {"$DIR/{}.block"}},
      {"channel-join", organisation, dangerous, "channel join --dir=$DIR",
       {positional("genesis_block", upload, "channel.block")}},
      {"channel-update", organisation, dangerous, "channel update --dir=$DIR",
       {kChannel, kBlockSize, list({"anchors", text, "--anchor={}"}), list({"remove_orgs", name, "--remove-org={}"}),
        {"add_orderer", node, "--add-consenter=$DIR/{}"}, {"remove_orderer", text, "--remove-consenter={}"},
        kSaveUpdate, kForce},
       {"update.pb"}},
      {"channel-add-org", organisation, dangerous, "channel update --dir=$DIR",
       {kChannel, required({"msp_id", name, "--add-org={}=msp"}),
        required({"ca_certificate", upload, "", "msp/cacerts/ca.pem"}),
        required({"tls_ca_certificate", upload, "", "msp/tlscacerts/ca.pem"}), kSaveUpdate},
       {"update.pb"}, /*prints_secret=*/false, {{"msp/config.yaml", kStandardNodeUnits}}},
      {"channel-revoke", organisation, dangerous, "channel update --dir=$DIR",
       {kChannel, required({"msp_id", name, "--revoke={}=crl.pem"}), required({"revocation_list", upload, "", "crl.pem"}),
        kSaveUpdate},
       {"update.pb"}},
      {"channel-sign", organisation, dangerous, "channel update --dir=$DIR",
       {kChannel, required({"update", upload, "--from={}", "received.pb"}), kSaveUpdate, kForce}, {"update.pb"}},
      {"channel-snapshot", organisation, routine, "channel snapshot --dir=$SITE",
       {kChannel, {"block", number, "--block={}"}}},
      {"channel-snapshot-list", organisation, routine, "channel snapshot --dir=$SITE --list", {kChannel}},
      {"channel-snapshot-cancel", organisation, routine, "channel snapshot --dir=$SITE",
       {kChannel, required({"block", number, "--cancel={}"})}},
      {"chaincode-deploy", organisation, dangerous, "chaincode deploy --dir=$DIR",
       {positional("package", upload, "chaincode.tar.gz"), required({"chaincode", name, "--name={}"}),
        required({"channel", name, "--channel={}"}), {"version", name, "--version={}"}, {"policy", text, "--policy={}"},
        {"collections", upload, "--collections={}", "collections.json"}, {"init_required", flag, "--init-required"}}},
  };
  // clang-format on
  return kTasks;
}

}  // namespace hanse::console
