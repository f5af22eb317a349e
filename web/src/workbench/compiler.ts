// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { call } from '../api/client';
import { t } from '../text/language';
import CompilerWorker from './compiler.worker?worker';

/** `from` and `to` count characters of `file`. All three are missing if the problem has no location. */
export interface Problem { isError: boolean; text: string; brief: string; file?: string; from?: number; to?: number }
export interface Compiled { name: string; abi: unknown[]; bytecode: string }
export interface Compilation { version: string; sources: Record<string, string>; problems: Problem[]; contracts: Compiled[] }

interface Output {
  errors?: { severity: string; message: string; formattedMessage: string; sourceLocation?: { file: string; start: number; end: number } }[];
  contracts?: Record<string, Record<string, { abi: unknown[]; evm: { bytecode: { object: string } } }>>;
}

const TEMPLATE_FILES = import.meta.glob<string>('../../templates/*.sol', { query: '?raw', import: 'default', eager: true });
export const templates = new Map(Object.entries(TEMPLATE_FILES).map(([path, text]) => [path.slice(path.lastIndexOf('/') + 1), text]));

let worker: Worker | undefined;

function run(input: unknown): Promise<{ version: string; output: string }> {
  return new Promise((resolve, reject) => {
    worker ??= new CompilerWorker();
    worker.onmessage = message => resolve(message.data);
    worker.onerror = error => {
      worker?.terminate();
      worker = undefined;
      void fetch('/solc/LICENSE').then(async found => new Error(found.ok ? `${t('Compiler error', '编译器出错')}: ${error.message}` : await found.text()), failed => failed).then(reject);
    };
    worker.postMessage(JSON.stringify(input));
  });
}

type FindSource = (name: string) => Promise<string | undefined>;

// Looks in the project, then in the node's saved files, the templates and OpenZeppelin. solc reports what is missing.
function sourceFinder(files: Map<string, string>): FindSource {
  let saved: Promise<{ name: string }[]> | undefined;
  return async name => {
    if (files.has(name)) return files.get(name);
    saved ??= call<{ name: string }[]>('sources');
    if ((await saved).some(one => one.name === name)) return (await call<{ text: string }>('source', { name })).text;
    return name.startsWith('@openzeppelin/') ? (await import('./openzeppelin')).sources.get(name) : templates.get(name);
  };
}

async function withImports(name: string, text: string, find: FindSource, sources: Record<string, string>): Promise<void> {
  sources[name] = text;
  for (const [, path] of text.matchAll(/(?:^|[;}])[ \t]*import\b[^"';]*["']([^"'\n]+)["']/gm)) {
    const other = path.startsWith('.') ? decodeURI(new URL(path, `file:///${name}`).pathname.slice(1)) : path;
    if (Object.hasOwn(sources, other)) continue;
    const found = await find(other);
    if (found !== undefined) await withImports(other, found, find, sources);
  }
}

export async function compile(name: string, files: Map<string, string>, isSm: boolean): Promise<Compilation> {
  if (isSm) throw new Error(t('The browser compiler does not support SM groups, whose selectors use SM3. Compile with the SM build of FISCO BCOS\'s solc and deploy with `hanse contract deploy`.',
    '此编译器使用 Keccak-256 生成选择器，不适用于国密群组。请用 FISCO BCOS 的国密 solc 编译，再用 hanse contract deploy 部署。'));
  const sources: Record<string, string> = Object.create(null);
  await withImports(name, files.get(name) ?? '', sourceFinder(files), sources);
  const settings = { optimizer: { enabled: true, runs: 200 }, evmVersion: 'cancun', outputSelection: { [name]: { '*': ['abi', 'evm.bytecode.object'] } } };
  const { version, output } = await run({ language: 'Solidity', settings, sources: Object.fromEntries(Object.entries(sources).map(([file, content]) => [file, { content }])) });
  const { errors = [], contracts = {} }: Output = JSON.parse(output);
  const placeOf = (file: string, offset: number): number => new TextDecoder().decode(new TextEncoder().encode(sources[file]).subarray(0, Math.max(0, offset))).length;
  return {
    version, sources,
    problems: errors.map(({ severity, message, formattedMessage, sourceLocation: at }) => ({
      isError: severity === 'error', text: formattedMessage.trim(), brief: message, ...at && { file: at.file, from: placeOf(at.file, at.start), to: placeOf(at.file, at.end) } })),
    contracts: Object.entries(contracts[name] ?? {}).filter(([, one]) => one.evm.bytecode.object).map(([contract, one]) => ({ name: contract, abi: one.abi, bytecode: `0x${one.evm.bytecode.object}` })),
  };
}
