// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Derives REST routes and their OpenAPI schemas from a contract's ABI.
import type { FastifyInstance } from 'fastify';
import { isAddressEqual, parseEventLogs, toEventSelector, toFunctionSignature } from 'viem';
import type { Abi, AbiEvent, AbiFunction, Address, TransactionReceipt } from 'viem';
import { argumentsFromJson, objectSchema, parseAddress, schemaOf, toJson, type Fields } from './abi-json.ts';
import { client, deployForReceipt, transact, type Deployable } from './chain.ts';
import { ERROR_RESPONSES } from './errors.ts';
import { KEY_HEADER, type KeyHeader } from './signer.ts';

export interface Artifact extends Deployable {
  notice: string;
  methods: Record<string, { notice: string }>;
}

interface Request {
  Params: { address: string };
  Headers: KeyHeader;
  Querystring: { value?: string };
  Body: Fields;
}

const RECEIPT = {
  description: 'The transaction succeeded and is final.',
  type: 'object',
  properties: {
    address: schemaOf({ type: 'address' }),
    transactionHash: schemaOf({ type: 'bytes32' }),
    blockNumber: { type: 'string' },
    events: { type: 'array', items: { type: 'object', properties: { name: { type: 'string' }, args: { type: 'object' } } } },
  },
};

function querySchema(stateMutability?: string): Fields {
  const value = { type: 'string', pattern: '^[0-9]{1,77}$', description: 'Amount to send, in wei' };
  return { type: 'object', properties: stateMutability === 'payable' ? { value } : {}, additionalProperties: false };
}

function describeReceipt(abi: Abi, address: Address, receipt: TransactionReceipt): Fields {
  const logs = receipt.logs.filter(log => isAddressEqual(log.address, address));
  const events = parseEventLogs({ abi, logs }).map(({ topics, args }) => {
    const event = abi.find(one => one.type === 'event' && toEventSelector(one) === topics[0]) as AbiEvent;
    return { name: event.name, args: toJson({ type: 'tuple', components: event.inputs }, args ?? []) };
  });
  return { address, transactionHash: receipt.transactionHash, blockNumber: receipt.blockNumber.toString(), events };
}

/** Returns the function's name, followed by its parameter types if it is overloaded. */
function routeName(abi: Abi, method: AbiFunction): string {
  const isOverloaded = abi.some(other => other !== method && other.type === 'function' && other.name === method.name);
  if (!isOverloaded) return method.name;
  const parameters = toFunctionSignature(method).slice(method.name.length + 1, -1);
  const words = parameters.replaceAll('[', 'Array').replaceAll('(', 'tuple,').replaceAll(')', ',end').replaceAll(']', '');
  return [method.name, ...words.split(',').filter(Boolean)].join('_');
}

function addDeployment(app: FastifyInstance, name: string, artifact: Artifact): void {
  const { abi } = artifact;
  const constructor = abi.find(one => one.type === 'constructor');
  const inputs = constructor?.inputs ?? [];
  const schema = {
    tags: [name],
    operationId: `deploy${name}`,
    summary: `Deploys a new ${name} contract.`,
    headers: KEY_HEADER,
    querystring: querySchema(constructor?.stateMutability),
    body: objectSchema(inputs),
    response: { 200: RECEIPT, ...ERROR_RESPONSES },
  };
  app.post<Request>(`/api/${name}`, { schema }, async ({ body, query, headers }) => {
    const args = argumentsFromJson(inputs, body);
    const receipt = await deployForReceipt(artifact, args, { key: headers['idempotency-key'], value: BigInt(query.value ?? 0) });
    return describeReceipt(abi, receipt.contractAddress!, receipt);
  });
}

function addFunction(app: FastifyInstance, name: string, { abi, methods }: Artifact, method: AbiFunction): void {
  const route = routeName(abi, method);
  const isReadOnly = method.stateMutability === 'view' || method.stateMutability === 'pure' || method.constant;
  const output = method.outputs.length === 1 ? method.outputs[0] : { type: 'tuple', components: method.outputs };
  const result = { description: 'The return value.', ...objectSchema([{ ...output, name: 'result' }]) };
  const schema = {
    tags: [name],
    operationId: `${name}_${route}`,
    summary: methods[toFunctionSignature(method)]?.notice,
    params: objectSchema([{ name: 'address', type: 'address' }]),
    ...(isReadOnly ? {} : { headers: KEY_HEADER }),
    querystring: querySchema(method.stateMutability),
    body: objectSchema(method.inputs),
    response: { 200: isReadOnly ? result : RECEIPT, ...ERROR_RESPONSES },
  };
  // Given the whole ABI, viem would choose among overloads by the values of the arguments.
  const narrowed: Abi = [method, ...abi.filter(one => one.type === 'error')];
  app.post<Request>(`/api/${name}/:address/${route}`, { schema }, async ({ body, query, headers, params }, reply) => {
    const address = parseAddress(params.address);
    const call = { abi: narrowed, address, functionName: method.name, args: argumentsFromJson(method.inputs, body) };
    // A transaction to an address without code would succeed and do nothing.
    if (!(await client.getCode({ address }))) return reply.code(404).send({ error: `there is no contract at ${address}` });
    if (isReadOnly) return { result: toJson(output, (await client.readContract(call)) ?? []) };
    const receipt = await transact(call, method.name, call.args, { key: headers['idempotency-key'], value: BigInt(query.value ?? 0) });
    return describeReceipt(abi, address, receipt);
  });
}

export function addContractRoutes(app: FastifyInstance, name: string, artifact: Artifact): void {
  if (artifact.bytecode !== '0x') addDeployment(app, name, artifact);
  for (const entry of artifact.abi) {
    if (entry.type === 'function') addFunction(app, name, artifact, entry);
  }
}
