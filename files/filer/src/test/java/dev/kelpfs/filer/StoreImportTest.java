package dev.kelpfs.filer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filer.StoreImport.Result;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.RocksDbStore;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests importing a SeaweedFS store. The fixture was written with github.com/syndtr/goleveldb, the library that
 * SeaweedFS uses; one file exists only in its log.
 */
class StoreImportTest {
    @TempDir
    Path directory;

    @Test
    void importsSeaweedFilerMetadata() throws Exception {
        Path old = old();
        Map<Path, ByteString> before = files(old);
        List<Long> progress = new ArrayList<>();
        assertThat(StoreImport.run(old, directory.resolve("filer"), RealDisk.create(), progress::add))
                .isEqualTo(new Result(5, 0));
        assertThat(progress).last().isEqualTo(5L);
        assertThat(files(old)).as("the source store is unchanged").isEqualTo(before);
        try (EntryStore store = RocksDbStore.open(directory.resolve("filer"))) {
            List<String> names = new ArrayList<>();
            store.list(EntryPath.parse("/pictures/2026"), NameRange.ALL, entry -> names.add(entry.getName()));
            assertThat(names).containsExactly("cat.jpg", "late.jpg", "\u4e2d\u6587");
            assertThat(store.find(EntryPath.parse("/pictures/2026/cat.jpg")).map(Entry::getContent))
                    .contains(ByteString.copyFromUtf8("a cat"));
            assertThat(store.find(EntryPath.parse("/pictures/2026/late.jpg"))).isPresent();
            assertThat(store.value(ByteString.copyFromUtf8("filer.store.id")))
                    .contains(ByteString.copyFrom(new byte[] {0, 0, 4, (byte) 210}));
        }
    }

    /**
     * SeaweedFS clients can store files without creating their parent directories, and a file's row does not contain
     * its directory's name.
     */
    @Test
    void countsFilesWhoseDirectoryHasNoEntry() throws Exception {
        Path old = Files.createDirectory(directory.resolve("old"));
        for (Path file : files(old()).keySet()) {
            Path copy = old.resolve(old().relativize(file).toString());
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy);
        }
        delete("/pictures", "2026", old);
        assertThat(StoreImport.run(old, directory.resolve("filer"), RealDisk.create(), names -> {}))
                .isEqualTo(new Result(1, 3));
    }

    /**
     * Appends a deletion record to a log: sequence number (u64), change count (u32), type (0 for deletion), key length,
     * key.
     */
    private static void delete(String parent, String name, Path store) throws Exception {
        byte[] hash = MessageDigest.getInstance("MD5").digest(parent.getBytes(UTF_8));
        byte[] record = ByteBuffer.allocate(14 + hash.length + name.length())
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(1 << 20)
                .putInt(1)
                .put((byte) 0)
                .put((byte) (hash.length + name.length()))
                .put(hash)
                .put(name.getBytes(UTF_8))
                .array();
        byte fullType = 1;
        CRC32C sum = new CRC32C();
        sum.update(fullType);
        sum.update(record);
        int checksum = Integer.rotateRight((int) sum.getValue(), 15) + 0xa282ead8;
        byte[] fragment = ByteBuffer.allocate(7 + record.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(checksum)
                .putShort((short) record.length)
                .put(fullType)
                .put(record)
                .array();
        Path part = store.resolve("%02d".formatted((hash[hash.length - 1] & 0xff) % 8));
        try (Stream<Path> files = Files.list(part)) {
            Path log = files.filter(file -> file.toString().endsWith(".log"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            Files.write(log, fragment, StandardOpenOption.APPEND);
        }
    }

    /** In this layout, each bucket has a separate database. */
    @Test
    void importsPerBucketDatabases() throws Exception {
        Path old = Path.of(StoreImportTest.class.getResource("filerldb3/_main").toURI())
                .getParent();
        assertThat(StoreImport.run(old, directory.resolve("filer"), RealDisk.create(), names -> {}))
                .isEqualTo(new Result(6, 0));
        try (EntryStore store = RocksDbStore.open(directory.resolve("filer"))) {
            assertThat(store.find(EntryPath.parse("/notes.txt")).map(Entry::getContent))
                    .contains(ByteString.copyFromUtf8("a note"));
            assertThat(store.find(EntryPath.parse("/buckets/photos/2026/cat.jpg"))
                            .map(Entry::getContent))
                    .contains(ByteString.copyFromUtf8("a cat"));
            assertThat(store.value(ByteString.copyFromUtf8("filer.store.id"))).isPresent();
        }
    }

    @Test
    void cleansUpOnFailure() throws IOException {
        Path store = directory.resolve("filer");
        assertThatThrownBy(() -> StoreImport.run(directory, store, RealDisk.create(), names -> {}))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("filerldb2");
        try (Stream<Path> left = Files.list(directory)) {
            assertThat(left).isEmpty();
        }
        Files.createDirectory(store);
        assertThatThrownBy(() -> StoreImport.run(old(), store, RealDisk.create(), names -> {}))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("already");
    }

    private static Path old() throws URISyntaxException {
        return Path.of(StoreImportTest.class.getResource("filerldb2/00").toURI())
                .getParent();
    }

    private static Map<Path, ByteString> files(Path root) throws IOException {
        Map<Path, ByteString> files = new HashMap<>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path file : all.filter(Files::isRegularFile).toList())
                files.put(file, ByteString.copyFrom(Files.readAllBytes(file)));
        }
        return files;
    }
}
