// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.client.exceptions.ClientException;
import org.fisco.bcos.sdk.v3.model.TransactionReceipt;
import org.fisco.bcos.sdk.v3.transaction.manager.transactionv1.AssembleTransactionService;
import org.fisco.bcos.sdk.v3.transaction.manager.transactionv1.utils.TransactionRequestBuilder;
import org.fisco.bcos.sdk.v3.transaction.model.dto.TransactionResponse;

/** Deploy, send and call, in the ways that the SDK has for them. */
final class Transactions {
    private static final int TOGETHER = 1000;

    static void check(Checks checks, Chain chain) throws Exception {
        Contract counter = chain.deploy("Counter", BigInteger.valueOf(7));
        checks.that("a contract is deployed", counter.address.matches("0x[0-9a-f]{40}"), counter.address);
        checks.equal("a call reads what the constructor was given", "7", counter.ask("number"));
        checks.part(() -> kept(checks, chain, counter));
        checks.part(() -> sent(checks, chain, counter));
        checks.part(() -> failing(checks, chain, counter));
        checks.part(() -> together(checks, chain, counter));
        checks.part(() -> version1(checks, chain, counter));
        checks.part(() -> wholeMessages(checks, chain));
    }

    private static void kept(Checks checks, Chain chain, Contract counter) {
        String code = chain.client.getCode(counter.address).getCode();
        checks.that("its code is there", code.length() > 100 && chain.binary("Counter").contains(code.substring(2, 60)), code);
        checks.equal("its ABI is there", counter.abi, chain.client.getABI(counter.address).getABI());
        checks.equal("another node has the same code", code, chain.client.getCode("node3", counter.address).getCode());
    }

    private static void sent(Checks checks, Chain chain, Contract counter) throws Exception {
        TransactionResponse response = counter.send("count", "first");
        TransactionReceipt receipt = response.getTransactionReceipt();
        String sender = chain.client.getCryptoSuite().getCryptoKeyPair().getAddress();
        checks.equal("a transaction succeeds", 0, receipt.getStatus());
        checks.equal("its result is decoded", "[8]", String.valueOf(response.getReturnObject()));
        checks.equal("its event is decoded", "[[first]]", String.valueOf(response.getEventResultMap().get("Counted")));
        checks.equal("its sender", sender, receipt.getFrom());
        checks.equal("its receiver", counter.address, receipt.getTo());
        checks.that("it used gas", new BigInteger(receipt.getGasUsed()).intValue() > 21000, receipt.getGasUsed());
        TransactionReceipt later = chain.client.getTransactionReceipt(receipt.getTransactionHash(), false).getTransactionReceipt();
        checks.equal("its receipt is the same later", receipt.getReceiptHash() + receipt.getOutput(), later.getReceiptHash() + later.getOutput());
        checks.equal("its receipt asked of another node", later, chain.client.getTransactionReceipt("node1", receipt.getTransactionHash(), false).getTransactionReceipt());
        var transaction = chain.client.getTransaction(receipt.getTransactionHash(), false).getTransaction().orElseThrow();
        checks.equal("the transaction as it was sent", transaction.getInput(), "0x" + org.fisco.bcos.sdk.v3.utils.Hex.toHexString(counter.encode("count", "first")));
        checks.equal("the transaction's sender", sender, transaction.getFrom());
    }

    private static void failing(Checks checks, Chain chain, Contract counter) throws Exception {
        TransactionResponse response = counter.send("halve", BigInteger.valueOf(1_000_000));
        checks.equal("a transaction that reverts has status 16", 16, response.getTransactionReceipt().getStatus());
        checks.that("its reason is read", response.getReceiptMessages().contains("too low to halve"), response.getReceiptMessages());
        checks.refused("a call that reverts says why", "too low to halve", () -> counter.ask("halve", BigInteger.valueOf(1_000_000)));
        checks.refused("a constructor that reverts says why", "too high to begin with", () -> chain.deploy("Counter", BigInteger.valueOf(5000)));
        Contract nobody = chain.at("Counter", "0x" + "34".repeat(20));
        checks.refused("a call to an address without a contract", "19|address", () -> nobody.ask("number"));
        TransactionReceipt lost = nobody.send("count", "unheard").getTransactionReceipt();
        checks.equal("a transaction to an address without a contract has status 19", 19, lost.getStatus());
        for (String node : List.of("node0", "node1", "node2", "node3"))
            checks.equal("which " + node + " says, too", lost.getReceiptHash() + " 19", receiptOf(chain, node, lost.getTransactionHash()));
    }

    // A node may hear of a block a moment after the one that answered.
    private static String receiptOf(Chain chain, String node, String hash) throws Exception {
        for (int tries = 0;; ++tries) {
            try {
                TransactionReceipt receipt = chain.client.getTransactionReceipt(node, hash, false).getTransactionReceipt();
                return receipt.getReceiptHash() + " " + receipt.getStatus();
            } catch (ClientException notYet) {
                if (tries == 100) throw notYet;
                Thread.sleep(20);
            }
        }
    }

    private static void together(Checks checks, Chain chain, Contract counter) throws Exception {
        long before = Long.parseLong(counter.ask("number"));
        byte[] call = counter.encode("count", "one of many");
        List<CompletableFuture<TransactionReceipt>> answers = new ArrayList<>();
        for (int i = 0; i < TOGETHER; ++i) answers.add(counter.sendAsync(call));
        List<TransactionReceipt> receipts = new ArrayList<>();
        for (var answer : answers) receipts.add(answer.get(60, TimeUnit.SECONDS));
        checks.equal("each of 1,000 concurrent transactions succeeds", (long) TOGETHER, receipts.stream().filter(TransactionReceipt::isStatusOK).count());
        checks.equal("each ran once", before + TOGETHER, Long.parseLong(counter.ask("number")));
        checks.equal("each has a hash of its own", (long) TOGETHER, receipts.stream().map(TransactionReceipt::getTransactionHash).distinct().count());
        checks.equal("each counted one further", (long) TOGETHER, receipts.stream().map(TransactionReceipt::getOutput).distinct().count());
        long blocks = receipts.stream().map(TransactionReceipt::getBlockNumber).distinct().count();
        checks.that("they shared blocks", blocks < TOGETHER / 2, blocks);
    }

    private static void version1(Checks checks, Chain chain, Contract counter) throws Exception {
        AssembleTransactionService service = new AssembleTransactionService(chain.client);
        var request = new TransactionRequestBuilder(counter.abi, "count", counter.address).setGasLimit(BigInteger.valueOf(10_000_000))
                .setGasPrice(BigInteger.ZERO).buildRequest(List.of("version 1"));
        TransactionReceipt receipt = service.sendTransaction(request).getTransactionReceipt();
        checks.equal("a transaction of version 1 succeeds", 0, receipt.getStatus());
        var transaction = chain.client.getTransaction(receipt.getTransactionHash(), false).getTransaction().orElseThrow();
        checks.equal("its version is kept", 1, transaction.getVersion());
        checks.equal("its gas limit is kept", 10_000_000L, transaction.getGasLimit());
        checks.equal("the SDK computes its hash", receipt.getTransactionHash(), transaction.calculateHash(chain.client.getCryptoType()));
    }

    private static void wholeMessages(Checks checks, Chain chain) throws Exception {
        Client client = chain.client;
        client.setExtraData("a note beside the transaction");
        try {
            TransactionReceipt receipt = chain.deploy("Counter", BigInteger.ONE).send("count", "x".repeat(100_000)).getTransactionReceipt();
            checks.equal("a transaction of 100 kB succeeds", 0, receipt.getStatus());
            checks.equal("what stands beside a transaction is kept", "a note beside the transaction",
                    client.getTransaction(receipt.getTransactionHash(), false).getTransaction().orElseThrow().getExtraData());
        } finally {
            client.setExtraData("");
        }
    }
}
