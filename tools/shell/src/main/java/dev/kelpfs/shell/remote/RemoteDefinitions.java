package dev.kelpfs.shell.remote;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.Edit;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.RemoteStorages;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.remote.RemoteConf;
import dev.kelpfs.wire.remote.RemoteStorageLocation;
import dev.kelpfs.wire.remote.RemoteStorageMapping;
import java.io.IOException;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The remote storage and mount configuration under a filer's {@code /etc/remote}. */
final class RemoteDefinitions {
    private static final EntryPath MAPPING = EntryPath.of(RemoteMounts.DIRECTORY, RemoteMounts.MAPPING);
    private static final int MODE = 0600;

    private final FilerClient filer;
    private final InstantSource clock;

    RemoteDefinitions(FilerClient filer, InstantSource clock) {
        this.filer = filer;
        this.clock = clock;
    }

    List<RemoteConf> storages() throws IOException {
        List<RemoteConf> storages = new ArrayList<>();
        for (Entry file : filer.list(RemoteMounts.DIRECTORY).toList()) {
            if (file.getName().endsWith(RemoteMounts.CONFIGURATION_SUFFIX)) storages.add(parse(file));
        }
        return storages;
    }

    private static RemoteConf parse(Entry file) throws IOException {
        try {
            return RemoteConf.parseFrom(file.getContent());
        } catch (InvalidProtocolBufferException e) {
            throw new IOException(
                    "cannot parse " + RemoteMounts.DIRECTORY + "/" + file.getName() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Opens a remote storage by name.
     *
     * @throws CommandException if no remote storage with that name is configured
     */
    RemoteStorage open(String name) throws IOException, CommandException {
        Entry file = filer.find(path(name).toString()).orElseThrow(() -> notFound(name));
        return RemoteStorages.open(parse(file), EndpointPolicy.ANY);
    }

    void save(RemoteConf storage) throws CommandException, IOException {
        change(entries -> entries.put(path(storage.getName()), file(storage.toByteString())));
    }

    void delete(String name) throws CommandException, IOException {
        change(entries -> {
            if (entries.find(path(name)).isEmpty()) {
                throw new CommandException("remote storage " + name
                        + " not found; run remote.configure without flags to list the configurations");
            }
            List<String> using = new RemoteMounts(mapping(entries.find(MAPPING)))
                    .all().entrySet().stream()
                            .filter(mount -> mount.getValue().getName().equals(name))
                            .map(Map.Entry::getKey)
                            .toList();
            if (!using.isEmpty()) {
                throw new CommandException(name + " is still mounted at " + String.join(", ", using)
                        + ", where files would become unreadable; run remote.unmount first");
            }
            entries.delete(path(name));
        });
    }

    RemoteMounts mounts() throws IOException {
        return new RemoteMounts(mapping(filer.find(MAPPING.toString())));
    }

    private RemoteStorageMapping mapping(Optional<Entry> file) throws IOException {
        if (file.isEmpty()) return RemoteStorageMapping.getDefaultInstance();
        try (InputStream content = filer.data().open(file.get())) {
            return RemoteStorageMapping.parseFrom(content);
        }
    }

    /**
     * Records a mount.
     *
     * @throws CommandException if the directory is already mounted, or the remote storage no longer exists
     */
    void mount(String directory, RemoteStorageLocation location) throws CommandException, IOException {
        change(entries -> {
            if (entries.find(path(location.getName())).isEmpty()) throw notFound(location.getName());
            RemoteStorageMapping mapping = mapping(entries.find(MAPPING));
            if (mapping.containsMappings(directory)) throw alreadyMounted(directory);
            entries.put(
                    MAPPING,
                    file(mapping.toBuilder()
                            .putMappings(directory, location)
                            .build()
                            .toByteString()));
        });
    }

    static CommandException alreadyMounted(String directory) {
        return new CommandException(directory + " is already mounted; see remote.unmount");
    }

    private static CommandException notFound(String name) {
        return new CommandException(
                "remote storage " + name + " not found; use remote.configure to list or create one");
    }

    void unmount(String directory) throws CommandException, IOException {
        change(entries -> entries.put(
                MAPPING,
                file(mapping(entries.find(MAPPING)).toBuilder()
                        .removeMappings(directory)
                        .build()
                        .toByteString())));
    }

    /** A change to the configuration. It may run more than once. */
    @FunctionalInterface
    private interface Change {
        void apply(Changes entries) throws CommandException, IOException;
    }

    private void change(Change change) throws CommandException, IOException {
        Edit.apply(filer, MAPPING.parent(), entries -> {
            change.apply(entries);
            return true;
        });
    }

    private static EntryPath path(String storage) {
        return EntryPath.parseStored(RemoteMounts.DIRECTORY + "/" + storage + RemoteMounts.CONFIGURATION_SUFFIX);
    }

    private Entry file(ByteString content) {
        return NewEntries.inline(content, MODE, clock.instant()).build();
    }
}
