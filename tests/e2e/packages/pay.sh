#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Follows docs/develop/pay-a-file.md on a chain of four. The current directory has the compiled contracts in artifacts/.
set -ex
export HOME=$PWD
hanse chain new chain --nodes 4 --fund-test-accounts
hanse chain start chain

hanse contract deploy artifacts/HolderList.json test0 --name holders --from test0
hanse contract deploy artifacts/RegulatedToken.json Euro EUR 2 test0 holders --name euro --from test0
hanse contract send holders setAdmitted '[test0, test1, test2]' true --from test0
hanse contract send euro grantRole "$(hanse contract call euro ISSUER_ROLE)" test0 --from test0
hanse contract send euro mint test0 '10000.00 EUR' FUNDS-1 --from test0

cat >payroll.csv <<END
Name;Wallet;Amount;Reference
Ann;0x70997970C51812dc3A010C7d01b50e0d17dc79C8;2.450,50;SALARY-1
Bob;0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC;2.000;SALARY-2
END
# The second run must pay nothing.
for _ in 1 2; do
  hanse pay payroll.csv --batch payroll-2027-01 --token euro --from test0 --yes
  test "$(hanse balance test0 --token euro)" = '5549.50 EUR'
  test "$(hanse balance test1 --token euro)" = '2450.50 EUR'
  test "$(hanse balance test2 --token euro)" = '2000.00 EUR'
done
test -s payroll-2027-01.result.csv
hanse chain stop chain
