package dev.kelpfs.filer;

import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.wire.kelp.ForgetServerRequest;
import dev.kelpfs.wire.kelp.MastersGrpc;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the masters, when a filer stops, that no file of it has data. They remember each store of names, and delete no data that its files
 * may need while it is away; so a filer that is often started with an empty store would leave more and more to wait for.
 *
 * <p>Nothing can need protection afterwards: the store is locked by this process until it is closed, which is later, and its ports are
 * closed already. Whoever opens the store again announces it to the masters, which remember it like a new one. If the masters do not
 * answer, they go on to remember it.
 */
final class UnusedNames implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UnusedNames.class);
    /** A larger store counts as used. */
    private static final int MOST_ENTRIES = 1000;
    private static final int TRIES = 5;
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final long ANSWER_MILLIS = 500;

    private final Namespace names;
    private final KelpClient masters;
    private final int store;
    private final Ticker ticker;

    /**
     * @param names of a store that no other process can open meanwhile
     * @param masters a client that gives up soon
     * @param store its signature
     */
    UnusedNames(Namespace names, KelpClient masters, int store, Ticker ticker) {
        this.names = names;
        this.masters = masters;
        this.store = store;
        this.ticker = ticker;
    }

    @Override
    public void close() throws IOException {
        if (mayHaveData()) return;
        ForgetServerRequest request = ForgetServerRequest.newBuilder().setServer(Integer.toHexString(store)).setIsFiler(true).build();
        for (int attempt = 1; ; attempt++) {
            try {
                masters.ask("deregistration of an unused metadata store", leader -> MastersGrpc.newBlockingStub(leader.getChannel())
                        .withDeadlineAfter(ANSWER_MILLIS, TimeUnit.MILLISECONDS).forgetServer(request));
                return;
            } catch (KelpException refused) {
                // The leader may learn a moment later that this filer has gone.
                boolean isEarly = ErrorCode.of(refused) == ErrorCode.STILL_CONNECTED;
                if (!isEarly || attempt == TRIES) {
                    LOG.debug("failed to deregister this empty filer from the masters: {}", refused.getMessage());
                    return;
                }
            }
            try {
                ticker.sleep(PAUSE);
            } catch (InterruptedException hurried) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private boolean mayHaveData() throws IOException {
        Deque<EntryPath> directories = new ArrayDeque<>();
        directories.add(EntryPath.ROOT);
        int[] entries = {0};
        boolean[] isUsed = {false};
        while (!directories.isEmpty() && !isUsed[0]) {
            EntryPath directory = directories.remove();
            names.list(directory, NameRange.ALL, entry -> {
                isUsed[0] = entry.getChunksCount() > 0 || ++entries[0] > MOST_ENTRIES;
                // A file can have entries below it, too.
                directories.add(directory.child(entry.getName()));
                return !isUsed[0];
            });
        }
        return isUsed[0];
    }
}
