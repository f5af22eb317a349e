// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares the bridge's fast path with revm's own instructions.
#include "base/prng.hpp"
#include "computing/vm/evm_fixture.hpp"
#include "computing/vm/null_tracer.hpp"
#include "computing/vm/workloads.hpp"

namespace hanse::vm {
namespace {

constexpr Op kMsize{0x59}, kPush0{0x5f}, kPush2{0x61};

U256 word(std::uint64_t fill, std::size_t limb, std::uint64_t value) {
  U256 result;
  std::ranges::fill(result.limbs, fill);
  result.limbs[limb] = value;
  return result;
}

std::vector<U256> edge_words() {
  constexpr std::uint64_t kMax = ~std::uint64_t{0};
  std::vector<U256> words{0, 2, 31, 32, 33, 64, 65, 255, 256, kMax - 31, word(kMax, 0, kMax), word(kMax, 3, kMax / 2)};
  for (std::size_t limb = 0; limb < 4; ++limb)
    for (const std::uint64_t value : {std::uint64_t{1}, kMax / 2 + 1, kMax}) words.push_back(word(0, limb, value));
  return words;
}

// Appends code that returns the whole memory, followed by the top `count` items of the stack.
Assembly with_dump(Assembly code, std::size_t count) {
  for (std::size_t i = 0; i < count; ++i) code.op({kMsize, MSTORE});
  return code.op({kMsize, kPush0, RETURN});
}

Assembly with_stack(Assembly code, std::size_t height) {
  for (std::size_t i = 0; i < height; ++i) code.push(i + 1);
  return code;
}

struct FastPath : testing::Test, EvmFixture {
  NullTracer tracer;

  // Runs the code both ways, expects equal outcomes and returns one of them.
  Outcome compare(const Assembly& code, std::uint64_t gas = 50'000, BytesView input = {}) {
    state.rows.clear();
    put(address(1), code);
    const auto run_with = [&](Tracer* chosen) {
      begin();
      evm->trace(chosen);
      return visit({.to = address(1), .from = sender, .input = input, .gas = gas}).value();
    };
    const auto fields = [](const Outcome& of) {
      return std::tie(of.ending, of.reason, of.gas_used, of.output, of.text, of.last_opcode);
    };
    const Outcome expected = run_with(&tracer);
    Outcome actual = run_with(nullptr);
    EXPECT_EQ(fields(actual), fields(expected)) << to_hex(code.bytes) << " with gas " << gas;
    return actual;
  }
};

TEST_F(FastPath, ComputesEdgeCases) {
  const auto words = edge_words();
  for (std::uint8_t opcode = ADD; opcode <= 0x1d; ++opcode) {
    if (opcode > 0x0b && opcode < 0x10) continue;  // undefined
    for (const U256& a : words) {
      Assembly code;
      for (const U256& b : words) code.push(7).push(b).push(a).op({Op{opcode}, kMsize, MSTORE});
      EXPECT_EQ(compare(with_dump(code, 0)).ending, Ending::success) << int{opcode};
    }
  }
}

TEST_F(FastPath, RunsEveryOpcodeAtTheLimitsOfTheStackAndAtTheEndOfTheCode) {
  for (const std::size_t height : {0, 1, 2, 3, 15, 16, 17, 18, 1023, 1024})
    for (int opcode = 0; opcode < 256; ++opcode) {
      Assembly code = with_stack(Assembly().push(64).op({MLOAD, POP}), height).op({static_cast<Op>(opcode)});
      compare(code);
      compare(with_dump(code, std::min<std::size_t>(height, 17)));
    }
}

TEST_F(FastPath, AccessesOnlyMemoryThatIsPaidFor) {
  for (const U256& offset : edge_words())
    for (const Op opcode : {MLOAD, MSTORE}) {
      Assembly code;
      code.push(word(0x0102030405060708, 1, 9)).op({DUP1, DUP1}).push(32).op({MSTORE});
      compare(with_dump(code.push(offset).op({opcode}), 1));
    }
}

TEST_F(FastPath, JumpsOnlyToDestinations) {
  for (const std::size_t height : {0, 1022, 1023})
    for (const U256& condition : {U256(), U256(1), word(0, 3, 1)})
      for (const Op jump : {JUMP, JUMPI})
        for (const std::size_t width : {2, 3, 9, 17, 32})
          for (std::size_t distance = 0; distance < 12; ++distance) {
            Assembly code = with_stack({}, height).push(condition);
            Bytes target(width - 2);
            append_be(target, static_cast<std::uint16_t>(code.bytes.size() + width + distance));
            if (width > 3) target[0] = 1;  // Only the lowest limb is a valid target.
            compare(code.push(target).op({jump, kPush2, JUMPDEST, JUMPDEST, JUMPDEST, POP, JUMPDEST}));
          }
  EXPECT_EQ(compare(Assembly().push(Bytes{0, 4}).op({JUMPI, JUMPDEST})).reason, Reason::stack_underflow);
}

TEST_F(FastPath, RunsOutOfGasAtTheSameInstruction) {
  const Assembly code{workloads::code()};
  const Bytes input = workloads::input("sort", 2);
  const Outcome whole = compare(code, 50'000, input);
  ASSERT_EQ(whole.ending, Ending::success);
  for (std::uint64_t gas = 0; gas < whole.gas_used; ++gas)
    ASSERT_EQ(compare(code, gas, input).reason, Reason::out_of_gas);
  EXPECT_EQ(compare(code, whole.gas_used, input).ending, Ending::success);
}

TEST_F(FastPath, RunsCompiledCodeInEveryFork) {
  for (const Fork fork : {Fork::shanghai, Fork::cancun, Fork::prague, Fork::osaka})
    for (const char* function : {"sort", "roots", "hashes", "write", "read"}) {
      block.fork = fork;
      EXPECT_EQ(compare({workloads::code()}, 5'000'000, workloads::input(function, 20)).ending, Ending::success);
    }
}

TEST_F(FastPath, RunsRandomPrograms) {
  Prng prng(1);
  const auto between = [&](std::uint8_t first, std::uint8_t last) {
    return static_cast<Op>(prng.between(first, last));
  };
  for (int program = 0; program < 1000; ++program) {
    Assembly code = with_stack({}, 17);
    for (int i = 0; i < 30; ++i) {
      Bytes operand(prng.below(33));
      for (std::uint8_t& byte : operand) byte = static_cast<std::uint8_t>(prng.next());
      code.push(operand).op({between(DUP1, DUP1 + 15), between(SWAP1, SWAP1 + 15)});
      code.op({prng.chance(1, 2) ? between(ADD, 0x07) : between(0x10, 0x1d)});
      code.push(prng.below(200)).op({between(MLOAD, MSTORE)});
    }
    ASSERT_EQ(compare(with_dump(code, 17)).ending, Ending::success);
  }
}

}  // namespace
}  // namespace hanse::vm
