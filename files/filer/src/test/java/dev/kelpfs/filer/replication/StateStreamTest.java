package dev.kelpfs.filer.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.data.KnownFilers;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.FollowRequest;
import dev.kelpfs.wire.kelp.PathStates;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StateStreamTest {
    private static final int FOLLOWER = 7;
    private static final int MESSAGES = 10;
    private static final int EVENTS = 1000;

    /** Runs a hook whenever a stream is about to check for more changes. */
    private static final class BusyStore extends MemoryStore {
        private Runnable hook = () -> {};

        @Override
        public Optional<ByteString> value(ByteString key) {
            if (key.equals(PeerFollower.positionKey(FOLLOWER))) hook.run();
            return super.value(key);
        }
    }

    private final BusyStore store = new BusyStore();
    private final List<PathStates> sent = new ArrayList<>();
    private ChangeLog log;
    private Namespace namespace;

    @BeforeEach
    void open() throws IOException {
        log = ChangeLog.open(store, InstantSource.system(), new Random(1));
        namespace = Namespace.open(
                store, log, InstantSource.system(), new BucketPaths(EntryPath.parse("/buckets")), () -> PathRules.NONE);
    }

    @AfterEach
    void close() {
        namespace.close();
    }

    /** Otherwise a starting filer would wait forever. */
    @Test
    void catchesUpUnderContinuousWrites() throws Exception {
        create("/before");
        store.hook = () -> create("/file" + sent.size());
        follow(() -> sent.size() >= MESSAGES);
        assertThat(sent).noneMatch(PathStates::getComplete);
        assertThat(sent.getFirst().getCaughtUp()).as("during the initial copy").isFalse();
        assertThat(sent.getLast().getCaughtUp()).isTrue();
        assertThat(sent)
                .as("otherwise data would never be deleted")
                .filteredOn(PathStates::getPassedMark)
                .hasSizeGreaterThan(1);
    }

    /** A client that copies the metadata times out on a long silence, and scanning a month of events is slow. */
    @Test
    void sendsKeepalivesWhileSkippingEvents() throws Exception {
        for (int i = 0; i < EVENTS; i++) create("/file");
        follow(() -> true);
        assertThat(sent).hasSizeGreaterThan(2);
        assertThat(sent.stream().mapToInt(PathStates::getStatesCount).sum()).isOne();
    }

    private void follow(BooleanSupplier isDone) throws Exception {
        KnownFilers others = KnownFilers.open(store, log, Ticker.system(), true);
        FollowRequest request =
                FollowRequest.newBuilder().setSignature(FOLLOWER).build();
        new StateStream(new StateStream.Source(namespace, log, store, others, Ticker.system()), request, sent::add)
                .run(isDone);
    }

    private void create(String path) {
        try {
            namespace.create(EntryPath.parse(path), Entry.getDefaultInstance(), WriteOptions.DEFAULT);
        } catch (IOException | NamespaceException e) {
            throw new AssertionError(e);
        }
    }
}
