// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.math.BigInteger;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.client.protocol.response.BcosBlock;
import org.fisco.bcos.sdk.v3.client.protocol.response.SealerList;
import org.fisco.bcos.sdk.v3.model.JsonRpcResponse;
import org.fisco.bcos.sdk.v3.model.Response;
import org.fisco.bcos.sdk.v3.model.callback.RespCallback;

/** Every getter of Client: what it says, and that its asynchronous form says the same. */
final class Getters {
    private static final BigInteger ZERO = BigInteger.ZERO;
    private static final String NOWHERE = "0x" + "ab".repeat(32);

    static void check(Checks checks, Chain chain) throws Exception {
        Client client = chain.client;
        checks.part(() -> blocks(checks, client));
        checks.part(() -> members(checks, client));
        checks.part(() -> group(checks, client, chain.sm));
        checks.part(() -> numbers(checks, client));
        checks.part(() -> unknown(checks, client));
        checks.part(() -> asynchronous(checks, client));
    }

    private static void blocks(Checks checks, Client client) {
        BcosBlock.Block genesis = client.getBlockByNumber(ZERO, false, false).getBlock();
        checks.equal("the genesis block has number 0", 0L, genesis.getNumber());
        checks.equal("a block's hash by its number", genesis.getHash(), client.getBlockHashByNumber(ZERO).getBlockHashByNumber());
        checks.equal("no hash where no block is", "0x" + "0".repeat(64), client.getBlockHashByNumber(BigInteger.valueOf(99_999_999)).getBlockHashByNumber());
        checks.equal("a block by its hash", genesis, client.getBlockByHash(genesis.getHash(), false, false).getBlock());
        checks.equal("a block asked of one node", genesis, client.getBlockByNumber("node2", ZERO, false, false).getBlock());
        checks.that("the clock of blocks counts milliseconds", genesis.getTimestamp() > 1_500_000_000_000L, genesis.getTimestamp());
    }

    private static void members(Checks checks, Client client) {
        List<SealerList.Sealer> sealers = client.getSealerList().getSealerList();
        List<String> ids = sealers.stream().map(SealerList.Sealer::getNodeID).sorted().toList();
        checks.equal("four sealers", 4, sealers.size());
        checks.that("node ids are 128 hex digits", ids.stream().allMatch(id -> id.matches("[0-9a-f]{128}")), ids);
        checks.that("each sealer has weight 1", sealers.stream().allMatch(sealer -> sealer.getWeight() == 1), sealers);
        checks.equal("no observers", List.of(), client.getObserverList().getObserverList());
        checks.equal("sealers by type", sealers, client.getNodeListByType("consensus_sealer").getSealerList());
        checks.equal("no observers by type", List.of(), client.getNodeListByType("consensus_observer").getSealerList());
        checks.equal("the group's nodes", ids, client.getGroupPeers().getGroupPeers().stream().sorted().toList());

        var peers = client.getPeers().getPeers();
        checks.equal("a node sees three peers", 3, peers.getPeers().size());
        checks.that("a peer has an endpoint", peers.getEndPoint().matches(".+:\\d+"), peers.getEndPoint());
        checks.equal("a peer names its group", "group0", peers.getPeers().get(0).getGroupNodeIDInfo().get(0).getGroup());

        var consensus = client.getConsensusStatus().getConsensusStatus();
        checks.equal("one of four may fail", 1, consensus.getMaxFaultyQuorum());
        checks.equal("three of four decide", 3, consensus.getMinRequiredQuorum());
        checks.equal("four take part in consensus", 4, consensus.getConsensusNodeInfos().size());
        checks.that("a node knows its place", ids.contains(consensus.getNodeID()), consensus.getNodeID());

        var sync = client.getSyncStatus("node1").getSyncStatus();
        checks.equal("a node syncs with three others", 3, sync.getPeers().size());
        checks.that("a node that is up to date syncs nothing", !sync.getIsSyncing(), sync);
        checks.that("the genesis hash of the sync status", client.getBlockHashByNumber(ZERO).getBlockHashByNumber()
                .endsWith(sync.getGenesisHash()), sync.getGenesisHash());
    }

    private static void group(Checks checks, Client client, boolean sm) {
        checks.that("the list of groups", client.getGroupList().getResult().getGroupList().contains("group0"), client.getGroupList().getResult());
        var group = client.getGroupInfo().getResult();
        checks.equal("the chain of the group", client.getChainId(), group.getChainID());
        checks.equal("the group's four nodes", 4, group.getNodeList().size());
        checks.equal("the sealers of the genesis", 4, group.getGenesisConfig().getSealerList().size());
        var listed = client.getGroupInfoList().getResult().stream().filter(each -> each.getGroupID().equals("group0")).toList();
        checks.equal("the group among all", 1, listed.size());
        checks.that("nodes tell their features", !listed.get(0).getNodeList().get(0).getFeatureKeys().isEmpty(), listed);
        var node = client.getGroupNodeInfo("node3").getResult();
        checks.equal("a node by its name", "node3", node.getName());
        checks.equal("a node's version", 3, Integer.parseInt(node.getIniConfig().getBinaryInfo().getVersion().split("\\.")[0]));
        checks.that("contracts are of the EVM", !client.isWASM(), client.isWASM());
        checks.that("the suite is the " + (sm ? "SM" : "standard") + " one", client.getCryptoType() == (sm ? 1 : 0), client.getCryptoType());
        checks.that("permissions are off", !client.isAuthCheck(), client.isAuthCheck());
        checks.that("transactions of version 1 are taken", client.isSupportTransactionV1(), client.getNegotiatedProtocol());
        checks.equal("the chain's version", 3, client.getChainCompatibilityVersion().getMajor());
    }

    private static void numbers(Checks checks, Client client) {
        long number = client.getBlockNumber().getBlockNumber().longValue();
        checks.equal("the block number of a new chain", 0L, number);
        checks.that("a block limit beyond it", client.getBlockLimit().longValue() > number, client.getBlockLimit());
        long before = client.getPbftView("node0").getPbftView().longValue();
        long view = Long.parseLong(String.valueOf(client.getConsensusStatus("node0").getConsensusStatus().getView()));
        long after = client.getPbftView("node0").getPbftView().longValue();
        checks.that("the view is that of the consensus status", before <= view && view <= after, List.of(before, view, after));
        checks.equal("the pool of a new chain is empty", ZERO, client.getPendingTxSize().getPendingTxSize());
        var count = client.getTotalTransactionCount().getTotalTransactionCount();
        checks.equal("a new chain has no transactions", 0L, Long.parseLong(count.getTransactionCount()));
        for (String key : List.of("tx_count_limit", "tx_gas_limit", "consensus_leader_period"))
            checks.that("the setting " + key, new BigInteger(client.getSystemConfigByKey(key).getSystemConfig().getValue()).signum() > 0,
                    client.getSystemConfigByKey(key).getSystemConfig());
        var settings = client.getSystemConfigList();
        checks.that("the console's list of settings", settings.get("web3_chain_id").isPresent() && settings.get("bugfix_revert").isPresent(), settings);
        checks.equal("the setting auth_check_status", "0", client.getSystemConfigByKey("auth_check_status").getSystemConfig().getValue());
    }

    private static void unknown(Checks checks, Client client) {
        checks.refused("a block that is not there yet", ".", () -> client.getBlockByNumber(BigInteger.valueOf(1_000_000), false, false).getBlock().getHash());
        checks.refused("a block by an unknown hash", ".", () -> client.getBlockByHash(NOWHERE, false, false).getBlock().getHash());
        checks.refused("a receipt of an unknown transaction", ".", () -> client.getTransactionReceipt(NOWHERE, false).getTransactionReceipt().getStatus());
        checks.refused("an unknown transaction", ".", () -> client.getTransaction(NOWHERE, false).getTransaction().orElseThrow());
        checks.refused("an unknown setting", ".", () -> client.getSystemConfigByKey("no_such_key").getSystemConfig().getValue().length());
        checks.refused("a node that is not there", "-32000|-4010|not exist", () -> client.getBlockNumber("node9").getBlockNumber());
        checks.equal("no code at an empty address", "", client.getCode("0x" + "12".repeat(20)).getCode().replace("0x", ""));
        checks.equal("no ABI at an empty address", "", client.getABI("0x" + "12".repeat(20)).getABI());
        checks.equal("no ABI for a contract's name, which the console asks for", "", client.getABI("HelloWorld").getABI());
    }

    private static <T extends JsonRpcResponse<?>> void same(Checks checks, String getter, T now, Consumer<RespCallback<T>> ask) throws Exception {
        CompletableFuture<Object> answer = new CompletableFuture<>();
        ask.accept(new RespCallback<>() {
            @Override
            public void onResponse(T response) {
                answer.complete(response.getResult());
            }

            @Override
            public void onError(Response error) {
                answer.complete(error);
            }
        });
        checks.equal(getter + " says the same later", String.valueOf(now.getResult()), String.valueOf(answer.get(10, TimeUnit.SECONDS)));
    }

    private static void asynchronous(Checks checks, Client client) throws Exception {
        String hash = client.getBlockHashByNumber(ZERO).getBlockHashByNumber();
        same(checks, "getBlockNumber", client.getBlockNumber(), client::getBlockNumberAsync);
        same(checks, "getBlockByNumber", client.getBlockByNumber(ZERO, false, true), answer -> client.getBlockByNumberAsync(ZERO, false, true, answer));
        same(checks, "getBlockByHash", client.getBlockByHash(hash, false, true), answer -> client.getBlockByHashAsync(hash, false, true, answer));
        same(checks, "getBlockHashByNumber", client.getBlockHashByNumber(ZERO), answer -> client.getBlockHashByNumberAsync(ZERO, answer));
        same(checks, "getSealerList", client.getSealerList(), client::getSealerListAsync);
        same(checks, "getObserverList", client.getObserverList(), client::getObserverList);
        same(checks, "getNodeListByType", client.getNodeListByType("consensus_sealer"), answer -> client.getNodeListByTypeAsync("consensus_sealer", answer));
        same(checks, "getGroupList", client.getGroupList(), client::getGroupListAsync);
        same(checks, "getTotalTransactionCount", client.getTotalTransactionCount(), client::getTotalTransactionCountAsync);
        same(checks, "getSystemConfigByKey", client.getSystemConfigByKey("tx_count_limit"), answer -> client.getSystemConfigByKeyAsync("tx_count_limit", answer));
        same(checks, "getPendingTxSize", client.getPendingTxSize(), client::getPendingTxSizeAsync);
        same(checks, "getGroupNodeInfo", client.getGroupNodeInfo("node0"), answer -> client.getGroupNodeInfoAsync("node0", answer));
    }
}
