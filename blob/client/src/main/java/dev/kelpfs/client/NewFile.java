package dev.kelpfs.client;

import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;

/** A file to upload: its content and metadata. Immutable; each setter returns a modified copy. */
public final class NewFile {
    private final Content content;
    private final String name;
    private final String mime;
    private final Optional<Instant> modified;
    private final Map<String, String> pairs;
    private final boolean synced;
    private final boolean gzipped;
    private final LongConsumer onStored;

    private NewFile(
            Content content,
            String name,
            String mime,
            Optional<Instant> modified,
            Map<String, String> pairs,
            boolean synced,
            boolean gzipped,
            LongConsumer onStored) {
        this.content = content;
        this.name = name;
        this.mime = mime;
        this.modified = modified;
        this.pairs = Map.copyOf(pairs);
        this.synced = synced;
        this.gzipped = gzipped;
        this.onStored = onStored;
    }

    private static NewFile withContent(Content content, String name, Optional<Instant> modified) {
        return new NewFile(content, name, "", modified, Map.of(), false, false, bytes -> {});
    }

    /** Creates a file from an array, which must not be modified until the upload completes. */
    public static NewFile of(byte[] content) {
        return withContent(new Content.InMemory(content), "", Optional.empty());
    }

    /**
     * Creates a file with the content, name and modification time of a local file, which must not be modified until the
     * upload completes.
     *
     * @throws KelpException if the file does not exist or is a directory
     */
    public static NewFile of(Path file) throws KelpException {
        LocalFile local = LocalFile.of(file);
        String name = Objects.toString(file.getFileName(), "");
        return withContent(local, name, Optional.of(local.modified()));
    }

    /**
     * Creates a file from a stream of any length, which can be uploaded only once. Only a few chunks are held in memory
     * at a time ({@link ClientOptions.Chunks}), unless chunking is disabled, in which case the whole stream is
     * buffered. The caller must close the stream.
     */
    public static NewFile of(InputStream content) {
        return withContent(new Content.Once(content), "", Optional.empty());
    }

    /** Sets the file name returned by reads. Only the last component of a path is used. */
    public NewFile named(String newName) {
        return new NewFile(content, newName, mime, modified, pairs, synced, gzipped, onStored);
    }

    /** Sets the content type. By default, the server derives it from the name. */
    public NewFile ofType(String newMime) {
        return new NewFile(content, name, newMime, modified, pairs, synced, gzipped, onStored);
    }

    /** Sets the modification time, with second precision. Defaults to the upload time. */
    public NewFile changedAt(Instant time) {
        return new NewFile(content, name, mime, Optional.of(time), pairs, synced, gzipped, onStored);
    }

    /**
     * Adds a small user metadata entry, which is returned as a header when the file is read.
     *
     * @throws IllegalArgumentException if the name contains anything but letters, digits and dashes, or the value is
     *     not valid in a header
     */
    public NewFile with(String pairName, String value) {
        if (!pairName.matches("[A-Za-z0-9-]+")) {
            throw new IllegalArgumentException(
                    "pair name must contain only letters, digits and dashes, got \"" + pairName + "\"");
        }
        if (!value.chars().allMatch(c -> c >= ' ' && c < 0x7f)) {
            throw new IllegalArgumentException("the value of " + pairName + " must be printable ASCII");
        }
        Map<String, String> more = new LinkedHashMap<>(pairs);
        more.keySet().removeIf(known -> known.toLowerCase(Locale.ROOT).equals(pairName.toLowerCase(Locale.ROOT)));
        more.put(pairName, value);
        return new NewFile(content, name, mime, modified, more, synced, gzipped, onStored);
    }

    /**
     * Requests an fsync before the acknowledgement, so that the data is on every replica's disk and survives a power
     * loss.
     */
    public NewFile synced() {
        return new NewFile(content, name, mime, modified, pairs, true, gzipped, onStored);
    }

    /** Marks the content as gzip data. It is stored as is, and readers receive it decompressed. */
    public NewFile gzipped() {
        return new NewFile(content, name, mime, modified, pairs, synced, true, onStored);
    }

    /**
     * Registers an upload progress listener.
     *
     * @param storedBytes receives the number of bytes acknowledged since the last call; may be called on any thread
     */
    public NewFile watchedBy(LongConsumer storedBytes) {
        return new NewFile(content, name, mime, modified, pairs, synced, gzipped, storedBytes);
    }

    public String name() {
        return name;
    }

    public String mime() {
        return mime;
    }

    Content content() {
        return content;
    }

    Optional<Instant> modified() {
        return modified;
    }

    Map<String, String> pairs() {
        return pairs;
    }

    boolean isSynced() {
        return synced;
    }

    boolean isGzipped() {
        return gzipped;
    }

    void stored(long bytes) {
        onStored.accept(bytes);
    }
}
