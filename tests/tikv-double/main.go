// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

// A stand-in for a TiKV cluster, for tests and the demo: it serves the placement driver (PD) and the raw calls that Hanse
// makes, over the mock cluster that client-go ships for its own tests. README.md says what it is not.
package main

import (
	"flag"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"path/filepath"
	"strings"

	"github.com/pingcap/kvproto/pkg/pdpb"
	"github.com/pingcap/kvproto/pkg/tikvpb"
	"github.com/tikv/client-go/v2/testutils"
	"google.golang.org/grpc"
)

// TiKV's default for one entry of its Raft log.
const requestBytesMax = 8 << 20

func must(err error) {
	if err != nil {
		log.Fatal("tikv-double: ", err)
	}
}

func listen(address string) net.Listener {
	resolved, err := net.ResolveTCPAddr("tcp", address)
	must(err)
	if !resolved.IP.IsLoopback() {
		must(fmt.Errorf("%s is no loopback address, and this server lets anybody in", address))
	}
	listener, err := net.ListenTCP("tcp", resolved)
	must(err)
	return listener
}

func main() {
	pdAddress := flag.String("pd", "127.0.0.1:0", "HOST:PORT of the placement driver; port 0: any")
	kvAddresses := flag.String("kv", "127.0.0.1:0,127.0.0.1:0", "HOST:PORT of each store, with commas")
	dir := flag.String("dir", "", "where rows and regions are kept; none: in memory")
	splits := flag.String("split", "hanse/,hanse0", "keys at which a new cluster's regions begin, with commas")
	regionRows := flag.Int("region-rows", 0, "so many rows at least are put between two splits")
	whileStdin := flag.Bool("while-stdin", false, "end when the standard input closes")
	dieAt := flag.Int64("die-at", 0, "kill -9 itself at this step; each write is two: before it is stored, and after")
	noRegions := flag.Bool("no-regions", false, "the placement driver fails each question for the region of a key")
	tlsDir := flag.String("tls", "", "demand TLS, and write a client's ca.pem, cert.pem and key.pem to this folder")
	flag.Parse()
	if *whileStdin {
		go func() {
			_, _ = io.Copy(io.Discard, os.Stdin)
			os.Exit(0)
		}()
	}

	pdListener := listen(*pdAddress)
	var listeners []net.Listener
	var addresses []string
	for _, address := range strings.Split(*kvAddresses, ",") {
		listener := listen(address)
		listeners, addresses = append(listeners, listener), append(addresses, listener.Addr().String())
	}

	rowsDir := ""
	if *dir != "" {
		must(os.MkdirAll(*dir, 0o700))
		rowsDir = filepath.Join(*dir, "rows")
	}
	client, cluster, driver, err := testutils.NewMockTiKV(rowsDir, nil)
	must(err)
	shared := &rawStore{client: client, regions: openRegions(cluster, addresses, *dir, *splits, *regionRows), dieAt: *dieAt}

	scheme, options := "http://", []grpc.ServerOption{grpc.MaxRecvMsgSize(requestBytesMax)}
	if *tlsDir != "" {
		scheme, options = "https://", append(options, mutualTLS(*tlsDir))
	}
	for i, listener := range listeners {
		server := grpc.NewServer(options...)
		tikvpb.RegisterTikvServer(server, &kvServer{rawStore: shared, address: addresses[i]})
		go func(listener net.Listener) { must(server.Serve(listener)) }(listener)
	}
	server := grpc.NewServer(options...)
	pdpb.RegisterPDServer(server, &pdServer{url: scheme + pdListener.Addr().String(), driver: driver, noRegions: *noRegions})
	fmt.Println("pd", pdListener.Addr(), "kv", strings.Join(addresses, ","))
	must(server.Serve(pdListener))
}
