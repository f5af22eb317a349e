// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import (
	"bytes"
	"errors"
	"sort"
	"time"
)

// How long PD takes to learn of a split that writes have caused.
const splitReportDelay = 5 * time.Millisecond

func sortedKeys(keys [][]byte) [][]byte {
	sort.Slice(keys, func(i, j int) bool { return bytes.Compare(keys[i], keys[j]) < 0 })
	return keys
}

// planSplitLocked returns the regions that result from splitting parent at sorted keys that it contains. As in TiKV,
// the rightmost region keeps the id, and every version is the parent's plus the number of new regions. The new
// leaders are spread over the stores, as PD's scheduler would do later.
func (c *cluster) planSplitLocked(parent *region, keys [][]byte) []*region {
	var run []*region
	rest := *parent
	for _, key := range keys {
		if bytes.Equal(key, rest.Start) {
			continue
		}
		leader := parent.Leader
		if c.stores.canLead(leader) {
			leader = c.stores.nextUp((len(c.regions.sorted) + len(run) - 1) % len(c.stores))
		}
		run = append(run, c.newRegionLocked(rest.Start, key, leader))
		rest.Start = key
	}
	run = append(run, &rest)
	for _, r := range run {
		r.Version = parent.Version + uint64(len(run)-1)
		r.ConfVer = parent.ConfVer
	}
	return run
}

// splitLocked makes every key a region boundary, and tells PD.
func (c *cluster) splitLocked(keys [][]byte) {
	for keys = sortedKeys(keys); len(keys) > 0; {
		parent := c.regions.find(keys[0])
		inside := sort.Search(len(keys), func(i int) bool { return !parent.contains(keys[i]) })
		c.commitLocked(c.planSplitLocked(parent, keys[:inside])...)
		keys = keys[inside:]
	}
	c.reportLocked(nil, nil)
}

// splitAfterPutLocked splits much earlier than TiKV, so that small tests cross boundaries and see changed epochs.
// A thousand entries create about ten regions, and ten million about two hundred.
func (c *cluster) splitAfterPutLocked(r *region, keys [][]byte) {
	c.rowsSinceSplit += len(keys)
	count := len(c.regions.sorted)
	middle := keys[len(keys)/2]
	if c.rowsSinceSplit < 4*count*count || c.rowsSinceSplit < c.config.regionRows || bytes.Equal(middle, r.Start) {
		return
	}
	c.rowsSinceSplit = 0
	c.commitLocked(c.planSplitLocked(r, [][]byte{middle})...)
	time.AfterFunc(splitReportDelay, func() { c.report(r.Start, r.End) })
}

// mergeLocked merges the key's region into its right neighbour, which keeps its id, and tells PD.
func (c *cluster) mergeLocked(key []byte) error {
	source := c.regions.find(key)
	if len(source.End) == 0 {
		return errors.New("the last region has no right neighbour")
	}
	merged := *c.regions.find(source.End)
	merged.Start = source.Start
	// PrepareMerge increments the source's version, and CommitMerge increments the higher of the two versions.
	if merged.Version <= source.Version {
		merged.Version = source.Version + 1
	}
	merged.Version++
	c.commitLocked(&merged)
	c.reportLocked(merged.Start, merged.End)
	return nil
}
