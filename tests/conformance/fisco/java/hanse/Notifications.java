// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.math.BigInteger;
import java.util.List;

/** Listens from the beginning of a run and tells at its end whether every block was announced. */
final class Notifications {
    private final Inbox<Long> numbers = new Inbox<>();

    Notifications(Chain chain) {
        chain.sdk.registerBlockNotifier("group0", (group, number) -> numbers.add(number.longValue()));
    }

    void check(Checks checks, Chain chain) throws Exception {
        long last = chain.deploy("Counter", BigInteger.ONE).send("count", "the last").getTransactionReceipt().getBlockNumber().longValue();
        List<Long> seen = numbers.await(all -> all.contains(last));
        long gaps = 0;
        for (int i = 1; i < seen.size(); ++i) if (seen.get(i) != seen.get(i - 1) + 1) ++gaps;
        checks.that("several blocks are announced", seen.size() > 1, seen);
        checks.that("every block is announced once and in order", gaps == 0, seen);
        checks.that("the last block is announced", seen.contains(last), last + " is not among " + seen);
    }
}
