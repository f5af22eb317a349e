// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

// Checks Hanse with go-ethereum's own code.
//
//	ethereum chain URL    every block of that node, and proofs of its accounts
//	ethereum roots        the lines of hanse-random-blocks, from the standard input
package main

import (
	"context"
	"fmt"
	"log"
	"math/big"
	"os"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/ethclient"
	"github.com/ethereum/go-ethereum/ethdb/memorydb"
	"github.com/ethereum/go-ethereum/rlp"
	"github.com/ethereum/go-ethereum/rpc"
	"github.com/ethereum/go-ethereum/trie"
)

func must[T any](value T, err error) T {
	check(err == nil, "%v", err)
	return value
}

func check(holds bool, format string, values ...any) {
	if !holds {
		log.Fatalf(format, values...)
	}
}

func valueIn(root common.Hash, key []byte, nodes []hexutil.Bytes) []byte {
	if root == types.EmptyRootHash && len(nodes) == 0 {
		return nil
	}
	byHash := memorydb.New()
	for _, node := range nodes {
		check(byHash.Put(crypto.Keccak256(node), node) == nil, "a node cannot be kept")
	}
	return must(trie.VerifyProof(root, crypto.Keccak256(key), byHash))
}

// The account and its first slots have the values that the node gives without a proof.
func checkAccount(client *ethclient.Client, header *types.Header, address common.Address) {
	var proof struct {
		AccountProof []hexutil.Bytes
		StorageProof []struct{ Proof []hexutil.Bytes }
	}
	ctx, slots := context.Background(), []common.Hash{{}, common.BigToHash(big.NewInt(1)), common.BigToHash(big.NewInt(2))}
	must(0, client.Client().Call(&proof, "eth_getProof", address, slots, header.Hash()))
	account := types.NewEmptyStateAccount()
	if leaf := valueIn(header.Root, address[:], proof.AccountProof); leaf != nil {
		must(0, rlp.DecodeBytes(leaf, account))
	}
	check(account.Balance.ToBig().Cmp(must(client.BalanceAt(ctx, address, header.Number))) == 0, "the balance of %v", address)
	check(account.Nonce == must(client.NonceAt(ctx, address, header.Number)), "the nonce of %v", address)
	check(common.Hash(account.CodeHash) == crypto.Keccak256Hash(must(client.CodeAt(ctx, address, header.Number))), "the code of %v", address)
	for i, slot := range slots {
		var word []byte
		if leaf := valueIn(account.Root, slot[:], proof.StorageProof[i].Proof); leaf != nil {
			must(0, rlp.DecodeBytes(leaf, &word))
		}
		check(common.BytesToHash(word) == common.BytesToHash(must(client.StorageAt(ctx, address, slot, header.Number))), "slot %d of %v", i, address)
	}
}

func checkChain(url string) {
	ctx, client := context.Background(), must(ethclient.Dial(url))
	last, parent, transactions, proofs := must(client.BlockNumber(ctx)), common.Hash{}, 0, 0
	for number := uint64(0); number <= last; number++ {
		block := must(client.BlockByNumber(ctx, new(big.Int).SetUint64(number)))
		receipts := must(client.BlockReceipts(ctx, rpc.BlockNumberOrHashWithHash(block.Hash(), false)))
		check(block.ParentHash() == parent, "block %d does not follow its parent", number)
		check(types.DeriveSha(block.Transactions(), trie.NewStackTrie(nil)) == block.TxHash(), "the transactions of block %d", number)
		check(types.DeriveSha(types.Receipts(receipts), trie.NewStackTrie(nil)) == block.ReceiptHash(), "the receipts of block %d", number)
		check(types.MergeBloom(receipts) == block.Bloom(), "the bloom of block %d", number)
		for _, receipt := range receipts {
			check(receipt.BlockHash == block.Hash(), "a receipt of block %d names another", number)
		}
		parent, transactions = block.Hash(), transactions+len(receipts)
		if last-number > 1000 || len(receipts) == 0 {
			continue
		}
		for _, address := range []*common.Address{block.Transactions()[0].To(), &receipts[0].ContractAddress, {byte(number)}} {
			if address != nil {
				checkAccount(client, block.Header(), *address)
				proofs++
			}
		}
	}
	fmt.Printf("go-ethereum links %d blocks with %d transactions, and accepts %d proofs\n", last+1, transactions, proofs)
}

func main() {
	if len(os.Args) == 3 && os.Args[1] == "chain" {
		checkChain(os.Args[2])
	} else {
		checkRoots(os.Stdin)
	}
}
