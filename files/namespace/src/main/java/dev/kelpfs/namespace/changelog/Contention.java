package dev.kelpfs.namespace.changelog;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.StoreChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a filer from starving the others on a hot path. The leader learns of each commit first, so its next transaction
 * would otherwise win every conflict. Once another filer has lost repeatedly, transactions that have lost less often
 * wait briefly for it. This only affects timing, so replicas need not agree on it. Thread-safe.
 */
final class Contention {
    private static final int MIN_LOSSES = 2;
    private static final int MAX_PATHS = 1000;
    private static final long MAX_WAIT_MILLIS = 50;

    private record Loser(int losses, CountDownLatch hasWon) {}

    private final Map<EntryPath, Loser> losers = new ConcurrentHashMap<>();

    /** Records the outcome of another filer's transaction. */
    void observe(StoreTransaction transaction, boolean isAccepted) {
        if (isAccepted && !losers.isEmpty()) {
            for (EntryPath path : paths(transaction)) {
                Loser loser = losers.remove(path);
                if (loser != null) loser.hasWon.countDown();
            }
        } else if (!isAccepted && transaction.attempt >= MIN_LOSSES) {
            if (losers.size() > MAX_PATHS) losers.clear();
            Loser loser = new Loser(transaction.attempt, new CountDownLatch(1));
            paths(transaction).forEach(path -> losers.put(path, loser));
        }
    }

    /** Waits briefly if another filer has a better claim to a path that the transaction changes. */
    void yieldTo(StoreTransaction transaction) throws InterruptedException {
        if (losers.isEmpty()) return;
        for (EntryPath path : paths(transaction)) {
            Loser loser = losers.get(path);
            if (loser == null || loser.losses < transaction.attempt) continue;
            if (!loser.hasWon.await(MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS))
                losers.values().removeIf(loser::equals);
            return;
        }
    }

    private static List<EntryPath> paths(StoreTransaction transaction) {
        List<EntryPath> paths = new ArrayList<>();
        for (StoreChange change : transaction.changes) {
            if (change instanceof StoreChange.Put put) paths.add(put.path());
            else if (change instanceof StoreChange.Delete delete) paths.add(delete.path());
        }
        return paths;
    }
}
