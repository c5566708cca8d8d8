package dev.kelpfs.sync.backup;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.remote.ObjectUpload;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.RemoteStorage.Content;
import dev.kelpfs.remote.RemoteStorages;
import dev.kelpfs.remote.StorageUnavailableException;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;

/** Stores each file as an object in a bucket. Directories are not stored. */
final class BucketSink implements Sink {
    private final String name;
    private final RemoteStorage storage;
    private final String bucket;
    private final String directory;
    private final String prefix;

    /**
     * Creates a sink.
     *
     * @param name the name of its configuration section
     * @param directory the key prefix; may be empty
     */
    BucketSink(String name, RemoteStorage storage, String bucket, String directory) {
        this.name = name;
        this.storage = storage;
        this.bucket = bucket;
        this.directory = directory;
        String inner = directory.replaceAll("^/+|/+$", "");
        this.prefix = inner.isEmpty() ? "" : inner + "/";
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String directory() {
        return directory;
    }

    @Override
    public String address() {
        return name + ":" + bucket + "/" + prefix;
    }

    @Override
    public void check() throws IOException {
        try {
            // List a prefix that matches no object, to keep the response small.
            storage.list(bucket, prefix + ".kelp-check", object -> {});
        } catch (StorageUnavailableException e) {
            if (e.isRejection()) throw e;
        }
    }

    /**
     * Returns whether the object is up to date. An object's timestamp is its upload time, so the object is current if
     * the file was last modified before the upload.
     */
    @Override
    public boolean has(String path, Entry entry) throws IOException {
        Optional<RemoteObject> object = storage.find(bucket, prefix + path);
        return object.isPresent()
                && object.get().bytes() == EntryContent.storedSize(entry)
                && object.get().modifiedEpochSeconds() > entry.getAttributes().getMtime();
    }

    @Override
    public void put(String path, Entry entry, Content content) throws IOException {
        ObjectUpload.put(
                storage,
                bucket,
                prefix + path,
                content,
                EntryContent.storedSize(entry),
                entry.getAttributes().getMime());
    }

    @Override
    public void createDirectory(String path, Entry entry) {
        // Directories are implicit in the keys.
    }

    @Override
    public void delete(String path, boolean isDirectory) throws IOException {
        if (!isDirectory) storage.delete(bucket, prefix + path);
    }

    @Override
    public boolean isOutage(IOException failure) {
        return RemoteStorages.isOutage(failure);
    }

    @Override
    public void close() {
        storage.close();
    }
}
