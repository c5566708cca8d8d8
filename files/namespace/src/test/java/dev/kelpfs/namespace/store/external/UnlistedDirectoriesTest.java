package dev.kelpfs.namespace.store.external;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.filerstore.StoreSettings;
import dev.kelpfs.filerstore.UnlistedDirectories;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UnlistedDirectoriesTest {
    /** Regression test: "/", which is the location of a path-specific store, was ignored. */
    @Test
    void rootCanBeUnlisted() throws Exception {
        UnlistedDirectories unlisted =
                UnlistedDirectories.of(StoreSettings.of("redis2", Map.of("superLargeDirectories", "/,/users/")));

        assertThat(unlisted.paths()).containsExactlyInAnyOrder("/", "/users");
    }
}
