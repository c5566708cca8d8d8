package dev.kelpfs.sync.remote;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.ByteRate;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.fs.ToolFiles;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.ObjectUpload;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.remote.RemoteMounts.Location;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.RemoteStorages;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.remote.RemoteConf;
import dev.kelpfs.wire.remote.RemoteStorageLocation;
import dev.kelpfs.wire.remote.RemoteStorageMapping;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A filer's mounts and remote storages, re-read on every call. Thread-safe. */
final class Mounts implements AutoCloseable {
    private static final int MODE = 0600;

    private final FilerClient filer;
    private final Map<RemoteConf, RemoteStorage> open = new HashMap<>();

    Mounts(FilerClient filer) {
        this.filer = filer;
    }

    RemoteMounts now() throws IOException {
        return new RemoteMounts(mapping());
    }

    private RemoteStorageMapping mapping() throws IOException {
        Optional<Entry> file = filer.find(RemoteMounts.DIRECTORY + "/" + RemoteMounts.MAPPING);
        return file.isEmpty()
                ? RemoteStorageMapping.getDefaultInstance()
                : RemoteStorageMapping.parseFrom(file.get().getContent());
    }

    /**
     * Identifies the filer bucket that a mount was created for.
     *
     * @param changeNanos time of the change that caused the mount, in nanoseconds since the epoch
     * @param createdSeconds bucket creation time, which distinguishes it from a later bucket with the same name
     */
    record Origin(long changeNanos, long createdSeconds) {}

    void mount(String directory, RemoteStorageLocation location, Origin origin, Instant now) throws IOException {
        filer.putValue(
                originKey(directory),
                ByteString.copyFrom(ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(origin.changeNanos)
                        .putLong(origin.createdSeconds)
                        .flip()));
        change(mapping -> mapping.putMappings(directory, location), now);
    }

    void unmount(String directory, Instant now) throws IOException {
        change(mapping -> mapping.removeMappings(directory), now);
        filer.putValue(originKey(directory), ByteString.EMPTY);
    }

    /** Returns the origin of a mount, or empty if another tool mounted the directory. */
    Optional<Origin> origin(String directory) throws IOException {
        ByteString value = filer.value(originKey(directory));
        if (value.size() != 2 * Long.BYTES) return Optional.empty();
        ByteBuffer numbers = value.asReadOnlyByteBuffer();
        return Optional.of(new Origin(numbers.getLong(), numbers.getLong()));
    }

    private static ByteString originKey(String directory) {
        return ByteString.copyFromUtf8("remote.mounted." + directory);
    }

    private void change(UnaryOperator<RemoteStorageMapping.Builder> change, Instant now) throws IOException {
        EntryPath path = EntryPath.of(RemoteMounts.DIRECTORY, RemoteMounts.MAPPING);
        new ToolFiles(filer).change(List.of(path), entries -> {
            RemoteStorageMapping mapping = change.apply(mapping().toBuilder()).build();
            entries.put(
                    path, NewEntries.inline(mapping.toByteString(), MODE, now).build());
            return mapping;
        });
    }

    /**
     * Returns the remote storage for new buckets: the configured primary, or the only storage if just one is
     * configured.
     */
    String primaryStorage() throws IOException {
        String primary = mapping().getPrimaryBucketStorageName();
        if (!primary.isEmpty()) return primary;
        List<String> names = filer.list(RemoteMounts.DIRECTORY).toList().stream()
                .map(Entry::getName)
                .filter(name -> name.endsWith(RemoteMounts.CONFIGURATION_SUFFIX))
                .toList();
        if (names.size() == 1)
            return names.getFirst()
                    .substring(0, names.getFirst().length() - RemoteMounts.CONFIGURATION_SUFFIX.length());
        throw new IOException(
                names.size() + " remote storages are configured; select one for new buckets with -createBucketAt");
    }

    boolean isMounted(String directory) throws IOException {
        return now().all().containsKey(directory);
    }

    /** Returns whether a remote bucket, or any part of it, is mounted anywhere. */
    boolean hasBucket(String storage, String bucket) throws IOException {
        return now().all().values().stream()
                .anyMatch(each ->
                        each.getName().equals(storage) && each.getBucket().equals(bucket));
    }

    /** Returns the remote location of a mounted directory, for logs and status. */
    String locationLabel(String directory) throws IOException {
        RemoteStorageLocation location = now().all().get(directory);
        return location == null ? "" : location.getName() + "/" + location.getBucket() + location.getPath();
    }

    RemoteStorage storage(String name) throws IOException {
        Optional<Entry> file = filer.find(RemoteMounts.DIRECTORY + "/" + name + RemoteMounts.CONFIGURATION_SUFFIX);
        if (file.isEmpty()) throw new IOException("remote storage " + name + " is no longer configured");
        RemoteConf definition = RemoteConf.parseFrom(file.get().getContent());
        synchronized (this) {
            RemoteStorage known = open.get(definition);
            if (known == null) {
                known = RemoteStorages.open(definition, EndpointPolicy.ANY);
                open.put(definition, known);
            }
            return known;
        }
    }

    @Override
    public synchronized void close() {
        open.values().forEach(RemoteStorage::close);
        open.clear();
    }

    /** Uploads a file's content as an object. */
    RemoteObject upload(String path, Entry file, Location target, ByteRate rate) throws IOException {
        if (EntryContent.isConfidential(file))
            throw new IOException(path + " is encrypted by the S3 gateway and can only be read through it");
        return ObjectUpload.put(
                storage(target.storage()),
                target.bucket(),
                target.key(),
                (offset, length) -> rate.limit(filer.data().open(file, offset, length)),
                EntryContent.size(file),
                file.getAttributes().getMime());
    }
}
