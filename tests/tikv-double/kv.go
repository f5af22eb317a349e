// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import (
	"bytes"
	"context"
	"os"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/pingcap/kvproto/pkg/kvrpcpb"
	"github.com/pingcap/kvproto/pkg/tikvpb"
	"github.com/tikv/client-go/v2/testutils"
	"github.com/tikv/client-go/v2/tikvrpc"
)

// What all stores share.
type rawStore struct {
	client  *testutils.MockClient
	regions *regions
	dieAt   int64
	steps   atomic.Int64
}

func (s *rawStore) step() {
	if s.steps.Add(1) == s.dieAt {
		must(syscall.Kill(os.Getpid(), syscall.SIGKILL))
		select {}
	}
}

type kvServer struct {
	tikvpb.UnimplementedTikvServer
	*rawStore
	address string
}

// The mock refuses a request whose region, epoch or leader is out of date.
func send[Response any](ctx context.Context, s *kvServer, kind tikvrpc.CmdType, request any, region *kvrpcpb.Context) (*Response, error) {
	if region == nil {
		region = &kvrpcpb.Context{}
	}
	response, err := s.client.SendRequest(ctx, s.address, tikvrpc.NewRequest(kind, request, *region), time.Minute)
	if err != nil {
		return nil, err
	}
	return response.Resp.(*Response), nil
}

func (s *kvServer) RawBatchPut(ctx context.Context, request *kvrpcpb.RawBatchPutRequest) (*kvrpcpb.RawBatchPutResponse, error) {
	s.step()
	defer s.step()
	response, err := send[kvrpcpb.RawBatchPutResponse](ctx, s, tikvrpc.CmdRawBatchPut, request, request.Context)
	if count := len(request.Pairs); err == nil && response.RegionError == nil && count > 0 {
		s.regions.notePut(count, request.Pairs[count/2].Key)
	}
	return response, err
}

func (s *kvServer) RawBatchDelete(ctx context.Context, request *kvrpcpb.RawBatchDeleteRequest) (*kvrpcpb.RawBatchDeleteResponse, error) {
	s.step()
	defer s.step()
	return send[kvrpcpb.RawBatchDeleteResponse](ctx, s, tikvrpc.CmdRawBatchDelete, request, request.Context)
}

// The mock also lists keys that it lacks, with a nil value; TiKV leaves them out.
func (s *kvServer) RawBatchGet(ctx context.Context, request *kvrpcpb.RawBatchGetRequest) (*kvrpcpb.RawBatchGetResponse, error) {
	response, err := send[kvrpcpb.RawBatchGetResponse](ctx, s, tikvrpc.CmdRawBatchGet, request, request.Context)
	if err != nil {
		return nil, err
	}
	found := response.Pairs[:0]
	for _, pair := range response.Pairs {
		if pair.Value != nil {
			found = append(found, pair)
		}
	}
	response.Pairs = found
	return response, nil
}

// The mock has no such call: it is one scan for each range.
func (s *kvServer) RawBatchScan(ctx context.Context, request *kvrpcpb.RawBatchScanRequest) (*kvrpcpb.RawBatchScanResponse, error) {
	response := &kvrpcpb.RawBatchScanResponse{}
	for _, keys := range request.Ranges {
		if len(keys.EndKey) > 0 && bytes.Compare(keys.StartKey, keys.EndKey) >= 0 {
			refusal := &kvrpcpb.KvPair{Error: &kvrpcpb.KeyError{Abort: "Invalid KeyRanges"}}
			return &kvrpcpb.RawBatchScanResponse{Kvs: []*kvrpcpb.KvPair{refusal}}, nil
		}
		scan := &kvrpcpb.RawScanRequest{StartKey: keys.StartKey, EndKey: keys.EndKey, Limit: request.EachLimit}
		found, err := send[kvrpcpb.RawScanResponse](ctx, s, tikvrpc.CmdRawScan, scan, request.Context)
		if err != nil {
			return nil, err
		}
		if found.RegionError != nil {
			return &kvrpcpb.RawBatchScanResponse{RegionError: found.RegionError}, nil
		}
		response.Kvs = append(response.Kvs, found.Kvs...)
	}
	if request.KeyOnly {
		for _, pair := range response.Kvs {
			pair.Value = nil
		}
	}
	return response, nil
}
