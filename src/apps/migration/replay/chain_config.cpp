// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/replay/chain_config.hpp"

#include <nlohmann/json.hpp>

#include "apps/migration/replay/client_keys.hpp"
#include "apps/migration/replay/json_section.hpp"
#include "base/lower_case.hpp"

namespace hanse::replay {
namespace {

constexpr std::uint64_t kEther = 1'000'000'000'000'000'000, kNever = ~std::uint64_t{0};
constexpr std::uint64_t kTimestampMin = 1'000'000'000;  // No chain has this many blocks.

struct ForkKey {
  std::string_view key;
  Fork fork;
  std::uint64_t blob_fee_fraction = 0;  // Unless blobSchedule has another.
};
constexpr ForkKey kForkKeys[] = {
    {"homesteadBlock", Fork::homestead},
    {"eip150Block", Fork::tangerine_whistle},
    {"eip158Block", Fork::spurious_dragon},
    {"byzantiumBlock", Fork::byzantium},
    {"constantinopleBlock", Fork::constantinople},
    {"petersburgBlock", Fork::petersburg},
    {"constantinopleFixBlock", Fork::petersburg},
    {"istanbulBlock", Fork::istanbul},
    {"muirGlacierBlock", Fork::istanbul},
    {"berlinBlock", Fork::berlin},
    {"londonBlock", Fork::london},
    {"arrowGlacierBlock", Fork::london},
    {"grayGlacierBlock", Fork::london},
    {"mergeNetsplitBlock", Fork::paris},
    {"shanghaiTime", Fork::shanghai},
    {"cancunTime", Fork::cancun, 3'338'477},
    {"pragueTime", Fork::prague, 5'007'716},
    {"osakaTime", Fork::osaka},
    {"bpo1Time", Fork::osaka, 8'346'193},
    {"bpo2Time", Fork::osaka, 11'684'671},
    {"bpo3Time", Fork::osaka, 20'609'697},
    {"bpo4Time", Fork::osaka, 13'739'630},
    {"bpo5Time", Fork::osaka},
};

// Turns each key into a RuleChange. GoQuorum's and Besu's sources decide what the keys mean, also where they differ.
class ConfigReader {
 public:
  ConfigReader(const JsonSection& json, std::optional<Client> client) : json_(json), is_guess_(!client) {
    config_.client = client ? *client : detect_client(json_);
  }

  ChainConfig read() && {
    config_.ignored_keys = ignored_keys(config_.client, json_);
    config_.is_quorum = config_.client == Client::goquorum && json_.flag("isQuorum").value_or(true);
    config_.chain_id = json_.number("chainId").value_or(default_chain_id());
    if (config_.chain_id == 0)
      json_.reject("chainId",
                   "is missing or zero, but a group needs a chain ID. Add the one that the group should have");
    if (reads("terminalTotalDifficulty"))
      config_.terminal_total_difficulty = json_.big_number("terminalTotalDifficulty");
    for (const auto& [key, standard] :
         {std::pair{"withdrawalRequestContractAddress", "00000961Ef480Eb55e80D19ad83579A64c007002"},
          std::pair{"consolidationRequestContractAddress", "0000BBdDc7CE488642fb579F8B00f3a590007251"}})
      config_.request_contracts.push_back(
          (reads(key) ? json_.address(key) : std::nullopt).value_or(json_.parse_address(key, standard)));
    read_forks();
    read_unsupported();
    read_code_size();
    const bool is_besu_bft = config_.client == Client::besu && (json_.has("ibft2") || json_.has("qbft"));
    if (const auto clique = json_.section("clique"); clique && !is_besu_bft) read_clique(*clique);
    else if (config_.client == Client::goquorum) read_goquorum();
    else if (config_.client == Client::besu) read_besu();
    if (config_.client == Client::goquorum) {
      for (const JsonSection& transition : json_.sections("transitions")) read_goquorum_transition(transition);
      if (config_.rules_at(0, 0).consensus == Consensus::ethash)
        json_.reject("isQuorum",
                     "GoQuorum's Raft is not supported: its blocks have no seals that the genesis file can "
                     "verify. The file has none of the sections qbft, ibft, istanbul and clique",
                     Code::not_supported);
    }
    return std::move(config_);
  }

 private:
  struct When {
    std::uint64_t from = 0;
    bool is_time = false;
    std::optional<Reading> only_in = {};
  };

  bool reads(std::string_view key) const { return reads_key(config_.client, key); }

  // Only Besu has defaults, and not for proof of work.
  std::uint64_t default_chain_id() const {
    if (config_.client != Client::besu) return 0;
    if (json_.has("ibft2") || json_.has("qbft")) return 1;
    return json_.has("clique") ? 4 : 0;
  }

  // A block number or a timestamp. geth accepts any size.
  std::optional<std::uint64_t> start_of(std::string_view key) const {
    const auto value = reads(key) ? json_.big_number(key) : std::nullopt;
    return value ? std::optional(value->fits_u64() ? value->limbs[0] : kNever) : std::nullopt;
  }

  // Schedules `value` for a member of the rules, if there is a value.
  template <class T>
  void set(When when, T Rules::* member, const std::type_identity_t<std::optional<T>>& value) {
    if (!value) return;
    config_.changes.push_back({when.from, when.is_time, when.only_in, [=](Rules& rules) { rules.*member = *value; }});
  }
  void set_beneficiary(When when, const std::optional<Address>& beneficiary) {
    set(when, &Rules::beneficiary, std::make_optional(beneficiary));
  }
  // For the keys whose zero means "unchanged".
  static std::optional<std::uint64_t> positive(const JsonSection& section, std::string_view key) {
    const auto value = section.number(key);
    return value == 0u ? std::nullopt : value;
  }
  static std::uint64_t block_of(const JsonSection& transition) {
    if (!transition.has("block")) transition.reject("block", "is missing");
    return transition.number("block").value_or(kNever);
  }
  void set_validators(std::uint64_t first_block, const JsonSection& section) {
    const auto validators = section.addresses("validators");
    if (!validators.empty()) config_.validator_sets[std::max<std::uint64_t>(first_block, 1)] = validators;
  }

  // In geth, a fork that is scheduled by time also waits for London's block.
  void set_fork_after_london(std::uint64_t timestamp, Fork fork) {
    const auto apply = [fork](Rules& rules) {
      if (rules.fork >= Fork::london) rules.fork = fork;
    };
    config_.changes.push_back({timestamp, true, std::nullopt, apply});
  }

  void read_forks() {
    const bool is_besu = config_.client == Client::besu;
    const bool has_free_blobs = is_besu && (json_.flag("zeroBaseFee") == true || json_.flag("fixedBaseFee") == true);
    const auto schedule = reads("blobSchedule") ? json_.section("blobSchedule") : std::nullopt;
    for (auto [key, fork, fraction] : kForkKeys) {
      const auto from = start_of(key);
      if (!from || (fork == Fork::paris && !is_besu)) continue;
      if (fork == Fork::constantinople && !is_besu && !json_.has("petersburgBlock")) fork = Fork::petersburg;
      const When when{*from, key.ends_with("Time")};
      if (when.is_time && !is_besu && json_.has("londonBlock")) set_fork_after_london(when.from, fork);
      else set(when, &Rules::fork, fork);
      forks_[when.from] = when.is_time;
      if (const auto blobs = schedule ? schedule->section(key.substr(0, key.size() - 4)) : std::nullopt)
        fraction = blobs->number("baseFeeUpdateFraction").value_or(fraction);
      if (fraction != 0 && !has_free_blobs) set(when, &Rules::blob_fee_fraction, fraction);
    }
  }

  void read_unsupported() {
    if (reads("evmStackSize") && json_.number("evmStackSize").value_or(1024) != 1024)
      json_.reject("evmStackSize", "only the standard size of 1024 is supported", Code::not_supported);
    if (reads("ecCurve") && in_lower_case(json_.text("ecCurve").value_or("secp256k1")) != "secp256k1")
      json_.reject("ecCurve", "only secp256k1 is supported", Code::not_supported);
    for (const auto& [name, value] : json_.node().get_ref<const nlohmann::json::object_t&>()) {
      const std::string key = in_lower_case(name);
      if (!is_unsupported_fork(config_.client, key)) continue;
      if (value == true) json_.reject(name, "is not supported", Code::not_supported);
      const auto from = key.ends_with("atgenesis") ? std::nullopt : start_of(name);
      // The DAO fork changes balances in its own block, and block 0 is not executed.
      const bool applies_dao_fork = config_.client == Client::besu || json_.flag("daoForkSupport") == true;
      if (!from || (key == "daoforkblock" && (from == 0u || !applies_dao_fork))) continue;
      set({*from, key.ends_with("time")}, &Rules::unsupported_key, json_.path_of(name));
    }
  }

  // If the client is only a guess, the headers may still show that another client's limit applied.
  std::optional<Reading> reading_of(std::string_view key) const {
    return reads(key) ? std::nullopt : std::optional(Reading::literal);
  }

  void set_code_size_kib(std::uint64_t block, std::optional<std::uint64_t> size) {
    const When when{block, false, reading_of("maxCodeSize")};
    if (size) set(when, &Rules::code_size_max, std::clamp<std::size_t>(*size, 24, 1u << 20) * 1024);
  }

  void read_code_size() {
    if (reads("contractSizeLimit") || is_guess_)
      set({.only_in = reading_of("contractSizeLimit")}, &Rules::code_size_max, positive(json_, "contractSizeLimit"));
    if (!reads("maxCodeSize") && !is_guess_) return;
    const auto steps = json_.sections("maxCodeSizeConfig");
    for (const JsonSection& step : steps) set_code_size_kib(block_of(step), step.number("size"));
    if (steps.empty())
      set_code_size_kib(json_.number("maxCodeSizeChangeBlock").value_or(0), positive(json_, "maxCodeSize"));
  }

  void read_periods(const JsonSection& section, When when) {
    set(when, &Rules::epoch_length, positive(section, "epochLength"));
    set(when, &Rules::block_period_s, positive(section, "blockPeriodSeconds"));
  }

  // The client's own keys come last, and so decide. The others count only if the client is a guess.
  void read_clique(const JsonSection& section) {
    const bool is_besu = config_.client == Client::besu;
    set({}, &Rules::consensus, Consensus::clique);
    if (!is_besu && is_guess_) read_periods(section, {});
    if (!is_besu || is_guess_) {
      set({}, &Rules::epoch_length, positive(section, "epoch"));
      set({}, &Rules::block_period_s, positive(section, "period"));
    }
    if (is_besu) read_periods(section, {});
  }

  void start_consensus(Consensus consensus, const JsonSection& section, When when) {
    set(when, &Rules::consensus, consensus);
    set(when, &Rules::epoch_length, Rules().epoch_length);
    read_periods(section, when);
    // Without the key, only the deprecated section "istanbul" keeps the older quorum.
    const bool is_deprecated = &section.node() == json_.find("istanbul");
    if (is_deprecated) set(when, &Rules::epoch_length, positive(section, "epoch"));
    if (config_.client == Client::besu && consensus != Consensus::istanbul) {
      set(when, &Rules::has_2f_plus_1_quorum, false);
      return;
    }
    const std::uint64_t change = section.number("ceil2Nby3Block").value_or(is_deprecated ? kNever : 0);
    set(when, &Rules::has_2f_plus_1_quorum, change > when.from);
    if (change > when.from) set({change}, &Rules::has_2f_plus_1_quorum, false);
  }

  void read_besu() {
    if (const auto legacy = json_.section("ibft")) start_consensus(Consensus::istanbul, *legacy, {});
    const auto transitions = json_.section("transitions");
    for (const auto& [key, consensus] : {std::pair{"ibft2", Consensus::ibft2}, std::pair{"qbft", Consensus::qbft}}) {
      const auto section = json_.section(key);
      if (!section) continue;
      const When start{section->number("startBlock").value_or(0)};
      start_consensus(consensus, *section, start);
      set(start, &Rules::epoch_start, std::max<std::uint64_t>(start.from, 1) - 1);
      set(start, &Rules::block_reward, section->big_number("blockReward").value_or(U256()));
      set_beneficiary(start, section->address("miningBeneficiary"));
      if (consensus == Consensus::qbft) {
        set(start, &Rules::uses_validator_contract, section->address("validatorContractAddress").has_value());
        set(start, &Rules::validator_contract, section->address("validatorContractAddress"));
      }
      auto listed = transitions ? transitions->sections(key) : std::vector<JsonSection>();
      std::ranges::sort(listed, {}, block_of);
      for (const JsonSection& transition : listed) read_besu_transition(transition);
    }
  }

  void read_besu_transition(const JsonSection& transition) {
    // The key "block" is a timestamp if the latest fork up to that value is scheduled by time.
    const When when{block_of(transition), std::prev(forks_.upper_bound(block_of(transition)))->second};
    const When as_written{when.from, when.is_time && when.from >= kTimestampMin};
    set(when, &Rules::block_period_s, positive(transition, "blockPeriodSeconds"));
    std::vector<When> starts{as_written, {when.from, when.is_time, Reading::usual}};
    // A fork that is scheduled by time also includes every transition with a smaller value, whatever the height.
    const auto dated = std::find_if(forks_.lower_bound(when.from), forks_.end(), [](auto fork) { return fork.second; });
    if (dated != forks_.end()) starts.push_back({dated->first, true, Reading::usual});
    for (const When& start : starts) {
      set(start, &Rules::block_reward, transition.big_number("blockReward"));
      if (transition.has("miningBeneficiary")) set_beneficiary(start, transition.address("miningBeneficiary"));
    }
    // Older releases changed the mode by block number even then.
    if (transition.has("validatorSelectionMode")) read_validator_mode(transition, as_written);
    set_validators(when.from, transition);
  }

  void read_validator_mode(const JsonSection& section, When when) {
    const std::string mode = in_lower_case(section.text("validatorSelectionMode").value_or(""));
    if (mode == "contract" || mode == "blockheader") set(when, &Rules::uses_validator_contract, mode == "contract");
    else if (!mode.empty()) section.reject("validatorSelectionMode", "must be contract or blockheader");
    const auto contract = section.address("validatorContractAddress");
    if (contract != Address()) set(when, &Rules::validator_contract, contract);
  }

  void read_goquorum() {
    const auto istanbul = json_.section("istanbul"), ibft = json_.section("ibft"), qbft = json_.section("qbft");
    if (const auto& first = istanbul ? istanbul : ibft ? ibft : qbft) {
      start_consensus(istanbul || ibft ? Consensus::istanbul : Consensus::qbft, *first, {});
      if (const auto from = first->number("testQBFTBlock"); from && istanbul)
        set({*from}, &Rules::consensus, Consensus::qbft);
      read_validator_mode(*first, {});
      set_validators(1, *first);
    }
    if (!qbft) return;
    set({}, &Rules::block_reward, qbft->big_number("blockReward"));
    const auto beneficiary = qbft->address("miningBeneficiary");
    const auto mode = in_lower_case(qbft->text("beneficiaryMode").value_or(beneficiary ? "fixed" : "validator"));
    if (mode == "fixed") set_beneficiary({}, beneficiary.value_or(Address()));
    else if (mode != "validator") qbft->reject("beneficiaryMode", "must be fixed or validator", Code::not_supported);
  }

  void read_goquorum_transition(const JsonSection& transition) {
    const When when{block_of(transition)};
    set_code_size_kib(when.from, positive(transition, "contractSizeLimit"));
    if (json_.has("clique")) return;
    const std::string algorithm = in_lower_case(transition.text("algorithm").value_or(""));
    if (algorithm == "qbft") set(when, &Rules::consensus, Consensus::qbft);
    else if (algorithm == "ibft") set(when, &Rules::consensus, Consensus::istanbul);
    else if (!algorithm.empty()) transition.reject("algorithm", "must be ibft or qbft");
    read_periods(transition, when);
    set(when, &Rules::has_2f_plus_1_quorum, transition.flag("2FPlus1Enabled"));
    set(when, &Rules::block_reward, transition.big_number("blockReward"));
    const auto mode = transition.text("beneficiaryMode");
    const auto beneficiary = transition.address("miningBeneficiary");
    if (mode == "validator" || mode == "validators") set_beneficiary(when, std::nullopt);
    else if (beneficiary && mode.value_or("fixed") == "fixed") set_beneficiary(when, beneficiary);
    // GoQuorum selects a block's validators by the rules of its parent.
    read_validator_mode(transition, {when.from + 1});
    set_validators(when.from + 1, transition);
  }

  const JsonSection& json_;
  const bool is_guess_;
  ChainConfig config_;
  std::map<std::uint64_t, bool> forks_{{0, false}};  // Whether the last fork at each value is scheduled by time.
};

}  // namespace

std::string_view name_of(Client client) { return std::array{"geth", "Besu", "GoQuorum"}[std::to_underlying(client)]; }

std::optional<Client> client_named(std::string_view name) {
  for (const Client client : {Client::geth, Client::besu, Client::goquorum})
    if (in_lower_case(name_of(client)) == in_lower_case(name)) return client;
  return std::nullopt;
}

std::string_view name_of(Consensus consensus) {
  return std::array{
      "ethash", "Clique", "IBFT 1.0", "IBFT 2.0", "QBFT", "proof of stake"}[std::to_underlying(consensus)];
}

std::string_view name_of(Fork fork) {
  constexpr std::array kNames{"Frontier",        "Homestead", "Tangerine Whistle",
                              "Spurious Dragon", "Byzantium", "Constantinople",
                              "Petersburg",      "Istanbul",  "Berlin",
                              "London",          "Paris",     "Shanghai",
                              "Cancun",          "Prague",    "Osaka"};
  return kNames[std::to_underlying(fork)];
}

Rules ChainConfig::rules_at(std::uint64_t number, std::uint64_t timestamp, bool is_after_merge, Reading reading) const {
  Rules rules;
  for (const RuleChange& change : changes)
    if (change.from <= (change.is_time ? timestamp : number) && change.only_in.value_or(reading) == reading)
      change.apply(rules);
  // Besu needs no terminal total difficulty: its later forks imply the merge.
  if (is_after_merge || (rules.consensus == Consensus::ethash && rules.fork >= Fork::shanghai)) {
    rules.consensus = Consensus::proof_of_stake;
    rules.fork = std::max(rules.fork, Fork::paris);
    rules.beneficiary.reset();
    rules.uses_validator_contract = false;
  }
  // geth 1.13.15 applies the forks after London only once the chain has merged.
  if (client == Client::geth && rules.consensus == Consensus::clique && reading == Reading::usual)
    rules.fork = std::min(rules.fork, Fork::london);
  if (rules.consensus == Consensus::ethash)
    rules.block_reward = (rules.fork >= Fork::constantinople ? 2 : rules.fork == Fork::byzantium ? 3 : 5) * kEther;
  else if (rules.consensus != Consensus::qbft && rules.consensus != Consensus::ibft2) rules.block_reward = {};
  if (client == Client::goquorum && rules.validator_contract.is_zero()) rules.uses_validator_contract = false;
  return rules;
}

bool has_same_seal_rules(const ChainConfig& a, const ChainConfig& b, std::uint64_t number, std::uint64_t timestamp) {
  const auto seal_rules = [&](const ChainConfig& config, std::uint64_t at, std::uint64_t time) {
    const Rules rules = config.rules_at(at, time);
    return std::tuple(rules.consensus, rules.epoch_length, rules.epoch_start, rules.has_2f_plus_1_quorum,
                      rules.uses_validator_contract, rules.validator_contract);
  };
  for (const ChainConfig* config : {&a, &b}) {
    for (const RuleChange& change : config->changes) {
      const std::uint64_t at = change.is_time ? number : std::min(change.from, number);
      const std::uint64_t time = change.is_time ? std::min(change.from, timestamp) : 0;
      if (seal_rules(a, at, time) != seal_rules(b, at, time)) return false;
    }
  }
  return a.client == b.client && a.is_quorum == b.is_quorum &&
         std::equal(a.validator_sets.begin(), a.validator_sets.upper_bound(number), b.validator_sets.begin(),
                    b.validator_sets.upper_bound(number));
}

Result<ChainConfig> read_chain_config(const JsonSection& config, std::optional<Client> client) {
  ChainConfig chain = ConfigReader(config, client).read();
  TRY(config.result());
  return chain;
}

}  // namespace hanse::replay
