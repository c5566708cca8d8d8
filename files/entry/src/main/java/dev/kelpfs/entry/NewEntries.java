package dev.kelpfs.entry;

import com.google.protobuf.ByteString;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.time.Instant;

/** Builds the entries of new files, directories and links. Stateless. */
public final class NewEntries {
    private NewEntries() {}

    /**
     * Returns an entry without content that was created and modified at the given time.
     *
     * @param mode the type and permissions, as in {@link EntryMode}
     */
    public static Entry.Builder of(int mode, Instant now) {
        return Entry.newBuilder()
                .setIsDirectory((mode & EntryMode.DIRECTORY) != 0)
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileMode(mode)
                        .setCrtime(now.getEpochSecond())
                        .setMtime(now.getEpochSecond())
                        .setMtimeNs(now.getNano())
                        .setCtime(now.getEpochSecond())
                        .setCtimeNs(now.getNano()));
    }

    /** Returns a small file whose content is stored in its entry, as for settings. */
    public static Entry.Builder inline(ByteString content, int mode, Instant now) {
        Entry.Builder file = of(mode, now).setContent(content);
        file.getAttributesBuilder().setFileSize(content.size());
        return file;
    }
}
