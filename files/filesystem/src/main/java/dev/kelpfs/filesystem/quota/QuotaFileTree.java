package dev.kelpfs.filesystem.quota;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.ContentCommit;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.core.Rejection;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.ForwardingFileTree;
import dev.kelpfs.filesystem.object.KeyLocation;
import dev.kelpfs.filesystem.object.Versioning;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.fs.Changes.Step;
import dev.kelpfs.fs.ForwardingChanges;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Enforces bucket quotas by failing an upload as soon as it would exceed the quota. Delegates everything else to the
 * wrapped tree.
 */
public final class QuotaFileTree extends ForwardingFileTree {

    private static final String KEY = "key";

    private final BucketUsage usage;

    public QuotaFileTree(FileTree files) {
        super(files);
        this.usage = new BucketUsage(files);
    }

    @Override
    public <P, T> T write(
            EntryPath path,
            InputStream content,
            WriteSpec spec,
            ContentCommit.Preparation<P> preparation,
            ContentCommit.Step<P, T, IOException> step)
            throws IOException {
        Optional<EntryPath> bucket = BucketUsage.bucket(buckets(), path);
        Optional<Entry> settings = bucket.isEmpty() ? Optional.empty() : find(bucket.get());
        long quota = settings.map(Entry::getQuota).orElse(0L);
        // A negative quota means that it is disabled.
        if (quota <= 0) return super.write(path, content, spec, preparation, step);
        BucketUsage.Reservation reservation =
                usage.reserve(bucket.get(), quota, replacedBytes(bucket.get(), settings.get(), path));
        List<FileChunk> stored = new ArrayList<>();
        try {
            reservation.grow(Math.max(0, spec.expectedBytes()));
            return super.write(
                    path,
                    new ReservingStream(content, reservation),
                    spec,
                    written -> {
                        stored.addAll(written.chunks());
                        usage.stored(written.chunks(), reservation);
                        return preparation.prepare(written);
                    },
                    step);
        } catch (IOException | RuntimeException e) {
            boolean isDiscarded = stored.isEmpty() || (e instanceof Rejection rejection && rejection.changedNothing());
            // If the outcome is unknown, keep the reservation, because the commit may still show up in the change log.
            if (isDiscarded && !stored.isEmpty()) usage.settle(stored);
            if (isDiscarded) reservation.release();
            throw e;
        }
    }

    /**
     * Returns the size of the object that a write will replace, or 0 in a versioned bucket, where the old version is
     * retained.
     */
    private long replacedBytes(EntryPath bucket, Entry settings, EntryPath path) throws IOException {
        if (Versioning.of(settings) == Versioning.ENABLED) return 0;
        return find(object(bucket, path))
                .filter(entry -> !EntryMode.isDirectory(entry))
                .map(BucketUsage::size)
                .orElse(0L);
    }

    /** Returns the path of the object being written. For a part, the key is an attribute of the upload's directory. */
    private EntryPath object(EntryPath bucket, EntryPath path) throws IOException {
        if (!path.isBelow(bucket.child(KeyLocation.UPLOADS))) return path;
        String key = find(path.parent())
                .map(upload ->
                        upload.getExtendedOrDefault(KEY, ByteString.EMPTY).toStringUtf8())
                .orElse("");
        return key.isEmpty() ? path : EntryPath.parse(bucket + "/" + key);
    }

    /** Reserves quota for each byte as it is read. */
    private static final class ReservingStream extends FilterInputStream {
        private final BucketUsage.Reservation reservation;
        private long count;

        ReservingStream(InputStream content, BucketUsage.Reservation reservation) {
            super(content);
            this.reservation = reservation;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int got = in.read(target, offset, length);
            if (got > 0) reservation.grow(count += got);
            return got;
        }
    }

    @Override
    public <T> T change(Collection<EntryPath> paths, Step<T> step) throws IOException {
        RecordingChanges[] last = new RecordingChanges[1];
        T result = super.change(paths, changes -> {
            last[0] = new RecordingChanges(changes, usage);
            return step.run(last[0]);
        });
        if (last[0] != null) last[0].written.forEach(entry -> usage.settle(entry.getChunksList()));
        return result;
    }

    /**
     * Checks written entries against the quota and records them, so that their reservations can be released after the
     * commit.
     */
    private static final class RecordingChanges extends ForwardingChanges {
        private final BucketUsage usage;
        private final List<Entry> written = new ArrayList<>();

        RecordingChanges(Changes changes, BucketUsage usage) {
            super(changes);
            this.usage = usage;
        }

        @Override
        public void put(EntryPath path, Entry entry) throws IOException {
            usage.requireSpace(
                    entry.getChunksList(),
                    () -> changes.find(path).map(BucketUsage::size).orElse(0L));
            changes.put(path, entry);
            written.add(entry);
        }

        @Override
        public void putUnfinished(EntryPath path, Entry entry) throws IOException {
            // A part does not replace the existing object yet, so keep the replaced size from when the write started.
            usage.requireSpace(entry.getChunksList(), () -> Long.MAX_VALUE);
            changes.putUnfinished(path, entry);
            written.add(entry);
        }
    }
}
