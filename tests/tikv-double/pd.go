// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/pingcap/kvproto/pkg/keyspacepb"
	"github.com/pingcap/kvproto/pkg/metapb"
	"github.com/pingcap/kvproto/pkg/pdpb"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

const (
	clusterID          uint64 = 7_400_000_000_000_000_001
	storeCapacityBytes uint64 = 1000 << 30
)

var (
	errNotLeader        = status.Error(codes.Unavailable, "not leader")
	errFollowerHandling = status.Error(codes.Unavailable, "not leader and follower handling not allowed")
	errNoRegions        = errors.New("the regions are not known")
)

// pdServer implements the gRPC services of one PD member.
type pdServer struct {
	pdpb.UnimplementedPDServer
	keyspacepb.UnimplementedKeyspaceServer
	member   int
	config   *config
	members  *members
	cluster  *cluster
	counters *counters
}

func okHeader() *pdpb.ResponseHeader {
	return &pdpb.ResponseHeader{ClusterId: clusterID}
}

func errorHeader(kind pdpb.ErrorType, message string) *pdpb.ResponseHeader {
	return &pdpb.ResponseHeader{ClusterId: clusterID, Error: &pdpb.Error{Type: kind, Message: message}}
}

// checkRequest returns followerError on a follower. PD words that error differently for region lookups.
func (s *pdServer) checkRequest(header *pdpb.RequestHeader, followerError error) error {
	if !s.members.isLeader(s.member) {
		return followerError
	}
	if id := header.GetClusterId(); id != clusterID {
		return status.Errorf(codes.FailedPrecondition, "mismatch cluster id, need %d but got %d", clusterID, id)
	}
	return nil
}

func (s *pdServer) GetMembers(context.Context, *pdpb.GetMembersRequest) (*pdpb.GetMembersResponse, error) {
	scheme, otherScheme := "http://", "https://"
	if s.config.tlsDir != "" {
		scheme, otherScheme = otherScheme, scheme
	}
	response := &pdpb.GetMembersResponse{Header: okHeader()}
	for i, endpoint := range s.members.endpoints {
		urls := []string{scheme + endpoint.address}
		if s.config.otherURL {
			urls = append([]string{otherScheme + "127.0.0.1:0"}, urls...) // Nothing can listen on port 0.
		}
		member := &pdpb.Member{Name: fmt.Sprint("pd-", i), MemberId: uint64(i + 1), ClientUrls: urls, PeerUrls: urls}
		response.Members = append(response.Members, member)
	}
	if leader := s.members.namedLeader(); leader != noLeader {
		response.Leader = response.Members[leader]
		response.EtcdLeader = response.Leader
	}
	return response, nil
}

func (s *pdServer) regionResponse(r *region) *pdpb.GetRegionResponse {
	s.counters.lookups.Add(1)
	if r == nil {
		return &pdpb.GetRegionResponse{Header: okHeader()}
	}
	return &pdpb.GetRegionResponse{Header: okHeader(), Region: r.meta(len(s.cluster.stores)), Leader: r.peer(r.Leader)}
}

func (s *pdServer) GetRegion(_ context.Context, request *pdpb.GetRegionRequest) (*pdpb.GetRegionResponse, error) {
	if err := s.checkRequest(request.Header, errFollowerHandling); err != nil {
		return nil, err
	}
	if s.config.noRegions {
		return nil, errNoRegions
	}
	return s.regionResponse(s.cluster.reportedRegions(request.RegionKey, nil, 1)[0]), nil
}

func (s *pdServer) GetRegionByID(_ context.Context, request *pdpb.GetRegionByIDRequest) (*pdpb.GetRegionResponse, error) {
	if err := s.checkRequest(request.Header, errFollowerHandling); err != nil {
		return nil, err
	}
	return s.regionResponse(s.cluster.reportedRegion(request.RegionId)), nil
}

func (s *pdServer) ScanRegions(_ context.Context, request *pdpb.ScanRegionsRequest) (*pdpb.ScanRegionsResponse, error) {
	if err := s.checkRequest(request.Header, errFollowerHandling); err != nil {
		return nil, err
	}
	if s.config.noRegions {
		return nil, errNoRegions
	}
	s.counters.lookups.Add(1)
	response := &pdpb.ScanRegionsResponse{Header: okHeader()}
	for _, r := range s.cluster.reportedRegions(request.StartKey, request.EndKey, int(request.Limit)) {
		found := &pdpb.Region{Region: r.meta(len(s.cluster.stores)), Leader: r.peer(r.Leader)}
		response.Regions = append(response.Regions, found)
		response.RegionMetas = append(response.RegionMetas, found.Region)
		response.Leaders = append(response.Leaders, found.Leader)
	}
	return response, nil
}

// storeMeta reports the state Up even for a dead store, as PD does until an operator removes the store.
func (s *pdServer) storeMeta(store int) *metapb.Store {
	return &metapb.Store{
		Id: storeID(store), Address: s.cluster.stores[store].address, Version: "8.1.2",
		State: metapb.StoreState_Up, NodeState: metapb.NodeState_Serving,
	}
}

func (s *pdServer) GetStore(_ context.Context, request *pdpb.GetStoreRequest) (*pdpb.GetStoreResponse, error) {
	if err := s.checkRequest(request.Header, errNotLeader); err != nil {
		return nil, err
	}
	for store := range s.cluster.stores {
		if storeID(store) == request.StoreId {
			available := storeCapacityBytes / 100 * uint64(s.cluster.availablePercent(store))
			stats := &pdpb.StoreStats{
				StoreId: request.StoreId, Capacity: storeCapacityBytes, Available: available, UsedSize: storeCapacityBytes - available,
			}
			return &pdpb.GetStoreResponse{Header: okHeader(), Store: s.storeMeta(store), Stats: stats}, nil
		}
	}
	message := fmt.Sprintf("invalid store ID %d, not found", request.StoreId)
	return &pdpb.GetStoreResponse{Header: errorHeader(pdpb.ErrorType_UNKNOWN, message)}, nil
}

func (s *pdServer) GetAllStores(_ context.Context, request *pdpb.GetAllStoresRequest) (*pdpb.GetAllStoresResponse, error) {
	if err := s.checkRequest(request.Header, errNotLeader); err != nil {
		return nil, err
	}
	response := &pdpb.GetAllStoresResponse{Header: okHeader()}
	for store := range s.cluster.stores {
		response.Stores = append(response.Stores, s.storeMeta(store))
	}
	return response, nil
}

func (s *pdServer) LoadKeyspace(_ context.Context, request *keyspacepb.LoadKeyspaceRequest) (*keyspacepb.LoadKeyspaceResponse, error) {
	if err := s.checkRequest(request.Header, errNotLeader); err != nil {
		return nil, err
	}
	for id, name := range s.config.keyspaces {
		if name == request.Name {
			keyspace := &keyspacepb.KeyspaceMeta{Id: uint32(id), Name: name, State: keyspacepb.KeyspaceState_ENABLED}
			return &keyspacepb.LoadKeyspaceResponse{Header: okHeader(), Keyspace: keyspace}, nil
		}
	}
	return &keyspacepb.LoadKeyspaceResponse{Header: errorHeader(pdpb.ErrorType_ENTRY_NOT_FOUND, "keyspace does not exist")}, nil
}
