package dev.kelpfs.filer.http;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.filesystem.data.FileWriter;
import dev.kelpfs.filesystem.data.ManifestWriter;
import dev.kelpfs.filesystem.remote.RemoteFiles;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.EntryEdit;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.Precondition;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FilerConf.PathConf;
import java.io.IOException;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Writes one file: first its content, then, atomically, its entry. If the entry is rejected, the content is deleted.
 *
 * <p>Source: docs/protocol/filer-http.md, Storing a file.
 */
final class FileWrites {
    private final BucketFiles namespace;
    private final RemoteFiles remote;
    private final FileWriter files;
    private final BucketPaths buckets;
    private final ManifestWriter manifestWriter;
    private final SmallChunkMerger chunkMerger;
    private final Supplier<PathRules> rules;
    private final TokenGuard tokens;
    private final HttpSettings.Owner owner;
    private final InstantSource clock;

    FileWrites(
            BucketFiles namespace,
            RemoteFiles remote,
            FileWriter files,
            BucketPaths buckets,
            ManifestWriter manifestWriter,
            SmallChunkMerger chunkMerger,
            Supplier<PathRules> rules,
            TokenGuard tokens,
            HttpSettings.Owner owner,
            InstantSource clock) {
        this.namespace = namespace;
        this.remote = remote;
        this.files = files;
        this.buckets = buckets;
        this.manifestWriter = manifestWriter;
        this.chunkMerger = chunkMerger;
        this.rules = rules;
        this.tokens = tokens;
        this.owner = owner;
        this.clock = clock;
    }

    /** Validates stored content before its entry is written. */
    @FunctionalInterface
    interface Check {
        Check NONE = () -> {};

        /**
         * Runs the check.
         *
         * @throws HttpException if the file must not be written
         */
        void run() throws IOException;
    }

    /** A written file: its entry and the content written by this request. */
    record Written(Entry entry, WrittenContent content) {}

    /**
     * Writes a stream as the whole file at a path, or as a range of it.
     *
     * @param expectedBytes the maximum stream length, or -1 if unknown
     * @throws HttpException if the write is rejected, in which case nothing is changed
     * @throws IOException if reading the stream or storing the content fails
     */
    Written write(
            Request request,
            EntryPath path,
            InputStream in,
            long expectedBytes,
            UploadMetadata file,
            UploadOptions requested,
            Check check)
            throws IOException {
        requireWritable(path);
        requireValidCollection(path, requested);
        Precondition conditions = conditions(request, path, requested);
        checkEarly(conditions, path);
        Optional<Entry> current = requested.isPartial()
                ? namespace.find(path).filter(entry -> !EntryMode.isDirectory(entry))
                : Optional.empty();
        if (current.isPresent()) {
            PartialWrites.require(current.get(), file, requested);
            remote.ensureLocal(path, current.get());
        }
        UploadOptions options = requested.withTtl(effectiveTtl(path, requested, current));
        InputStream content = InlineBody.checked(EncodedBody.checked(in, file), options);
        try { // The length of a form includes more than the file.
            if (!options.isPartial() && request.method().name().equals("PUT"))
                namespace.requireRoom(path, expectedBytes);
            return files.write(
                    path,
                    content,
                    options.writeSpec(file.mime(), expectedBytes).within(current.orElse(Entry.getDefaultInstance())),
                    stored -> {
                        file.check(stored.md5());
                        check.run();
                        return stored;
                    },
                    stored -> {
                        Entry entry = commit(path, stored, file, options, conditions);
                        if (options.isPartial()) chunkMerger.written(path, entry);
                        manifestWriter.written(path, entry);
                        return new Written(entry, stored);
                    });
        } catch (NamespaceException e) {
            throw FilerErrors.of(e);
        }
    }

    /**
     * Validates the requested collection.
     *
     * @throws HttpException 400 if the path's data cannot be stored there
     */
    private void requireValidCollection(EntryPath path, UploadOptions options) {
        String collection = options.place().collection();
        Optional<String> bucket = buckets.of(path);
        if (bucket.isPresent() && !collection.isEmpty() && !collection.equals(bucket.get())) {
            throw new HttpException(
                    400,
                    "bucket " + bucket.get() + " stores its data in the collection of the same name, not in "
                            + collection + "; nothing was stored; omit the collection parameter");
        }
    }

    /**
     * Returns whether the upload target is a directory, in which case the file is stored inside it under the file's own
     * name.
     *
     * @throws HttpException 409 if the path is also readable as a file, which makes the request ambiguous
     */
    boolean isDirectory(RequestPath target) throws IOException {
        if (target.isDirectory()) return true;
        Optional<Entry> found = namespace.find(target.path()).filter(EntryMode::isDirectory);
        if (found.filter(FileReads::hasData).isPresent()) {
            throw new HttpException(
                    409,
                    target.path()
                            + " is both a file and a directory, because something was stored below it; nothing was changed;"
                            + " add a trailing slash to store a file inside it, or delete the directory to replace the file");
        }
        return found.isPresent();
    }

    /**
     * Creates a directory.
     *
     * @param tags the {@code Seaweed-} headers to store with it
     * @throws HttpException 409 if the path already exists
     */
    Entry createDirectory(EntryPath path, UploadOptions options, Map<String, ByteString> tags, Precondition conditions)
            throws IOException {
        try {
            WriteOptions commitOptions = writeOptions(path, options).onlyIf(conditions.and(Precondition.ABSENT));
            Entry directory = new EntryFactory(owner, clock.instant()).directory(options.directoryPermissions());
            return namespace
                    .create(path, directory.toBuilder().putAllExtended(tags).build(), commitOptions)
                    .entry();
        } catch (NamespaceException e) {
            throw FilerErrors.of(e);
        }
    }

    /**
     * Checks that the path is writable before the content is stored. The namespace checks again when the entry is
     * written.
     */
    void requireWritable(EntryPath path) throws IOException {
        tokens.requireReplaceable(path);
        PathConf rule = rules.get().at(path);
        if (rule.getReadOnly())
            throw new HttpException(507, "read only: " + rules.get().describeReadOnly(rule));
        try {
            namespace.stored().requireBucketName(path);
            namespace.requireRoom(path, 0);
        } catch (NamespaceException e) {
            throw FilerErrors.of(e);
        }
        if (!rule.getWorm()) return;
        Optional<Entry> current = namespace.find(path);
        boolean isWriteOnce = current.isPresent()
                && rules.get().isWriteOnce(path, current.get(), clock.instant().getEpochSecond());
        if (isWriteOnce) throw new HttpException(403, "operation not permitted: " + path + " is write-once");
    }

    /** Returns the TTL for a whole file when the request specifies none. */
    Ttl defaultTtl(EntryPath path) throws IOException {
        return namespace.stored().defaultTtl(path);
    }

    /** Returns the TTL to apply: the existing file's for a partial write, otherwise the requested or default TTL. */
    private Ttl effectiveTtl(EntryPath path, UploadOptions options, Optional<Entry> current) throws IOException {
        if (current.isPresent())
            return Ttl.covering(Math.max(0, current.get().getAttributes().getTtlSec()));
        Ttl pathTtl = defaultTtl(path);
        if (options.ttl().filter(Ttl::isNone).isPresent() && !pathTtl.isNone()) {
            throw new HttpException(
                    400,
                    "ttl=0: a path rule (fs.configure) expires files at " + path + " after " + pathTtl
                            + "; nothing was stored; store the file elsewhere or change the rule");
        }
        return options.ttl().orElse(pathTtl);
    }

    private Entry commit(
            EntryPath path, WrittenContent content, UploadMetadata file, UploadOptions options, Precondition conditions)
            throws NamespaceException, IOException {
        EntryFactory edits = new EntryFactory(owner, clock.instant());
        WriteOptions commitOptions = writeOptions(path, options).complete().onlyIf(conditions);
        if (!options.isPartial())
            return namespace
                    .create(path, edits.file(content, file, options), commitOptions)
                    .entry();
        Optional<Entry> inline =
                namespace.find(path).filter(entry -> !entry.getContent().isEmpty());
        if (inline.isEmpty())
            return namespace
                    .edit(path, current -> edits.withPartialWrite(path, current, content, file, options), commitOptions)
                    .entry();
        // Inline content cannot be partially updated, so move it into chunks as part of the same commit.
        ByteString inlineContent = inline.get().getContent();
        return files.write(
                path,
                namespace.inlineContent(inline.get()).newInput(),
                options.appending().writeSpec(file.mime(), inlineContent.size()).within(inline.get()),
                moved -> moved,
                moved -> {
                    EntryEdit edit = current -> edits.withPartialWrite(
                            path, EntryFactory.moveToChunks(current, inlineContent, moved), content, file, options);
                    return namespace.edit(path, edit, commitOptions).entry();
                });
    }

    private WriteOptions writeOptions(EntryPath path, UploadOptions options) {
        return options.isSynced().orElse(rules.get().at(path).getFsync())
                ? WriteOptions.DEFAULT.durably()
                : WriteOptions.DEFAULT;
    }

    /** Checks the preconditions before reading the body, to avoid transferring a large file only to reject it. */
    private void checkEarly(Precondition conditions, EntryPath path) throws IOException {
        if (conditions == Precondition.NONE) return;
        try {
            conditions.check(namespace.find(path));
        } catch (NamespaceException e) {
            throw FilerErrors.of(e);
        }
    }

    private static Precondition conditions(Request request, EntryPath path, UploadOptions options) {
        Precondition conditions = RequestConditions.of(request, path);
        return options.overwrites() ? conditions : conditions.and(Precondition.ABSENT);
    }
}
