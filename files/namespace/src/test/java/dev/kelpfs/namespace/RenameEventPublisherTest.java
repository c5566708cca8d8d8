package dev.kelpfs.namespace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RenameEventPublisherTest {
    private static final EntryPath OLD = EntryPath.parse("/old");
    private static final EntryPath OLD_FILE = EntryPath.parse("/old/file");
    private static final EntryPath NEW = EntryPath.parse("/new");
    private static final EntryPath NEW_FILE = EntryPath.parse("/new/file");

    /** A store that can fail the next write without revealing whether it was applied. */
    private static final class SilentStore extends MemoryStore {
        private boolean isSilent;
        private boolean appliesWrite;

        @Override
        public synchronized void apply(List<StoreChange> changes) throws IOException {
            if (!isSilent || appliesWrite) super.apply(changes);
            if (!isSilent) return;
            isSilent = false;
            throw new IOException("no response");
        }
    }

    private final SilentStore store = new SilentStore();
    private final SteppedThreads background = new SteppedThreads(new Random(1));
    private ChangeLog log;
    private Namespace namespace;

    @BeforeEach
    void open() throws Exception {
        log = ChangeLog.open(store, InstantSource.system(), new Random(1));
        namespace = Namespace.open(
                store,
                log,
                InstantSource.system(),
                new BucketPaths(EntryPath.parse("/buckets")),
                () -> PathRules.NONE,
                background);
        namespace.create(OLD_FILE, Entry.getDefaultInstance(), WriteOptions.DEFAULT);
    }

    @AfterEach
    void close() {
        namespace.close();
    }

    @Test
    void completesAppliedRenameAfterLostResponse() throws Exception {
        renameWithLostResponse(true);
        assertThat(namespace.find(NEW_FILE)).isPresent();
        assertThat(changed()).endsWith("old>new", "file>file");
    }

    @Test
    void unappliedRenameLeavesNoPendingMove() throws Exception {
        renameWithLostResponse(false);
        assertThat(namespace.find(OLD_FILE)).isPresent();
        assertThat(changed()).endsWith(">file");
    }

    private void renameWithLostResponse(boolean isApplied) throws IOException {
        store.isSilent = true;
        store.appliesWrite = isApplied;
        assertThatThrownBy(() -> namespace.rename(OLD, NEW, Origin.LOCAL)).hasMessageContaining("no response");
        background.runAll();
        assertThat(log.moves().recorded()).isEmpty();
    }

    private List<String> changed() throws IOException {
        List<String> changes = new ArrayList<>();
        log.read(
                0,
                event -> changes.add(event.getEventNotification().getOldEntry().getName() + ">"
                        + event.getEventNotification().getNewEntry().getName()));
        return changes;
    }
}
