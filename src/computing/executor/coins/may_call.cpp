// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/coins/may_call.hpp"

#include <algorithm>
#include <set>
#include <vector>

#include "computing/vm/opcodes.hpp"

namespace hanse::executor {
namespace {

constexpr std::uint8_t kShr = 0x1c, kPush0 = 0x5f, kPush32 = 0x7f, kSwap16 = 0x9f;

struct StackEffect {
  std::uint8_t first_opcode, last_opcode, pops, pushes;
};
// The instructions that only pop and push words. Calls, creations and SELFDESTRUCT are deliberately absent.
// clang-format off
constexpr StackEffect kStackEffects[] = {
    {0x01, 0x07, 2, 1}, {0x08, 0x09, 3, 1}, {0x0a, 0x0b, 2, 1}, {0x10, 0x14, 2, 1}, {0x15, 0x15, 1, 1},
    {0x16, 0x18, 2, 1}, {0x19, 0x19, 1, 1}, {0x1a, 0x1d, 2, 1}, {0x20, 0x20, 2, 1}, {0x30, 0x30, 0, 1},
    {0x31, 0x31, 1, 1}, {0x32, 0x34, 0, 1}, {0x35, 0x35, 1, 1}, {0x36, 0x36, 0, 1}, {0x37, 0x37, 3, 0},
    {0x38, 0x38, 0, 1}, {0x39, 0x39, 3, 0}, {0x3a, 0x3a, 0, 1}, {0x3b, 0x3b, 1, 1}, {0x3c, 0x3c, 4, 0},
    {0x3d, 0x3d, 0, 1}, {0x3e, 0x3e, 3, 0}, {0x3f, 0x40, 1, 1}, {0x41, 0x48, 0, 1}, {0x50, 0x50, 1, 0},
    {0x51, 0x51, 1, 1}, {0x52, 0x53, 2, 0}, {0x54, 0x54, 1, 1}, {0x55, 0x55, 2, 0}, {0x58, 0x5a, 0, 1},
    {0x5b, 0x5b, 0, 0}, {0x5c, 0x5c, 1, 1}, {0x5d, 0x5d, 2, 0}, {0x5e, 0x5e, 3, 0}, {0xa0, 0xa0, 2, 0},
    {0xa1, 0xa1, 3, 0}, {0xa2, 0xa2, 4, 0}, {0xa3, 0xa3, 5, 0}, {0xa4, 0xa4, 6, 0}};
// clang-format on

// Each member function that returns a bool returns false if it cannot rule out a call.
class PathExplorer {
 public:
  PathExplorer(BytesView code, std::optional<std::uint32_t> selector)
      : code_(code), selector_(selector ? Word{*selector} : kUnknown) {}

  bool explore_all() {
    while (!open_.empty()) {
      Path path = std::move(open_.back());
      open_.pop_back();
      if (!explore(path.first, path.second)) return false;
    }
    return true;
  }

 private:
  using Word = std::int64_t;  // A known number below 2^32, or one of the two constants below.
  static constexpr Word kUnknown = -1, kFirstInputWord = -2;
  using Stack = std::vector<Word>;
  using Path = std::pair<std::size_t, Stack>;      // The program counter and the stack.
  static constexpr std::size_t kWorkMax = 50'000;  // Instructions plus copied words.

  // Runs up to the next jump that is certain, or to the end of the path.
  bool explore(std::size_t pc, Stack& stack) {
    while (pc < code_.size()) {
      if (++work_ > kWorkMax) return false;
      const std::uint8_t opcode = code_[pc++];
      if (opcode == vm::STOP || opcode == vm::RETURN || opcode == vm::REVERT || opcode == vm::INVALID) return true;
      if (opcode == vm::JUMP || opcode == vm::JUMPI) {
        if (stack.size() < (opcode == vm::JUMP ? 1U : 2U)) return false;
        const Word target = pop(stack);
        const Word condition = opcode == vm::JUMP ? 1 : pop(stack);
        if (condition != 0 && !open_path(target, stack)) return false;
        if (condition > 0) return true;
      } else if (opcode >= kPush0 && opcode <= kPush32) {
        stack.push_back(read_constant(pc, opcode - kPush0));
        pc += opcode - kPush0;
      } else if (!apply(opcode, stack)) {
        return false;
      }
    }
    return true;
  }

  bool open_path(Word target, const Stack& stack) {
    if (target < 0) return false;
    const auto pc = static_cast<std::size_t>(target);
    work_ += stack.size();
    if (pc < code_.size() && code_[pc] == vm::JUMPDEST && seen_.emplace(pc, stack).second)
      open_.emplace_back(pc, stack);
    return true;
  }

  Word read_constant(std::size_t pc, std::size_t size) const {
    if (pc + size > code_.size()) return kUnknown;
    Word value = 0;
    for (const std::uint8_t byte : code_.subspan(pc, size)) {
      value = value << 8 | byte;
      if (value >> 32 != 0) return kUnknown;
    }
    return value;
  }

  bool apply(std::uint8_t opcode, Stack& stack) const {
    if (opcode >= vm::DUP1 && opcode <= kSwap16) {
      const std::size_t depth = (opcode & 15U) + (opcode < vm::SWAP1 ? 1 : 2);
      if (stack.size() < depth) return false;
      Word& word = stack[stack.size() - depth];
      if (opcode < vm::SWAP1) stack.push_back(Word{word});
      else std::swap(word, stack.back());
      return true;
    }
    const auto* effect = std::ranges::lower_bound(kStackEffects, opcode, {}, &StackEffect::last_opcode);
    if (effect == std::end(kStackEffects) || opcode < effect->first_opcode || stack.size() < effect->pops) return false;
    const Word result =
        evaluate(opcode, effect->pops > 0 ? stack.back() : kUnknown, effect->pops > 1 ? stack.end()[-2] : kUnknown);
    stack.resize(stack.size() - effect->pops);
    if (effect->pushes > 0) stack.push_back(result);
    return true;
  }

  Word evaluate(std::uint8_t opcode, Word top, Word second) const {
    if (opcode == vm::CALLDATALOAD && top == 0) return kFirstInputWord;
    if (opcode == kShr && top == 224 && second == kFirstInputWord) return selector_;
    if (opcode == vm::EQ && top >= 0 && second >= 0) return top == second ? 1 : 0;
    return kUnknown;
  }

  static Word pop(Stack& stack) {
    const Word word = stack.back();
    stack.pop_back();
    return word;
  }

  const BytesView code_;
  const Word selector_;
  std::vector<Path> open_{Path()};
  std::set<Path> seen_;
  std::size_t work_ = 0;
};

}  // namespace

bool may_call(BytesView code, std::optional<std::uint32_t> selector) {
  return !PathExplorer(code, selector).explore_all();
}

}  // namespace hanse::executor
