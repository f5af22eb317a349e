// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/peer/fork_detector.hpp"

#include <gtest/gtest.h>

#include <sstream>

namespace hanse::fabric {
namespace {

// This peer's commit hash is "own" at every block, and every block has one valid transaction.
class Forks : public testing::Test {
 protected:
  ForkDetector new_detector() {
    return ForkDetector([this](std::uint64_t block) {
      return block < height_ ? std::optional(CommitSummary{block, "own", std::string(1, 0)}) : std::nullopt;
    });
  }

  // A peer's name is its organisation and a digit.
  void report(const std::string& peer, CommitSummary summary, TimeMs now_ms = 0) {
    const Identity identity{.msp_id = peer.substr(0, 1), .fingerprint = Hash{{static_cast<std::uint8_t>(peer[1])}}};
    detector_->record_report(identity, peer, std::move(summary), now_ms);
  }
  std::size_t difference_count() const { return detector_->differences().size(); }

  std::uint64_t height_ = 10;
  std::optional<ForkDetector> detector_ = new_detector();
};

TEST_F(Forks, StopAPeerOnlyIfMostOrganisationsDiffer) {
  const struct {
    const char *organisations, *differing, *agreeing;
    bool stops;
  } cases[] = {
      {"AB", "B1", "", false},       {"AB", "B1 B2 B3 B4", "", false}, {"AB", "A2 B1", "", true},
      {"AB", "A2", "B1", false},     {"ABC", "B1", "", false},         {"ABC", "B1 C1", "", true},
      {"ABC", "B1 C1", "C2", false}, {"ABC", "B1 C1 C3", "C2", true},  {"ABC", "B1 X1 Y1", "", false},
      {"ABCD", "B1 C1", "", false},  {"ABCD", "B1 C1 D1", "", true},   {"A", "A2", "", false},
      {"A", "A2", "A3", false},      {"A", "A2 A3", "", true},
  };
  for (const auto& test : cases) {
    detector_.emplace(new_detector());
    for (const auto& [peers, hash] : {std::pair(test.differing, "other"), {test.agreeing, "own"}}) {
      std::istringstream names(peers);
      for (std::string peer; names >> peer;) report(peer, {9, hash});
    }
    std::vector<Organisation> organisations;
    for (const char name : std::string_view(test.organisations)) organisations.push_back({"", std::string(1, name)});
    EXPECT_EQ(detector_->is_outvoted(organisations), test.stops) << test.organisations << ": " << test.differing;
    EXPECT_GT(difference_count(), 0u);
  }
}

TEST_F(Forks, AreFoundInCodesOrCommitHashes) {
  const std::pair<CommitSummary, std::size_t> cases[] = {
      {{9, "own"}, 0},    {{3, "own", std::string(1, 0)}, 0}, {{9, ""}, 0}, {{3, "other"}, 1}, {{9, "", "\x0b"}, 1},
      {{10, "other"}, 0},
  };
  for (const auto& [summary, count] : cases) {
    detector_.emplace(new_detector());
    report("B1", summary);
    EXPECT_EQ(difference_count(), count) << summary.block << " " << summary.commit_hash;
  }
}

TEST_F(Forks, AreFoundInTheMetadataOfABlock) {
  report("B1", summary_in({{4}, BlockData{{"tx"}}, {{"", "", "\x0b", "", encode(Metadata{"other"})}}}));
  EXPECT_EQ(detector_->differences(),
            std::vector<std::string>{
                "peer B1 of B has validation code 11 for transaction 0 of block 4, but this peer has 0"});
}

TEST_F(Forks, AreFoundInAPeerThatStaysAhead) {
  for (std::uint64_t block = 12; block < 1000; ++block) report("B1", {block, "other"});
  height_ = 13;
  detector_->update(0);
  EXPECT_EQ(difference_count(), 1u);
}

TEST_F(Forks, EndWhenThePeerIsRebuiltOrGone) {
  report("B1", {9, "other"});
  report("C1", {9, "other"});
  report("B1", {2, "own"}, 1000);
  EXPECT_EQ(difference_count(), 1u);
  detector_->update(ForkDetector::kForgetAfterMs + 1);
  EXPECT_EQ(difference_count(), 0u);
}

}  // namespace
}  // namespace hanse::fabric
