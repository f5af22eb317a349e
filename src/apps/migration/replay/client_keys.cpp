// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/replay/client_keys.hpp"

#include <nlohmann/json.hpp>

#include "apps/migration/replay/json_section.hpp"
#include "base/lower_case.hpp"
#include "base/split.hpp"
#include "codec/rlp.hpp"

namespace hanse::replay {
namespace {

constexpr unsigned bit_of(Client client) { return 1u << std::to_underlying(client); }
constexpr unsigned kGeth = bit_of(Client::geth), kBesu = bit_of(Client::besu), kGoQuorum = bit_of(Client::goquorum);

struct KeyList {
  unsigned clients;
  std::string_view keys;  // In lower case, separated by spaces.
};

constexpr KeyList kSupportedKeys[] = {
    {kGeth | kBesu | kGoQuorum,
     "chainid homesteadblock eip150block eip158block byzantiumblock constantinopleblock petersburgblock istanbulblock "
     "muirglacierblock berlinblock ethash clique"},
    {kGeth | kGoQuorum, "daoforksupport eip150hash eip155block"},
    {kGeth | kBesu,
     "londonblock arrowglacierblock grayglacierblock mergenetsplitblock shanghaitime cancuntime praguetime osakatime "
     "bpo1time bpo2time bpo3time bpo4time bpo5time blobschedule terminaltotaldifficulty depositcontractaddress"},
    {kBesu | kGoQuorum, "ibft qbft transitions"},
    {kGeth, "terminaltotaldifficultypassed"},
    {kBesu,
     "ibft2 constantinoplefixblock contractsizelimit evmstacksize eccurve zerobasefee fixedbasefee discovery "
     "checkpoint terminalblockhash terminalblocknumber withdrawalrequestcontractaddress "
     "consolidationrequestcontractaddress"},
    {kGoQuorum,
     "istanbul isquorum ismps txnsizelimit maxcodesize maxcodesizechangeblock maxcodesizeconfig qip714block "
     "privacyenhancementsblock privacyprecompileblock enablegaspriceblock"},
};

constexpr KeyList kUnsupportedForks[] = {
    {kGeth | kBesu | kGoQuorum, "daoforkblock"},
    {kGeth | kBesu, "amsterdamtime"},
    {kGeth, "bogotatime verkletime ubttime enableverkleatgenesis enableubtatgenesis"},
    {kBesu,
     "cancuneoftime futureeipstime experimentaleipstime classicforkblock ecip1015block diehardblock gothamblock "
     "ecip1041block atlantisblock aghartablock phoenixblock thanosblock magnetoblock mystiqueblock spiralblock"},
    {kGoQuorum, "yolov3block ewasmblock catalystblock"},
};

// The keys of a consensus section that only some clients read, as SECTION.KEY.
constexpr KeyList kConsensusKeys[] = {
    {kGeth | kGoQuorum, "clique.period clique.epoch"},
    {kBesu, "clique.blockperiodseconds clique.epochlength clique.createemptyblocks qbft.startblock qbft.pertxgaslimit"},
    {kGoQuorum, "qbft.policy qbft.ceil2nby3block qbft.beneficiarymode qbft.validatorselectionmode qbft.validators"},
    {0, "qbft.epoch qbft.period ibft.epoch ibft2.epoch ibft2.period"},
};

// Returns the clients of the list that has the key, if there is one.
std::optional<unsigned> clients_of(std::span<const KeyList> lists, std::string_view key) {
  const std::string name = in_lower_case(key);
  for (const KeyList& list : lists)
    if (std::ranges::count(split(list.keys, ' '), name) > 0) return list.clients;
  return std::nullopt;
}

bool has_any(const std::optional<JsonSection>& section, std::initializer_list<std::string_view> keys) {
  return section && std::ranges::any_of(keys, [&](std::string_view key) { return section->has(key); });
}

bool lists_no_qbft_validator(BytesView extra_data) {
  rlp::Reader in(extra_data);
  in.enter_list();
  in.read_bytes();
  in.enter_list();
  return !in.failed() && !in.more();
}

bool is_besu_with_leftovers(const JsonSection& config, BytesView extra_data) {
  if (has_any(config, {"istanbul", "ibft", "transitions"})) return false;
  const auto qbft = config.section("qbft");
  // GoQuorum uses the contract only with a selection mode, so it would have no validator for block 1.
  if (has_any(qbft, {"validatorContractAddress"}) && !has_any(qbft, {"validatorSelectionMode", "validators"}) &&
      lists_no_qbft_validator(extra_data))
    return true;
  const nlohmann::json* quorum_flag = config.find("isQuorum");
  if (quorum_flag && *quorum_flag == true) return false;
  return has_any(config, {"contractSizeLimit", "constantinopleFixBlock", "evmStackSize"}) ||
         has_any(config.section("ethash"), {"fixedDifficulty"}) ||
         has_any(config.section("clique"), {"blockPeriodSeconds", "epochLength"});
}

}  // namespace

bool is_unsupported_fork(Client client, std::string_view key) {
  return (clients_of(kUnsupportedForks, key).value_or(0) & bit_of(client)) != 0;
}

bool reads_key(Client client, std::string_view key) {
  return (clients_of(kSupportedKeys, key).value_or(0) & bit_of(client)) != 0 || is_unsupported_fork(client, key);
}

std::vector<std::string> ignored_keys(Client client, const JsonSection& config) {
  std::vector<std::string> paths;
  for (const auto& [name, value] : config.node().get_ref<const nlohmann::json::object_t&>()) {
    if (!reads_key(client, name)) {
      paths.push_back(config.path_of(name));
    } else if (value.is_object()) {
      for (const auto& member : value.items()) {
        const std::string key = name + "." + member.key();
        if ((clients_of(kConsensusKeys, key).value_or(~0u) & bit_of(client)) == 0) paths.push_back(config.path_of(key));
      }
    }
  }
  return paths;
}

Client detect_client(const JsonSection& config) {
  const auto qbft = config.section("qbft");
  const nlohmann::json* transitions = config.find("transitions");
  // Besu ignores GoQuorum's keys, so its own decide first.
  if (has_any(qbft, {"startBlock"}) || has_any(config, {"ibft2", "zeroBaseFee", "fixedBaseFee"}) ||
      (transitions && transitions->is_object()))
    return Client::besu;
  const nlohmann::json* quorum_flag = config.find("isQuorum");
  const bool is_quorum = quorum_flag && *quorum_flag == true;
  if (qbft && !is_quorum && has_any(config, {"londonBlock", "shanghaiTime"})) return Client::besu;
  if (is_quorum || (transitions && transitions->is_array()) ||
      has_any(config, {"istanbul", "ibft", "txnSizeLimit", "maxCodeSize", "maxCodeSizeConfig", "isMPS"}) ||
      has_any(qbft, {"policy", "ceil2Nby3Block", "beneficiaryMode", "validatorSelectionMode"}))
    return Client::goquorum;
  if (qbft || transitions || has_any(config.section("clique"), {"blockPeriodSeconds", "epochLength"}) ||
      has_any(config.section("ethash"), {"fixedDifficulty"}) ||
      has_any(config, {"contractSizeLimit", "constantinopleFixBlock"}))
    return Client::besu;
  return Client::geth;
}

std::optional<Client> correct_client(const JsonSection& config, BytesView extra_data) {
  const Client guess = detect_client(config);
  const auto clique = config.section("clique");
  const bool has_geths_clique = has_any(clique, {"period"}) && !has_any(clique, {"blockPeriodSeconds"});
  if (guess == Client::goquorum && is_besu_with_leftovers(config, extra_data)) return Client::besu;
  if (guess == Client::besu && has_geths_clique &&
      !has_any(config, {"ibft2", "qbft", "transitions", "zeroBaseFee", "fixedBaseFee"}))
    return Client::geth;
  if (guess == Client::geth && !has_geths_clique &&
      has_any(config, {"discovery", "checkpoint", "evmStackSize", "ecCurve", "withdrawalRequestContractAddress"}))
    return Client::besu;
  return std::nullopt;
}

}  // namespace hanse::replay
