// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.math.BigInteger;
import java.util.List;
import org.fisco.bcos.sdk.v3.contract.precompiled.bfs.BFSInfo;
import org.fisco.bcos.sdk.v3.contract.precompiled.bfs.BFSService;
import org.fisco.bcos.sdk.v3.contract.precompiled.sharding.ShardingService;

/** ShardingService: Hanse finds out by itself what can run together, and keeps the names of shards. */
final class Shards {
    static void check(Checks checks, Chain chain) throws Exception {
        ShardingService service = new ShardingService(chain.client, chain.client.getCryptoSuite().getCryptoKeyPair());
        BFSService files = new BFSService(chain.client, chain.client.getCryptoSuite().getCryptoKeyPair());
        Contract counter = chain.deploy("Counter", BigInteger.ONE);
        checks.equal("a new contract is in no shard", "", service.getContractShard(counter.address));
        checks.code("a shard is made", 0, () -> service.makeShard("north"));
        checks.refused("not twice", "already exists", () -> service.makeShard("north"));
        checks.code("a contract is put into it", 0, () -> service.linkShard("north", counter.address));
        checks.equal("it is in there", "north", service.getContractShard(counter.address));
        checks.refused("a contract is in one shard only", "already", () -> service.linkShard("south", counter.address));
        checks.equal("shards are folders", List.of("north"), files.listBFSInfo("/shards").stream().map(BFSInfo::getFileName).toList());
        checks.equal("the contract runs", 0, counter.send("count", "still").getReturnCode());
    }
}
