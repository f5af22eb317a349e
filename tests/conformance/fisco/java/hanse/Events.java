// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.math.BigInteger;
import java.util.List;
import org.fisco.bcos.sdk.v3.codec.abi.tools.TopicTools;
import org.fisco.bcos.sdk.v3.eventsub.EventSubParams;
import org.fisco.bcos.sdk.v3.eventsub.EventSubStatus;
import org.fisco.bcos.sdk.v3.eventsub.EventSubscribe;
import org.fisco.bcos.sdk.v3.model.EventLog;

/** Event subscriptions: from a block, from now on, with filters, and their end. */
final class Events {
    private static final BigInteger LATEST = BigInteger.valueOf(-1);

    /** One subscription: what it was told, log by log and status by status. */
    private static final class Subscription {
        final Inbox<EventLog> logs = new Inbox<>();
        final Inbox<Integer> statuses = new Inbox<>();
        final String id;

        Subscription(EventSubscribe events, EventSubParams wanted) {
            id = events.subscribeEvent(wanted, (task, status, some) -> {
                if (some != null) some.forEach(logs::add);
                statuses.add(status);
            });
        }

        List<Long> numbers(int count) throws Exception {
            return logs.await(count).stream().map(log -> new BigInteger(log.getTopics().get(1).substring(2), 16).longValue()).toList();
        }
    }

    static void check(Checks checks, Chain chain) throws Exception {
        EventSubscribe events = chain.sdk.getEventSubscribe("group0");
        events.start();
        Contract counter = chain.deploy("Counter", BigInteger.ZERO);
        long first = counter.send("count", "a").getTransactionReceipt().getBlockNumber().longValue();
        counter.send("count", "b");
        long last = counter.send("count", "c").getTransactionReceipt().getBlockNumber().longValue();
        checks.part(() -> past(checks, events, counter, first, last));
        checks.part(() -> live(checks, events, counter, first));
        checks.part(() -> filters(checks, chain, events, counter, first));
        checks.part(() -> refused(checks, events));
        events.stop();
    }

    private static EventSubParams wanted(long from, long to, String... addresses) {
        EventSubParams params = new EventSubParams();
        params.setFromBlock(BigInteger.valueOf(from));
        params.setToBlock(BigInteger.valueOf(to));
        for (String address : addresses) params.addAddress(address);
        return params;
    }

    private static void past(Checks checks, EventSubscribe events, Contract counter, long first, long last) throws Exception {
        Subscription all = new Subscription(events, wanted(first, last, counter.address));
        checks.equal("events of blocks that were", List.of(1L, 2L, 3L), all.numbers(3));
        checks.that("a range that is done ends the task", all.statuses.await(some -> some.contains(1)).contains(1), all.statuses.all());
        EventLog log = all.logs.all().get(0);
        checks.equal("an event's block", first, log.getBlockNumber().longValue());
        checks.equal("an event's contract", counter.address.replace("0x", ""), log.getAddress().replace("0x", ""));
        checks.that("an event's transaction", log.getTransactionHash().matches("0x[0-9a-f]{64}"), log);
        Subscription one = new Subscription(events, wanted(first + 1, first + 1, counter.address));
        checks.equal("events of one block", List.of(2L), one.numbers(1));
        one.statuses.await(some -> some.contains(1));
        checks.equal("and of no other", 1, one.logs.all().size());
    }

    private static void live(Checks checks, EventSubscribe events, Contract counter, long first) throws Exception {
        Subscription fromNow = new Subscription(events, wanted(-1, -1, counter.address));
        Subscription fromThen = new Subscription(events, wanted(first, -1, counter.address));
        checks.equal("an endless task begins with what was", List.of(1L, 2L, 3L), fromThen.numbers(3));
        fromNow.statuses.await(1);
        for (int i = 0; i < 5; ++i) counter.send("count", "live");
        checks.equal("from the latest block on", List.of(3L, 4L, 5L, 6L, 7L, 8L), fromNow.numbers(6));
        checks.equal("from a block on without an end", List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L), fromThen.numbers(8));
        events.unsubscribeEvent(fromNow.id);
        counter.send("count", "unheard");
        fromThen.numbers(9);
        counter.send("count", "unheard too");
        checks.equal("the other task goes on", 10, fromThen.numbers(10).size());
        checks.equal("after unsubscribing nothing comes", 6, fromNow.logs.all().size());
        events.unsubscribeEvent(fromThen.id);
    }

    private static void filters(Checks checks, Chain chain, EventSubscribe events, Contract counter, long first) throws Exception {
        counter.send("halve", BigInteger.ONE);
        Contract other = chain.deploy("Counter", BigInteger.valueOf(100));
        long last = other.send("count", "elsewhere").getTransactionReceipt().getBlockNumber().longValue();
        TopicTools topics = new TopicTools(chain.client.getCryptoSuite());
        String counted = topics.stringToTopic("Counted(uint256,address,string)"), halved = topics.stringToTopic("Halved(uint256)");

        EventSubParams byName = wanted(first, last, counter.address);
        byName.addTopic(0, halved);
        checks.equal("by the event's name", List.of(5L), ended(events, byName));
        EventSubParams byEither = wanted(first, last, counter.address);
        byEither.addTopic(0, halved);
        byEither.addTopic(0, counted);
        checks.equal("by one of two names", 11, ended(events, byEither).size());
        EventSubParams byValue = wanted(first, last, counter.address);
        byValue.addTopic(0, counted);
        byValue.addTopic(1, topics.integerToTopic(BigInteger.TWO));
        byValue.addTopic(1, topics.integerToTopic(BigInteger.valueOf(4)));
        checks.equal("by an indexed value", List.of(2L, 4L), ended(events, byValue));
        EventSubParams bySender = wanted(first, last);
        bySender.addTopic(2, topics.addressToTopic(chain.client.getCryptoSuite().getCryptoKeyPair().getAddress()));
        checks.equal("by a later position alone, of any contract", 11, ended(events, bySender).size());
        checks.equal("of two contracts", 12, ended(events, wanted(first, last, counter.address, other.address)).size());
        EventSubParams nobody = wanted(first, last);
        nobody.addTopic(2, topics.addressToTopic("0x" + "77".repeat(20)));
        checks.equal("that nothing matches", List.of(), ended(events, nobody));
    }

    private static List<Long> ended(EventSubscribe events, EventSubParams params) throws Exception {
        Subscription subscription = new Subscription(events, params);
        subscription.statuses.await(some -> some.stream().anyMatch(status -> status != 0));
        return subscription.numbers(0);
    }

    private static void refused(Checks checks, EventSubscribe events) throws Exception {
        Subscription backwards = new Subscription(events, wanted(9, 3));
        checks.equal("a range that ends before it begins", List.of(EventSubStatus.INVALID_PARAMS.getStatus()), backwards.statuses.await(1));
    }
}
