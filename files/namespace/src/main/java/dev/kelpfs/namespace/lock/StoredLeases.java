package dev.kelpfs.namespace.lock;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Rejection;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.ConflictException;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * The lock sessions whose leases are valid, as big-endian numbers under the key {@code kelp.lock-leases}. A lease is
 * removed before its locks go to another client, and a change made under it reads the key in its own transaction, so
 * that it commits before the removal or not at all. Thread-safe.
 *
 * <p>Source: docs/protocol/filer.md, File locks.
 */
public final class StoredLeases {
    private static final ByteString KEY = ByteString.copyFromUtf8("kelp.lock-leases");

    private final ChangeLog log;

    /** Orders this filer's commits and removals. Those of other filers are ordered by the validation of reads. */
    private final ReadWriteLock order = new ReentrantReadWriteLock();

    /** Thrown if a client's locks have expired, and may be held by another client. */
    public static final class LeaseLostException extends IOException implements Rejection {
        private static final long serialVersionUID = 1L;

        LeaseLostException() {
            super("fenced: the lease of this client's file locks has expired");
        }
    }

    public StoredLeases(ChangeLog log) {
        this.log = log;
    }

    /**
     * Commits a transaction if a lease is valid.
     *
     * @throws LeaseLostException if it is not
     */
    public List<SubscribeMetadataResponse> commit(StoreTransaction transaction, long lease) throws IOException {
        order.readLock().lock();
        try {
            if (read(transaction).contains(lease)) return log.commit(transaction);
            throw new LeaseLostException();
        } finally {
            order.readLock().unlock();
        }
    }

    Set<Long> read() throws IOException {
        return read(log.begin());
    }

    private static Set<Long> read(StoreTransaction transaction) throws IOException {
        ByteBuffer stored =
                transaction.stored().value(KEY).orElse(ByteString.EMPTY).asReadOnlyByteBuffer();
        Set<Long> leases = new HashSet<>();
        while (stored.hasRemaining()) leases.add(stored.getLong());
        return leases;
    }

    /** Stores the leases, and returns false instead if the stored ones are not as expected. */
    boolean replace(Set<Long> expected, Set<Long> leases) throws IOException {
        ByteBuffer value = ByteBuffer.allocate(leases.size() * Long.BYTES);
        leases.forEach(value::putLong);
        order.writeLock().lock();
        try {
            log.settle();
            StoreTransaction change = log.begin();
            if (!read(change).equals(expected)) return false;
            change.putValue(KEY, ByteString.copyFrom(value.flip()));
            change.syncOnCommit();
            log.commit(change);
            return true;
        } catch (ConflictException e) {
            return false;
        } finally {
            order.writeLock().unlock();
        }
    }
}
