package dev.kelpfs.remote;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.remote.MetadataRule.Action;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.RemoteEntry;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MetadataRuleTest {
    private static final RemoteObject OBJECT = new RemoteObject("f", 5, 100, "tag");

    @Test
    void keepsLocalChanges() {
        assertThat(MetadataRule.decide(OBJECT, Optional.empty())).isEqualTo(Action.CREATE);
        assertThat(MetadataRule.decide(OBJECT, Optional.of(file(100, "tag")))).isEqualTo(Action.SAME);
        assertThat(MetadataRule.decide(OBJECT, Optional.of(file(100, "older")))).isEqualTo(Action.UPDATE);
        assertThat(MetadataRule.decide(OBJECT, Optional.of(file(101, "older")))).isEqualTo(Action.KEEP);
        assertThat(MetadataRule.decide(OBJECT, Optional.of(Entry.getDefaultInstance())))
                .as("a locally created file")
                .isEqualTo(Action.KEEP);
        assertThat(MetadataRule.decide(
                        OBJECT,
                        Optional.of(Entry.newBuilder().setIsDirectory(true).build())))
                .isEqualTo(Action.KEEP);
    }

    private static Entry file(long modified, String tag) {
        return Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder().setMtime(modified))
                .setRemoteEntry(RemoteEntry.newBuilder()
                        .setRemoteMtime(100)
                        .setRemoteSize(5)
                        .setRemoteETag(tag))
                .build();
    }
}
