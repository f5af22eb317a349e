# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Builds and deploys the contract, then issues and uses a receipt.
set -eu
rpc=${HANSE_WEB3_URL:-http://127.0.0.1:8545}
console=${HANSE_CONSOLE_URL:-http://127.0.0.1:8600}
module=${CARGO_TARGET_DIR:-target}/wasm32-unknown-unknown/release/contract.wasm

cargo build --release --target wasm32-unknown-unknown
hanse contract compile IWarehouse.sol
hanse contract deploy "$module" --abi artifacts/IWarehouse.abi --name Warehouse --from test0 --rpc "$rpc" --console-url "$console"
hanse contract send Warehouse issue test1 100 --from test0 --rpc "$rpc"
hanse contract send Warehouse withdraw 1 30 --from test1 --rpc "$rpc"
echo 'Holder and quantity of receipt 1:'
hanse contract call Warehouse receipt 1 --rpc "$rpc"
