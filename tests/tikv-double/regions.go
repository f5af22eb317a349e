// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import (
	"bytes"
	"encoding/hex"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"github.com/tikv/client-go/v2/testutils"
)

// Regions split as rows come, much earlier than TiKV's, so that small tests cross boundaries and meet changed epochs. The
// keys of the splits are kept in order: a restart gives each region the id and the epoch that clients remember.
type regions struct {
	mutex   sync.Mutex
	cluster *testutils.MockCluster
	stores  int
	count   int
	rowsMin int      // between two splits
	rows    int      // put after the last split
	file    *os.File // a key a line; nil: in memory
}

func openRegions(cluster *testutils.MockCluster, addresses []string, dir, firstSplits string, rowsMin int) *regions {
	r := &regions{cluster: cluster, stores: len(addresses), count: 1, rowsMin: rowsMin}
	stores, peers := cluster.AllocIDs(r.stores), cluster.AllocIDs(r.stores)
	for i, address := range addresses {
		cluster.AddStore(stores[i], address)
	}
	cluster.Bootstrap(cluster.AllocID(), stores, peers, peers[0])
	if dir != "" {
		path := filepath.Join(dir, "splits")
		file, err := os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
		must(err)
		kept, err := os.ReadFile(path)
		must(err)
		for _, line := range strings.Fields(string(kept)) {
			key, err := hex.DecodeString(line)
			must(err)
			r.split(key)
		}
		r.file = file
	}
	if r.count == 1 {
		for _, key := range strings.Split(firstSplits, ",") {
			r.split([]byte(key))
		}
	}
	return r
}

func (r *regions) split(key []byte) {
	region, _, _ := r.cluster.GetRegionByKey(key)
	if bytes.Equal(region.StartKey, key) {
		return
	}
	if r.file != nil {
		_, err := r.file.WriteString(hex.EncodeToString(key) + "\n")
		must(err)
	}
	peers := r.cluster.AllocIDs(r.stores)
	r.cluster.SplitRaw(region.Id, r.cluster.AllocID(), key, peers, peers[r.count%r.stores])
	r.count, r.rows = r.count+1, 0
}

// A thousand rows make some ten regions, ten million some two hundred.
func (r *regions) notePut(rows int, middle []byte) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	if r.rows += rows; r.rows >= 4*r.count*r.count && r.rows >= r.rowsMin {
		r.split(middle)
	}
}
