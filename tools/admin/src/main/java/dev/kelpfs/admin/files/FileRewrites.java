package dev.kelpfs.admin.files;

import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import dev.kelpfs.wire.filer.WriteCondition;
import dev.kelpfs.wire.filer.WriteCondition.Clause;
import io.grpc.Status;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Changes where a file's data is stored, without undoing what clients have done to the file since it was listed. */
public final class FileRewrites {
    private FileRewrites() {}

    /**
     * Applies a change to the current entry, provided that it still has the data of {@code listed}. A SeaweedFS filer has
     * no transactions; there, only the data is guarded against a change between the last read and the write.
     *
     * @param signatures attached to the change event
     * @param change returns the new entry, or empty to leave the file alone; it may run more than once
     * @return whether the entry was changed
     */
    public static boolean apply(
            FilerClient filer,
            List<Integer> signatures,
            String directory,
            Entry listed,
            Function<Entry, Optional<Entry>> change)
            throws IOException {
        String path = EntryWalk.join(directory, listed.getName());
        List<String> ids = ids(listed);
        Function<Optional<Entry>, Optional<Entry>> next = current -> current.filter(
                        entry -> ids(entry).equals(ids) && entry.getContent().equals(listed.getContent()))
                .flatMap(change);
        try {
            return filer.conditionally().transact(List.of(path), signatures, transaction -> {
                Optional<Entry> changed = next.apply(transaction.find(path));
                changed.ifPresent(entry -> transaction.put(path, entry));
                return changed.isPresent();
            });
        } catch (FilerException e) {
            if (Status.fromThrowable(e).getCode() != Status.Code.UNIMPLEMENTED) throw e;
        }
        Optional<Entry> changed = next.apply(filer.find(path));
        if (changed.isEmpty()) return false;
        Clause.Builder sameData =
                Clause.newBuilder().setKind(WriteCondition.Kind.IF_CHUNKS_EQUAL).addAllFids(ids);
        filer.update(UpdateEntryRequest.newBuilder()
                .setDirectory(directory)
                .setEntry(changed.get())
                .setCondition(WriteCondition.newBuilder().addClauses(sameData))
                .addAllSignatures(signatures)
                .build());
        return true;
    }

    private static List<String> ids(Entry entry) {
        return entry.getChunksList().stream()
                .flatMap(chunk -> ChunkIds.of(chunk).stream())
                .map(FileId::toString)
                .toList();
    }
}
