// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import (
	"errors"
	"sync"
	"time"
)

const noLeader = -1

// members tracks which PD member leads.
type members struct {
	endpoints endpoints
	election  time.Duration

	mutex   sync.Mutex
	leader  int       // During an election, the previous leader.
	lostAt  time.Time // When the leader was lost. Zero while there is a leader.
	pending *time.Timer
}

// namedLeader returns the leader that GetMembers reports, or noLeader. A lost leader is still named until its lease
// expires, halfway through the election.
func (m *members) namedLeader() int {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if !m.lostAt.IsZero() && time.Since(m.lostAt) >= m.election/2 {
		return noLeader
	}
	return m.leader
}

func (m *members) isLeader(member int) bool {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	return m.leader == member && m.lostAt.IsZero()
}

func (m *members) setState(member int, state liveness) error {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if err := m.endpoints[member].setState(state); err != nil {
		return err
	}
	if m.lostAt.IsZero() && m.endpoints.holdsElections() && !m.endpoints.canLead(m.leader) {
		m.lostAt = time.Now()
	}
	if !m.lostAt.IsZero() && m.pending == nil && m.endpoints.hasMajority() {
		m.pending = time.AfterFunc(m.election, m.finishElection)
	}
	return nil
}

func (m *members) finishElection() {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	m.pending = nil
	if !m.lostAt.IsZero() && m.endpoints.hasMajority() {
		m.leader = m.endpoints.nextUp(m.leader)
		m.lostAt = time.Time{}
	}
}

func (m *members) transferLeadership(member int) error {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if !m.endpoints.canLead(member) {
		return errors.New("the member and a majority of the members must be up")
	}
	if m.pending != nil && m.pending.Stop() {
		m.pending = nil
	}
	m.leader = member
	m.lostAt = time.Time{}
	return nil
}
