package dev.kelpfs.filesystem.encryption;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.kms.KeyManagement;
import dev.kelpfs.filesystem.kms.KeyManagement.WrappedKey;
import dev.kelpfs.filesystem.kms.KeyRewrapper;
import dev.kelpfs.filesystem.object.ObjectError;
import dev.kelpfs.filesystem.object.ObjectException;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SSEType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * Rewraps the data keys of stored objects with the latest KMS key versions, so that older versions can be retired.
 * Object content is untouched, and the KMS never exposes a plaintext key. Not thread-safe.
 */
public final class RewrapJob {

    /**
     * Maximum attempts for a file that is being modified concurrently. The filer itself waits briefly on each attempt.
     */
    private static final int MAX_ATTEMPTS = 5;

    private final FileTree files;
    private final KeyRewrapper versions;
    private final BiConsumer<EntryPath, String> problems;
    private long objects;
    private long changed;
    private long failed;

    /**
     * Creates a rewrap job.
     *
     * @param problems called with each object that could not be rewrapped, and the reason
     */
    public RewrapJob(FileTree files, KeyManagement service, BiConsumer<EntryPath, String> problems) {
        this.files = files;
        this.versions = service.latestVersions();
        this.problems = problems;
    }

    /** Processes a directory recursively, including versions and incomplete uploads. */
    public void run(EntryPath directory) throws IOException {
        try {
            files.list(directory, NameRange.ALL, entry -> {
                visit(directory.child(entry.getName()), entry);
                return true;
            });
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    /** Returns the number of objects, versions and uploads that use KMS keys. */
    public long objects() {
        return objects;
    }

    /** Returns the number of objects, versions and uploads whose keys were rewrapped. */
    public long changed() {
        return changed;
    }

    public long failed() {
        return failed;
    }

    private void visit(EntryPath path, Entry entry) {
        try {
            rewrap(path, entry);
            if (EntryMode.isDirectory(entry)) run(path);
        } catch (FilerException e) {
            if (e.reason() != Reason.BUSY) throw new UncheckedIOException(e);
            failed++;
            problems.accept(path, String.valueOf(e.getMessage()));
        } catch (ObjectException | IllegalArgumentException e) {
            report(path, e);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Returns an earlier state of an object with its keys rewrapped, or unchanged after reporting a problem. */
    public Entry rewrapped(EntryPath path, Entry entry) {
        try {
            Map<String, WrappedKey> rewrappedKeys = rewrappedKeys(wrappedKeys(entry));
            return withKeys(entry, json -> replaced(json, rewrappedKeys));
        } catch (ObjectException | IllegalArgumentException e) {
            report(path, e);
            return entry;
        }
    }

    /** Returns whether an earlier state of an object needs an old key version that the KMS still accepts. */
    public boolean needsOldVersion(Entry entry) {
        try {
            return !rewrappedKeys(wrappedKeys(entry)).isEmpty();
        } catch (ObjectException | IllegalArgumentException e) {
            requireKms(e);
            return false;
        }
    }

    private void report(EntryPath path, RuntimeException failure) {
        requireKms(failure);
        failed++;
        problems.accept(path, String.valueOf(failure.getMessage()));
    }

    /** There is no point in continuing while the KMS is unavailable. */
    private static void requireKms(RuntimeException failure) {
        if (failure instanceof ObjectException known && known.error() == ObjectError.SERVICE_UNAVAILABLE) throw failure;
    }

    private static Set<WrappedKey> wrappedKeys(Entry entry) {
        Set<WrappedKey> keys = new HashSet<>();
        withKeys(entry, json -> {
            KeyRecord record = KeyRecord.parse(json);
            if (record.isWrapped()) keys.add(record.wrapped());
            return json;
        });
        return keys;
    }

    /** Returns the replacements of the keys that have an old version, by their ciphertext. */
    private Map<String, WrappedKey> rewrappedKeys(Set<WrappedKey> keys) {
        Map<String, WrappedKey> rewrapped = new HashMap<>();
        for (WrappedKey old : keys) versions.rewrapped(old).ifPresent(key -> rewrapped.put(old.ciphertext(), key));
        return rewrapped;
    }

    private void rewrap(EntryPath path, Entry entry) throws IOException {
        Set<WrappedKey> keys = wrappedKeys(entry);
        Map<String, WrappedKey> rewrappedKeys = rewrappedKeys(keys);
        if (!keys.isEmpty()) objects++;
        if (rewrappedKeys.isEmpty()) return;
        for (int attemptsLeft = MAX_ATTEMPTS - 1; !tryReplace(path, rewrappedKeys, attemptsLeft == 0); attemptsLeft--)
            Thread.onSpinWait();
        changed++;
    }

    /**
     * Tries to replace the keys.
     *
     * @return false if the file is being modified concurrently and this is not the last attempt
     */
    private boolean tryReplace(EntryPath path, Map<String, WrappedKey> rewrappedKeys, boolean isLast)
            throws IOException {
        try {
            files.change(List.of(path), changes -> {
                Optional<Entry> now = changes.find(path);
                // If the object was overwritten in the meantime, its new keys are left unchanged.
                if (now.isPresent()) changes.put(path, withKeys(now.get(), json -> replaced(json, rewrappedKeys)));
                return now;
            });
            return true;
        } catch (FilerException e) {
            if (isLast || e.reason() != Reason.BUSY) throw e;
            return false;
        }
    }

    private static ByteString replaced(ByteString json, Map<String, WrappedKey> rewrappedKeys) {
        KeyRecord record = KeyRecord.parse(json);
        WrappedKey key = record.isWrapped() ? rewrappedKeys.get(record.wrapped().ciphertext()) : null;
        return key == null ? json : record.replaced(json, key);
    }

    /** Returns the entry with a function applied to every record that can contain a KMS data key. */
    private static Entry withKeys(Entry entry, UnaryOperator<ByteString> change) {
        Entry.Builder next = entry.toBuilder();
        ByteString objectKey = entry.getExtendedOrDefault(EncryptionAttributes.KMS_KEY, ByteString.EMPTY);
        if (!objectKey.isEmpty()) next.putExtended(EncryptionAttributes.KMS_KEY, change.apply(objectKey));
        ByteString uploadKey = entry.getExtendedOrDefault(EncryptionAttributes.UPLOAD_KEY, ByteString.EMPTY);
        if (!uploadKey.isEmpty()) {
            next.putExtended(
                    EncryptionAttributes.UPLOAD_KEY,
                    EncryptionAttributes.base64(change.apply(EncryptionAttributes.uploadKey(uploadKey))));
        }
        for (int i = 0; i < entry.getChunksCount(); i++) {
            FileChunk chunk = entry.getChunks(i);
            if (chunk.getSseType() != SSEType.SSE_KMS || chunk.getSseMetadata().isEmpty()) continue;
            next.setChunks(i, chunk.toBuilder().setSseMetadata(change.apply(chunk.getSseMetadata())));
        }
        return next.build();
    }
}
