package dev.kelpfs.sync.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.remote.RemoteStorage.Content;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class LocalSinkTest {
    private static final Path ROOT = Path.of("/backup");
    private static final Entry FILE = Entry.newBuilder()
            .setAttributes(FuseAttributes.newBuilder().setFileSize(5).setMtime(1_797_000_000))
            .build();

    private final RandomGenerator random = new SplittableRandom(1);
    private final MemoryDisk disk = new MemoryDisk();
    private final LocalSink sink = new LocalSink(disk, ROOT);

    @Test
    void storesFileWithModificationTime() throws IOException {
        sink.put("a/b/f", FILE, text("hello"));

        assertThat(read("a/b/f")).isEqualTo("hello");
        assertThat(sink.has("a/b/f", FILE)).isTrue();
        assertThat(sink.has(
                        "a/b/f",
                        FILE.toBuilder()
                                .setAttributes(FILE.getAttributes().toBuilder().setMtime(5))
                                .build()))
                .isFalse();
        assertThat(disk.list(ROOT.resolve("a/b"))).containsExactly("f");
    }

    @Test
    void directoryIdIsStable() throws IOException {
        String id = sink.id(false, random);
        assertThat(id).isNotEmpty();
        assertThat(new LocalSink(disk, ROOT).id(true, random)).isEqualTo(id);
        assertThat(new LocalSink(disk, Path.of("/other")).id(false, random)).isNotEqualTo(id);

        String name = disk.list(ROOT).getFirst();
        assertThat(LocalSink.isId(name))
                .as("excluded when a restored backup is backed up again: " + name)
                .isTrue();
    }

    @Test
    void failsIfExpectedBackupIsMissing() throws IOException {
        assertThatThrownBy(() -> sink.id(true, random))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("/backup is empty");
        sink.put("f", FILE, text("from a release that gave no ids"));
        assertThat(sink.id(true, random)).isNotEmpty();
    }

    @Test
    void preservesReadPermissions() throws IOException {
        try (TestDirectory directory = TestDirectory.create("permissions")) {
            LocalSink real = new LocalSink(RealDisk.create(), directory.path());
            real.createDirectory("d", withMode(0550));
            real.createDirectory("open", withMode(0777));
            real.put("d/private", withMode(0600), text("hello"));
            real.put("d/shared", withMode(0640), text("hello"));
            assertThat(permissions(directory.resolve("d")))
                    .as("must stay writable for later changes")
                    .isEqualTo("rwxr-x---");
            assertThat(permissions(directory.resolve("open")))
                    .as("others must not be able to create links")
                    .isEqualTo("rwxrwxr-x");
            assertThat(permissions(directory.resolve("d/private"))).isEqualTo("rw-------");
            assertThat(permissions(directory.resolve("d/shared"))).isEqualTo("rw-r-----");
        }
    }

    private static Entry withMode(int mode) {
        return FILE.toBuilder()
                .setAttributes(FILE.getAttributes().toBuilder().setFileMode(mode))
                .build();
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void failedReadKeepsOldFile() throws IOException {
        sink.put("f", FILE, text("hello"));
        InputStream broken = new InputStream() {
            @Override
            public int read() throws IOException {
                throw new IOException("the chunk is lost");
            }
        };

        assertThatThrownBy(() -> sink.put("f", FILE, (offset, length) -> broken))
                .hasMessage("the chunk is lost");
        assertThat(read("f")).isEqualTo("hello");
        assertThat(disk.list(ROOT)).containsExactly("f");
    }

    @Test
    void onlyEmptyDirectoriesAreDeleted() throws IOException {
        sink.put("d/f", FILE, text("hello"));
        sink.delete("d", true);
        assertThat(read("d/f")).isEqualTo("hello");
        sink.delete("d/f", false);
        sink.delete("d", true);
        assertThat(disk.exists(ROOT.resolve("d"))).isFalse();
    }

    @Test
    void pathsCannotEscapeBackup() {
        SinkPaths plain = new SinkPaths(path -> path.endsWith(".tmp"), Optional.empty());
        assertThat(plain.of("a/f", FILE)).contains("a/f");
        assertThat(plain.of("a/f.tmp", FILE)).isEmpty();
        for (String path : List.of("../f", "a/../../f", "a//f", "./f")) {
            assertThatThrownBy(() -> plain.of(path, FILE)).isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(new SinkPaths(path -> false, Optional.of(ZoneId.of("UTC"))).of("a/f", FILE))
                .contains("2026-12-11/a/f");
    }

    @Test
    void wildcardsMatchWholeNames() {
        assertThat(new NamePatterns(List.of("*.t?p")).onName())
                .accepts("a/b.tmp", "x.tip")
                .rejects("a.tmp/b", "b.tmpx", "b.tp");
        assertThat(new NamePatterns(List.of(".git")).onAnyPart())
                .accepts("a/.git/b", ".git")
                .rejects("a/x.git/b");
    }

    private static Content text(String text) {
        return (offset, length) -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    private String read(String path) throws IOException {
        try (DiskFile file = disk.open(ROOT.resolve(path), Open.READ)) {
            ByteBuffer content = ByteBuffer.allocate((int) file.size());
            file.read(content, 0);
            return new String(content.array(), StandardCharsets.UTF_8);
        }
    }
}
