package dev.kelpfs.filer.replication;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.TreeVisitor;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.DirectoryDigest;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Computes the directory digests used to compare the metadata of two filers. */
public final class Digests {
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
                if (path.equals(StateStream.EVENT_FILES)) return false;
                if (EntryMode.isDirectory(entry)) receiver.accept(digest(path));
                return true;
            }

            @Override
            public void leave(EntryPath path, Entry entry) {}
        });
    }

    /** Returns the digest of one directory. A missing directory is treated as empty. */
    DirectoryDigest digest(EntryPath directory) throws IOException {
        MessageDigest hash = sha256();
        long[] entries = new long[1];
        CodedOutputStream out =
                CodedOutputStream.newInstance(new DigestOutputStream(OutputStream.nullOutputStream(), hash));
        out.useDeterministicSerialization();
        boolean hasEventFiles = directory.equals(StateStream.EVENT_FILES.parent());
        namespace.list(directory, NameRange.ALL, entry -> {
            // Event files are not replicated.
            if (hasEventFiles && entry.getName().equals(StateStream.EVENT_FILES.name())) return true;
            entries[0]++;
            out.writeStringNoTag(entry.getName());
            out.writeMessageNoTag(entry);
            return true;
        });
        out.flush();
        return DirectoryDigest.newBuilder()
                .setDirectory(directory.toString())
                .setEntries(entries[0])
                .setDigest(ByteString.copyFrom(hash.digest()))
                .build();
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
