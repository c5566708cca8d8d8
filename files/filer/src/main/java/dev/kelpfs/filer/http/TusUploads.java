package dev.kelpfs.filer.http;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.Expiry;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.filesystem.data.FileWriter;
import dev.kelpfs.filesystem.data.ManifestWriter;
import dev.kelpfs.flags.Settings;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.Precondition;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Stores resumable uploads: creates them, appends data, and turns completed ones into files. Acknowledged bytes survive
 * a crash. Idle uploads are deleted when a new upload starts. Thread-safe.
 */
final class TusUploads {
    private static final int FILE_MODE = 0644;
    /** Maximum number of bytes between commits, which bounds the data lost if the filer crashes. */
    private static final long COMMIT_INTERVAL_BYTES = 64 << 20;

    private static final Duration SWEEP_INTERVAL = Duration.ofHours(1);

    private final BucketFiles namespace;
    private final FileWriter files;
    private final ManifestWriter manifestWriter;
    private final Settings settings;
    private final InstantSource clock;
    private final AtomicLong sweptSeconds = new AtomicLong();

    TusUploads(
            BucketFiles namespace,
            FileWriter files,
            ManifestWriter manifestWriter,
            Settings settings,
            InstantSource clock) {
        this.namespace = namespace;
        this.files = files;
        this.manifestWriter = manifestWriter;
        this.settings = settings;
        this.clock = clock;
    }

    /** Finds the upload at a path. */
    Optional<Entry> find(EntryPath path) throws IOException {
        return namespace.find(path).filter(TusUpload::isUpload);
    }

    void create(EntryPath path, TusUpload upload) throws NamespaceException, IOException {
        sweep();
        UploadMetadata state = new UploadMetadata("", ByteString.EMPTY, upload.attributes());
        Entry initial = entryFactory().file(WrittenContent.EMPTY, state, options(Ttl.NONE));
        namespace.create(path, initial, WriteOptions.DEFAULT.onlyIf(Precondition.ABSENT));
    }

    void delete(EntryPath path) throws NamespaceException, IOException {
        namespace.delete(path, DeleteOptions.DEFAULT);
    }

    /**
     * Appends up to {@code bytes} bytes from a stream.
     *
     * @return the total number of bytes received so far
     * @throws IOException if the stream failed; the bytes read before the failure were appended
     */
    long append(EntryPath path, TusUpload upload, long offset, long bytes, InputStream in)
            throws NamespaceException, IOException {
        long position = offset;
        while (position < offset + bytes) {
            PrefixInputStream step =
                    new PrefixInputStream(in, Math.min(COMMIT_INTERVAL_BYTES, offset + bytes - position));
            long begin = position;
            long stored = files.write(
                    upload.target(),
                    step,
                    options(upload.ttl()).appending().writeSpec(upload.mime(), -1),
                    content -> content,
                    content -> {
                        if (content.bytes() > 0) add(path, begin, content);
                        return content.bytes();
                    });
            position += stored;
            IOException aborted = step.failure();
            if (aborted != null) throw aborted;
            if (stored == 0) return position;
        }
        return position;
    }

    private void add(EntryPath path, long offset, WrittenContent content) throws NamespaceException, IOException {
        Precondition fits = current -> {
            if (current.isEmpty()) throw new NamespaceException(Reason.NOT_FOUND, path);
            if (TusUpload.offset(current.get()) != offset)
                throw new NamespaceException(Reason.PRECONDITION_FAILED, path);
        };
        namespace.edit(
                path,
                current -> entryFactory()
                        .withPartialWrite(
                                path,
                                current,
                                content,
                                UploadMetadata.UNKNOWN,
                                options(Ttl.NONE).appending()),
                WriteOptions.DEFAULT.onlyIf(fits));
    }

    /** Atomically concatenates completed uploads into one file and deletes them. */
    void complete(List<EntryPath> uploads, TusUpload file) throws NamespaceException, IOException {
        List<EntryPath> touched = new ArrayList<>(uploads);
        touched.add(file.target());
        Entry written = namespace.change(touched, changes -> {
            List<FileChunk> chunks = new ArrayList<>();
            long offset = 0;
            long begin = clock.instant().getEpochSecond();
            for (EntryPath path : uploads) {
                Entry upload = changes.find(path).orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, path));
                for (FileChunk chunk : upload.getChunksList())
                    chunks.add(chunk.toBuilder()
                            .setOffset(offset + chunk.getOffset())
                            .build());
                offset += TusUpload.offset(upload);
                begin = Math.min(begin, upload.getAttributes().getCrtime());
                changes.delete(path, DeleteOptions.DEFAULT.keepingData());
            }
            WrittenContent content = new WrittenContent(chunks, offset, ByteString.EMPTY);
            UploadMetadata metadata = new UploadMetadata(file.mime(), ByteString.EMPTY, file.headers());
            Entry newEntry = entryFactory().file(content, metadata, options(file.ttl()));
            return changes.create(
                    file.target(),
                    file.ttl().isNone() ? newEntry : created(newEntry, begin),
                    WriteOptions.DEFAULT.complete());
        });
        manifestWriter.written(file.target(), written);
    }

    /**
     * Backdates the file's creation time to the start of the upload, so that the entry does not outlive its oldest
     * chunks.
     */
    private Entry created(Entry file, long seconds) throws NamespaceException {
        Entry newEntry = file.toBuilder()
                .setAttributes(file.getAttributes().toBuilder().setCrtime(seconds))
                .build();
        if (!Expiry.isExpired(newEntry, clock.instant().getEpochSecond())) return newEntry;
        throw new NamespaceException(
                Reason.INVALID, "the upload took longer than the TTL of its path; upload it again within the TTL");
    }

    private void sweep() throws IOException {
        long now = clock.instant().getEpochSecond();
        long last = sweptSeconds.get();
        if (now - last < SWEEP_INTERVAL.toSeconds() || !sweptSeconds.compareAndSet(last, now)) return;
        List<EntryPath> expired = new ArrayList<>();
        long oldest = now - settings.get(HttpSettings.TUS_EXPIRY).toSeconds();
        namespace.list(TusUpload.DIRECTORY, NameRange.ALL, upload -> {
            if (upload.getAttributes().getMtime() < oldest) expired.add(TusUpload.DIRECTORY.child(upload.getName()));
            return true;
        });
        for (EntryPath path : expired) {
            try {
                namespace.delete(path, DeleteOptions.DEFAULT.recursively());
            } catch (NamespaceException e) {
                // The next sweep will retry the delete.
            }
        }
    }

    private EntryFactory entryFactory() {
        return new EntryFactory(settings.get(HttpSettings.OWNER), clock.instant());
    }

    private UploadOptions options(Ttl ttl) {
        return UploadOptions.defaults(settings.get(HttpSettings.CHUNK_BYTES), ttl)
                .withMode(FILE_MODE);
    }
}
