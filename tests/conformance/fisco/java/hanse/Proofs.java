// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.client.protocol.model.JsonTransactionResponse;
import org.fisco.bcos.sdk.v3.client.protocol.response.BcosBlock;
import org.fisco.bcos.sdk.v3.crypto.CryptoSuite;
import org.fisco.bcos.sdk.v3.model.TransactionReceipt;
import org.fisco.bcos.sdk.v3.utils.MerkleProofUtility;

/** The SDK's own calculators come to the hashes and roots that the chain gives. */
final class Proofs {
    static void check(Checks checks, Chain chain) throws Exception {
        Contract counter = chain.deploy("Counter", BigInteger.ZERO);
        List<CompletableFuture<TransactionReceipt>> answers = new ArrayList<>();
        byte[] call = counter.encode("count", "to be proved");
        for (int i = 0; i < 300; ++i) answers.add(counter.sendAsync(call));
        for (var answer : answers) answer.get();
        checks.part(() -> headers(checks, chain.client));
        checks.part(() -> wholeBlocks(checks, chain.client));
        checks.part(() -> deployment(checks, chain));
    }

    private static void headers(Checks checks, Client client) throws Exception {
        long last = client.getBlockNumber().getBlockNumber().longValue(), same = 0, linked = 0;
        List<Long> unsigned = new ArrayList<>();
        String parent = null;
        for (long number = 0; number <= last; ++number) {
            BcosBlock.Block block = client.getBlockByNumber(BigInteger.valueOf(number), true, true).getBlock();
            if (block.getHash().equals(block.calculateBlockHeaderHash(client.getCryptoSuite().getHashImpl()))) ++same;
            if (number > 0 && block.getParentInfo().get(0).getBlockHash().equals(parent)) ++linked;
            if (number > 0 && signatures(client.getCryptoSuite(), block) < 3) unsigned.add(number);
            parent = block.getHash();
        }
        checks.equal("the hash of every header", last + 1, same);
        checks.equal("every header names its parent", last, linked);
        // The sealers send each other their signatures of a header once they have the block.
        for (long end = System.currentTimeMillis() + 20_000; !unsigned.isEmpty() && System.currentTimeMillis() < end; Thread.sleep(100))
            unsigned.removeIf(number -> signatures(client.getCryptoSuite(), client.getBlockByNumber(BigInteger.valueOf(number), true, true).getBlock()) >= 3);
        checks.equal("no block lacks the signatures of a quorum", List.of(), unsigned);
    }

    // Each signature is over the header's hash, by the sealer whose place in the list it names.
    private static long signatures(CryptoSuite suite, BcosBlock.Block block) {
        return block.getSignatureList().stream().filter(signature -> suite.verify(
                block.getSealerList().get(signature.getIndex()).replace("0x", ""), block.getHash().replace("0x", ""), signature.getSignature().replace("0x", ""))).count();
    }

    private static void wholeBlocks(Checks checks, Client client) throws Exception {
        CryptoSuite suite = client.getCryptoSuite();
        long last = client.getBlockNumber().getBlockNumber().longValue();
        int count = 0, largest = 0, hashes = 0, receiptHashes = 0, proofs = 0, receiptProofs = 0, wrong = 0;
        for (long number = Math.max(1, last - 200); number <= last; ++number) {
            BcosBlock.Block block = client.getBlockByNumber(BigInteger.valueOf(number), false, false).getBlock();
            largest = Math.max(largest, block.getTransactions().size());
            if (block.getTransactions().size() < 2 && count > 20) continue;
            for (BcosBlock.TransactionObject listed : block.getTransactionObject()) {
                ++count;
                JsonTransactionResponse transaction = client.getTransaction(listed.getHash(), true).getTransaction().orElseThrow();
                TransactionReceipt receipt = client.getTransactionReceipt(listed.getHash(), true).getTransactionReceipt();
                if (listed.getHash().equals(transaction.calculateHash(suite.getCryptoTypeConfig()))) ++hashes;
                if (receipt.getReceiptHash().equals(receipt.calculateReceiptHash(suite))) ++receiptHashes;
                if (MerkleProofUtility.verifyMerkle(block.getTransactionsRoot(), transaction.getTxProof(), transaction.getHash(), suite)) ++proofs;
                if (MerkleProofUtility.verifyMerkle(block.getReceiptsRoot(), receipt.getTxReceiptProof(), receipt.getReceiptHash(), suite)) ++receiptProofs;
                if (MerkleProofUtility.verifyMerkle(block.getReceiptsRoot(), transaction.getTxProof(), transaction.getHash(), suite)) ++wrong;
            }
        }
        checks.that("a block with several transactions is among them", largest > 1, largest);
        checks.equal("the hash of each transaction", count, hashes);
        checks.equal("the hash of each receipt", count, receiptHashes);
        checks.equal("the proof of each transaction", count, proofs);
        checks.equal("the proof of each receipt", count, receiptProofs);
        checks.equal("no proof leads to another root", 0, wrong);
    }

    // The contract's address is text under the receipt's hash: with or without 0x makes a difference.
    private static void deployment(Checks checks, Chain chain) throws Exception {
        CryptoSuite suite = chain.client.getCryptoSuite();
        var processor = Contract.processor(chain.client);
        TransactionReceipt receipt = processor.deployAndGetResponse(chain.abi("Counter"), chain.binary("Counter"), List.of(BigInteger.TWO)).getTransactionReceipt();
        checks.equal("the hash of a deployment's receipt", receipt.getReceiptHash(), receipt.calculateReceiptHash(suite));
        var transaction = chain.client.getTransaction(receipt.getTransactionHash(), true).getTransaction().orElseThrow();
        checks.equal("the hash of a deployment, in Java", receipt.getTransactionHash(), transaction.calculateTxHashInNative(suite.getHashImpl()));
        checks.equal("the ABI of a deployment", chain.abi("Counter"), transaction.getAbi());
    }
}
