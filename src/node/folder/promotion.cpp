// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/folder/promotion.hpp"

#include <filesystem>

#include "crypto/pem_file.hpp"
#include "node/folder/open_store.hpp"

namespace hanse::node {
namespace {

constexpr std::string_view kWithVotes = "with all votes\n";

std::string promotion_file(const std::string& folder) { return folder + "/" + kPromotionFile; }

}  // namespace

Result<std::optional<Promotion>> read_promotion(const std::string& folder) {
  if (std::error_code ignored; !std::filesystem::exists(promotion_file(folder), ignored)) return std::nullopt;
  const auto text = read_small_file(promotion_file(folder));
  if (!text) return pass(text);
  return *text == kWithVotes ? Promotion::with_votes : Promotion::without_votes;
}

Result<void> write_promotion(const std::string& folder, Promotion promotion) {
  return write_small_file(promotion_file(folder),
                          promotion == Promotion::with_votes ? kWithVotes : "votes may be lost\n", kPublicMode);
}

Result<void> remove_promotion(const std::string& folder) {
  std::error_code failed;
  if (std::filesystem::remove(promotion_file(folder), failed)) return sync_folder(folder);
  return failed ? fail(Code::io, "{} cannot be removed: {}", promotion_file(folder), failed.message()) : Result<void>();
}

}  // namespace hanse::node
