// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.math.BigInteger;
import java.util.List;
import org.fisco.bcos.sdk.v3.contract.precompiled.bfs.BFSInfo;
import org.fisco.bcos.sdk.v3.contract.precompiled.bfs.BFSService;

/** BFSService: the tree of names in which contracts, links and tables stand. */
final class Bfs {
    static void check(Checks checks, Chain chain) throws Exception {
        BFSService service = new BFSService(chain.client, chain.client.getCryptoSuite().getCryptoKeyPair());
        checks.equal("the root", List.of("apps", "sys", "tables", "usr"),
                names(service.listBFSInfo("/")).stream().filter(name -> !name.equals("shards")).sorted().toList());
        checks.that("the built-in contracts", names(service.listBFSInfo("/sys")).containsAll(List.of("status", "consensus", "bfs", "table_manager")),
                names(service.listBFSInfo("/sys")));
        checks.part(() -> folders(checks, service));
        checks.part(() -> links(checks, chain, service));
        checks.part(() -> readAtOnce(checks, chain, service));
        checks.part(() -> pages(checks, service));
        checks.part(() -> wrongPaths(checks, service));
    }

    /** The SDK asks any of the nodes that told it of the latest block. */
    private static void readAtOnce(Checks checks, Chain chain, BFSService service) throws Exception {
        Contract[] two = {chain.deploy("Counter", BigInteger.ONE), chain.deploy("Counter", BigInteger.TWO)};
        int late = 0;
        for (int i = 0; i < 200; ++i) {
            Contract next = two[i % 2];
            service.link("Moving", "1.0", next.address, next.abi);
            if (!service.readlink("/apps/Moving/1.0").equalsIgnoreCase(next.address)) ++late;
        }
        checks.equal("what a transaction wrote is what is read next", 0, late);
    }

    private static List<String> names(List<BFSInfo> some) {
        return some.stream().map(BFSInfo::getFileName).toList();
    }

    private static void folders(Checks checks, BFSService service) throws Exception {
        checks.code("a folder is made, with those above it", 0, () -> service.mkdir("/apps/shop/fruit"));
        checks.code("not twice", -53002, () -> service.mkdir("/apps/shop/fruit"));
        checks.equal("it is listed", List.of("fruit"), names(service.listBFSInfo("/apps/shop")));
        checks.equal("it is a folder", "directory", service.isExist("/apps/shop/fruit").getFileType());
        checks.that("what is not there is not", service.isExist("/apps/shop/meat") == null, service.isExist("/apps/shop/meat"));
        checks.code("a folder that is not there has no list", -53001, () -> {
            service.listBFSInfo("/apps/nothing");
            return null;
        });
    }

    private static void links(Checks checks, Chain chain, BFSService service) throws Exception {
        Contract first = chain.deploy("Counter", BigInteger.ONE), second = chain.deploy("Counter", BigInteger.TWO);
        checks.code("a link with name and version", 0, () -> service.link("Counter", "1.0", first.address, first.abi));
        checks.equal("leads to its contract", first.address, service.readlink("/apps/Counter/1.0").toLowerCase());
        checks.code("is moved to another one", 0, () -> service.link("Counter", "1.0", second.address, second.abi));
        checks.equal("and leads there", second.address, service.readlink("/apps/Counter/1.0").toLowerCase());
        checks.code("a link by its path", 0, () -> service.link("/apps/shop/till", first.address, first.abi));
        checks.equal("leads to its contract too", first.address, service.readlink("/apps/shop/till").toLowerCase());
        BFSInfo link = service.listBFSInfo("/apps/shop/till").get(0);
        checks.equal("it is listed as a link", "link", link.getFileType());
        checks.equal("with the address", first.address.replace("0x", ""), link.getAddress().replace("0x", ""));
        checks.equal("and the ABI", first.abi, link.getAbi());
        checks.code("a link over a folder", -53002, () -> service.link("/apps/shop/fruit", first.address, first.abi));
        checks.equal("a link that is not there leads nowhere", "0x" + "0".repeat(40), service.readlink("/apps/Counter/9.9"));
    }

    private static void pages(Checks checks, BFSService service) throws Exception {
        for (int i = 0; i < 7; ++i) service.mkdir("/apps/many/f" + i);
        var page = service.listBFSInfo("/apps/many", BigInteger.TWO, BigInteger.valueOf(3));
        checks.equal("a page of a folder", List.of("f2", "f3", "f4"), names(page.getValue2()));
        checks.equal("says how many follow", BigInteger.TWO, page.getValue1());
        checks.equal("the last page", List.of("f5", "f6"), names(service.listBFSInfo("/apps/many", BigInteger.valueOf(5), BigInteger.valueOf(50)).getValue2()));
        checks.equal("a page after the last", List.of(), names(service.listBFSInfo("/apps/many", BigInteger.valueOf(50), BigInteger.TEN).getValue2()));
    }

    private static void wrongPaths(Checks checks, BFSService service) {
        for (String path : List.of("", "apps/x", "/apps/a b", "/apps/../sys/x", "/apps/a/b/c/d/e/f/g", "/apps/" + "x".repeat(200), "/sys/mine", "/mine"))
            checks.code("no folder '" + (path.length() > 30 ? path.substring(0, 30) + "…" : path) + "'", -53005, () -> service.mkdir(path));
    }
}
