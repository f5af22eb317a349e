// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.fisco.bcos.sdk.jni.common.Response;
import org.fisco.bcos.sdk.v3.amop.Amop;

/** AMOP: messages between clients that are connected to different nodes. */
final class Messages {
    private static final int NO_SUBSCRIBER = 3001;

    static void check(Checks checks, Chain chain) throws Exception {
        Amop sender = chain.only(0).getAmop(), receiver = chain.only(3).getAmop(), third = chain.only(2).getAmop();
        for (Amop amop : List.of(sender, receiver, third)) amop.start();
        checks.part(() -> answered(checks, sender, receiver));
        checks.part(() -> broadcast(checks, sender, receiver, third));
        checks.part(() -> unanswered(checks, sender, receiver));
        checks.part(() -> givenUp(checks, sender, receiver));
        for (Amop amop : List.of(sender, receiver, third)) amop.stop();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Response ask(Amop sender, String topic, byte[] message, int timeoutMs) throws Exception {
        Inbox<Response> answers = new Inbox<>();
        sender.sendAmopMsg(topic, message, timeoutMs, answers::add);
        return answers.await(1).get(0);
    }

    // A topic is known to the other nodes a moment after the subscription, which has no answer.
    private static Response askOnceKnown(Amop sender, String topic, byte[] message) throws Exception {
        long end = System.currentTimeMillis() + 20_000;
        while (true) {
            Response answer = ask(sender, topic, message, 5000);
            if (answer.getErrorCode() == 0 || System.currentTimeMillis() > end) return answer;
            Thread.sleep(50);
        }
    }

    private static void answered(Checks checks, Amop sender, Amop receiver) throws Exception {
        Inbox<String> heard = new Inbox<>();
        receiver.subscribeTopic("prices", (endpoint, sequence, data) -> {
            heard.add(new String(data, StandardCharsets.UTF_8));
            receiver.sendResponse(endpoint, sequence, bytes("heard " + data.length + " bytes"));
        });
        Response answer = askOnceKnown(sender, "prices", bytes("wheat 212"));
        checks.equal("a message reaches a client of another node", 0, answer.getErrorCode());
        checks.equal("as it was sent", "wheat 212", heard.await(1).get(0));
        checks.that("its answer comes back", new String(answer.getData(), StandardCharsets.UTF_8).contains("heard 9 bytes"), new String(answer.getData()));
        Response large = ask(sender, "prices", new byte[1 << 20], 10_000);
        checks.that("a message of a megabyte", new String(large.getData(), StandardCharsets.UTF_8).contains("heard 1048576 bytes"), large.getErrorCode() + " " + large.getErrorMessage());
        int good = 0;
        for (int i = 0; i < 100; ++i) if (ask(sender, "prices", bytes("wheat " + i), 5000).getErrorCode() == 0) ++good;
        checks.equal("a hundred messages, a hundred answers", 100, good);
    }

    private static void broadcast(Checks checks, Amop sender, Amop receiver, Amop third) throws Exception {
        Inbox<String> second = new Inbox<>(), last = new Inbox<>();
        receiver.subscribeTopic("news", (endpoint, sequence, data) -> second.add(new String(data, StandardCharsets.UTF_8)));
        third.subscribeTopic("news", (endpoint, sequence, data) -> last.add(new String(data, StandardCharsets.UTF_8)));
        for (int i = 0; i < 100 && (second.all().isEmpty() || last.all().isEmpty()); ++i) {
            sender.broadcastAmopMsg("news", bytes("hello"));
            Thread.sleep(50);
        }
        checks.that("a broadcast reaches one subscriber", second.all().contains("hello"), second.all());
        checks.that("and the other", last.all().contains("hello"), last.all());
    }

    private static void unanswered(Checks checks, Amop sender, Amop receiver) throws Exception {
        checks.equal("a topic without subscribers is told", NO_SUBSCRIBER, ask(sender, "nobody listens", bytes("hello"), 5000).getErrorCode());
        receiver.subscribeTopic("silence", (endpoint, sequence, data) -> {});
        Response silent = ask(sender, "silence", bytes("hello"), 1000);
        checks.that("a subscriber that does not answer ends in a time-out", silent.getErrorCode() != 0, silent.getErrorCode());
    }

    // The SDK names all its topics whenever one comes or goes, and some seconds must lie between two such lists for a node to
    // know which is the later one.
    private static void givenUp(Checks checks, Amop sender, Amop receiver) throws Exception {
        receiver.unsubscribeTopic("prices");
        long end = System.currentTimeMillis() + 20_000;
        int code = 0;
        for (int i = 0; code != NO_SUBSCRIBER && System.currentTimeMillis() < end; ++i) {
            receiver.subscribeTopic("other " + i, (endpoint, sequence, data) -> {});
            Thread.sleep(250);
            code = ask(sender, "prices", bytes("wheat"), 5000).getErrorCode();
        }
        checks.equal("a topic that is given up has no subscriber", NO_SUBSCRIBER, code);
    }
}
