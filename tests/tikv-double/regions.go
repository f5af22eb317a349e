// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import (
	"bytes"
	"sort"

	"github.com/pingcap/kvproto/pkg/metapb"
)

// A region has one peer on every store. Regions are immutable once they are in a table, so they can be read without
// a lock; a change replaces the region with a modified copy.
type region struct {
	ID               uint64
	Start, End       []byte // Encoded keys. Empty means no bound.
	Version, ConfVer uint64
	FirstPeerID      uint64 // The peer on store N has the id FirstPeerID + N.
	Leader           int    // The index of the store that leads, or that led last.
}

func storeID(store int) uint64 {
	return uint64(store + 1)
}

// isBefore reports whether key is below the exclusive bound end, where an empty end means no bound.
func isBefore(key, end []byte) bool {
	return len(end) == 0 || bytes.Compare(key, end) < 0
}

func (r *region) contains(key []byte) bool {
	return bytes.Compare(key, r.Start) >= 0 && isBefore(key, r.End)
}

// clampEnd returns the lower of end and the region's end.
func (r *region) clampEnd(end []byte) []byte {
	if len(end) > 0 && isBefore(end, r.End) {
		return end
	}
	return r.End
}

func (r *region) withLeader(store int) *region {
	changed := *r
	changed.Leader = store
	return &changed
}

func (r *region) peer(store int) *metapb.Peer {
	return &metapb.Peer{Id: r.FirstPeerID + uint64(store), StoreId: storeID(store)}
}

func (r *region) meta(stores int) *metapb.Region {
	epoch := &metapb.RegionEpoch{ConfVer: r.ConfVer, Version: r.Version}
	meta := &metapb.Region{Id: r.ID, StartKey: r.Start, EndKey: r.End, RegionEpoch: epoch}
	for store := range stores {
		meta.Peers = append(meta.Peers, r.peer(store))
	}
	return meta
}

// A regionTable indexes regions that cover the key space without gaps or overlaps.
type regionTable struct {
	sorted []*region
	byID   map[uint64]*region
}

func newRegionTable(sorted []*region) *regionTable {
	t := &regionTable{byID: map[uint64]*region{}}
	t.replace(sorted)
	return t
}

func (t *regionTable) indexOf(key []byte) int {
	return sort.Search(len(t.sorted), func(i int) bool { return isBefore(key, t.sorted[i].End) })
}

func (t *regionTable) find(key []byte) *region {
	return t.sorted[t.indexOf(key)]
}

// overlapping returns the regions from the one that contains start to the last one that begins before end. The
// result is valid until the table changes.
func (t *regionTable) overlapping(start, end []byte) []*region {
	rest := t.sorted[t.indexOf(start):]
	return rest[:sort.Search(len(rest), func(i int) bool { return !isBefore(rest[i].Start, end) })]
}

// replace inserts a run of adjacent regions, which must begin and end at existing boundaries, and removes the regions
// that it covers.
func (t *regionTable) replace(run []*region) {
	first := t.indexOf(run[0].Start)
	covered := t.overlapping(run[0].Start, run[len(run)-1].End)
	for _, r := range covered {
		delete(t.byID, r.ID)
	}
	for _, r := range run {
		t.byID[r.ID] = r
	}
	if len(run) == len(covered) {
		copy(covered, run)
		return
	}
	tail := t.sorted[first+len(covered):]
	sorted := make([]*region, 0, first+len(run)+len(tail))
	sorted = append(sorted, t.sorted[:first]...)
	sorted = append(sorted, run...)
	t.sorted = append(sorted, tail...)
}
