// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"

	"github.com/pingcap/goleveldb/leveldb"
	"github.com/pingcap/kvproto/pkg/errorpb"
	"github.com/pingcap/kvproto/pkg/kvrpcpb"
	"github.com/pingcap/kvproto/pkg/tikvpb"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// kvServer implements the gRPC service of one store. Each call runs its checks in TiKV's order.
type kvServer struct {
	tikvpb.UnimplementedTikvServer
	store    int
	config   *config
	cluster  *cluster
	counters *counters
}

func (s *kvServer) command(name string, request *kvrpcpb.Context, cf string) rawCommand {
	return rawCommand{name: name, storageAPI: s.config.api, requestAPI: request.GetApiVersion(), cf: cf}
}

// snapshot returns the request's region and a snapshot that the caller must release. For an invalid column family,
// which TiKV reports only after the region checks, it is a snapshot of the default one.
func (s *kvServer) snapshot(request *kvrpcpb.Context, command rawCommand) (*region, *leveldb.Snapshot, *errorpb.Error) {
	s.cluster.mutex.Lock()
	defer s.cluster.mutex.Unlock()
	r, err := s.cluster.checkContextLocked(s.store, request)
	if err != nil {
		return nil, nil, err
	}
	if command.checkFamily() != nil {
		command.cf = ""
	}
	return r, s.cluster.engine.snapshot(command.family()), nil
}

func (s *kvServer) RawBatchGet(_ context.Context, request *kvrpcpb.RawBatchGetRequest) (*kvrpcpb.RawBatchGetResponse, error) {
	command := s.command("raw_batch_get", request.Context, request.Cf)
	if err := command.checkKeyModes(request.Keys); err != nil {
		return &kvrpcpb.RawBatchGetResponse{Pairs: err.asPairs()}, nil
	}
	r, snapshot, regionError := s.snapshot(request.Context, command)
	if regionError != nil {
		return &kvrpcpb.RawBatchGetResponse{RegionError: regionError}, nil
	}
	defer snapshot.Release()
	if err := command.checkFamily(); err != nil {
		return &kvrpcpb.RawBatchGetResponse{Pairs: err.asPairs()}, nil
	}
	response := &kvrpcpb.RawBatchGetResponse{}
	for _, key := range request.Keys {
		encoded := encodeKey(s.config.api, key)
		if !r.contains(encoded) {
			// TiKV reports this for the single key, not as a region error.
			outside := storageError{debug: fmt.Sprintf("Kv(Error(Other(%q)))", keyNotInRegion(r, encoded).Message)}
			response.Pairs = append(response.Pairs, outside.asPairs()...)
			continue
		}
		if value, err := snapshot.Get(encoded, nil); !errors.Is(err, leveldb.ErrNotFound) {
			must(err)
			response.Pairs = append(response.Pairs, &kvrpcpb.KvPair{Key: key, Value: value})
		}
	}
	return response, nil
}

func (s *kvServer) RawBatchScan(_ context.Context, request *kvrpcpb.RawBatchScanRequest) (*kvrpcpb.RawBatchScanResponse, error) {
	s.counters.scans.Add(1)
	if request.Reverse {
		return nil, status.Error(codes.Unimplemented, "the mock has no reverse scans")
	}
	command := s.command("raw_batch_scan", request.Context, request.Cf)
	if err := command.checkRangeModes(request.Ranges...); err != nil {
		return &kvrpcpb.RawBatchScanResponse{Kvs: err.asPairs()}, nil
	}
	r, snapshot, regionError := s.snapshot(request.Context, command)
	if regionError != nil {
		return &kvrpcpb.RawBatchScanResponse{RegionError: regionError}, nil
	}
	defer snapshot.Release()
	if err := firstError(command.checkFamily(), checkRangesAreNotEmpty(request.Ranges)); err != nil {
		return &kvrpcpb.RawBatchScanResponse{Kvs: err.asPairs()}, nil
	}
	response := &kvrpcpb.RawBatchScanResponse{}
	if request.EachLimit == 0 {
		return response, nil
	}
	for i, keys := range request.Ranges {
		// A range may start at the region's end. Its own end is cut to the region's without an error.
		start := encodeKey(s.config.api, keys.StartKey)
		if !r.contains(start) && (len(r.End) == 0 || !bytes.Equal(start, r.End)) {
			return &kvrpcpb.RawBatchScanResponse{RegionError: keyNotInRegion(r, start)}, nil
		}
		end := r.clampEnd(encodeKey(s.config.api, rangeEnd(request.Ranges, i)))
		remaining := request.EachLimit
		forEach(snapshot, start, end, func(key, value []byte) bool {
			pair := &kvrpcpb.KvPair{Key: decodeKey(s.config.api, key)}
			if !request.KeyOnly {
				pair.Value = append([]byte(nil), value...)
			}
			response.Kvs = append(response.Kvs, pair)
			remaining--
			return remaining > 0
		})
	}
	return response, nil
}
