// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"syscall"

	"github.com/pingcap/goleveldb/leveldb"
	"github.com/pingcap/kvproto/pkg/errorpb"
	"github.com/pingcap/kvproto/pkg/kvrpcpb"
)

// Estimates of what a Raft entry needs in addition to keys and values.
const (
	entryHeaderBytes = 32
	mutationBytes    = 10
)

// A mutation is a batch of puts or deletes with encoded keys.
type mutation struct {
	context *kvrpcpb.Context
	family  string
	keys    [][]byte
	batch   leveldb.Batch
	bytes   int
}

func (m *mutation) addKey(key []byte, valueBytes int) {
	m.keys = append(m.keys, key)
	m.bytes += mutationBytes + len(key) + valueBytes
}

// step counts the steps of -die-at, and kills the process at the chosen one.
func (s *kvServer) step() {
	if s.counters.writeSteps.Add(1) == s.config.dieAt {
		must(syscall.Kill(os.Getpid(), syscall.SIGKILL))
		select {}
	}
}

func (s *kvServer) checkMutationLocked(m *mutation) (*region, *errorpb.Error) {
	r, err := s.cluster.checkWriteLocked(s.store, m.context, entryHeaderBytes+m.bytes)
	if err != nil {
		return nil, err
	}
	for _, key := range m.keys {
		if !r.contains(key) {
			return nil, keyNotInRegion(r, key)
		}
	}
	return r, nil
}

func (s *kvServer) RawBatchPut(ctx context.Context, request *kvrpcpb.RawBatchPutRequest) (*kvrpcpb.RawBatchPutResponse, error) {
	s.counters.puts.Add(1)
	s.step()
	defer s.step()
	command := s.command("raw_batch_put", request.Context, request.Cf)
	m := &mutation{context: request.Context, family: command.family()}
	var keys [][]byte
	for _, pair := range request.Pairs {
		keys = append(keys, pair.Key)
		key := encodeKey(s.config.api, pair.Key)
		m.addKey(key, len(pair.Value))
		m.batch.Put(key, pair.Value)
	}
	if err := firstError(command.checkWrite(keys), command.checkTTLs(request.Ttls)); err != nil {
		return &kvrpcpb.RawBatchPutResponse{Error: err.display}, nil
	}

	c := s.cluster
	c.mutex.Lock()
	defer c.mutex.Unlock()
	r, regionError := s.checkMutationLocked(m)
	if regionError == nil && c.slowAboveRows > 0 && len(keys) > c.slowAboveRows {
		c.mutex.Unlock()
		<-ctx.Done()
		c.mutex.Lock()
		// A delayed write is dropped if the region has changed or lost its leader in the meantime.
		r, regionError = s.checkMutationLocked(m)
	}
	if regionError == nil {
		must(c.engine.family(m.family).Write(&m.batch, nil))
		c.splitAfterPutLocked(r, m.keys)
	}
	return &kvrpcpb.RawBatchPutResponse{RegionError: regionError}, nil
}

func (s *kvServer) RawBatchDelete(_ context.Context, request *kvrpcpb.RawBatchDeleteRequest) (*kvrpcpb.RawBatchDeleteResponse, error) {
	s.counters.deletes.Add(1)
	s.step()
	defer s.step()
	command := s.command("raw_batch_delete", request.Context, request.Cf)
	if err := command.checkWrite(request.Keys); err != nil {
		return &kvrpcpb.RawBatchDeleteResponse{Error: err.display}, nil
	}
	m := &mutation{context: request.Context, family: command.family()}
	for _, key := range request.Keys {
		key = encodeKey(s.config.api, key)
		m.addKey(key, 0)
		m.batch.Delete(key)
	}

	s.cluster.mutex.Lock()
	defer s.cluster.mutex.Unlock()
	_, regionError := s.checkMutationLocked(m)
	if regionError == nil {
		must(s.cluster.engine.family(m.family).Write(&m.batch, nil))
	}
	return &kvrpcpb.RawBatchDeleteResponse{RegionError: regionError}, nil
}

func (s *kvServer) RawDeleteRange(_ context.Context, request *kvrpcpb.RawDeleteRangeRequest) (*kvrpcpb.RawDeleteRangeResponse, error) {
	s.counters.deletes.Add(1)
	s.step()
	defer s.step()
	command := s.command("raw_delete_range", request.Context, request.Cf)
	keys := &kvrpcpb.KeyRange{StartKey: request.StartKey, EndKey: request.EndKey}
	if err := firstError(checkKeySizes(keys.StartKey, keys.EndKey), command.checkRangeModes(keys), command.checkFamily()); err != nil {
		return &kvrpcpb.RawDeleteRangeResponse{Error: err.display}, nil
	}
	start := encodeKey(s.config.api, keys.StartKey)
	end := encodeKey(s.config.api, keys.EndKey)

	s.cluster.mutex.Lock()
	defer s.cluster.mutex.Unlock()
	r, regionError := s.cluster.checkWriteLocked(s.store, request.Context, entryHeaderBytes+len(start)+len(end))
	if regionError == nil {
		regionError = checkDeleteRange(r, start, end)
	}
	if regionError == nil {
		s.cluster.engine.replaceRange(command.family(), start, end, nil)
	}
	return &kvrpcpb.RawDeleteRangeResponse{RegionError: regionError}, nil
}

// checkDeleteRange requires both bounds to be within the region, unlike a scan.
func checkDeleteRange(r *region, start, end []byte) *errorpb.Error {
	switch {
	case !isBefore(start, end):
		return &errorpb.Error{Message: fmt.Sprintf("invalid delete range command, start_key: %v, end_key: %v", start, end)}
	case !r.contains(start):
		return keyNotInRegion(r, start)
	case !bytes.Equal(r.clampEnd(end), end):
		return keyNotInRegion(r, end)
	}
	return nil
}
