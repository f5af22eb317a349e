// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// All simulated nodes verify the same signatures, which takes half of a seed's time. hanse-sim is therefore linked so
// that calls to crypto/suite.hpp are cached per thread (cmake/programs.cmake). The functions are pure and see each
// distinct input once, so the cache does not change a seed's outcome.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

namespace hanse::whole {

template <class Answer>
class AnswerCache {
 public:
  static constexpr std::size_t kCountMax = 20'000;  // of several seeds; beyond it all are forgotten

  // Returns a result for each input. `compute` gets the cache misses. `key_of` must cover all that a result depends on.
  template <class Question, class KeyOf, class Compute>
  std::vector<Answer> answer(std::span<const Question> questions, const KeyOf& key_of, const Compute& compute) {
    if (known_.size() > kCountMax) known_.clear();
    std::vector<std::optional<Answer>*> places, new_places;
    std::vector<Question> new_questions;
    places.reserve(questions.size());
    for (const Question& question : questions) {
      const auto [at, is_new] = known_.try_emplace(key_of(question));
      places.push_back(&at->second);
      if (!is_new) continue;
      new_places.push_back(&at->second);
      new_questions.push_back(question);
    }
    if (!new_questions.empty()) {
      std::vector<Answer> computed = compute(std::span<const Question>(new_questions));
      for (std::size_t i = 0; i < computed.size(); ++i) *new_places[i] = std::move(computed[i]);
    }
    std::vector<Answer> answers;
    answers.reserve(places.size());
    for (const std::optional<Answer>* place : places) answers.push_back(**place);
    return answers;
  }

 private:
  std::unordered_map<std::string, std::optional<Answer>> known_;
};

}  // namespace hanse::whole
