package dev.kelpfs.admin.files;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.WriteCondition;
import dev.kelpfs.wire.filer.WriteCondition.Clause;
import dev.kelpfs.wire.filer.WriteCondition.Kind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;

/**
 * A settings file in the filer, updated with optimistic concurrency control so that shells do not overwrite each
 * other's changes.
 *
 * @param path absolute path
 * @param mode file permissions
 */
public record SharedSettings(FilerClient filer, String path, int mode) {
    private static final int MAX_ATTEMPTS = 20;

    /** An update to the file's content. It is reapplied if the file was modified concurrently. */
    @FunctionalInterface
    public interface Change {
        /**
         * Applies the update.
         *
         * @param current the current content; empty if the file does not exist
         * @return the new content; nothing is stored if it is unchanged
         */
        byte[] of(byte[] current) throws CommandException, IOException;
    }

    public byte[] read() throws IOException {
        return content(filer.find(path));
    }

    public void change(Change change) throws CommandException, IOException {
        for (int attempt = 1; ; attempt++) {
            Optional<Entry> file = filer.find(path);
            byte[] current = content(file);
            byte[] next = change.of(current);
            if (Arrays.equals(current, next)) return;
            Entry.Builder attributes = Entry.newBuilder();
            attributes.getAttributesBuilder().setFileMode(mode);
            try {
                filer.data().storeIf(unchanged(file), path, new ByteArrayInputStream(next), attributes.build());
                return;
            } catch (FilerException e) {
                if (e.reason() != Reason.PRECONDITION_FAILED || attempt == MAX_ATTEMPTS) throw e;
            }
        }
    }

    private byte[] content(Optional<Entry> file) throws IOException {
        if (file.isEmpty()) return new byte[0];
        try (InputStream in = filer.data().open(file.get())) {
            return in.readAllBytes();
        }
    }

    private static WriteCondition unchanged(Optional<Entry> file) {
        Clause.Builder clause = file.flatMap(EntryContent::etag)
                .map(tag -> Clause.newBuilder().setKind(Kind.IF_ETAG_MATCH).addEtags(tag))
                .orElse(Clause.newBuilder().setKind(file.isPresent() ? Kind.IF_EXISTS : Kind.IF_NOT_EXISTS));
        return WriteCondition.newBuilder().addClauses(clause).build();
    }
}
