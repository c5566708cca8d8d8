package dev.kelpfs.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the state that two hard links to one file share. */
class HardLinksTest {
    private static final EntryPath FIRST = EntryPath.parse("/first");
    private static final EntryPath SECOND = EntryPath.parse("/second");

    private boolean deletesBeforeSharedRead;
    private Namespace namespace;

    @BeforeEach
    void link() throws Exception {
        MemoryStore store = new MemoryStore() {
            @Override
            public synchronized Optional<ByteString> value(ByteString key) {
                if (deletesBeforeSharedRead) deleteBoth();
                return super.value(key);
            }
        };
        InstantSource clock = InstantSource.system();
        namespace = Namespace.open(
                store,
                ChangeLog.open(store, clock, new Random(1)),
                clock,
                new BucketPaths(EntryPath.parse("/buckets")),
                () -> PathRules.NONE);
        namespace.create(FIRST, linked("old"), WriteOptions.DEFAULT);
        namespace.create(SECOND, linked("new"), WriteOptions.DEFAULT);
    }

    @AfterEach
    void close() {
        namespace.close();
    }

    @Test
    void renamingOneLinkOverAnotherLowersTheCount() throws Exception {
        namespace.rename(FIRST, SECOND, Origin.LOCAL);

        assertThat(namespace.find(SECOND).orElseThrow().getHardLinkCounter()).isEqualTo(1);
    }

    @Test
    void lookupThatRacesWithTheLastUnlinkDoesNotReturnOldContent() throws Exception {
        deletesBeforeSharedRead = true;

        assertThat(namespace.find(FIRST)).isEmpty();
    }

    @Test
    void listingThatRacesWithTheLastUnlinkDoesNotReturnOldContent() throws Exception {
        deletesBeforeSharedRead = true;
        List<Entry> listed = new ArrayList<>();

        namespace.list(EntryPath.ROOT, NameRange.ALL, listed::add);

        assertThat(listed).isEmpty();
    }

    private void deleteBoth() {
        deletesBeforeSharedRead = false;
        try {
            namespace.delete(FIRST, DeleteOptions.DEFAULT);
            namespace.delete(SECOND, DeleteOptions.DEFAULT);
        } catch (NamespaceException | IOException e) {
            throw new AssertionError(e);
        }
    }

    private static Entry linked(String content) {
        return Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder().setFileMode(0644))
                .setContent(ByteString.copyFromUtf8(content))
                .setHardLinkId(ByteString.copyFromUtf8("0123456789abcdef\1"))
                .setHardLinkCounter(2)
                .build();
    }
}
