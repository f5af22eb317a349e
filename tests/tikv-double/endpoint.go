// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import (
	"context"
	"fmt"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
)

type liveness int

const (
	up liveness = iota
	down
	hung
)

// An endpoint is the gRPC server of one PD member or store. It hangs below TLS and HTTP/2, like a stopped process:
// handshakes and pings get no response, and requests sent in the meantime are processed once it is up again.
type endpoint struct {
	address  string
	server   *grpc.Server
	accepted *atomic.Int64

	mutex       sync.Mutex
	changed     *sync.Cond
	state       liveness
	listener    net.Listener
	connections map[*connection]bool
}

func listenOnLoopback(address string) (net.Listener, error) {
	resolved, err := net.ResolveTCPAddr("tcp", address)
	if err != nil {
		return nil, err
	}
	if !resolved.IP.IsLoopback() {
		return nil, fmt.Errorf("%s is not a loopback address, and this server has no access control", address)
	}
	return net.Listen("tcp", resolved.String())
}

// newEndpoint binds the address. Register the services, then call serve.
func newEndpoint(address string, latency time.Duration, accepted *atomic.Int64, options []grpc.ServerOption) *endpoint {
	listener, err := listenOnLoopback(address)
	must(err)
	e := &endpoint{address: listener.Addr().String(), accepted: accepted, listener: listener, connections: map[*connection]bool{}}
	e.changed = sync.NewCond(&e.mutex)
	delay := func(ctx context.Context, request any, _ *grpc.UnaryServerInfo, handler grpc.UnaryHandler) (any, error) {
		time.Sleep(latency)
		if !e.waitWhileHung() {
			return nil, net.ErrClosed
		}
		return handler(ctx, request)
	}
	e.server = grpc.NewServer(append([]grpc.ServerOption{grpc.UnaryInterceptor(delay)}, options...)...)
	return e
}

// serve accepts connections in the background until the endpoint goes down.
func (e *endpoint) serve() {
	listener := &trackingListener{Listener: e.listener, endpoint: e}
	go func() { _ = e.server.Serve(listener) }()
}

// setState fails only if the endpoint was down and its port cannot be bound again.
func (e *endpoint) setState(state liveness) error {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	if e.state == down && state != down {
		listener, err := listenOnLoopback(e.address)
		if err != nil {
			return err
		}
		e.listener = listener
		e.serve()
	}
	if state == down {
		_ = e.listener.Close()
		for c := range e.connections {
			_ = c.Conn.Close()
		}
	}
	e.state = state
	e.changed.Broadcast()
	return nil
}

func (e *endpoint) isUp() bool {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	return e.state == up
}

// waitWhileHung returns true if the endpoint is up, and false if it is down.
func (e *endpoint) waitWhileHung() bool {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	for e.state == hung {
		e.changed.Wait()
	}
	return e.state == up
}

type trackingListener struct {
	net.Listener
	endpoint *endpoint
}

func (l *trackingListener) Accept() (net.Conn, error) {
	accepted, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	e := l.endpoint
	e.mutex.Lock()
	defer e.mutex.Unlock()
	if e.state == down {
		_ = accepted.Close()
		return nil, net.ErrClosed
	}
	c := &connection{Conn: accepted, endpoint: e}
	e.connections[c] = true
	e.accepted.Add(1)
	return c, nil
}

// A connection passes no bytes while its endpoint hangs.
type connection struct {
	net.Conn
	endpoint *endpoint
}

func (c *connection) Read(buffer []byte) (int, error) {
	size, err := c.Conn.Read(buffer)
	if !c.endpoint.waitWhileHung() {
		return 0, net.ErrClosed
	}
	return size, err
}

func (c *connection) Write(buffer []byte) (int, error) {
	c.endpoint.waitWhileHung()
	return c.Conn.Write(buffer)
}

func (c *connection) Close() error {
	c.endpoint.mutex.Lock()
	defer c.endpoint.mutex.Unlock()
	delete(c.endpoint.connections, c)
	return c.Conn.Close()
}

// endpoints are the voters of a Raft group: all PD members, or all stores.
type endpoints []*endpoint

func newEndpoints(addresses []string, latency time.Duration, accepted *atomic.Int64, options []grpc.ServerOption) endpoints {
	var group endpoints
	for _, address := range addresses {
		group = append(group, newEndpoint(address, latency, accepted, options))
	}
	return group
}

func (group endpoints) addresses() string {
	var addresses []string
	for _, e := range group {
		addresses = append(addresses, e.address)
	}
	return strings.Join(addresses, ",")
}

// holdsElections is false for a group that could not survive the loss of a voter. Such a group keeps its leader.
func (group endpoints) holdsElections() bool {
	return len(group) >= 3
}

func (group endpoints) hasMajority() bool {
	count := 0
	for _, e := range group {
		if e.isUp() {
			count++
		}
	}
	return 2*count > len(group)
}

func (group endpoints) canLead(index int) bool {
	return group[index].isUp() && (!group.holdsElections() || group.hasMajority())
}

// nextUp returns the first endpoint after index, in cyclic order, that is up. It returns index if there is no other.
func (group endpoints) nextUp(index int) int {
	for step := 1; step < len(group); step++ {
		if next := (index + step) % len(group); group[next].isUp() {
			return next
		}
	}
	return index
}
