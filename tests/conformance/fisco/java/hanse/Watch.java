// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.math.BigInteger;
import java.nio.file.Path;

/**
 * main SETTINGS NODE: sends one transaction after another until that node seals no more and some blocks have followed. While
 * others join and leave, a client notices nothing but the announcements of blocks.
 */
public final class Watch {
    private static final int BLOCKS_AFTER = 20;

    private static void check(Checks checks, Chain chain, String node) throws Exception {
        Notifications notifications = new Notifications(chain);
        Contract counter = chain.deploy("Counter", BigInteger.ZERO);
        byte[] call = counter.encode("count", "watching");
        int sent = 0;
        for (long end = Long.MAX_VALUE, now = 0; now < end; ++sent) {
            var receipt = counter.sendAsync(call).get();
            if (!receipt.isStatusOK()) throw new IllegalStateException("transaction " + sent + " has status " + receipt.getStatus() + " " + receipt.getMessage());
            now = receipt.getBlockNumber().longValue();
            boolean seals = chain.client.getSealerList().getSealerList().stream().anyMatch(sealer -> sealer.getNodeID().equals(node));
            if (!seals && end == Long.MAX_VALUE) end = now + BLOCKS_AFTER;
        }
        checks.equal("each transaction ran, once", String.valueOf(sent), counter.ask("number"));
        notifications.check(checks, chain);
    }

    public static void main(String[] arguments) throws Exception {
        Checks checks = new Checks();
        checks.area("watch", (some, chain) -> check(some, chain, arguments[1]), new Chain(Path.of(arguments[0])));
        boolean holds = checks.report();
        System.out.flush();
        Runtime.getRuntime().halt(holds ? 0 : 1); // the SDK's threads would keep the process
    }
}
