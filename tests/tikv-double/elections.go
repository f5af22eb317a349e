// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import (
	"time"

	"github.com/pingcap/kvproto/pkg/metapb"
)

// An election exists for a region that has lost its leader and has been woken by a request. A region without a
// leader and without an election is hibernated.
type election struct {
	wokenAt   time.Time
	scheduled bool
}

// wakeLocked handles a request that reached a replica of a region without a leader, and returns the replica's leader
// hint. A follower names the lost leader until its election timeout, halfway through the election, and then no leader.
func (c *cluster) wakeLocked(r *region, store int) *metapb.Peer {
	e := c.elections[r.ID]
	if e == nil {
		e = &election{wokenAt: time.Now()}
		c.elections[r.ID] = e
	}
	if !e.scheduled && c.stores.hasMajority() {
		e.scheduled = true
		time.AfterFunc(c.config.election, func() { c.finishElection(r.ID, e) })
	}
	if store == r.Leader || time.Since(e.wokenAt) >= c.config.election/2 {
		return nil
	}
	return r.peer(r.Leader)
}

func (c *cluster) finishElection(regionID uint64, e *election) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	e.scheduled = false
	if c.elections[regionID] != e || !c.stores.hasMajority() {
		return
	}
	delete(c.elections, regionID)
	if r := c.regions.byID[regionID]; r != nil {
		c.commitLocked(r.withLeader(c.stores.nextUp(r.Leader)))
		c.reportLocked(r.Start, r.End)
	}
}

// setStoreStateLocked also cancels the elections of regions whose leader is back.
func (c *cluster) setStoreStateLocked(store int, state liveness) error {
	if err := c.stores[store].setState(state); err != nil {
		return err
	}
	for id := range c.elections {
		if r := c.regions.byID[id]; r == nil || c.stores.canLead(r.Leader) {
			delete(c.elections, id)
		}
	}
	return nil
}

// moveLeadersLocked transfers every live leader to the next store that is up. PD learns after the election time.
func (c *cluster) moveLeadersLocked() {
	var moved []*region
	for _, r := range c.regions.sorted {
		if c.stores.canLead(r.Leader) {
			r = r.withLeader(c.stores.nextUp(r.Leader))
		}
		moved = append(moved, r)
	}
	c.commitLocked(moved...)
	time.AfterFunc(c.config.election, func() { c.report(nil, nil) })
}
