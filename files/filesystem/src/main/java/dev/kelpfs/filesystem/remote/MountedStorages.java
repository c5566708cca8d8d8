package dev.kelpfs.filesystem.remote;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.core.ConflictingStateException;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.RemoteStorages;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.remote.RemoteConf;
import dev.kelpfs.wire.remote.RemoteStorageMapping;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The remote storage backends and mounts configured by the files under {@code /etc/remote}. Thread-safe. */
final class MountedStorages implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MountedStorages.class);

    private final Namespace namespace;
    private final Opener opener;
    private final Map<RemoteConf, RemoteStorage> open = new HashMap<>();
    private volatile RemoteMounts mounts = new RemoteMounts(RemoteStorageMapping.getDefaultInstance());
    private volatile Map<String, RemoteConf> definitions = Map.of();

    /** Connects to a storage. */
    interface Opener {
        RemoteStorage open(RemoteConf definition) throws IOException;
    }

    MountedStorages(Namespace namespace, EndpointPolicy endpoints) {
        this(namespace, definition -> RemoteStorages.open(definition, endpoints));
    }

    MountedStorages(Namespace namespace, Opener opener) {
        this.namespace = namespace;
        this.opener = opener;
    }

    /** Loads the configuration now and after every change. */
    void follow(ChangeLog log) {
        EntryPath directory = EntryPath.parse(RemoteMounts.DIRECTORY);
        log.watch(directory, () -> load(directory));
        load(directory);
    }

    private synchronized void load(EntryPath directory) {
        Map<String, RemoteConf> found = new HashMap<>();
        RemoteStorageMapping[] mapping = {RemoteStorageMapping.getDefaultInstance()};
        try {
            namespace.list(directory, NameRange.ALL, file -> {
                if (file.getName().equals(RemoteMounts.MAPPING))
                    mapping[0] = parse(file, RemoteStorageMapping::parseFrom);
                if (file.getName().endsWith(RemoteMounts.CONFIGURATION_SUFFIX)) {
                    RemoteConf definition = parse(file, RemoteConf::parseFrom);
                    found.put(definition.getName(), definition);
                }
                return true;
            });
            mounts = new RemoteMounts(mapping[0]);
            definitions = Map.copyOf(found);
        } catch (IOException e) {
            LOG.error("keeping the previous remote storage configuration: {}", e.getMessage());
        }
    }

    private interface Parser<T> {
        T parse(com.google.protobuf.ByteString content) throws InvalidProtocolBufferException;
    }

    private static <T> T parse(Entry file, Parser<T> parser) throws IOException {
        try {
            return parser.parse(file.getContent());
        } catch (InvalidProtocolBufferException e) {
            throw new IOException(
                    "cannot parse " + RemoteMounts.DIRECTORY + "/" + file.getName() + ": " + e.getMessage(), e);
        }
    }

    RemoteMounts mounts() {
        return mounts;
    }

    /**
     * Returns the named remote storage.
     *
     * @throws IOException if it does not exist or its endpoint is not allowed
     */
    synchronized RemoteStorage storage(String name) throws IOException {
        RemoteConf definition = definitions.get(name);
        if (definition == null) {
            throw new ConflictingStateException(
                    "remote storage " + name + " is no longer configured; see remote.configure");
        }
        RemoteStorage known = open.get(definition);
        if (known != null) return known;
        try {
            RemoteStorage storage = opener.open(definition);
            open.put(definition, storage);
            return storage;
        } catch (IOException e) {
            LOG.warn("cannot read files from remote storage {}: {}", name, e.getMessage());
            // The client may be untrusted, so keep endpoint addresses out of the error message.
            throw new ConflictingStateException(
                    "the configuration of remote storage " + name + " is unusable; see the filer log for details");
        }
    }

    @Override
    public synchronized void close() {
        open.values().forEach(RemoteStorage::close);
        open.clear();
    }
}
