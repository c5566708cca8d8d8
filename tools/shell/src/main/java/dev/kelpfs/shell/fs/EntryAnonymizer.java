package dev.kelpfs.shell.fs;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Hashes;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.random.RandomGenerator;

/**
 * Anonymizes entries so that they can be shared with third parties for debugging. File names are replaced with keyed
 * hashes, and data stored in entries by users or gateways is removed. Sizes, times, chunks, extensions and directory
 * names are kept. Identical names map to the same replacement, and distinct names stay distinct.
 */
final class EntryAnonymizer {
    private static final int RADIX = 36;
    /** Minimum length of an anonymized name, to avoid collisions. */
    private static final int MIN_CHARACTERS = 12;

    private static final int KEY_BYTES = 32;

    private final byte[] key = new byte[KEY_BYTES];

    /**
     * Creates an anonymizer with a fresh key.
     *
     * @param random must be cryptographically secure
     */
    EntryAnonymizer(RandomGenerator random) {
        random.nextBytes(key);
    }

    Entry anonymize(Entry entry) {
        Entry.Builder anonymized = entry.toBuilder()
                .clearContent()
                .clearExtended()
                .clearRemoteEntry()
                .clearChunks();
        for (FileChunk chunk : entry.getChunksList()) {
            FileChunk.Builder anonymizedChunk = chunk.toBuilder().clearSseMetadata();
            if (!chunk.getCipherKey().isEmpty()) anonymizedChunk.setCipherKey(ByteString.copyFrom(new byte[KEY_BYTES]));
            anonymized.addChunks(anonymizedChunk);
        }
        anonymized
                .getAttributesBuilder()
                .clearSymlinkTarget()
                .clearUserName()
                .clearGroupName()
                .clearMd5();
        return entry.getIsDirectory()
                ? anonymized.build()
                : anonymized.setName(name(entry.getName())).build();
    }

    private String name(String name) {
        int dot = name.lastIndexOf('.');
        String extension = dot > 0 ? name.substring(dot) : "";
        String text = new BigInteger(1, Hashes.hmacSha256(key, name.getBytes(StandardCharsets.UTF_8))).toString(RADIX);
        int length = Math.clamp(name.length() - extension.length(), MIN_CHARACTERS, text.length());
        return text.substring(0, length) + extension;
    }
}
