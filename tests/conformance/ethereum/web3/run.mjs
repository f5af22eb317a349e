#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Ethereum's own tools, unmodified, against a four-node chain and against anvil: the same scripts for both. Exit code 0
// only if every fact holds on Hanse and differences.mjs names each difference between the two.
//   --stages ethers,rpc   some of the tools          --against both|hanse|anvil
import { spawn } from 'node:child_process';
import { Chain, freePorts, hanse, option, rpc, until } from '../../../e2e/harness/chain.mjs';
import { Checks } from './checks.mjs';
import { compiled } from './contracts.mjs';
import { isMeant } from './differences.mjs';
import { foundryPath, here } from './programs.mjs';
import { requirePackages } from '../../../e2e/harness/npm.mjs';
import { scenario } from '../../../e2e/harness/runner.mjs';
import { selectStages } from '../../../e2e/harness/stages.mjs';

const kChainId = 20200;
const tools = selectStages('ethers,rpc,wallet,openzeppelin,viem,web3py,hardhat,cast,forge,hooks,fixtures,output'.split(','));
const chains = { both: ['hanse', 'anvil'], hanse: ['hanse'], anvil: ['anvil'] }[option('against', 'both')];
const kFromDemoAlone = ['ethers', 'rpc', 'wallet', 'openzeppelin']; // the demo's packages are enough for these

function alone(program, port, args) {
  const child = spawn(program, args.split(' '), { stdio: 'ignore' });
  return { urls: [`http://127.0.0.1:${port}`], end: () => child.kill('SIGINT'), agree: () => {} };
}

const start = {
  async hanse() {
    const chain = await Chain.make(), server = chain.form === 'air' ? '' : '/rpc0';
    for (let i = 0; i < chain.count; i++) chain.configure(`${i}${server}`, 'rpc', 'allowed_origins', 'https://remix.example');
    chain.start();
    return { urls: [0, 1, 2, 3].map(i => chain.web3(i)), end: () => chain.end(), agree: () => chain.agree() };
  },
  async development() {
    const port = await freePorts(16_000, 4),
      others = `--rpc-port ${port + 1} --p2p-port ${port + 2} --console-port ${port + 3}`;
    return alone(hanse, port, `dev --nodes 1 --no-open --web3-port ${port} ${others}`);
  },
  async anvil() {
    const port = await freePorts(16_000, 1),
      chain = `--chain-id ${kChainId} --hardfork osaka --base-fee 0 --gas-limit 1000000000`;
    return alone(foundryPath('anvil'), port, `--host 127.0.0.1 --port ${port} ${chain} --steps-tracing`);
  },
};

// Adds to `found`, by tool, what the scripts of `some` found on a new chain.
async function useTools(name, some, found) {
  const chain = await start[name](),
    [url] = chain.urls;
  const end = () => {
    chain.end();
    process.exit(130);
  };
  process.on('SIGINT', end);
  try {
    await until(`${name} answers`, 10_000, () => rpc(url, 'eth_chainId'));
    for (const [tool, { run, sources }] of some) {
      const check = new Checks(),
        { contracts, file } = compiled(sources);
      await run(check, {
        name,
        chainId: kChainId,
        url,
        urls: chain.urls,
        ws: url.replace('http', 'ws'),
        contracts,
        contractsFile: file,
      }).catch(error => check.note('it runs', false, error.message));
      if (check.facts.size === 0) check.note('it runs', false, 'it checked nothing');
      found[tool] = check.facts;
    }
    await chain.agree();
  } finally {
    process.off('SIGINT', end);
    chain.end();
  }
}

// What fails on Hanse is told as such; a difference is what holds there and is otherwise on anvil.
const differ = (ours, theirs) => ours?.holds && (!theirs?.holds || ours.saw !== theirs.saw);
const fieldsOf = text => (/^\[?\{/.test(text) ? text.split(/[[\]{} ]+/).filter(Boolean) : undefined);

function difference(ours, theirs) {
  if (!theirs) return 'anvil: not asked';
  if (!theirs.holds) return `anvil: fails: ${theirs.saw ?? ''}`;
  const [a, b] = [fieldsOf(ours.saw), fieldsOf(theirs.saw)];
  if (!a || !b) return `Hanse: ${ours.saw}; anvil: ${theirs.saw}`;
  const beyond = (some, others) => some.filter(name => !others.includes(name)).join(' ');
  return `only Hanse: ${beyond(a, b)}; only anvil: ${beyond(b, a)}`;
}

function report(found) {
  const failures = [],
    differences = [],
    rows = [];
  for (const tool of tools) {
    const of = name => found[name]?.[tool] ?? new Map(),
      holding = name => [...of(name).values()].filter(({ holds }) => holds).length;
    for (const [fact, { holds, saw }] of of(chains[0])) if (!holds) failures.push(`${tool} ${fact}: ${saw ?? ''}`);
    const facts = new Set([...of('hanse').keys(), ...of('anvil').keys()]);
    const different =
      found.hanse && found.anvil
        ? [...of('hanse').keys()].filter(fact => differ(of('hanse').get(fact), of('anvil').get(fact)))
        : [];
    const unknown = different.filter(fact => !isMeant(`${tool} ${fact}`));
    for (const fact of unknown)
      differences.push(`${tool} ${fact}: ${difference(of('hanse').get(fact), of('anvil').get(fact))}`);
    rows.push([
      tool,
      facts.size,
      found.hanse ? holding('hanse') : '',
      found.anvil ? holding('anvil') : '',
      different.length - unknown.length,
      unknown.length,
    ]);
  }
  rows.push(['all', ...[1, 2, 3, 4, 5].map(column => rows.reduce((sum, row) => sum + Number(row[column]), 0))]);
  for (const row of [['tool', 'facts', 'Hanse', 'anvil', 'listed differences', 'new ones'], ...rows])
    console.log(row.map((cell, i) => String(cell).padEnd(i ? 10 : 14)).join(''));
  if (failures.length) console.log(`\nfails on ${chains[0]}:\n  ${failures.join('\n  ')}`);
  if (differences.length)
    console.log(`\ndifferences that tests/conformance/ethereum/web3/differences.mjs does not name:\n  ${differences.join('\n  ')}`);
  return [...failures, ...differences];
}

if (chains.includes('anvil') || tools.some(tool => !kFromDemoAlone.includes(tool))) requirePackages(here);
const scripts = await Promise.all(tools.map(async tool => [tool, await import(`./${tool}.mjs`)])),
  found = {};
await scenario('web3', async () => {
  for (const name of chains) {
    const onDevelopment = ([, { development }]) => name === 'hanse' && development,
      real = scripts.filter(each => !onDevelopment(each));
    found[name] = {};
    if (real.length) await useTools(name, real, found[name]);
    if (real.length < scripts.length) await useTools('development', scripts.filter(onDevelopment), found[name]);
  }
  const problems = report(found);
  if (problems.length > 0) throw new Error(problems.join('\n'));
});
process.exit();
