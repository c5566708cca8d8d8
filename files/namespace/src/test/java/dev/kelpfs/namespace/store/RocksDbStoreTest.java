package dev.kelpfs.namespace.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestDirectories.class)
class RocksDbStoreTest extends EntryStoreContract {
    private RocksDbStore store;

    @BeforeEach
    void open(TestDirectory directory) throws IOException {
        store = RocksDbStore.open(directory.resolve("names"));
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Override
    protected EntryStore store() {
        return store;
    }

    @Test
    void dataSurvivesReopen(TestDirectory other) throws IOException {
        try (RocksDbStore first = RocksDbStore.open(other.resolve("names"))) {
            first.apply(List.of(
                    new StoreChange.Put(path("/a/b/f"), entry("f", 1)),
                    new StoreChange.PutValue(ByteString.copyFromUtf8("k"), ByteString.copyFromUtf8("v")),
                    new StoreChange.Append(Journal.EVENTS, 3, ByteString.copyFromUtf8("e"))));
            first.apply(List.of(new StoreChange.Move(path("/a"), path("/c"))));
        }
        try (RocksDbStore second = RocksDbStore.open(other.resolve("names"))) {
            assertThat(second.find(path("/c/b/f"))).contains(entry("f", 1));
            assertThat(second.value(ByteString.copyFromUtf8("k"))).contains(ByteString.copyFromUtf8("v"));
            assertThat(second.lastNumber(Journal.EVENTS)).isEqualTo(3);

            second.apply(List.of(new StoreChange.Put(path("/a/f"), entry("f", 2))));
            assertThat(second.find(path("/c/f")))
                    .as("a new directory gets a new id")
                    .isEmpty();
        }
    }

    /** Regression test: empty memtables alone exceeded the budget, so that every write started a new log. */
    @Test
    void smallWritesAreNotFlushedAtTheMinimumMemory(TestDirectory other) throws IOException {
        Path directory = other.resolve("names");
        System.setProperty("kelp.memory.store", "16");
        try (RocksDbStore small = RocksDbStore.open(directory)) {
            for (int number = 1; number <= 100; number++) {
                List<StoreChange> changes = new ArrayList<>();
                changes.add(new StoreChange.Put(path("/d" + number + "/f"), entry("f", 1)));
                for (Journal journal : Journal.values())
                    changes.add(new StoreChange.Append(journal, number, ByteString.copyFromUtf8("e")));
                small.apply(changes);
            }
            try (Stream<Path> files = Files.list(directory)) {
                assertThat(files).noneMatch(file -> file.toString().endsWith(".sst"));
            }
        } finally {
            System.clearProperty("kelp.memory.store");
        }
    }

    /** Otherwise killed processes would fill up the temporary directory. */
    @Test
    void extractsNativeLibraryNextToStore(TestDirectory other) throws Exception {
        Path store = Files.createDirectory(other.resolve("names"));
        String mainClass = RocksDbStoreTest.class.getName() + "$Opens";
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Djava.io.tmpdir=" + Files.createDirectory(other.resolve("tmp")),
                        "-cp",
                        System.getProperty("java.class.path"),
                        mainClass,
                        store.toString())
                .inheritIO()
                .start();
        assertThat(process.waitFor()).as("the process was killed").isNotZero();
        try (Stream<Path> left = Files.list(other.resolve("tmp"))) {
            assertThat(left.filter(file -> file.toString().contains("rocksdb"))).isEmpty();
        }
    }

    /** Opens a store and halts the JVM. */
    static final class Opens {
        public static void main(String[] arguments) throws IOException {
            RocksDbStore.open(Path.of(arguments[0]));
            Runtime.getRuntime().halt(1);
        }
    }

    @Test
    void rejectsSecondOpen(TestDirectory other) throws IOException {
        try (RocksDbStore first = RocksDbStore.open(other.resolve("names"))) {
            assertThat(first.find(path("/a"))).isEmpty();
            assertThatThrownBy(() -> RocksDbStore.open(other.resolve("names")))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("names")
                    .hasMessageContaining("lock");
        }
    }

    @Test
    void failsAfterClose(TestDirectory other) throws IOException {
        RocksDbStore closed = RocksDbStore.open(other.resolve("names"));
        closed.close();
        closed.close();
        assertThatThrownBy(() -> closed.find(path("/a")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("closed");
    }
}
