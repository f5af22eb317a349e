// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/liquid/built_in_functions.hpp"

#include <gtest/gtest.h>

#include "computing/liquid/types.hpp"
#include "computing/precompiled/privacy/privacy_contracts.hpp"

namespace hanse::liquid {
namespace {

TEST(BuiltInFunctions, CoverEveryContractThatHasASystemPath) {
  namespace p = precompiled;
  std::vector<std::string_view> missing;
  for (const p::Contract& contract :
       {p::system_config(), p::tables(), p::table_manager(), p::consensus(), p::contract_auth(), p::crypto_tools(),
        p::dag_transfer(), p::file_system(), p::cast_tools(), p::sharding(), p::balance(), p::account_manager(),
        p::paillier(), p::group_signatures(), p::ring_signatures(), p::discrete_log_proofs()}) {
    for (const p::Function& function : contract.functions) {
      if (function.signature == p::kFallback) continue;
      const auto* found =
          find_built_in_function(Suite::sm, contract.address, selector_of(Suite::sm, function.signature));
      if (found == nullptr || !parse_types(found->function.outputs)) missing.push_back(function.signature);
    }
  }
  // FISCO BCOS has no openTable in SCALE, and no SCALE client computes a selector from a signature with spaces.
  const std::vector<std::string_view> expected = {"openTable(string)",
                                                  "verifyProductProof(bytes, bytes, bytes, bytes, bytes, bytes)"};
  EXPECT_EQ(missing, expected);
}

}  // namespace
}  // namespace hanse::liquid
