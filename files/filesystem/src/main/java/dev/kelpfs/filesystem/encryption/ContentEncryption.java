package dev.kelpfs.filesystem.encryption;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.ContentCommit;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.encryption.ObjectKeys.ObjectKey;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SSEType;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Determines whether and how the content of one new object or part is encrypted. Not thread-safe. */
public final class ContentEncryption {
    /** Stores content unencrypted. */
    public static final ContentEncryption NONE =
            new ContentEncryption(Optional.empty(), SSEType.NONE, Map.of(), RandomGenerator.getDefault());

    private final Optional<ObjectKey> key;
    private final SSEType type;
    private final Map<String, ByteString> attributes;
    private final RandomGenerator random;

    /**
     * Creates an instance.
     *
     * @param attributes the encryption attributes to store with the object or upload
     */
    ContentEncryption(
            Optional<ObjectKey> key, SSEType type, Map<String, ByteString> attributes, RandomGenerator random) {
        this.key = key;
        this.type = type;
        this.attributes = Map.copyOf(attributes);
        this.random = random;
    }

    /**
     * The result of storing content.
     *
     * @param written the written content, with the digest of the plaintext
     * @param attributes the attributes to add to the entry
     */
    public record Stored(WrittenContent written, Map<String, ByteString> attributes) {}

    /** Writes a file, encrypting its content if required. The parameters are the same as for {@link FileTree#write}. An object has an ETag of its own, so its chunks get running digests. */
    public <P, T> T write(
            FileTree files,
            EntryPath path,
            InputStream content,
            WriteSpec spec,
            Preparation<P> preparation,
            ContentCommit.Step<P, T, IOException> step)
            throws IOException {
        if (key.isEmpty())
            return files.write(
                    path,
                    content,
                    spec.withRunningDigests(),
                    written -> preparation.prepare(new Stored(written, Map.of())),
                    step);
        byte[] iv = new byte[Aes.BLOCK_BYTES];
        random.nextBytes(iv);
        EncryptingStream encrypted = new EncryptingStream(content, key.get().bytes(), iv);
        WriteSpec ciphertextSpec = new WriteSpec(
                WriteSpec.NOT_COMPRESSED,
                spec.expectedBytes(),
                spec.offset(),
                spec.modifiedNanos(),
                spec.place(),
                spec.ttl(),
                spec.synced(),
                spec.chunkBytes(),
                spec.inlining(),
                spec.encrypted(),
                true);
        return files.write(
                path,
                encrypted,
                ciphertextSpec,
                written -> preparation.prepare(describe(written, encrypted, iv)),
                step);
    }

    /** Validates stored content and creates the value to commit with it. */
    @FunctionalInterface
    public interface Preparation<P> {
        P prepare(Stored stored) throws IOException;
    }

    private Stored describe(WrittenContent written, EncryptingStream encrypted, byte[] iv) throws IOException {
        KeyRecord stored = key.orElseThrow().sealed().with(key.get().bytes(), iv);
        List<FileChunk> chunks = new ArrayList<>();
        for (FileChunk chunk : written.chunks()) {
            if (chunk.getOffset() % Aes.BLOCK_BYTES != 0)
                throw new IOException("chunk offset is not aligned to a cipher block: " + chunk.getOffset());
            ByteString record = key.get()
                    .sealed()
                    .ofChunk(key.get().bytes(), iv, chunk.getOffset())
                    .toJson();
            chunks.add(chunk.toBuilder().setSseType(type).setSseMetadata(record).build());
        }
        Map<String, ByteString> all = new HashMap<>(attributes);
        switch (type) {
            case SSE_C -> all.put(EncryptionAttributes.CUSTOMER_IV, ByteString.copyFrom(iv));
            case SSE_KMS -> all.put(EncryptionAttributes.KMS_KEY, stored.toJson());
            default -> all.put(EncryptionAttributes.SERVER_KEY, stored.toJson());
        }
        return new Stored(new WrittenContent(chunks, written.bytes(), encrypted.md5()), all);
    }

    /** Returns the attributes for a multipart upload whose parts use this encryption. */
    public Map<String, ByteString> uploadAttributes() {
        Map<String, ByteString> all = new HashMap<>(attributes);
        if (type == SSEType.SSE_S3 || type == SSEType.SSE_KMS) {
            all.put(EncryptionAttributes.UPLOAD_KIND, ByteString.copyFromUtf8(KeyRecord.ALGORITHM));
            all.put(
                    EncryptionAttributes.UPLOAD_KEY,
                    EncryptionAttributes.base64(key.orElseThrow().sealed().toJson()));
            // This base IV is only used by SeaweedFS gateways; Kelp generates a separate IV for each part.
            byte[] iv = new byte[Aes.BLOCK_BYTES];
            random.nextBytes(iv);
            all.put(EncryptionAttributes.UPLOAD_IV, EncryptionAttributes.base64(ByteString.copyFrom(iv)));
        }
        return all;
    }
}
