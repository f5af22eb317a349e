// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Deploys Greeter, sends a transaction, and reads the event and the new state.
import hardhat from 'hardhat';
import { createWalletClient, custom, defineChain, parseEventLogs, publicActions } from 'viem';

const { networkName, networkConfig, provider } = await hardhat.network.create();
const chain = defineChain({
  id: networkConfig.chainId,
  name: networkName,
  nativeCurrency: { name: 'Coin', symbol: 'COIN', decimals: 18 },
  rpcUrls: { default: { http: [await networkConfig.url.getUrl()] } },
});
// Hardhat's provider signs with the accounts in hardhat.config.js.
const [account] = await provider.request({ method: 'eth_accounts' });
const transport = custom(provider);
const client = createWalletClient({ account, chain, transport, pollingInterval: 100 }).extend(publicActions);

const { abi, bytecode } = await hardhat.artifacts.readArtifact('Greeter');
const deployment = await client.deployContract({ abi, bytecode });
const { contractAddress: address } = await client.waitForTransactionReceipt({ hash: deployment });
console.log(`Deployed at ${address}`);

const hash = await client.writeContract({ address, abi, functionName: 'setGreeting', args: ['Hello from viem'] });
const receipt = await client.waitForTransactionReceipt({ hash });
console.log(`Block ${receipt.blockNumber}: ${receipt.status}`);

const [event] = parseEventLogs({ abi, logs: receipt.logs });
console.log(`Event: ${event.eventName} by ${event.args.by}`);
console.log(`Greeting: ${await client.readContract({ address, abi, functionName: 'greeting' })}`);
