// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Projects that deploy a contract of the workbench from outside the browser, as paths and the texts of their files.
//
// Text from users enters JSON and TOML as quoted strings, and paths only after cleaning. Generated programs read it from
// those files, so it never stands in JavaScript or Java; XML and Markdown get a name of letters, digits and hyphens.

export interface Project {
  /** The text of each Solidity file by its name. */
  sources: Record<string, string>;
  contract: string;
  abi: unknown[];
  bytecode: string;
  /** Values that JSON can hold, with big numbers as decimal strings. */
  constructorArguments: unknown[];
  /** The ABI encoding of `constructorArguments`, as 0x hex. */
  encodedArguments: string;
  compilerVersion: string;
  web3Url: string;
  /** The host and port of FISCO BCOS's JSON-RPC, such as "127.0.0.1:20200". */
  nativeAddress: string;
  group: string;
  /** Whether the group uses SM2 and SM3. */
  isSm: boolean;
}

const DEFAULT_SOLC_VERSION = '0.8.37';
const IMPORT = /^([ \t]*import\b[^"';]*)["']([^"'\n]+)["']/gm;

const json = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;
const hexDigits = (hex: string): string => hex.replace(/^0x/i, '');

/** TOML has JSON's escapes, but forbids a bare DEL and halves of surrogate pairs. */
function tomlString(text: string): string {
  return JSON.stringify(text.replace(/\p{Surrogate}/gu, '\ufffd')).replace(/\x7f/g, '\\u007f');
}

/** A name that both npm and Maven accept. */
function packageName(contract: string): string {
  const words = contract
    .replace(/([a-z0-9])([A-Z])/g, '$1-$2')
    .toLowerCase()
    .slice(0, 64)
    .match(/[a-z0-9]+/g);
  return words?.join('-') ?? 'contract';
}

/** One folder or file name that Linux, macOS and Windows all take literally. */
function cleanSegment(segment: string): string {
  const cleaned = segment
    .slice(0, 60)
    .replace(/[^\p{L}\p{M}\p{N} .@+_-]/gu, '_')
    .replace(/[. ]$/, '_');
  return /^(con|prn|aux|nul|com\d|lpt\d) *(\.|$)/i.test(cleaned) ? `_${cleaned}` : cleaned;
}

/** The path below contracts/ of each source. Two paths differ in more than case, and no folder is named like a file. */
function sourcePaths(project: Pick<Project, 'sources'>): Map<string, string> {
  const paths = new Map<string, string>();
  const taken = new Set<string>();
  const folded = (path: string): string => path.normalize().toLowerCase();
  for (const name of Object.keys(project.sources)) {
    const segments = name.split(/[/\\]/).filter(segment => !/^\.{0,2}$/.test(segment));
    const file = cleanSegment((segments.pop() ?? '').replace(/\.sol$/i, '')) || 'Contract';
    const folders = segments.map(segment => cleanSegment(segment).replace(/\.(sol)$/i, '_$1'));
    const stem = ['contracts', ...folders, file].join('/');
    let path = `${stem}.sol`;
    for (let copy = 2; taken.has(folded(path)); copy++) path = `${stem}-${copy}.sol`;
    taken.add(folded(path));
    paths.set(name, path);
  }
  return paths;
}

/** Hardhat takes `import "A.sol"` for an npm package, so imports that name a source in full become relative. */
export function sourceFiles(project: Pick<Project, 'sources'>): Record<string, string> {
  const paths = sourcePaths(project);
  return Object.fromEntries(
    [...paths].map(([name, path]) => {
      const toContracts = '../'.repeat(path.split('/').length - 2) || './';
      const text = (project.sources[name] ?? '').replace(IMPORT, (whole, start: string, imported: string) => {
        const target = paths.get(imported);
        return target ? `${start}"${target.replace('contracts/', toContracts)}"` : whole;
      });
      return [path, text];
    }),
  );
}

const HARDHAT_CONFIG = `require('@nomicfoundation/hardhat-ethers');
const { subtask } = require('hardhat/config');
const { TASK_COMPILE_SOLIDITY_GET_SOLC_BUILD } = require('hardhat/builtin-tasks/task-names');
const { url } = require('./hanse.json');

// The compiler is the npm package solc, so that compiling downloads nothing.
const { version } = require('solc/package.json');
subtask(TASK_COMPILE_SOLIDITY_GET_SOLC_BUILD, async () => ({
  compilerPath: require.resolve('solc/soljson.js'),
  isSolcJs: true,
  version,
  longVersion: require('solc').version().replace('.Emscripten.clang', ''),
}));

module.exports = {
  solidity: { version, settings: { evmVersion: 'cancun', optimizer: { enabled: true, runs: 200 } } },
  networks: {
    hanse: { url, accounts: process.env.PRIVATE_KEY ? [process.env.PRIVATE_KEY] : [] },
  },
};
`;

const HARDHAT_DEPLOY = `const { ethers } = require('hardhat');
const { contract, constructorArguments } = require('../hanse.json');

async function main() {
  const [deployer] = await ethers.getSigners();
  if (!deployer) throw new Error('Set PRIVATE_KEY to the private key of the deploying account.');
  const deployed = await ethers.deployContract(contract, constructorArguments, deployer);
  await deployed.waitForDeployment();
  console.log('deployed at', await deployed.getAddress());
}

main().catch(error => {
  console.error(error.message);
  process.exitCode = 1;
});
`;

function hardhatReadme(project: Project): string {
  const limit = project.isSm
    ? "\nSM groups have no Web3 port. Set another group's URL, or use the Maven project.\n"
    : '';
  return `# ${packageName(project.contract)}
A Hardhat project that compiles \`contracts/\` and deploys to a Hanse chain.

    npm install
    PRIVATE_KEY=0x... npm run deploy

\`hanse.json\` contains the node URL, contract name and constructor arguments.
${limit}`;
}

/** A Hardhat 2 project that compiles the sources and deploys over Ethereum's JSON-RPC. */
export function hardhatProject(project: Project): Record<string, string> {
  const { contract, constructorArguments, web3Url } = project;
  return {
    ...sourceFiles(project),
    '.gitignore': 'artifacts/\ncache/\nnode_modules/\n',
    'README.md': hardhatReadme(project),
    'hanse.json': json({ url: web3Url, contract, constructorArguments }),
    'hardhat.config.js': HARDHAT_CONFIG,
    'package.json': json({
      name: packageName(contract),
      private: true,
      scripts: { compile: 'hardhat compile', deploy: 'hardhat run scripts/deploy.js --network hanse' },
      devDependencies: {
        '@nomicfoundation/hardhat-ethers': '3.1.3',
        'ethers': '6.18.0',
        'hardhat': '2.29.1',
        'solc': /\d+\.\d+\.\d+/.exec(project.compilerVersion)?.[0] ?? DEFAULT_SOLC_VERSION,
      },
    }),
    'scripts/deploy.js': HARDHAT_DEPLOY,
  };
}

function pom(project: Project): string {
  return `<?xml version="1.0" encoding="UTF-8"?>
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>${packageName(project.contract)}</artifactId>
  <version>1.0-SNAPSHOT</version>
  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.fisco-bcos.java-sdk</groupId>
      <artifactId>fisco-bcos-java-sdk</artifactId>
      <version>3.8.0</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <version>1.7.36</version>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <!-- The SDK depends on a Lombok version whose annotation processor breaks this compiler. -->
          <proc>none</proc>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <configuration>
          <mainClass>example.Deploy</mainClass>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
`;
}

function sdkConfig(project: Project): string {
  const isLocal = /^(127(\.\d+){3}|localhost|\[::1\]):\d+$/.test(project.nativeAddress);
  return `[cryptoMaterial]
# The directory with ca.crt, sdk.crt and sdk.key, created by "hanse client new".
certPath = "conf"
# Selects the TLS variant. Keep it "false", even for SM groups.
useSMCrypto = "false"
# Only clients on the node's machine may connect without TLS.
disableSsl = "${isLocal}"

[network]
peers = [${tomlString(project.nativeAddress.replace(/^localhost:/, '127.0.0.1:'))}]
defaultGroup = ${tomlString(project.group)}
`;
}

function deployClass(project: Project): string {
  return `package example;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.fisco.bcos.sdk.v3.BcosSDK;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.crypto.keypair.CryptoKeyPair;
import org.fisco.bcos.sdk.v3.model.CryptoType;
import org.fisco.bcos.sdk.v3.model.TransactionReceipt;
import org.fisco.bcos.sdk.v3.transaction.manager.TransactionProcessorFactory;
import org.fisco.bcos.sdk.v3.utils.Hex;

/** Deploys the contract in src/main/resources to the group specified in config.toml. */
public final class Deploy {
    /** The cryptography that the bytecode is compiled for; its function selectors depend on it. */
    private static final int CRYPTO_TYPE = CryptoType.${project.isSm ? 'SM_TYPE' : 'ECDSA_TYPE'};

    public static void main(String[] args) throws IOException {
        String key = System.getenv("PRIVATE_KEY");
        if (key == null || key.isEmpty()) fail("Set PRIVATE_KEY to the private key of the deploying account.");
        Client client = BcosSDK.build("config.toml").getClient();
        if (client.getCryptoType() != CRYPTO_TYPE) fail("The contract was compiled for a different crypto suite than this group uses.");

        CryptoKeyPair account = client.getCryptoSuite().loadKeyPair(key.replaceFirst("^0x", ""));
        byte[] input = Hex.decode(resource("contract.bin") + resource("arguments.hex"));
        TransactionReceipt receipt = TransactionProcessorFactory.createAssembleTransactionProcessor(client, account)
                .deployAndGetReceipt(input, resource("contract.abi"), "", account);
        if (!receipt.isStatusOK()) fail("Not deployed: status " + receipt.getStatus() + ", output " + receipt.getOutput());
        System.out.println("deployed at " + receipt.getContractAddress());
        System.exit(0); // The SDK's threads would keep the program alive.
    }

    private static String resource(String name) throws IOException {
        try (InputStream stream = Deploy.class.getResourceAsStream("/" + name)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
    }

    private static void fail(String reason) {
        System.err.println(reason);
        System.exit(1);
    }
}
`;
}

function mavenReadme(project: Project): string {
  return `# ${packageName(project.contract)}
A Maven project that deploys a contract to a Hanse chain with FISCO BCOS's Java SDK. It needs Java 25.

    PRIVATE_KEY=0x... mvn -q compile exec:java

\`config.toml\` specifies the node and group. For a remote node, copy the files created by \`hanse client new\` to
\`conf/\` and set \`disableSsl = "false"\`.

\`src/main/resources\` contains the ABI, bytecode and encoded constructor arguments. The sources in \`contracts/\`
are for reference only: this project does not compile them.
`;
}

/** A Maven project that deploys the compiled contract with FISCO BCOS's Java SDK. */
export function mavenProject(project: Project): Record<string, string> {
  return {
    ...sourceFiles(project),
    '.gitignore': 'conf/\ntarget/\n',
    'README.md': mavenReadme(project),
    'config.toml': sdkConfig(project),
    'pom.xml': pom(project),
    'src/main/java/example/Deploy.java': deployClass(project),
    'src/main/resources/arguments.hex': `${hexDigits(project.encodedArguments)}\n`,
    'src/main/resources/contract.abi': json(project.abi),
    'src/main/resources/contract.bin': `${hexDigits(project.bytecode)}\n`,
  };
}
