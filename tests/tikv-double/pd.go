// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import (
	"context"
	"errors"

	"github.com/pingcap/kvproto/pkg/pdpb"
	pd "github.com/tikv/pd/client"
)

// The placement driver, as far as a raw client asks it: who leads, and where a key is.
type pdServer struct {
	pdpb.UnimplementedPDServer
	url       string
	driver    pd.Client
	noRegions bool
}

var header = &pdpb.ResponseHeader{ClusterId: 1}

func (s *pdServer) GetMembers(context.Context, *pdpb.GetMembersRequest) (*pdpb.GetMembersResponse, error) {
	member := &pdpb.Member{Name: "pd", MemberId: 1, ClientUrls: []string{s.url}, PeerUrls: []string{s.url}}
	return &pdpb.GetMembersResponse{Header: header, Members: []*pdpb.Member{member}, Leader: member, EtcdLeader: member}, nil
}

func regionResponse(region *pd.Region, err error) (*pdpb.GetRegionResponse, error) {
	if err != nil || region == nil {
		return &pdpb.GetRegionResponse{Header: header}, err
	}
	return &pdpb.GetRegionResponse{Header: header, Region: region.Meta, Leader: region.Leader}, nil
}

func (s *pdServer) GetRegion(ctx context.Context, request *pdpb.GetRegionRequest) (*pdpb.GetRegionResponse, error) {
	if s.noRegions {
		return nil, errors.New("the regions are not known")
	}
	return regionResponse(s.driver.GetRegion(ctx, request.RegionKey))
}

func (s *pdServer) GetRegionByID(ctx context.Context, request *pdpb.GetRegionByIDRequest) (*pdpb.GetRegionResponse, error) {
	return regionResponse(s.driver.GetRegionByID(ctx, request.RegionId))
}

func (s *pdServer) GetStore(ctx context.Context, request *pdpb.GetStoreRequest) (*pdpb.GetStoreResponse, error) {
	store, err := s.driver.GetStore(ctx, request.StoreId)
	return &pdpb.GetStoreResponse{Header: header, Store: store}, err
}
