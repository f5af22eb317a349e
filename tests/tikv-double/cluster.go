// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import (
	"errors"
	"fmt"
	"os"
	"sync"

	"github.com/pingcap/goleveldb/leveldb"
	"github.com/pingcap/kvproto/pkg/kvrpcpb"
)

// A key in the style of TiDB's metadata: the prefix "m", memcomparable-encoded, and a commit timestamp.
const tidbMetaKey = "mSchemaV\xffersionKe\xffy\x00\x00\x00\x00\x00\x00\x00\xf8\xf9\xb0\x00\x00\x00\x00\x00\x00"

type storeCondition int

const (
	healthy storeCondition = iota
	busy
	full
)

type storeStatus struct {
	condition        storeCondition
	availablePercent int
}

// The cluster is the state behind all stores, and PD's view of it. One mutex guards everything that changes, so a
// request is checked and applied in one step. Methods whose names end in Locked require the mutex; the others take it.
type cluster struct {
	config *config
	stores endpoints

	mutex          sync.Mutex
	engine         engine
	regions        *regionTable // What the stores know.
	reported       *regionTable // What PD knows.
	log            regionLog
	nextID         uint64
	elections      map[uint64]*election // By region id.
	status         []storeStatus
	rowsSinceSplit int
	slowAboveRows  int
}

func openCluster(config *config, stores endpoints) *cluster {
	c := &cluster{
		config: config, stores: stores, engine: engine{dir: config.dir, families: map[string]*leveldb.DB{}},
		nextID: storeID(len(stores)), elections: map[uint64]*election{},
	}
	for range stores {
		c.status = append(c.status, storeStatus{availablePercent: 90})
	}
	if config.dir != "" {
		must(os.MkdirAll(config.dir, 0o700))
	}
	// Opening the database locks the directory against a second process, so it precedes every other access.
	c.engine.family("default")

	var records []regionRecord
	c.log, records = openRegionLog(config.dir)
	if len(records) == 0 {
		c.bootstrap()
	} else {
		c.replay(records)
	}
	c.reported = newRegionTable(c.regions.sorted)
	if config.tidb {
		must(c.engine.family("write").Put([]byte(tidbMetaKey), []byte("P\x01v\x011"), nil))
	}
	return c
}

func (c *cluster) bootstrap() {
	keys, found := readSplitsFile(c.config.dir)
	if found && c.config.api != kvrpcpb.APIVersion_V1 {
		must(fmt.Errorf("%s was written with API V1", c.config.dir))
	}
	if !found {
		for _, key := range c.config.splits {
			keys = append(keys, encodeKey(c.config.api, []byte(key)))
		}
	}
	first := c.newRegionLocked(nil, nil, 0)
	c.regions = newRegionTable([]*region{first})
	c.commitLocked(c.planSplitLocked(first, sortedKeys(keys))...)
}

func (c *cluster) replay(records []regionRecord) {
	c.regions = newRegionTable([]*region{{}})
	for _, record := range records {
		if record.API != c.config.api {
			must(fmt.Errorf("%s was written with API %v", c.config.dir, record.API))
		}
		for _, r := range record.Regions {
			r.Leader %= len(c.stores) // The previous run may have had more stores.
		}
		c.regions.replace(record.Regions)
		c.nextID = record.NextID
	}
}

// newRegionLocked returns a region with new region and peer ids and the initial epoch.
func (c *cluster) newRegionLocked(start, end []byte, leader int) *region {
	r := &region{ID: c.nextID, FirstPeerID: c.nextID + 1, Start: start, End: end, Version: 1, ConfVer: 1, Leader: leader}
	c.nextID += uint64(1 + len(c.stores))
	return r
}

// commitLocked persists a run of adjacent regions and shows it to the stores. PD learns of it from reportLocked.
func (c *cluster) commitLocked(run ...*region) {
	c.log.append(regionRecord{API: c.config.api, NextID: c.nextID, Regions: run})
	c.regions.replace(run)
}

// reportLocked updates PD's view of [start, end). It widens the range to PD's boundaries, which the stores have too,
// because merges are reported immediately.
func (c *cluster) reportLocked(start, end []byte) {
	known := c.reported.overlapping(start, end)
	c.reported.replace(c.regions.overlapping(known[0].Start, known[len(known)-1].End))
}

func (c *cluster) report(start, end []byte) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.reportLocked(start, end)
}

// reportedRegions returns PD's regions in [start, end). A limit of zero or less means no limit.
func (c *cluster) reportedRegions(start, end []byte, limit int) []*region {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	found := c.reported.overlapping(start, end)
	if limit > 0 && len(found) > limit {
		found = found[:limit]
	}
	return append([]*region(nil), found...)
}

// reportedRegion returns nil if PD does not know the id.
func (c *cluster) reportedRegion(id uint64) *region {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return c.reported.byID[id]
}

func (c *cluster) availablePercent(store int) int {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.status[store].condition == full {
		return 0
	}
	return c.status[store].availablePercent
}

// measureLocked returns the number of entries in the default column family, and the size of their keys and values.
func (c *cluster) measureLocked() (entries, size int64) {
	forEach(c.engine.family("default"), nil, nil, func(key, value []byte) bool {
		entries++
		size += int64(len(decodeKey(c.config.api, key)) + len(value))
		return true
	})
	return entries, size
}

// loseLocked replaces the key's region with an empty one, as unsafe recovery does when no replica is left.
func (c *cluster) loseLocked(key []byte) {
	lost := c.regions.find(key)
	c.recoverLocked(c.newRegionLocked(lost.Start, lost.End, c.stores.nextUp(lost.Leader)), nil)
}

// rollBackLocked continues the key's region from the checkpoint, as unsafe recovery does from a lagging replica.
func (c *cluster) rollBackLocked(key []byte) error {
	if c.engine.checkpoint == nil {
		return errors.New("there is no checkpoint")
	}
	current := c.regions.find(key)
	recovered := current.withLeader(c.stores.nextUp(current.Leader))
	recovered.ConfVer += 2 // One for each failed voter of three.
	c.recoverLocked(recovered, c.engine.checkpoint)
	return nil
}

func (c *cluster) recoverLocked(r *region, data map[string]*leveldb.Snapshot) {
	for family := range familyDirs {
		c.engine.replaceRange(family, r.Start, r.End, data[family])
	}
	delete(c.elections, r.ID)
	c.commitLocked(r)
	c.reportLocked(r.Start, r.End)
}
