package dev.kelpfs.filer.copy;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import dev.kelpfs.core.Hashes;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.EntryVisitor;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.TreeVisitor;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.DirectoryDigest;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;

/** Computes the directory digests used to compare the metadata of two stores. */
public final class Digests {
    /** The directory of a filer's event log files. Their changes have no events, so they are not copied or compared. */
    static final EntryPath EVENT_FILES = EntryPath.parse("/topics/.system/log");

    /** Lists a directory in byte order of the names. */
    @FunctionalInterface
    interface Listing {
        void list(EntryPath directory, EntryVisitor visitor) throws IOException;
    }

    /** Callback that receives each directory digest. */
    @FunctionalInterface
    public interface Receiver {
        void accept(DirectoryDigest digest) throws IOException;
    }

    private final Namespace namespace;

    public Digests(Namespace namespace) {
        this.namespace = namespace;
    }

    /** Emits the digests of a directory and all its descendants, depth first in byte order of the names. */
    public void of(EntryPath directory, Receiver receiver) throws NamespaceException, IOException {
        receiver.accept(digest(directory));
        namespace.walk(directory, new TreeVisitor() {
            @Override
            public boolean enter(EntryPath path, Entry entry) throws IOException {
                if (path.equals(EVENT_FILES)) return false;
                if (EntryMode.isDirectory(entry)) receiver.accept(digest(path));
                return true;
            }

            @Override
            public void leave(EntryPath path, Entry entry) {}
        });
    }

    private DirectoryDigest digest(EntryPath directory) throws IOException {
        return digest(directory, (path, visitor) -> namespace.list(path, NameRange.ALL, visitor));
    }

    /** Returns the digest of one directory. A missing directory is treated as empty. */
    static DirectoryDigest digest(EntryPath directory, Listing listing) throws IOException {
        MessageDigest hash = Hashes.sha256();
        long[] entries = new long[1];
        CodedOutputStream out =
                CodedOutputStream.newInstance(new DigestOutputStream(OutputStream.nullOutputStream(), hash));
        out.useDeterministicSerialization();
        boolean hasEventFiles = directory.equals(EVENT_FILES.parent());
        listing.list(directory, entry -> {
            if (hasEventFiles && entry.getName().equals(EVENT_FILES.name())) return true;
            entries[0]++;
            out.writeStringNoTag(entry.getName());
            out.writeMessageNoTag(ChunkIds.toNumeric(entry));
            return true;
        });
        out.flush();
        return DirectoryDigest.newBuilder()
                .setDirectory(directory.toString())
                .setEntries(entries[0])
                .setDigest(ByteString.copyFrom(hash.digest()))
                .build();
    }
}
