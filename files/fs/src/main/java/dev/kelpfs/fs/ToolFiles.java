package dev.kelpfs.fs;

import dev.kelpfs.entry.EntryName;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.wire.filer.Entry;
import io.grpc.Status;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The file tree as it is stored, for tools that also support SeaweedFS. Its filers have no transactions, so there the steps of a {@link
 * #change} are sent as separate requests. Thread-safe.
 *
 * <p>Source: docs/protocol/shell.md, Concurrent changes.
 */
public final class ToolFiles extends FilerFiles {
    private final List<Integer> signatures;

    /**
     * Creates a tree.
     *
     * @param signatures attached to the change events
     */
    public ToolFiles(FilerClient filer, Integer... signatures) {
        super(filer, List.of(signatures), false);
        this.signatures = List.of(signatures);
    }

    /** Also lets the step read below the paths without the transaction, since no other client can change them. */
    @Override
    public <T> T change(Collection<EntryPath> paths, Changes.Step<T> step) throws IOException {
        try {
            return super.change(paths, changes -> {
                // The locks are certain to be held only after the first response.
                for (EntryPath path : paths) changes.find(path);
                return step.run(changes);
            });
        } catch (FilerException e) {
            if (Status.fromThrowable(e).getCode() != Status.Code.UNIMPLEMENTED) throw e;
            return step.run(new SeparateRequests());
        }
    }

    private final class SeparateRequests implements Changes {
        @Override
        public Optional<Entry> find(EntryPath path) throws IOException {
            return ToolFiles.this.find(path);
        }

        @Override
        public boolean isEmpty(EntryPath directory) throws IOException {
            return !list(directory).hasNext();
        }

        @Override
        public void put(EntryPath path, Entry entry) throws IOException {
            client().create(EntryName.of(path.toString())
                    .creation(entry)
                    .addAllSignatures(signatures)
                    .build());
        }

        @Override
        public void putUnfinished(EntryPath path, Entry entry) throws IOException {
            put(path, entry);
        }

        @Override
        public void delete(EntryPath path) throws IOException {
            ToolFiles.this.delete(path, true);
        }

        @Override
        public void deleteKeepingData(EntryPath path) throws IOException {
            client().delete(EntryName.of(path.toString())
                    .deletion()
                    .setIsDeleteData(false)
                    .addAllSignatures(signatures)
                    .build());
        }
    }
}
