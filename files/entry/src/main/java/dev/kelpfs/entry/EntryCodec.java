package dev.kelpfs.entry;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EntryOrBuilder;
import java.io.IOException;

/**
 * Encodes entries for metadata stores. The stored value is the serialized protobuf message without the name, which is
 * part of the key. All stores use this format, including SeaweedFS's. Source: docs/protocol/filer.md, Stored entries.
 */
public final class EntryCodec {
    private EntryCodec() {}

    public static byte[] encode(Entry entry) {
        return entry.toBuilder().clearName().build().toByteArray();
    }

    /** Returns the entry as it would be read back from the store. */
    public static Entry asRead(String name, Entry entry) {
        boolean isDirectory = hasDirectoryMode(entry);
        if (entry.getIsDirectory() == isDirectory && entry.getName().equals(name)) return entry;
        return entry.toBuilder().setName(name).setIsDirectory(isDirectory).build();
    }

    private static boolean hasDirectoryMode(EntryOrBuilder entry) {
        return (entry.getAttributes().getFileMode() & EntryMode.DIRECTORY) != 0;
    }

    /**
     * Decodes a stored entry.
     *
     * @throws IOException if the bytes are corrupt
     */
    public static Entry decode(String name, byte[] stored) throws IOException {
        try {
            Entry.Builder entry = Entry.newBuilder().mergeFrom(stored);
            return entry.setName(name).setIsDirectory(hasDirectoryMode(entry)).build();
        } catch (InvalidProtocolBufferException e) {
            throw new IOException("stored entry \"" + name + "\" is corrupt: " + e.getMessage(), e);
        }
    }
}
