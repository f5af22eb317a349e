// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The first five minutes: a four-process chain, OpenZeppelin's ERC-20, 2,000 transfers through two nodes, the leader
// killed in the middle; at the end all four nodes must tell the same. Exit code 0 only if everything holds.
// A few seconds at full speed follow, with a new sender for every transfer.   --txs 20000
// On a terminal, the chain then keeps running so that the user can open the console.   --browse-seconds 120
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { Contract, ContractFactory, Interface, JsonRpcProvider, Transaction, keccak256 } from "ethers";
import { Chain, accounts, option, sleep, until } from "../tests/e2e/harness/chain.mjs";
import { longestGapAfter, percentile, sendAll } from "./load.mjs";
import { compileToken } from "./token.mjs";

const NODES = 4;
const ENTRY_NODES = [0, 1];
const MAY_BE_KILLED = [2, 3];            // the leader among them; clients of the entry nodes notice nothing
const ACCOUNTS = 10;
const TRANSFERS = 2000;
const RATE_PER_SECOND = 200;
const FULL_SPEED_TRANSFERS = option("txs", 20_000);
const BROWSE_SECONDS = option("browse-seconds", process.stdin.isTTY && process.stdout.isTTY ? 120 : 0);
const FIRST_BALANCE = 1_000_000n;

let isBrowsing = false; // All checks have passed, so Ctrl-C is a normal way to finish.

const say = (text) => console.log(text);
const check = (holds, text) => {
  if (!holds) throw new Error(text);
};

// User and system time of processes; the kernel counts in hundredths of a second.
function cpuMicroseconds(pids) {
  return pids.reduce((sum, pid) => {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return sum + (Number(fields[11]) + Number(fields[12])) * 10_000;
  }, 0);
}

async function deploy(provider, wallets) {
  const { abi, bytecode } = compileToken();
  const factory = new ContractFactory(abi, bytecode, wallets[0].connect(provider));
  const token = await factory.deploy(wallets.map((wallet) => wallet.address), FIRST_BALANCE);
  await token.waitForDeployment();
  check(await token.symbol() === "DEMO", "the deployed contract returned the wrong symbol()");
  return { abi, address: await token.getAddress() };
}

// Transfer i goes from account i mod 10 to another one; balances are what the token must hold when all were run. Legacy
// and EIP-1559 transactions in turn.
async function signTransfers(provider, wallets, token) {
  const { chainId } = await provider.getNetwork();
  const nonces = await Promise.all(wallets.map((wallet) => provider.getTransactionCount(wallet.address)));
  const balances = wallets.map(() => FIRST_BALANCE);
  const encoder = new Interface(token.abi);
  const signed = [];
  for (let i = 0; i < TRANSFERS; ++i) {
    const from = i % ACCOUNTS;
    const to = (from + 1 + (Math.floor(i / ACCOUNTS) % (ACCOUNTS - 1))) % ACCOUNTS;
    const amount = BigInt(1 + (i % 97));
    balances[from] -= amount;
    balances[to] += amount;
    const tx = Transaction.from({
      chainId, to: token.address, nonce: nonces[from]++, gasLimit: 100_000,
      data: encoder.encodeFunctionData("transfer", [wallets[to].address, amount]),
      ...(i % 2 === 0 ? { type: 0, gasPrice: 0 } : { type: 2, maxFeePerGas: 0, maxPriorityFeePerGas: 0 }),
    });
    tx.signature = wallets[from].signingKey.sign(tx.unsignedHash);
    signed.push({ raw: tx.serialized, hash: keccak256(tx.serialized) });
  }
  return { signed, balances };
}

// With a short leader period the leader moves all the time: the first of those that may be killed is.
async function killLeaderAndRestart(chain, pids) {
  const leader = await chain.leaderAmong(MAY_BE_KILLED);
  const cpu = cpuMicroseconds([pids[leader]]), at = performance.now();
  process.kill(pids[leader], "SIGKILL");
  say(`   Killed the leader, node ${leader} (pid ${pids[leader]})`);
  await sleep(1500);
  chain.startNode(leader).unref();
  say(`   Restarted node ${leader}`);
  return { at, cpu };
}

async function checkBalances(providers, wallets, token, balances) {
  for (const [node, provider] of providers.entries()) {
    const contract = new Contract(token.address, token.abi, provider);
    const found = await Promise.all(wallets.map((wallet) => contract.balanceOf(wallet.address)));
    for (const [i, balance] of found.entries())
      check(balance === balances[i], `node ${node}: account ${i} has balance ${balance}, expected ${balances[i]}`);
    const events = await contract.queryFilter("Transfer");
    check(events.length === TRANSFERS + ACCOUNTS, `node ${node}: found ${events.length} Transfer events, expected ${TRANSFERS + ACCOUNTS}`);
  }
}

// The state has as many accounts as there are transfers. `hanse bench run` verifies the receipts and sampled balances.
async function runAtFullSpeed(chain, urls) {
  const count = String(FULL_SPEED_TRANSFERS);
  say(`6  Creating ${count} accounts, then sending ${count} ERC-20 transfers at full speed, each from a new sender`);
  const report = await chain.jsonLater("bench", "run", "--rpc", urls.join(","), "--pids", chain.allPids().join(","),
    "--accounts", count, "--txs", count, "--batch", "10");
  const head = await chain.agree(60_000);
  say(`7  Verified ${report.verified.receipts} receipts; all nodes agree on block ${head.block_number}\n`);
  return report;
}

async function checkConsole(url, token) {
  check((await fetch(url)).ok, `the console at ${url} does not serve its page`);
  await until("the console's index lists the token's transactions", 60_000, async () => {
    const response = await fetch(`${url}/api/v1/transactions?address=${token.address}`);
    return (await response.json()).items.length > 0;
  });
}

async function pauseForBrowsing(url) {
  isBrowsing = true;
  say(`\nExplore the blocks, the token and the nodes in the console: ${url}`);
  say(`The chain stops in ${BROWSE_SECONDS} seconds, or when you press Enter. For more time, pass --browse-seconds N.`);
  process.stdin.resume();
  await sleep(200); // Discards what was typed during the build and the run.
  await Promise.race([sleep(BROWSE_SECONDS * 1000), once(process.stdin, "data")]);
}

async function story(chain) {
  const consoleUrl = chain.start().match(/console (http\S+)/)?.[1];
  check(consoleUrl, "`hanse chain start` did not print the console's address");
  say(`1  Started ${NODES} nodes in ${chain.dir}${chain.form === "air" ? "" : ", each behind two RPC services and two gateways"}`);
  if (chain.form === "max") say("   Each node also has two executors and a standby, and stores its ledger in a TiKV mock");
  say(`   Console: ${consoleUrl}`);
  const urls = await chain.all((i) => chain.web3(i));
  const providers = urls.map((url) => new JsonRpcProvider(url, undefined, { pollingInterval: 50 }));
  const wallets = accounts.slice(0, ACCOUNTS);
  const token = await deploy(providers[0], wallets);
  say(`2  Deployed an OpenZeppelin ERC-20 token at ${token.address}`);

  const { signed, balances } = await signTransfers(providers[0], wallets, token);
  say(`3  Sending ${TRANSFERS} transfers from ${ACCOUNTS} accounts through nodes ${ENTRY_NODES.join(" and ")} at ${RATE_PER_SECOND} tx/s`);
  const blockBefore = (await chain.agree(10_000)).block_number;
  const pids = chain.allPids(), cpuBefore = cpuMicroseconds(pids);
  let killed;
  const load = await sendAll(signed, ENTRY_NODES.map((node) => urls[node]), (i) => (i % ACCOUNTS) % ENTRY_NODES.length,
    RATE_PER_SECOND, async () => { killed = await killLeaderAndRestart(chain, pids); }, 120_000);

  const head = await chain.agree(60_000);
  const cpu = killed.cpu + cpuMicroseconds(chain.allPids()) - cpuBefore;
  say(`4  All nodes agree on block ${head.block_number}, hash ${head.block_hash.slice(0, 18)}…, ` +
    `state root ${head.state_root.slice(0, 18)}…`);
  await checkBalances(providers, wallets, token, balances);
  say(`5  Verified ${ACCOUNTS} balances and ${TRANSFERS} transfers on all ${NODES} nodes`);
  for (const provider of providers) provider.destroy();
  await checkConsole(consoleUrl, token);
  const fast = await runAtFullSpeed(chain, urls);

  const row = (name, value) => say(`   ${name.padEnd(34)}${value}`);
  say("At full speed, with distinct senders");
  row("throughput", `${fast.tps.toFixed(0)} tx/s for ${fast.seconds.toFixed(1)} s`);
  row("CPU per transaction, all nodes", `${fast.cpu_us_per_tx.toFixed(0)} µs`);
  say(`Paced at ${RATE_PER_SECOND} tx/s, with the leader killed`);
  row("blocks", head.block_number - blockBefore);
  row("latency p50 / p99", `${percentile(load.latencies, 0.5).toFixed(1)} / ${percentile(load.latencies, 0.99).toFixed(1)} ms`);
  row("CPU per block, all nodes", `${(cpu / 1000 / (head.block_number - blockBefore)).toFixed(1)} ms`);
  row("longest block gap after the kill", `${longestGapAfter(load.blockTimes, killed.at).toFixed(0)} ms`);
  if (BROWSE_SECONDS > 0) await pauseForBrowsing(consoleUrl);
}

const chain = await Chain.make({ nodes: NODES, args: ["--console", "developer"] });
const stopAndLeave = (code) => {
  chain.stop();
  if (code === 0) chain.remove();
  else say(`Kept the chain directory for inspection: ${chain.dir}`);
  process.exit(code);
};
process.on("SIGINT", () => stopAndLeave(isBrowsing ? 0 : 130));
try {
  await story(chain);
  say("\nAll checks passed. Stopping the chain and removing its directory.");
  stopAndLeave(0);
} catch (error) {
  console.error(`\ndemo: ${error.stderr || error.stack}`);
  stopAndLeave(1);
}
