package dev.kelpfs.filesystem.remote;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.remote.ListingStamp;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.wire.remote.RemoteConf;
import dev.kelpfs.wire.remote.RemoteStorageLocation;
import dev.kelpfs.wire.remote.RemoteStorageMapping;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Tests the first listing of a lazy mount. */
class RemoteListingsTest {
    private static final EntryPath MOUNT = EntryPath.parse("/lazy");

    @Test
    void overtakenListingDoesNotBringBackDeletedEntries() throws Exception {
        MemoryStore store = new MemoryStore();
        ChangeLog log = ChangeLog.open(store, InstantSource.system(), new Random(1));
        try (Namespace namespace = Namespace.open(
                store,
                log,
                InstantSource.system(),
                new BucketPaths(EntryPath.parse("/buckets")),
                () -> PathRules.NONE)) {
            configure(
                    namespace,
                    "far.conf",
                    RemoteConf.newBuilder().setName("far").build());
            configure(
                    namespace,
                    RemoteMounts.MAPPING,
                    RemoteStorageMapping.newBuilder()
                            .putMappings(
                                    MOUNT.toString(),
                                    RemoteStorageLocation.newBuilder()
                                            .setName("far")
                                            .setBucket("b")
                                            .build())
                            .build());
            namespace.create(
                    MOUNT,
                    ListingStamp.pending(NewEntries.of(EntryMode.DIRECTORY | 0755, Instant.EPOCH)
                            .build()),
                    WriteOptions.DEFAULT);

            RemoteListings fast = listings(namespace, log, () -> {});
            RemoteListings slow = listings(namespace, log, () -> {
                fast.load(MOUNT, true);
                for (String name : List.of("file", "directory")) {
                    assertThat(namespace.find(MOUNT.child(name))).isPresent();
                    namespace.delete(MOUNT.child(name), DeleteOptions.DEFAULT);
                }
            });
            slow.load(MOUNT, true);

            assertThat(namespace.find(MOUNT.child("file"))).isEmpty();
            assertThat(namespace.find(MOUNT.child("directory"))).isEmpty();
        }
    }

    private static void configure(Namespace namespace, String name, Message content) throws Exception {
        namespace.create(
                EntryPath.parse(RemoteMounts.DIRECTORY).child(name),
                NewEntries.inline(content.toByteString(), 0600, Instant.EPOCH).build(),
                WriteOptions.DEFAULT);
    }

    /** Returns the listings of one filer, whose storage can only list a file and a directory. */
    private static RemoteListings listings(Namespace namespace, ChangeLog log, Executable beforeResponse) {
        RemoteStorage storage = (RemoteStorage) Proxy.newProxyInstance(
                RemoteStorage.class.getClassLoader(), new Class<?>[] {RemoteStorage.class}, (_, method, arguments) -> {
                    assertThat(method.getName()).isEqualTo("listLevel");
                    beforeResponse.execute();
                    ((RemoteStorage.ObjectVisitor) arguments[2]).visit(new RemoteObject("file", 1, 1, "etag"));
                    ((RemoteStorage.PrefixVisitor) arguments[3]).visit("directory/");
                    return null;
                });
        MountedStorages storages = new MountedStorages(namespace, _ -> storage);
        storages.follow(log);
        return new RemoteListings(namespace, storages, InstantSource.system(), Runnable::run);
    }
}
