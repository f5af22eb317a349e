// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.math.BigInteger;
import org.fisco.bcos.sdk.jni.utilities.tx.TransactionBuilderJniObj;
import org.fisco.bcos.sdk.jni.utilities.tx.TransactionBuilderV1JniObj;
import org.fisco.bcos.sdk.jni.utilities.tx.TxPair;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.model.RetCode;
import org.fisco.bcos.sdk.v3.utils.Hex;

/** Transactions that a pool must not take: the documented code, and the group goes on. */
final class Refusals {
    static void check(Checks checks, Chain chain) throws Exception {
        Client client = chain.client;
        Contract counter = chain.deploy("Counter", BigInteger.ZERO);
        long limit = client.getBlockLimit().longValue(), now = client.getBlockNumber().getBlockNumber().longValue();

        TxPair good = signed(chain, counter, "group0", client.getChainId(), limit);
        checks.code("a signed transaction by hand", 0, () -> send(client, good.getSignedTx()));
        checks.code("the same once more", 10005, () -> send(client, good.getSignedTx()));
        checks.code("one with a nonce of ours", 0, () -> send(client, numbered(chain, counter, limit, "first").getSignedTx()));
        checks.code("another one with that nonce", 10000, () -> send(client, numbered(chain, counter, limit, "second").getSignedTx()));
        checks.code("for another group", 10007, () -> send(client, signed(chain, counter, "group7", client.getChainId(), limit).getSignedTx()));
        checks.code("for another chain", 10006, () -> send(client, signed(chain, counter, "group0", "chain7", limit).getSignedTx()));
        checks.code("with a block limit that is past", 10001, () -> send(client, signed(chain, counter, "group0", client.getChainId(), now).getSignedTx()));
        checks.code("with a block limit too far ahead", 10001, () -> send(client, signed(chain, counter, "group0", client.getChainId(), now + 5000).getSignedTx()));

        String fresh = signed(chain, counter, "group0", client.getChainId(), limit).getSignedTx();
        String input = Hex.toHexString(counter.encode("count", "by hand"));
        checks.refused("with an input that its hash does not cover", "hash|malformed|signature",
                () -> send(client, fresh.replace(input, input.replace("6279", "6278"))));
        checks.code("with an ABI that is too long", 10003, () -> send(client, deployment(chain, '[' + " ".repeat(4_300_000) + ']', limit).getSignedTx()));
        checks.code("with an ABI that is none", 10003, () -> send(client, deployment(chain, "no list", limit).getSignedTx()));
        checks.refused("cut off in the middle", ".", () -> send(client, fresh.substring(0, fresh.length() / 2)));
        checks.refused("that is no hex", ".", () -> send(client, "0xzz"));
        checks.refused("that is empty", ".", () -> send(client, ""));
        checks.equal("only the good ones ran", "2", counter.ask("number"));
    }

    private static TxPair numbered(Chain chain, Contract counter, long limit, String note) throws Exception {
        Client client = chain.client;
        return TransactionBuilderV1JniObj.createSignedTransactionWithFullFields(client.getCryptoSuite().getCryptoKeyPair().getJniKeyPair(), "group0",
                client.getChainId(), counter.address, "20261217", counter.encode("count", note), "", limit, "0x0", "0x0", 0, 0, "");
    }

    private static TxPair signed(Chain chain, Contract counter, String group, String chainId, long limit) throws Exception {
        long key = chain.client.getCryptoSuite().getCryptoKeyPair().getJniKeyPair();
        return TransactionBuilderJniObj.createSignedTransaction(key, group, chainId, counter.address, Hex.toHexString(counter.encode("count", "by hand")), "", limit, 0);
    }

    private static TxPair deployment(Chain chain, String abi, long limit) throws Exception {
        long key = chain.client.getCryptoSuite().getCryptoKeyPair().getJniKeyPair();
        return TransactionBuilderJniObj.createSignedTransaction(key, "group0", chain.client.getChainId(), "", chain.binary("Relay"), abi, limit, 0);
    }

    private static RetCode send(Client client, String transaction) {
        return new RetCode(client.sendTransaction(transaction, false).getTransactionReceipt().getStatus(), "");
    }
}
