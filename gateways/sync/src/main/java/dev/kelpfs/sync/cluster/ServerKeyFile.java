package dev.kelpfs.sync.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Hashes;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.SSEType;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Protects the S3 server key file, which is needed to read any encrypted object. When two clusters start replicating,
 * each has its own key and one overwrites the other, so the overwritten key is archived in a sibling directory.
 * Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Server key.
 */
final class ServerKeyFile {
    private static final String PATH = "/etc/s3/sse_kek";
    private static final String ARCHIVE_DIRECTORY = PATH + ".d";
    private static final int MODE = 0600;
    private static final int MAX_BYTES = 1 << 10;
    private static final int NAME_BYTES = 8;

    private final Direction direction;
    private final FilerClient source;
    private final FilerClient target;
    private volatile boolean isAtTarget;

    ServerKeyFile(Direction direction, FilerClient source, FilerClient target) {
        this.direction = direction;
        this.source = source;
        this.target = target;
    }

    /** Called before a target entry is replaced or deleted. If the entry is the server key file, archives the key. */
    void beforeOverwrite(String path, Optional<Entry> existing) throws IOException {
        if (path.equals(PATH) && existing.isPresent()) archive(text(target, existing.get()), existing.get());
    }

    /**
     * Called when the target's entry wins a conflict. If the entry is the server key file, archives the source's key at
     * the target.
     */
    void onTargetWins(String path, Entry sourceEntry) throws IOException {
        if (path.equals(PATH)) archive(text(source, sourceEntry), sourceEntry);
    }

    private void archive(byte[] text, Entry file) throws IOException {
        FuseAttributes.Builder attributes = file.getAttributes().toBuilder()
                .setFileMode(MODE)
                .setFileSize(text.length)
                .clearMd5();
        try {
            // Write this as a local change of the target, so that it replicates back to the source.
            Entry archived = Entry.newBuilder()
                    .setContent(ByteString.copyFrom(text))
                    .setAttributes(attributes)
                    .build();
            target.create(new EntryName(ARCHIVE_DIRECTORY, name(text))
                    .creation(archived)
                    .setOExcl(true)
                    .build());
        } catch (FilerException e) {
            if (e.reason() != Reason.ALREADY_EXISTS) throw e;
        }
    }

    /**
     * Checks that the target can decrypt a file before it is copied.
     *
     * @throws IOException if the file is encrypted with a key that the target's gateways do not have
     */
    void require(Located incoming) throws IOException {
        boolean isNeeded =
                incoming.entry().getChunksList().stream().anyMatch(chunk -> chunk.getSseType() == SSEType.SSE_S3);
        if (!isNeeded || isAtTarget) return;
        // No check is needed if the key is replicated with everything else, or both clusters have it in their
        // configuration.
        Optional<Entry> key = PATH.startsWith(direction.scope().prefix()) ? Optional.empty() : source.find(PATH);
        if (key.isPresent() && !has(text(source, key.get()))) {
            throw new IOException(
                    incoming.path() + " is encrypted with a server key that the target cluster does not have;"
                            + " copy the key by running filer.sync with -a.path=/etc/s3 -b.path=/etc/s3");
        }
        isAtTarget = true;
    }

    private boolean has(byte[] key) throws IOException {
        Optional<Entry> current = target.find(PATH);
        return (current.isPresent() && MessageDigest.isEqual(text(target, current.get()), key))
                || target.find(ARCHIVE_DIRECTORY + "/" + name(key)).isPresent();
    }

    private static byte[] text(FilerClient filer, Entry file) throws IOException {
        try (InputStream content = filer.data().open(file)) {
            return new String(content.readNBytes(MAX_BYTES), US_ASCII).strip().getBytes(US_ASCII);
        }
    }

    /** Returns a key's file name, which is deterministic and does not reveal the key. */
    private static String name(byte[] key) {
        return HexFormat.of().formatHex(Hashes.sha256().digest(key), 0, NAME_BYTES);
    }
}
