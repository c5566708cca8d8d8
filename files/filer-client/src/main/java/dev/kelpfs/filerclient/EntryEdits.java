package dev.kelpfs.filerclient;

import dev.kelpfs.entry.EntryName;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import io.grpc.Status;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Runs a read-modify-write of entries as one {@link Transaction}, for tools that also support SeaweedFS. A SeaweedFS filer has no transactions; there, the changes are sent as separate requests.
 * Thread-safe.
 *
 * <p>Source: docs/protocol/shell.md, Concurrent changes.
 *
 * @param signatures attached to the change events
 */
public record EntryEdits(FilerClient filer, List<Integer> signatures) {
    public EntryEdits(FilerClient filer) {
        this(filer, List.of());
    }

    /** The entries as an edit sees them. Confined to the thread that runs the {@link Edit}. */
    public interface Entries {
        Optional<Entry> find(String path) throws IOException;

        /** Creates or replaces an entry, creating parent directories as needed. */
        void put(String path, Entry entry) throws IOException;

        /** Deletes a file and its data, if it exists. */
        void delete(String path) throws IOException;
    }

    /** A read-modify-write. It may run more than once, so it must have no other side effects. */
    @FunctionalInterface
    public interface Edit<T, X extends Exception> {
        T apply(Entries entries) throws X, IOException;
    }

    /**
     * Applies an edit atomically.
     *
     * @param locked the path that no other client can change during the edit, including everything below it
     * @throws X if the edit throws it, in which case nothing was changed
     */
    public <T, X extends Exception> T apply(String locked, Edit<T, X> edit) throws X, IOException {
        try {
            return filer.conditionally().transact(List.of(locked), signatures, transaction -> {
                try {
                    // The lock is certain to be held only after the first response, and the edit may begin with a
                    // listing.
                    transaction.find(locked);
                    return edit.apply(new Locked(transaction));
                } catch (IOException | RuntimeException e) {
                    throw e;
                } catch (Exception e) {
                    throw new Aborted(e);
                }
            });
        } catch (Aborted e) {
            @SuppressWarnings("unchecked")
            X reason = (X) e.reason;
            throw reason;
        } catch (FilerException e) {
            if (Status.fromThrowable(e).getCode() != Status.Code.UNIMPLEMENTED) throw e;
            return edit.apply(new Unlocked(filer, signatures));
        }
    }

    /** Carries the edit's own exception out of the transaction. */
    private static final class Aborted extends IOException {
        private static final long serialVersionUID = 1L;
        private final Exception reason;

        Aborted(Exception reason) {
            super(reason);
            this.reason = reason;
        }
    }

    private record Locked(Transaction transaction) implements Entries {
        @Override
        public Optional<Entry> find(String path) throws IOException {
            return transaction.find(path);
        }

        @Override
        public void put(String path, Entry entry) {
            transaction.put(path, entry);
        }

        @Override
        public void delete(String path) {
            transaction.delete(path, false);
        }
    }

    private record Unlocked(FilerClient filer, List<Integer> signatures) implements Entries {
        @Override
        public Optional<Entry> find(String path) throws IOException {
            return filer.find(path);
        }

        @Override
        public void put(String path, Entry entry) throws IOException {
            EntryName name = EntryName.of(path);
            filer.create(CreateEntryRequest.newBuilder()
                    .setDirectory(name.directory())
                    .setEntry(entry.toBuilder().setName(name.name()))
                    .addAllSignatures(signatures)
                    .build());
        }

        @Override
        public void delete(String path) throws IOException {
            EntryName name = EntryName.of(path);
            filer.delete(DeleteEntryRequest.newBuilder()
                    .setDirectory(name.directory())
                    .setName(name.name())
                    .setIsDeleteData(true)
                    .addAllSignatures(signatures)
                    .build());
        }
    }
}
