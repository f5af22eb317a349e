// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.math.BigInteger;
import java.util.List;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.client.protocol.response.SealerList;
import org.fisco.bcos.sdk.v3.contract.precompiled.consensus.ConsensusService;

/** ConsensusService: a sealer steps back, watches, and comes again; the chain goes on. */
final class Members {
    static void check(Checks checks, Chain chain) throws Exception {
        Client client = chain.client;
        ConsensusService service = new ConsensusService(client, client.getCryptoSuite().getCryptoKeyPair());
        String node = client.getGroupNodeInfo("node3").getResult().getIniConfig().getNodeID();
        checks.refused("a sealer is not added twice", "already exists", () -> service.addSealer(node, BigInteger.ONE));
        checks.refused("a stranger is not added", "must be in the list", () -> service.addSealer("ab".repeat(64), BigInteger.ONE));
        checks.code("a weight is changed", 0, () -> service.setWeight(node, BigInteger.TWO));
        checks.equal("and seen", 2, weight(client, node));
        checks.code("a weight of nothing", -51102, () -> service.setWeight(node, BigInteger.ZERO));
        checks.code("the weight of a stranger", -51103, () -> service.setWeight("ab".repeat(64), BigInteger.ONE));
        checks.code("the weight is changed back", 0, () -> service.setWeight(node, BigInteger.ONE));

        checks.code("a sealer becomes an observer", 0, () -> service.addObserver(node));
        checks.equal("and is listed as such", List.of(node), client.getObserverList().getObserverList());
        checks.equal("three seal", 3, client.getSealerList().getSealerList().size());
        checks.refused("not twice", "already exists", () -> service.addObserver(node));
        checks.equal("the chain goes on with three", 0, chain.deploy("Counter", BigInteger.ONE).send("count", "three").getReturnCode());
        waitFor(client, node);
        checks.code("an observer becomes a sealer", 0, () -> service.addSealer(node, BigInteger.ONE));
        checks.equal("four seal", 4, client.getSealerList().getSealerList().size());
        checks.code("a node is removed", 0, () -> service.removeNode(node));
        checks.equal("and in no list", List.of(), client.getObserverList().getObserverList());
        checks.code("not twice", -51103, () -> service.removeNode(node));
        checks.code("it comes back as an observer", 0, () -> service.addObserver(node));
        waitFor(client, node);
        checks.code("and as a sealer", 0, () -> service.addSealer(node, BigInteger.ONE));
        checks.equal("the chain goes on with four", 0, chain.deploy("Counter", BigInteger.ONE).send("count", "four").getReturnCode());
    }

    // The SDK makes no sealer of a node that is behind, in the eyes of whichever node it asks.
    private static void waitFor(Client client, String node) throws Exception {
        for (String asked : List.of("node0", "node1", "node2"))
            for (long end = System.currentTimeMillis() + 20_000; System.currentTimeMillis() < end; Thread.sleep(50)) {
                var status = client.getSyncStatus(asked).getSyncStatus();
                if (status.getPeers().stream().anyMatch(peer -> peer.getNodeId().equals(node) && peer.getBlockNumber() >= status.getBlockNumber())) break;
            }
    }

    private static int weight(Client client, String node) {
        return client.getSealerList().getSealerList().stream().filter(sealer -> sealer.getNodeID().equals(node)).mapToInt(SealerList.Sealer::getWeight).sum();
    }
}
