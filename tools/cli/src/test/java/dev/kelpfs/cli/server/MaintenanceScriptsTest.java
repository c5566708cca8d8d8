package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MaintenanceScriptsTest {
    @Test
    void locksUnlessTheScriptDoes() {
        for (String script : List.of("volume.balance -collection=blocks -apply", "s3.bucket.lock -name=a; unlock"))
            assertThat(MaintenanceScripts.withLock(script)).startsWith("lock\n");
        for (String script : List.of("  lock\nvolume.vacuum\nunlock", "volume.list; lock; volume.vacuum"))
            assertThat(MaintenanceScripts.withLock(script)).isEqualTo(script);
    }
}
