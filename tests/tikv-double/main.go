// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

// Command tikv-double is a mock TiKV cluster for tests and the demo. It serves the placement driver (PD) and the raw
// key-value calls, with the checks and error formats of version 8.1.2, and injects faults on command. See README.md.
package main

import (
	"errors"
	"flag"
	"fmt"
	"log"
	"math"
	"os"
	"strings"
	"time"

	"github.com/pingcap/kvproto/pkg/keyspacepb"
	"github.com/pingcap/kvproto/pkg/kvrpcpb"
	"github.com/pingcap/kvproto/pkg/pdpb"
	"github.com/pingcap/kvproto/pkg/tikvpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/keepalive"
)

type config struct {
	pd, kv, splits, keyspaces   []string
	dir, tlsDir                 string
	api                         kvrpcpb.APIVersion
	regionRows                  int
	dieAt                       int64
	election, latency           time.Duration
	whileStdin, noRegions, tidb bool
	otherURL                    bool
	compression                 string
}

func must(err error) {
	if err != nil {
		log.Fatal("tikv-double: ", err)
	}
}

func splitList(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return r == ',' })
}

func parseFlags() *config {
	c := &config{}
	pd := flag.String("pd", "127.0.0.1:0", "HOST:PORT of each PD member, comma-separated; port 0 selects a free port")
	kv := flag.String("kv", "127.0.0.1:0,127.0.0.1:0", "HOST:PORT of each store, comma-separated")
	splits := flag.String("split", "", "keys at which a new cluster is split, comma-separated")
	keyspaces := flag.String("keyspaces", "", "keyspace names besides DEFAULT, comma-separated")
	api := flag.Int("api-version", 1, "storage API version: 1 or 2")
	flag.StringVar(&c.dir, "dir", "", "directory for entries and regions (default: keep them in memory)")
	flag.StringVar(&c.tlsDir, "tls", "", "require mutual TLS, and write the client's PEM files to this directory")
	flag.IntVar(&c.regionRows, "region-rows", 0, "minimum number of entries written between splits")
	flag.Int64Var(&c.dieAt, "die-at", 0, "crash at this step; each write has a step before and a step after it is stored")
	flag.DurationVar(&c.election, "election", 300*time.Millisecond, "duration of a leader election")
	flag.DurationVar(&c.latency, "latency", 0, "delay added to every call")
	flag.BoolVar(&c.whileStdin, "while-stdin", false, "read commands from standard input, and exit when it closes")
	flag.BoolVar(&c.noRegions, "no-regions", false, "fail every region lookup by key")
	flag.BoolVar(&c.tidb, "tidb", false, "store a TiDB metadata key in the column family write")
	flag.BoolVar(&c.otherURL, "other-url", false, "list a URL with the other scheme first for each PD member")
	flag.StringVar(&c.compression, "compression", "", "compress the stores' responses with gzip or deflate")
	flag.Parse()

	c.pd = splitList(*pd)
	c.kv = splitList(*kv)
	c.splits = splitList(*splits)
	c.keyspaces = append([]string{"DEFAULT"}, splitList(*keyspaces)...)
	if len(c.pd) == 0 || len(c.kv) == 0 {
		must(errors.New("-pd and -kv need at least one address each"))
	}
	switch *api {
	case 1:
		c.api = kvrpcpb.APIVersion_V1
	case 2:
		c.api = kvrpcpb.APIVersion_V2
	default:
		must(errors.New("-api-version must be 1 or 2"))
	}
	return c
}

func main() {
	config := parseFlags()
	counters := &counters{}
	options := []grpc.ServerOption{
		grpc.MaxRecvMsgSize(math.MaxInt32),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: time.Millisecond, PermitWithoutStream: true}),
	}
	if config.tlsDir != "" {
		options = append(options, mutualTLS(config.tlsDir))
	}
	pdEndpoints := newEndpoints(config.pd, config.latency, &counters.connections, options)
	if config.compression != "" {
		options = append(options, grpc.RPCCompressor(compressor(config.compression)))
	}
	kvEndpoints := newEndpoints(config.kv, config.latency, &counters.connections, options)
	members := &members{endpoints: pdEndpoints, election: config.election}
	cluster := openCluster(config, kvEndpoints)

	for i, endpoint := range kvEndpoints {
		tikvpb.RegisterTikvServer(endpoint.server, &kvServer{store: i, config: config, cluster: cluster, counters: counters})
		endpoint.serve()
	}
	for i, endpoint := range pdEndpoints {
		pd := &pdServer{member: i, config: config, members: members, cluster: cluster, counters: counters}
		pdpb.RegisterPDServer(endpoint.server, pd)
		keyspacepb.RegisterKeyspaceServer(endpoint.server, pd)
		endpoint.serve()
	}
	fmt.Println("pd", pdEndpoints.addresses(), "kv", kvEndpoints.addresses())

	if !config.whileStdin {
		select {}
	}
	controller := &controller{members: members, cluster: cluster, counters: counters}
	controller.run(os.Stdin, os.Stdout)
}
