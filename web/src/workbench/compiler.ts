// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { call } from '../api/client';
import { callGroup } from '../api/node';
import { t } from '../text/language';
import CompilerWorker from './compiler.worker?worker';

/** `from` and `to` count characters of `file`. All three are missing if the problem has no location. */
export interface Problem {
  isError: boolean;
  text: string;
  brief: string;
  file?: string;
  from?: number;
  to?: number;
}
export interface Compiled {
  name: string;
  abi: unknown[];
  bytecode: string;
}
export interface Compilation {
  version: string;
  path: string;
  input: object;
  sources: Record<string, string>;
  problems: Problem[];
  contracts: Compiled[];
}

interface Output {
  errors?: {
    severity: string;
    message: string;
    formattedMessage: string;
    sourceLocation?: { file: string; start: number; end: number };
  }[];
  contracts?: Record<string, Record<string, { abi: unknown[]; evm: { bytecode: { object: string } } }>>;
}

const TEMPLATE_FILES = import.meta.glob<string>('../../templates/*.sol', {
  query: '?raw',
  import: 'default',
  eager: true,
});
export const templates = new Map(
  Object.entries(TEMPLATE_FILES).map(([path, text]) => [path.slice(path.lastIndexOf('/') + 1), text]),
);

let worker: Worker | undefined;

function run(input: unknown): Promise<{ version: string; output: Output }> {
  return new Promise((resolve, reject) => {
    worker ??= new CompilerWorker();
    worker.onmessage = ({ data }) => resolve({ version: data.version, output: JSON.parse(data.output) });
    worker.onerror = error => {
      worker?.terminate();
      worker = undefined;
      void fetch('solc/LICENSE')
        .then(
          async found =>
            new Error(found.ok ? `${t('Compiler error', '编译器出错')}: ${error.message}` : await found.text()),
          failed => failed,
        )
        .then(reject);
    };
    worker.postMessage(JSON.stringify(input));
  });
}

export const isPackaged = (name: string): boolean => /^@(openzeppelin|hanse)\//.test(name);

type FindSource = (name: string) => Promise<string | undefined>;

// Looks in the project, then in the node's saved files, the templates and the packages. solc reports what is missing.
function sourceFinder(files: Map<string, string>): FindSource {
  let saved: Promise<{ name: string }[]> | undefined;
  return async name => {
    if (files.has(name)) return files.get(name);
    saved ??= call<{ name: string }[]>('sources');
    if ((await saved).some(one => one.name === name)) return (await call<{ text: string }>('source', { name })).text;
    return isPackaged(name) ? (await import('./packages')).sources.get(name) : templates.get(name);
  };
}

async function withImports(
  name: string,
  text: string,
  find: FindSource,
  sources: Record<string, string>,
): Promise<void> {
  sources[name] = text;
  for (const [, path] of text.matchAll(/(?:^|[;}])[ \t]*import\b[^"';]*["']([^"'\n]+)["']/gm)) {
    const other = path.startsWith('.') ? decodeURI(new URL(path, `file:///${name}`).pathname.slice(1)) : path;
    if (Object.hasOwn(sources, other)) continue;
    const found = await find(other);
    if (found !== undefined) await withImports(other, found, find, sources);
  }
}

/** Returns a file and everything that it imports. */
export async function sourcesOf(name: string, files: Map<string, string>): Promise<Record<string, string>> {
  const sources: Record<string, string> = Object.create(null);
  await withImports(name, files.get(name) ?? '', sourceFinder(files), sources);
  return sources;
}

export const standardInput = (sources: Record<string, string>, settings: object): object => ({
  language: 'Solidity',
  settings,
  sources: Object.fromEntries(Object.entries(sources).map(([file, content]) => [file, { content }])),
});

// The browser's compiler hashes with Keccak, so SM groups use the newest SM compiler on the node.
async function runOnNode(input: object, path: string): Promise<{ version: string; output: Output }> {
  const [version] = await callGroup<string[]>('compilers');
  if (!version) throw new Error(t('No Solidity compiler is installed on the node.', '节点未安装 Solidity 编译器。'));
  return { version, output: await callGroup('compile', { compiler: version, path, input }) };
}

export async function compile(name: string, files: Map<string, string>, isSm: boolean): Promise<Compilation> {
  const sources = await sourcesOf(name, files);
  const input = standardInput(sources, {
    optimizer: { enabled: true, runs: 200 },
    evmVersion: 'cancun',
    outputSelection: { [name]: { '*': ['abi', 'evm.bytecode.object'] } },
  });
  const {
    version,
    output: { errors = [], contracts = {} },
  } = await (isSm ? runOnNode(input, name) : run(input));
  const placeOf = (file: string, offset: number): number =>
    new TextDecoder().decode(new TextEncoder().encode(sources[file]).subarray(0, Math.max(0, offset))).length;
  return {
    version,
    path: name,
    input,
    sources,
    problems: errors.map(({ severity, message, formattedMessage, sourceLocation: at }) => ({
      isError: severity === 'error',
      text: formattedMessage.trim(),
      brief: message,
      ...(at && { file: at.file, from: placeOf(at.file, at.start), to: placeOf(at.file, at.end) }),
    })),
    contracts: Object.entries(contracts[name] ?? {})
      .filter(([, one]) => one.evm.bytecode.object)
      .map(([contract, one]) => ({ name: contract, abi: one.abi, bytecode: `0x${one.evm.bytecode.object}` })),
  };
}
