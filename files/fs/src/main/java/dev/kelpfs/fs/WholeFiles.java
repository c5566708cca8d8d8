package dev.kelpfs.fs;

import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/** Writes files in one step, so that readers see either the old content or all of the new. Stateless. */
public final class WholeFiles {
    private WholeFiles() {}

    /** Supplies a file's attributes once its content is stored. May run more than once. */
    @FunctionalInterface
    public interface Attributes {
        /**
         * Returns the new entry without content. The path is locked meanwhile, and throwing cancels the write.
         *
         * @param replaced the entry that is at the path
         */
        Entry.Builder of(Optional<Entry> replaced) throws IOException;
    }

    /**
     * Creates or replaces a file. Nothing changes if the stream fails or the write is rejected.
     *
     * @param content read to the end; the caller closes it
     * @return the entry that was sent to the filer
     */
    public static Entry write(FileApi files, EntryPath path, InputStream content, WriteSpec spec, Attributes attributes)
            throws IOException {
        return files.write(
                path,
                content,
                spec,
                written -> written,
                written -> files.change(List.of(path), changes -> {
                    Entry.Builder file = attributes
                            .of(changes.find(path))
                            .addAllChunks(written.chunks())
                            .setContent(written.inline());
                    file.getAttributesBuilder().setFileSize(written.bytes()).setMd5(written.md5());
                    changes.put(path, file.build());
                    return file.build();
                }));
    }
}
