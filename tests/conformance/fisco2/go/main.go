// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

// Speaks the line protocol of ../README.md with the Go SDK 1.x.
package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"math/big"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/FISCO-BCOS/go-sdk/client"
	"github.com/FISCO-BCOS/go-sdk/conf"
	"github.com/FISCO-BCOS/go-sdk/core/types"
	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
)

type request struct {
	Command, Peer, Certificates, To, Data, Topic, From string
	Connection, Count, RejectEvery, Window             int
	IsSm, IsAsync                                      bool
}

type object = map[string]interface{}

var (
	background = context.Background()
	one        = big.NewInt(1)
	printing   sync.Mutex
)

func printLine(kind string, value interface{}) {
	printing.Lock()
	defer printing.Unlock()
	if err := json.NewEncoder(os.Stdout).Encode(object{kind: value}); err != nil {
		panic(err)
	}
}

func connect(r request) (*client.Client, error) {
	return client.Dial(&conf.Config{
		NodeURL: r.Peer, ChainID: 1, GroupID: 1, IsSMCrypto: r.IsSm, PrivateKey: bytes.Repeat([]byte{7}, 32),
		CAFile: r.Certificates + "/ca.crt", Cert: r.Certificates + "/sdk.crt", Key: r.Certificates + "/sdk.key",
	})
}

func sign(c *client.Client, r request, isExpired bool) *types.Transaction {
	nonce, err := rand.Int(rand.Reader, new(big.Int).Lsh(one, 250))
	if err != nil {
		panic(err)
	}
	limit, err := c.GetBlockLimit(background)
	if err != nil {
		panic(err)
	}
	if isExpired {
		limit = one
	}
	account, zero, data := c.GetTransactOpts(), new(big.Int), common.FromHex(r.Data)
	tx := types.NewContractCreation(nonce, zero, account.GasLimit, one, limit, data, one, one, nil, c.SMCrypto())
	if r.To != "" {
		to := common.HexToAddress(r.To)
		tx = types.NewTransaction(nonce, to, zero, account.GasLimit, one, limit, data, one, one, nil, c.SMCrypto())
	}
	signed, err := account.Signer(types.HomesteadSigner{}, account.From, tx)
	if err != nil {
		panic(err)
	}
	return signed
}

func call(c *client.Client, r request) (interface{}, error) {
	to := common.HexToAddress(r.To)
	message := ethereum.CallMsg{From: c.GetCallOpts().From, To: &to, Data: common.FromHex(r.Data)}
	output, err := c.CallContract(background, message, nil)
	return object{"status": 0, "output": hexutil.Encode(output)}, err
}

func watch(c *client.Client, r request) (interface{}, error) {
	filter := types.EventLogParams{
		FromBlock: r.From, ToBlock: "latest", Addresses: []string{r.To}, Topics: []string{r.Topic}, GroupID: "1",
	}
	return c.SubscribeEventLogs(filter, func(_ int, logs []types.Log) {
		for _, log := range logs {
			data := hexutil.Encode(log.Data)
			printLine("event", object{"block": log.BlockNumber, "transaction": log.TxHash, "data": data, "topics": log.Topics})
		}
	})
}

func respond(message []byte, response *[]byte) {
	printLine("message", string(message))
	*response = append([]byte("re: "), message...)
}

// The SDK has no timeouts, so a lost receipt makes this hang.
func load(c *client.Client, r request) map[string]int {
	outcomes, window := map[string]int{}, make(chan bool, r.Window)
	var counting sync.Mutex
	var outstanding sync.WaitGroup
	count := func(outcome string) {
		counting.Lock()
		defer counting.Unlock()
		outcomes[outcome]++
	}
	for i := 1; i <= r.Count; i++ {
		window <- true
		outstanding.Add(1)
		go func(isExpired bool) {
			tx := sign(c, r, isExpired)
			var receipts int32
			finish := func(receipt *types.Receipt, err error) {
				switch {
				case atomic.AddInt32(&receipts, 1) > 1:
					count("duplicate")
					return
				case err != nil:
					count(err.Error())
				case receipt.TransactionHash != tx.Hash().Hex():
					count("wrong hash")
				default:
					count(strconv.Itoa(receipt.Status))
				}
				<-window
				outstanding.Done()
			}
			if !r.IsAsync {
				finish(c.SendTransaction(background, tx))
			} else if err := c.AsyncSendTransaction(background, tx, finish); err != nil {
				finish(nil, err)
			}
		}(i%r.RejectEvery == 0)
	}
	outstanding.Wait()
	time.Sleep(200 * time.Millisecond) // A duplicate would arrive after the last receipt.
	return outcomes
}

func execute(c *client.Client, r request) (interface{}, error) {
	switch r.Command {
	case "address":
		return c.GetCallOpts().From, nil
	case "send":
		return c.SendTransaction(background, sign(c, r, false))
	case "call":
		return call(c, r)
	case "watch":
		return watch(c, r)
	case "listen":
		return nil, c.SubscribeTopic(r.Topic, respond)
	case "request":
		response, err := c.SendAMOPMsg(r.Topic, []byte(r.Data))
		return string(response), err
	case "broadcast":
		return nil, c.BroadcastAMOPMsg(r.Topic, []byte(r.Data))
	case "load":
		return load(c, r), nil
	}
	return nil, fmt.Errorf("unknown command %s", r.Command)
}

func main() {
	var connections []*client.Client
	for input := json.NewDecoder(os.Stdin); input.More(); {
		var r request
		var result interface{}
		err := input.Decode(&r)
		if err != nil {
			panic(err)
		}
		if r.Command == "connect" {
			var c *client.Client
			c, err = connect(r)
			result, connections = len(connections), append(connections, c)
		} else {
			result, err = execute(connections[r.Connection], r)
		}
		if err != nil {
			printLine("error", err.Error())
		} else {
			printLine("result", result)
		}
	}
}
