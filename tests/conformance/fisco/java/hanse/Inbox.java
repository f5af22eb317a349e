// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** What the SDK's callbacks brought, in order, and a way to wait for more. */
final class Inbox<T> {
    private static final long WAIT_MS = 60_000;
    private final List<T> items = new ArrayList<>();

    synchronized void add(T item) {
        items.add(item);
        notifyAll();
    }

    synchronized List<T> all() {
        return List.copyOf(items);
    }

    List<T> await(int count) throws InterruptedException {
        return await(all -> all.size() >= count);
    }

    /** Answers what is there once the condition holds, or when waiting has no point any more. */
    synchronized List<T> await(Predicate<List<T>> condition) throws InterruptedException {
        long end = System.currentTimeMillis() + WAIT_MS;
        while (!condition.test(items)) {
            long left = end - System.currentTimeMillis();
            if (left <= 0) break;
            wait(left);
        }
        return List.copyOf(items);
    }
}
