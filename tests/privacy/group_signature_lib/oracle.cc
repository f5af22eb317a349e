// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// FISCO BCOS's group-signature-lib as an oracle (../README.md). `make N` prints N cases of each kind, every second one
// damaged, with the library's answer. `check` reads cases and prints the library's answer to each.
#include <group_sig/algorithm/GroupSig.h>
#include <group_sig/algorithm/RingSig.h>
#include <group_sig/devcore/Base64.h>

#include <iostream>
#include <random>
#include <sstream>

namespace {

namespace ring = RingSigApi::LinkableRingSig;
using Words = std::vector<std::string>;  // signature, message, for a group its key, parameters

std::size_t below(std::size_t bound) {
  static std::random_device device;
  return device() % bound;
}

void print_case(const std::string& kind, const Words& words) {
  bool holds = false;
  try {
    holds = kind == "ring" ? ring::ring_verify(words[0], words[1], words[2])
                           : GroupSigApi::group_verify(words[0], words[1], words[2], words[3]);
  } catch (const std::string&) {  // the contract answers false too
  }
  std::cout << kind << (holds ? " yes" : " no");
  for (const std::string& word : words) std::cout << ' ' << word;
  std::cout << '\n';
}

std::string random_message() {
  std::string message(1 + below(90), ' ');
  for (char& letter : message) letter = static_cast<char>('A' + below(58));
  return message;
}

// Another digit in one of the long values, or another message.
void damage(Words& words) {
  if (below(4) == 0) {
    words[1][below(words[1].size())] ^= 0x20;
    if (words[1].find('\x7f') != std::string::npos) words[1] = random_message();
    return;
  }
  std::string json = dev::FromBase64(words[0]);
  for (;;) {
    const std::size_t at = 8 + below(json.size() - 8);
    if (json.find_first_not_of("0123456789abcdef", at - 8) <= at) continue;
    json[at] = json[at] == '7' ? '3' : '7';
    break;
  }
  words[0] = dev::ToBase64(json);
}

void print_pair(const std::string& kind, Words words) {
  print_case(kind, words);
  damage(words);
  print_case(kind, words);
}

// Most groups are small, for the time's sake. The first is the library's default.
void make_group_cases(std::size_t count) {
  const char* const settings[] = {R"({"linear_type":"a","q_bits_len":512,"r_bits_len":512})",
                                  R"({"linear_type":"a_one","order":128})",
                                  R"({"linear_type":"a","q_bits_len":256,"r_bits_len":256})",
                                  R"({"linear_type":"a","q_bits_len":512,"r_bits_len":160})",
                                  R"({"linear_type":"a","q_bits_len":192,"r_bits_len":160})"};
  const std::size_t pairs_a_group = count < 1000 ? 1 : 20;
  for (std::size_t made = 0, turn = 0; made < count; ++turn) {
    auto group = GroupSigApi::create_group(settings[std::min<std::size_t>(turn % 25, 4)]);
    for (std::size_t pair = 0; pair < pairs_a_group && made < count; ++pair, made += 2) {
      const std::string member = GroupSigApi::group_member_join(group.param, group.gmsk, group.gpk, group.gamma);
      const std::string message = random_message();
      const std::string signature = GroupSigApi::group_sig(group.gpk, member, group.param, message);
      print_pair("group", {signature, message, group.gpk, group.param});
      if (pair == 10) group.gpk = GroupSigApi::revoke_member(group.gpk, group.param, member, group.gamma);
    }
  }
}

void make_ring_cases(std::size_t count) {
  const std::string usual = ring::setup_ring(1024), small[] = {ring::setup_ring(256), ring::setup_ring(512)};
  for (std::size_t made = 0; made < count; made += 2) {
    const std::string& parameters = made % 50 == 0 ? usual : small[below(2)];
    const std::size_t size = made % 1000 == 500 ? 32 : 2 + below(4);
    Words secrets, keys;
    for (std::size_t position = 0; position < size; ++position) {
      const auto member = ring::join_ring(parameters, std::to_string(position));
      secrets.push_back(member.first);
      keys.push_back(member.second);
    }
    const std::string message = random_message();
    print_pair("ring", {ring::ring_sig(message, keys, secrets[below(size)], parameters), message, parameters});
  }
}

}  // namespace

int main(int argc, char** argv) {
  if (argc > 2) {
    make_group_cases(std::stoul(argv[2]));
    make_ring_cases(std::stoul(argv[2]));
    return 0;
  }
  for (std::string line; std::getline(std::cin, line);) {
    std::istringstream in(line);
    std::string kind, word;
    Words words;
    for (in >> kind >> word; in >> word;) words.push_back(word);
    print_case(kind, words);
  }
}
