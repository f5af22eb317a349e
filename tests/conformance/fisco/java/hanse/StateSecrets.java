// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.util.List;
import java.util.Map;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.client.protocol.response.BcosBlock;
import org.fisco.bcos.sdk.v3.contract.precompiled.bfs.BFSService;
import org.fisco.bcos.sdk.v3.contract.precompiled.crud.KVTableService;
import org.fisco.bcos.sdk.v3.contract.precompiled.crud.TableCRUDService;
import org.fisco.bcos.sdk.v3.contract.precompiled.crud.common.Entry;
import org.fisco.bcos.sdk.v3.contract.precompiled.sysconfig.SystemConfigService;
import org.fisco.bcos.sdk.v3.crypto.CryptoSuite;
import org.fisco.bcos.sdk.v3.model.TransactionReceipt;
import org.fisco.bcos.sdk.v3.utils.MerkleProofUtility;

/** A group of the SM suite: SM2 accounts, SM3 hashes and selectors, beside group0 in the same nodes. */
final class StateSecrets {
    static void check(Checks checks, Chain chain) throws Exception {
        Client client = chain.sdk.getClient("group1");
        CryptoSuite suite = client.getCryptoSuite();
        checks.equal("the SDK takes the SM suite", 1, suite.getCryptoTypeConfig());
        BFSService files = new BFSService(client, suite.getCryptoKeyPair());
        checks.code("a folder by an SM2 account", 0, () -> files.mkdir("/apps/folder"));
        checks.that("is there", files.isExist("/apps/folder") != null, "none");
        KVTableService values = new KVTableService(client, suite.getCryptoKeyPair());
        checks.code("a table of values", 0, () -> values.createTable("stock", "item", "count"));
        checks.code("takes one", 1, () -> values.set("stock", "apples", "12"));
        checks.equal("and gives it back", "12", values.get("stock", "apples"));
        TableCRUDService tables = new TableCRUDService(client, suite.getCryptoKeyPair());
        checks.code("a table of rows", 0, () -> tables.createTable("people", "id", List.of("name")));
        TransactionReceipt receipt = tables.insert("people", new Entry(List.of("name"), "1", Map.of("name", "Ada"))).getTransactionReceipt();
        checks.equal("takes one", "Ada", tables.select("people", "1").get("name"));
        checks.code("a setting", 0, () -> new SystemConfigService(client, suite.getCryptoKeyPair()).setValueByKey("tx_count_limit", "900"));

        var transaction = client.getTransaction(receipt.getTransactionHash(), true).getTransaction().orElseThrow();
        BcosBlock.Block block = client.getBlockByNumber(receipt.getBlockNumber(), false, false).getBlock();
        checks.equal("the hash of a transaction is SM3", transaction.getHash(), transaction.calculateHash(suite.getCryptoTypeConfig()));
        checks.equal("the hash of a receipt is SM3", receipt.getReceiptHash(), receipt.calculateReceiptHash(suite));
        checks.equal("the hash of a header is SM3", block.getHash(), block.calculateBlockHeaderHash(suite.getHashImpl()));
        checks.that("the proof of a transaction is of SM3",
                MerkleProofUtility.verifyMerkle(block.getTransactionsRoot(), transaction.getTxProof(), transaction.getHash(), suite), transaction.getTxProof());
        checks.equal("the sender is an SM2 account", suite.getCryptoKeyPair().getAddress(), transaction.getFrom());
    }
}
