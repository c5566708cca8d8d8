package dev.kelpfs.filer;

import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.changelog.ChangeLog;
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
 * Deregisters a metadata store from the masters on shutdown if none of its files has chunks. The masters track every
 * metadata store and, while a store is offline, do not delete data that its files may reference. A filer that is
 * repeatedly started with an empty store would otherwise leave the masters with a growing list of offline stores.
 *
 * <p>Deregistering is safe because no new files can appear: the ports are already closed, and this process still holds
 * the store's lock. Any process that reopens the store announces it to the masters, which register it as new. If the
 * masters do not respond, they keep the registration.
 */
final class EmptyStoreDeregistration implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EmptyStoreDeregistration.class);
    /** A store with more entries than this is assumed to be in use. */
    private static final int MAX_ENTRIES = 1000;

    private static final int MAX_ATTEMPTS = 5;
    private static final Duration RETRY_BACKOFF = Duration.ofMillis(50);
    private static final long RESPONSE_TIMEOUT_MILLIS = 500;

    private final Namespace namespace;
    private final KelpClient masters;
    private final ChangeLog log;
    private final Ticker ticker;

    /**
     * Creates the shutdown hook.
     *
     * @param namespace the namespace of a store that no other process can open concurrently
     * @param masters a client that fails fast
     * @param log the store's log
     */
    EmptyStoreDeregistration(Namespace namespace, KelpClient masters, ChangeLog log, Ticker ticker) {
        this.namespace = namespace;
        this.masters = masters;
        this.log = log;
        this.ticker = ticker;
    }

    @Override
    public void close() throws IOException {
        if (log.isReplicated() || log.suspension().isPresent() || mayHaveData()) return;
        ForgetServerRequest request = ForgetServerRequest.newBuilder()
                .setServer(Integer.toHexString(log.signature()))
                .setIsFiler(true)
                .build();
        for (int attempt = 1; ; attempt++) {
            try {
                masters.callLeader(
                        "deregistration of an unused metadata store",
                        leader -> MastersGrpc.newBlockingStub(leader.getChannel())
                                .withDeadlineAfter(RESPONSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                                .forgetServer(request));
                return;
            } catch (KelpException e) {
                // The leader may not have noticed yet that this filer has disconnected.
                boolean stillConnected = ErrorCode.of(e) == ErrorCode.STILL_CONNECTED;
                if (!stillConnected || attempt == MAX_ATTEMPTS) {
                    LOG.debug("failed to deregister this empty filer from the masters: {}", e.getMessage());
                    return;
                }
            }
            try {
                ticker.sleep(RETRY_BACKOFF);
            } catch (InterruptedException e) {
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
            namespace.list(directory, NameRange.ALL, entry -> {
                isUsed[0] = entry.getChunksCount() > 0 || ++entries[0] > MAX_ENTRIES;
                // Descend into files too, because a file can also have child entries.
                directories.add(directory.child(entry.getName()));
                return !isUsed[0];
            });
        }
        return isUsed[0];
    }
}
