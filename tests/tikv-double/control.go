// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import (
	"bufio"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"math"
	"strconv"
	"strings"
	"sync/atomic"
)

type counters struct {
	lookups, scans, puts, deletes, connections, writeSteps atomic.Int64
}

var (
	livenessNames  = map[string]liveness{"up": up, "down": down, "hang": hung}
	conditionNames = map[string]storeCondition{"ok": healthy, "busy": busy, "full": full}

	errUsage = errors.New("unknown command or wrong arguments; see tests/tikv-double/README.md")
)

// The controller executes the commands that README.md lists.
type controller struct {
	members  *members
	cluster  *cluster
	counters *counters
}

// run prints one line for each line of input, after the command has taken effect. It returns at the end of the input.
func (c *controller) run(input io.Reader, output io.Writer) {
	lines := bufio.NewScanner(input)
	lines.Buffer(nil, math.MaxInt32)
	for lines.Scan() {
		value, err := c.execute(strings.Fields(lines.Text()))
		if err != nil {
			fmt.Fprintln(output, "error:", err)
		} else {
			fmt.Fprintln(output, strings.TrimSpace("ok "+value))
		}
	}
}

func (c *controller) execute(words []string) (value string, err error) {
	if len(words) == 0 {
		return "", errUsage
	}
	c.cluster.mutex.Lock()
	defer c.cluster.mutex.Unlock()
	switch name, args := words[0], words[1:]; {
	case name == "count" && len(args) == 1:
		count, err := c.countLocked(args[0])
		return strconv.FormatInt(count, 10), err
	case name == "pd" && len(args) == 2:
		err = c.controlMember(args[0], args[1])
	case name == "store" && len(args) >= 2:
		err = c.controlStoreLocked(args[0], args[1], args[2:])
	case name == "slow-above" && len(args) == 1:
		err = parseNumber(args[0], math.MaxInt32, &c.cluster.slowAboveRows)
	case name == "move-leaders" && len(args) == 0:
		c.cluster.moveLeadersLocked()
	case name == "checkpoint" && len(args) == 0:
		c.cluster.engine.takeCheckpoint()
	case name == "split" && len(args) >= 1, (name == "merge" || name == "lose" || name == "rollback") && len(args) == 1:
		err = c.changeRegionsLocked(name, args)
	default:
		err = errUsage
	}
	return "", err
}

// parseNumber leaves the target unchanged if the text is not a number from 0 to limit.
func parseNumber(text string, limit int, target *int) error {
	number, err := strconv.Atoi(text)
	if err != nil || number < 0 || number > limit {
		return fmt.Errorf("%q is not a number from 0 to %d", text, limit)
	}
	*target = number
	return nil
}

func (c *controller) controlMember(number, action string) error {
	var member int
	if err := parseNumber(number, len(c.members.endpoints)-1, &member); err != nil {
		return err
	}
	if state, found := livenessNames[action]; found {
		return c.members.setState(member, state)
	}
	if action == "lead" {
		return c.members.transferLeadership(member)
	}
	return errUsage
}

func (c *controller) controlStoreLocked(number, action string, args []string) error {
	var store int
	if err := parseNumber(number, len(c.cluster.stores)-1, &store); err != nil {
		return err
	}
	if state, found := livenessNames[action]; found && len(args) == 0 {
		return c.cluster.setStoreStateLocked(store, state)
	}
	if condition, found := conditionNames[action]; found && len(args) == 0 {
		c.cluster.status[store].condition = condition
		return nil
	}
	if action == "available" && len(args) == 1 {
		return parseNumber(args[0], 100, &c.cluster.status[store].availablePercent)
	}
	return errUsage
}

func (c *controller) changeRegionsLocked(name string, hexKeys []string) error {
	var keys [][]byte
	for _, text := range hexKeys {
		key, err := hex.DecodeString(text)
		if err != nil {
			return err
		}
		keys = append(keys, encodeKey(c.cluster.config.api, key))
	}
	switch name {
	case "split":
		c.cluster.splitLocked(keys)
	case "merge":
		return c.cluster.mergeLocked(keys[0])
	case "lose":
		c.cluster.loseLocked(keys[0])
	case "rollback":
		return c.cluster.rollBackLocked(keys[0])
	}
	return nil
}

func (c *controller) countLocked(name string) (int64, error) {
	switch name {
	case "regions":
		return int64(len(c.cluster.regions.sorted)), nil
	case "pd":
		return c.counters.lookups.Load(), nil
	case "scan":
		return c.counters.scans.Load(), nil
	case "put":
		return c.counters.puts.Load(), nil
	case "delete":
		return c.counters.deletes.Load(), nil
	case "connections":
		return c.counters.connections.Load(), nil
	case "entries":
		entries, _ := c.cluster.measureLocked()
		return entries, nil
	case "bytes":
		_, size := c.cluster.measureLocked()
		return size, nil
	}
	return 0, fmt.Errorf("unknown counter %q", name)
}
