// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

// The checks of TiKV's raftstore. A failure is returned in a response's region_error.

import (
	"fmt"

	"github.com/pingcap/kvproto/pkg/errorpb"
	"github.com/pingcap/kvproto/pkg/kvrpcpb"
	"github.com/pingcap/kvproto/pkg/metapb"
)

const (
	raftEntryBytesMax  = 8 << 20
	siblingsInErrorMax = 10
)

// checkContextLocked returns the request's region if this store leads it and the request has its current version.
// TiKV does not compare conf_ver for reads and writes.
func (c *cluster) checkContextLocked(store int, request *kvrpcpb.Context) (*region, *errorpb.Error) {
	if sent := request.GetPeer().GetStoreId(); sent != storeID(store) {
		return nil, &errorpb.Error{
			Message:       fmt.Sprintf("to store id %d, mine %d", sent, storeID(store)),
			StoreNotMatch: &errorpb.StoreNotMatch{RequestStoreId: sent, ActualStoreId: storeID(store)},
		}
	}
	r := c.regions.byID[request.RegionId]
	if r == nil {
		return nil, &errorpb.Error{
			Message:        fmt.Sprintf("region %d not found", request.RegionId),
			RegionNotFound: &errorpb.RegionNotFound{RegionId: request.RegionId},
		}
	}
	if own := r.peer(store).Id; request.Peer.Id != own {
		return nil, mismatchPeerID(request.Peer.Id, own)
	}
	if !c.stores.canLead(r.Leader) {
		return nil, notLeader(r, c.wakeLocked(r, store))
	}
	if store != r.Leader {
		return nil, notLeader(r, r.peer(r.Leader))
	}
	if request.RegionEpoch == nil {
		return nil, &errorpb.Error{Message: "missing epoch!"}
	}
	if request.RegionEpoch.Version != r.Version {
		return nil, c.epochNotMatchLocked(r, request.RegionEpoch)
	}
	return r, nil
}

// checkWriteLocked adds the checks that precede a Raft proposal. A full disk rejects deletes as well as puts.
func (c *cluster) checkWriteLocked(store int, request *kvrpcpb.Context, entryBytes int) (*region, *errorpb.Error) {
	r, err := c.checkContextLocked(store, request)
	if err != nil {
		return nil, err
	}
	switch c.status[store].condition {
	case busy:
		return nil, &errorpb.Error{ServerIsBusy: &errorpb.ServerIsBusy{Reason: "scheduler is busy", BackoffMs: 100}}
	case full:
		const reason = "propose failed: tikv disk full, cmd diskFullOpt=AllowedOnAlmostFull, leader diskUsage=AlreadyFull"
		return nil, &errorpb.Error{
			Message:  fmt.Sprintf("store ids [%d], errmsg %s", storeID(store), reason),
			DiskFull: &errorpb.DiskFull{StoreId: []uint64{storeID(store)}, Reason: reason},
		}
	}
	if entryBytes > raftEntryBytesMax {
		return nil, &errorpb.Error{
			Message:           fmt.Sprintf("raft entry is too large, region %d, entry size %d", r.ID, entryBytes),
			RaftEntryTooLarge: &errorpb.RaftEntryTooLarge{RegionId: r.ID, EntrySize: uint64(entryBytes)},
		}
	}
	return r, nil
}

func notLeader(r *region, hint *metapb.Peer) *errorpb.Error {
	described := "None"
	if hint != nil {
		described = fmt.Sprintf("Some(id: %d store_id: %d)", hint.Id, hint.StoreId)
	}
	return &errorpb.Error{
		Message:   fmt.Sprintf("peer is not leader for region %d, leader may %s", r.ID, described),
		NotLeader: &errorpb.NotLeader{RegionId: r.ID, Leader: hint},
	}
}

func mismatchPeerID(sent, own uint64) *errorpb.Error {
	return &errorpb.Error{
		Message:        fmt.Sprintf("mismatch peer id %d != %d", sent, own),
		MismatchPeerId: &errorpb.MismatchPeerId{RequestPeerId: sent, StorePeerId: own},
	}
}

// epochNotMatchLocked lists the region and, nearest first, the left neighbours that may have been split from it.
// As in TiKV, the list is a guess: it may cover more or less than the range that the client knew.
func (c *cluster) epochNotMatchLocked(r *region, sent *metapb.RegionEpoch) *errorpb.Error {
	current := []*metapb.Region{r.meta(len(c.stores))}
	newest := r.Version
	for i := c.regions.indexOf(r.Start) - 1; i >= 0 && sent.Version < r.Version; i-- {
		sibling := c.regions.sorted[i]
		current = append(current, sibling.meta(len(c.stores)))
		if sibling.Version > newest {
			newest = sibling.Version
		}
		if siblings := uint64(len(current) - 1); siblings == siblingsInErrorMax || siblings == newest-sent.Version {
			break
		}
	}
	return &errorpb.Error{
		Message: fmt.Sprintf("EpochNotMatch current epoch of region %d is conf_ver: %d version: %d, but you sent conf_ver: %d version: %d",
			r.ID, r.ConfVer, r.Version, sent.ConfVer, sent.Version),
		EpochNotMatch: &errorpb.EpochNotMatch{CurrentRegions: current},
	}
}

func keyNotInRegion(r *region, key []byte) *errorpb.Error {
	return &errorpb.Error{
		Message:        fmt.Sprintf("key %X is not in region key range [%X, %X) for region %d", key, r.Start, r.End, r.ID),
		KeyNotInRegion: &errorpb.KeyNotInRegion{Key: key, RegionId: r.ID, StartKey: r.Start, EndKey: r.End},
	}
}
