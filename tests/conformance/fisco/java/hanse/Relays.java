// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.math.BigInteger;
import java.util.List;
import org.fisco.bcos.sdk.v3.codec.ContractCodec;
import org.fisco.bcos.sdk.v3.contract.precompiled.bfs.BFSPrecompiled;
import org.fisco.bcos.sdk.v3.contract.precompiled.bfs.BFSService;
import org.fisco.bcos.sdk.v3.contract.precompiled.model.PrecompiledAddress;

/** Built-in contracts that other contracts call: by call, delegatecall and staticcall, from a constructor, and undone. */
final class Relays {
    private static final String BFS = PrecompiledAddress.BFS_PRECOMPILED_ADDRESS;
    private static final String CONFIG = PrecompiledAddress.SYS_CONFIG_PRECOMPILED_ADDRESS;

    static void check(Checks checks, Chain chain) throws Exception {
        Contract relay = chain.deploy("Relay", "0x" + "0".repeat(40), new byte[0]);
        BFSService files = new BFSService(chain.client, chain.client.getCryptoSuite().getCryptoKeyPair());
        ContractCodec codec = new ContractCodec(chain.client.getCryptoSuite(), false);

        byte[] called = folder(codec, "/apps/called"), undone = folder(codec, "/apps/undone");
        checks.equal("a contract makes a folder", 0, relay.send("call", BFS, called).getReturnCode());
        checks.equal("its call held", "true", relay.ask("done"));
        checks.that("the folder is there", files.isExist("/apps/called") != null, "none");
        checks.equal("a call that is undone", 16, relay.send("callThenFail", BFS, undone).getTransactionReceipt().getStatus());
        checks.that("leaves no folder", files.isExist("/apps/undone") == null, files.isExist("/apps/undone"));

        relay.send("callDelegated", BFS, folder(codec, "/apps/delegated"));
        checks.equal("a delegatecall is refused", "false", relay.ask("done"));
        checks.that("and makes no folder", files.isExist("/apps/delegated") == null, files.isExist("/apps/delegated"));
        checks.equal("a staticcall cannot make one", "false", relay.ask("look", BFS, folder(codec, "/apps/looked")));
        byte[] question = chain.at("SystemConfig", CONFIG).encode("getValueByKey", "tx_count_limit");
        checks.equal("a staticcall can read", "true", relay.ask("look", CONFIG, question));
        chain.deploy("Relay", BFS, folder(codec, "/apps/constructed"));
        checks.that("a constructor makes a folder", files.isExist("/apps/constructed") != null, "none");
        settings(checks, chain, relay);
        checks.equal("the chain goes on", 0, relay.send("call", BFS, folder(codec, "/apps/after")).getReturnCode());
    }

    private static byte[] folder(ContractCodec codec, String path) throws Exception {
        return codec.encodeMethod(BFSPrecompiled.ABI, "mkdir", List.of(path));
    }

    // A setting that a contract changes holds from the next block on, and one that is undone never.
    private static void settings(Checks checks, Chain chain, Contract relay) throws Exception {
        String old = chain.client.getSystemConfigByKey("tx_count_limit").getSystemConfig().getValue();
        String next = new BigInteger(old).add(BigInteger.ONE).toString();
        byte[] change = chain.at("SystemConfig", CONFIG).encode("setValueByKey", "tx_count_limit", next);
        relay.send("callThenFail", CONFIG, change);
        checks.equal("a setting that is undone", old, chain.client.getSystemConfigByKey("tx_count_limit").getSystemConfig().getValue());
        relay.send("call", CONFIG, change);
        checks.equal("a setting that a contract changes", next, chain.client.getSystemConfigByKey("tx_count_limit").getSystemConfig().getValue());
    }
}
