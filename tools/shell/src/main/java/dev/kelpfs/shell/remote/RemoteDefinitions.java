package dev.kelpfs.shell.remote;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.RemoteStorages;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.setting.SharedSettings;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.remote.RemoteConf;
import dev.kelpfs.wire.remote.RemoteStorageLocation;
import dev.kelpfs.wire.remote.RemoteStorageMapping;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The remote storage and mount configuration under a filer's {@code /etc/remote}. */
final class RemoteDefinitions {
    private static final int MODE = 0600;
    private static final int PAGE_SIZE = 1000;

    private final FilerClient filer;
    private final InstantSource clock;

    RemoteDefinitions(FilerClient filer, InstantSource clock) {
        this.filer = filer;
        this.clock = clock;
    }

    List<RemoteConf> storages() throws IOException {
        List<RemoteConf> storages = new ArrayList<>();
        for (Entry file : filer.list(RemoteMounts.DIRECTORY, "", "", PAGE_SIZE)) {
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
        Optional<Entry> file = filer.find(RemoteMounts.DIRECTORY + "/" + name + RemoteMounts.CONFIGURATION_SUFFIX);
        if (file.isEmpty())
            throw new CommandException(
                    "remote storage " + name + " not found; use remote.configure to list or create one");
        return RemoteStorages.open(parse(file.get()), EndpointPolicy.ANY);
    }

    void save(RemoteConf storage) throws IOException {
        write(storage.getName() + RemoteMounts.CONFIGURATION_SUFFIX, storage.toByteString());
    }

    void delete(String name) throws IOException {
        if (filer.find(RemoteMounts.DIRECTORY + "/" + name + RemoteMounts.CONFIGURATION_SUFFIX)
                .isEmpty()) {
            throw new IOException("remote storage " + name
                    + " not found; run remote.configure without flags to list the configurations");
        }
        List<String> using = mounts().all().entrySet().stream()
                .filter(mount -> mount.getValue().getName().equals(name))
                .map(Map.Entry::getKey)
                .toList();
        if (!using.isEmpty()) {
            throw new IOException(name + " is still mounted at " + String.join(", ", using)
                    + ", where files would become unreadable; run remote.unmount first");
        }
        filer.delete(DeleteEntryRequest.newBuilder()
                .setDirectory(RemoteMounts.DIRECTORY)
                .setName(name + RemoteMounts.CONFIGURATION_SUFFIX)
                .setIsDeleteData(true)
                .build());
    }

    RemoteMounts mounts() throws IOException {
        return new RemoteMounts(mapping());
    }

    private RemoteStorageMapping mapping() throws IOException {
        return RemoteStorageMapping.parseFrom(mappingFile().read());
    }

    private SharedSettings mappingFile() {
        return new SharedSettings(filer, RemoteMounts.DIRECTORY + "/" + RemoteMounts.MAPPING, MODE);
    }

    void mount(String directory, RemoteStorageLocation location) throws CommandException, IOException {
        mappingFile()
                .change(now -> RemoteStorageMapping.parseFrom(now).toBuilder()
                        .putMappings(directory, location)
                        .build()
                        .toByteArray());
    }

    void unmount(String directory) throws CommandException, IOException {
        mappingFile()
                .change(now -> RemoteStorageMapping.parseFrom(now).toBuilder()
                        .removeMappings(directory)
                        .build()
                        .toByteArray());
    }

    private void write(String name, ByteString content) throws IOException {
        long now = clock.instant().getEpochSecond();
        Entry file = Entry.newBuilder()
                .setName(name)
                .setContent(content)
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileMode(MODE)
                        .setMtime(now)
                        .setCrtime(now)
                        .setFileSize(content.size()))
                .build();
        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory(RemoteMounts.DIRECTORY)
                .setEntry(file)
                .build());
    }
}
