package dev.kelpfs.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Runs test classes that fail on purpose and checks which of their directories remain. */
class TestDirectoriesTest {
    private static final Map<String, Path> DIRECTORIES = new TreeMap<>();
    private static boolean deliberate;

    @AfterEach
    void cleanUp() {
        DIRECTORIES.values().forEach(path -> path.toFile().delete());
        DIRECTORIES.clear();
    }

    @Test
    void keepsOnlyDirectoriesOfFailedTests() {
        run(Mixed.class);
        assertThat(DIRECTORIES.get("passing")).doesNotExist();
        assertThat(DIRECTORIES.get("skipped")).doesNotExist();
        assertThat(DIRECTORIES.get("failing")).isDirectory();
        assertThat(DIRECTORIES.get("class"))
                .as("class-level directory, after one test failed")
                .isDirectory();
    }

    @Test
    void deletesDirectoriesOfPassingTests() {
        run(Good.class);
        assertThat(DIRECTORIES.get("class")).doesNotExist();
        assertThat(DIRECTORIES.get("passing")).doesNotExist();
    }

    private static void run(Class<?> tests) {
        deliberate = true;
        try {
            EngineTestKit.engine("junit-jupiter").selectors(selectClass(tests)).execute();
        } finally {
            deliberate = false;
        }
    }

    @ExtendWith(TestDirectories.class)
    static class Mixed {
        @BeforeAll
        static void before(TestDirectory directory) {
            DIRECTORIES.put("class", directory.path());
        }

        @Test
        void passing(TestDirectory directory) {
            DIRECTORIES.put("passing", directory.path());
        }

        @Test
        void skipped(TestDirectory directory) {
            DIRECTORIES.put("skipped", directory.path());
            assumeThat(deliberate).isFalse();
        }

        @Test
        void failing(TestDirectory directory) {
            DIRECTORIES.put("failing", directory.path());
            assertThat(deliberate).isFalse();
        }
    }

    @ExtendWith(TestDirectories.class)
    static class Good {
        @BeforeAll
        static void before(TestDirectory directory) {
            DIRECTORIES.put("class", directory.path());
        }

        @Test
        void passing(TestDirectory directory) {
            DIRECTORIES.put("passing", directory.path());
        }
    }
}
