// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.fisco.bcos.sdk.v3.eventsub.EventSubParams;
import org.fisco.bcos.sdk.v3.eventsub.EventSubscribe;
import org.fisco.bcos.sdk.v3.model.EventLog;

/**
 * main SETTINGS EVENTS SECONDS: over that time a contract counts and says so, while somebody kills the chain's leaders. Each
 * of its events must arrive once, in order. Transactions that a killed node took with it are made up for at the end: the
 * contract itself says how far it came.
 */
public final class Stream {
    private final Inbox<EventLog> heard = new Inbox<>();
    private final Contract counter;
    private final byte[] call;

    private Stream(Chain chain) throws Exception {
        counter = chain.deploy("Counter", BigInteger.ZERO);
        call = counter.encode("count", "one of many");
        EventSubscribe events = chain.sdk.getEventSubscribe("group0");
        events.start();
        EventSubParams wanted = new EventSubParams();
        wanted.setFromBlock(chain.client.getBlockNumber().getBlockNumber());
        wanted.addAddress(counter.address);
        events.subscribeEvent(wanted, (task, status, logs) -> {
            if (logs != null) logs.forEach(heard::add);
        });
    }

    private void send(int events, int seconds) throws Exception {
        long start = System.nanoTime();
        for (int i = 0; i < events; ++i) {
            long due = start + i * TimeUnit.SECONDS.toNanos(seconds) / events;
            TimeUnit.NANOSECONDS.sleep(Math.max(0, due - System.nanoTime()));
            try {
                counter.sendAsync(call);
            } catch (RuntimeException unreachable) {
                // The SDK has no node for it at this moment.
            }
        }
    }

    private int reached() throws InterruptedException {
        while (true) {
            try {
                return Integer.parseInt(counter.ask("number"));
            } catch (Exception unreachable) {
                Thread.sleep(100);
            }
        }
    }

    /** Answers how many there were, once the contract has counted to `events` at least and stands still. */
    private int finish(int events) throws Exception {
        for (int now = reached();;) {
            Thread.sleep(2000);
            int next = reached();
            if (next == now && now >= events) return now;
            for (int i = now; next == now && i < events; ++i) counter.sendAsync(call);
            now = next;
        }
    }

    private boolean tell(int count) throws Exception {
        List<Long> numbers = heard.await(count).stream().map(log -> new BigInteger(log.getTopics().get(1).substring(2), 16).longValue()).toList();
        int wrong = 0;
        for (int i = 0; i < numbers.size(); ++i) if (numbers.get(i) != i + 1 && ++wrong <= 5) System.out.printf("event %d is number %d%n", i + 1, numbers.get(i));
        System.out.printf("%d events, %d heard, %d out of place%n", count, numbers.size(), wrong);
        return numbers.size() == count && wrong == 0;
    }

    public static void main(String[] arguments) throws Exception {
        int events = Integer.parseInt(arguments[1]), seconds = Integer.parseInt(arguments[2]);
        Stream stream = new Stream(new Chain(Path.of(arguments[0])));
        stream.send(events, seconds);
        boolean holds = stream.tell(stream.finish(events));
        System.out.flush();
        Runtime.getRuntime().halt(holds ? 0 : 1); // the SDK's threads would keep the process
    }
}
