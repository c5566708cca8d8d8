package dev.kelpfs.sync.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ScopeTest {
    private final Scope scope = new Scope("/buckets/", List.of("/buckets/x/no"), "/buckets");

    @Test
    void excludesPathsOutsideScope() {
        assertThat(scope.contains("/buckets/x/yes")).isTrue();
        assertThat(scope.contains("/buckets/x/no"))
                .as("the excluded directory itself")
                .isTrue();
        assertThat(scope.contains("/buckets/x/no/file")).isFalse();
        assertThat(scope.contains("/bucketsx/file")).isFalse();
        assertThat(scope.contains("/buckets")).isFalse();
        assertThat(scope.contains("/buckets/x/.uploads/1/part"))
                .as("an incomplete upload")
                .isFalse();
        assertThat(new Scope("/", List.of(), "/buckets").contains("/topics/.system/log/2026-12-20"))
                .isFalse();
    }

    @Test
    void theServerKeyIsInScopeButTheKeySettingsAreNot() {
        Scope all = new Scope("/", List.of(), "/buckets");
        assertThat(all.contains("/etc/s3/sse_kek")).isTrue();
        assertThat(all.contains("/etc/s3/sse_settings")).isFalse();
    }

    @Test
    void renameAcrossScopeBecomesCreateOrDelete() {
        assertThat(restricted("/buckets/x", "/elsewhere")).hasValueSatisfying(change -> {
            assertThat(change.before().orElseThrow().path()).isEqualTo("/buckets/x/f");
            assertThat(change.after()).isEmpty();
            assertThat(change.movedTo()).contains("/elsewhere/f");
        });
        assertThat(restricted("/elsewhere", "/buckets/x")).hasValueSatisfying(change -> {
            assertThat(change.before()).isEmpty();
            assertThat(change.after().orElseThrow().path()).isEqualTo("/buckets/x/f");
        });
        assertThat(restricted("/elsewhere", "/there")).isEmpty();
    }

    @Test
    void mapsPathsToTargetDirectory() {
        assertThat(scope.pathBelow("/copy/", "/buckets/x/f")).isEqualTo("/copy/x/f");
        assertThat(scope.pathBelow("/", "/buckets/x/f")).isEqualTo("/x/f");
        assertThat(new Scope("/", List.of(), "/buckets").pathBelow("/all", "/x/f"))
                .isEqualTo("/all/x/f");
    }

    private Optional<Change> restricted(String from, String to) {
        Entry file = Entry.newBuilder().setName("f").build();
        SubscribeMetadataResponse event = SubscribeMetadataResponse.newBuilder()
                .setDirectory(from)
                .setTsNs(1)
                .setEventNotification(EventNotification.newBuilder()
                        .setOldEntry(file)
                        .setNewEntry(file)
                        .setNewParentPath(to))
                .build();
        return Change.of(event).flatMap(scope::restrict);
    }
}
