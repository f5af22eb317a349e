// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"math/big"
	"strings"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/rlp"
	"github.com/ethereum/go-ethereum/trie"
)

var rowsAccount = common.HexToAddress("0x1fff")

type account struct {
	Nonce, Balance *big.Int
	Root, CodeHash common.Hash
}

// A state as docs/reference/proof-format.md maps it to tries, which are changed in place.
type state struct {
	accounts map[common.Address]*account
	slots    map[common.Address]*trie.Trie
	top      *trie.Trie
}

func newState() *state {
	return &state{map[common.Address]*account{}, map[common.Address]*trie.Trie{}, trie.NewEmpty(nil)}
}

func (s *state) change(address common.Address, change func(*account)) {
	if s.accounts[address] == nil {
		s.accounts[address] = &account{new(big.Int), new(big.Int), types.EmptyRootHash, types.EmptyCodeHash}
	}
	one := s.accounts[address]
	change(one)
	var leaf []byte
	if one.Nonce.Sign() != 0 || one.Balance.Sign() != 0 || one.Root != types.EmptyRootHash || one.CodeHash != types.EmptyCodeHash {
		leaf = must(rlp.EncodeToBytes(one))
	}
	s.top.MustUpdate(crypto.Keccak256(address[:]), leaf)
}

func (s *state) setSlot(address common.Address, slot, word []byte) {
	if s.slots[address] == nil {
		s.slots[address] = trie.NewEmpty(nil)
	}
	if word = bytes.TrimLeft(word, "\x00"); len(word) > 0 {
		word = must(rlp.EncodeToBytes(word))
	}
	s.slots[address].MustUpdate(crypto.Keccak256(slot), word)
	s.change(address, func(one *account) { one.Root = s.slots[address].Hash() })
}

func (s *state) setRow(key, value []byte, exists bool) {
	var word []byte
	if exists {
		word = crypto.Keccak256(value)
	}
	s.setSlot(rowsAccount, crypto.Keccak256(key), word)
}

func checkRoots(input io.Reader) {
	current, blocks := newState(), 0
	for lines := bufio.NewScanner(input); lines.Scan(); {
		words := strings.Fields(lines.Text())
		at := func(place int) []byte { return common.FromHex(words[place]) }
		switch words[0] {
		case "new":
			current = newState()
		case "account":
			current.change(common.Address(at(1)), func(one *account) {
				one.Nonce, one.Balance, one.CodeHash = new(big.Int).SetBytes(at(2)), new(big.Int).SetBytes(at(3)), common.Hash(at(4))
			})
			current.setRow(append([]byte("r"), at(1)...), []byte{1}, words[5] == "true")
		case "slot":
			current.setSlot(common.Address(at(1)), at(2), at(3))
		case "row":
			current.setRow(at(1), at(2), words[3] == "true")
		default:
			blocks++
			check(current.top.Hash() == common.Hash(at(1)), "block %d has another root", blocks)
		}
	}
	check(blocks > 0, "the input has no block")
	fmt.Printf("go-ethereum's trie has the same root after %d blocks\n", blocks)
}
