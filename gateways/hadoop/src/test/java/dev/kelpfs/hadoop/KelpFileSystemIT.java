package dev.kelpfs.hadoop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.testkit.TestDirectory;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileAlreadyExistsException;
import org.apache.hadoop.fs.FileContext;
import org.apache.hadoop.fs.FileRange;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests behavior that applications need but Hadoop's contract tests do not cover. For those, see docs/hadoop.md. */
class KelpFileSystemIT {
    private static TestDirectory directory;
    private static LocalFiler filer;
    private static FileSystem files;

    @BeforeAll
    static void start() throws IOException {
        directory = TestDirectory.create("hadoop");
        filer = new LocalFiler(directory);
        files = FileSystem.get(filer.configuration());
    }

    @AfterAll
    static void stop() throws IOException {
        files.close();
        filer.close();
        directory.close();
    }

    private static void write(Path path, String text) throws IOException {
        try (FSDataOutputStream out = files.create(path, true)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static String read(Path path) throws IOException {
        try (FSDataInputStream in = files.open(path)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void readsLargeFileThroughAllApis() throws Exception {
        byte[] content = new byte[9_000_000];
        long seed = new Random().nextLong();
        new Random(seed).nextBytes(content);
        Path path = new Path("/large/a b+%41");
        try (FSDataOutputStream out = files.create(path)) {
            for (int done = 0; done < content.length; done += 100_000) {
                out.write(content, done, 100_000);
                // Flushed pieces of a block are replaced by the full block.
                if (done % 700_000 == 0) out.hflush();
            }
        }

        assertThat(files.getFileStatus(path).getLen()).isEqualTo(content.length);
        try (FSDataInputStream in = files.open(path)) {
            assertThat(in.readAllBytes()).as("seed %d", seed).isEqualTo(content);
            in.seek(content.length - 8);
            assertThat(in.read()).isEqualTo(content[content.length - 8] & 0xff);
            byte[] part = new byte[300_000];
            in.readFully(4_000_000, part);
            assertThat(part).isEqualTo(Arrays.copyOfRange(content, 4_000_000, 4_300_000));
            List<FileRange> ranges = List.of(
                    FileRange.createFileRange(8_000_000, 1000),
                    FileRange.createFileRange(5, 70_000),
                    FileRange.createFileRange(70_500, 10));
            in.readVectored(ranges, ByteBuffer::allocate);
            for (FileRange range : ranges) {
                int start = (int) range.getOffset();
                assertThat(range.getData().get())
                        .isEqualTo(ByteBuffer.wrap(content, start, range.getLength())
                                .slice());
            }
        }
    }

    /**
     * Runs all attempts in parallel.
     *
     * @return the number that succeeded
     */
    private static int winners(List<Callable<Boolean>> attempts) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            int winners = 0;
            for (Future<Boolean> each : threads.invokeAll(attempts)) winners += each.get() ? 1 : 0;
            return winners;
        } finally {
            threads.shutdown();
        }
    }

    @Test
    void exactlyOneConcurrentCreateOrRenameWins() throws Exception {
        List<Callable<Boolean>> creations = new ArrayList<>();
        List<Callable<Boolean>> renames = new ArrayList<>();
        List<Callable<Boolean>> commits = new ArrayList<>();
        FileContext context = FileContext.getFileContext(filer.configuration());
        for (int i = 0; i < 8; i++) {
            Path own = new Path("/race/own" + i);
            Path other = new Path("/race/other" + i);
            write(own, "own" + i);
            write(other, "other" + i);
            creations.add(() -> {
                try {
                    files.create(new Path("/race/lock"), false).close();
                    return true;
                } catch (FileAlreadyExistsException e) {
                    return false;
                }
            });
            renames.add(() -> files.rename(own, new Path("/race/renamed")));
            commits.add(() -> {
                try {
                    context.rename(other, new Path("/race/committed"), Options.Rename.NONE);
                    return true;
                } catch (FileAlreadyExistsException e) {
                    return false;
                }
            });
        }

        assertThat(winners(creations)).isEqualTo(1);
        assertThat(winners(renames)).isEqualTo(1);
        assertThat(winners(commits)).isEqualTo(1);
        assertThat(files.listStatus(new Path("/race"))).hasSize(1 + 8 + 8);
        Path lock = new Path("/race/lock");
        assertThatThrownBy(() -> context.rename(lock, lock, Options.Rename.OVERWRITE))
                .isInstanceOf(FileAlreadyExistsException.class);
    }

    /**
     * HBase recovers the lease on a dead server's log and reads the log to the end. No write may be acknowledged after
     * that.
     */
    @Test
    void fencesWriterAfterRenameOrLeaseRecovery() throws Exception {
        Path log = new Path("/wals/server/log");
        FSDataOutputStream out = files.create(log);
        out.writeBytes("one ");
        out.hflush();
        assertThat(read(log)).isEqualTo("one ");

        assertThat(files.rename(log.getParent(), new Path("/wals/server-splitting")))
                .isTrue();
        out.writeBytes("two");
        assertThatThrownBy(out::hflush).isInstanceOf(FileNotFoundException.class);
        assertThatThrownBy(out::close).isInstanceOf(IOException.class);
        assertThat(files.exists(log)).isFalse();
        assertThat(read(new Path("/wals/server-splitting/log"))).isEqualTo("one ");

        Path sealed = new Path("/wals/sealed");
        FSDataOutputStream slow = files.create(sealed);
        slow.writeBytes("one ");
        slow.hsync();
        assertThat(((KelpFileSystem) files).isFileClosed(sealed)).isFalse();
        assertThat(((KelpFileSystem) files).recoverLease(sealed)).isTrue();
        slow.writeBytes("two");
        assertThatThrownBy(slow::hsync).isInstanceOf(IOException.class).hasMessageContaining("another writer");
        assertThat(read(sealed)).isEqualTo("one ");
        assertThat(((KelpFileSystem) files).isFileClosed(sealed)).isTrue();
    }

    @Test
    void createsParentsOnlyWhenRecursive() throws Exception {
        Path path = new Path("/gone/log");
        EnumSet<CreateFlag> create = EnumSet.of(CreateFlag.CREATE);
        FsPermission permission = FsPermission.getFileDefault();
        assertThatThrownBy(() -> files.createNonRecursive(path, permission, create, 4096, (short) 1, 1 << 20, null))
                .isInstanceOf(FileNotFoundException.class);
        assertThat(files.exists(path.getParent())).isFalse();
        write(path, "x");
        assertThatThrownBy(() -> files.create(new Path(path, "below"))).isInstanceOf(IOException.class);
        assertThat(files.getFileStatus(path).isFile()).isTrue();
    }

    @Test
    void appendAndTruncatePreserveContent() throws Exception {
        Path path = new Path("/append/file");
        write(path, "hello world");
        files.truncate(path, 5);
        assertThat(read(path)).isEqualTo("hello");
        try (FSDataOutputStream out = files.append(path)) {
            assertThat(out.getPos()).isEqualTo(5);
            out.writeBytes(", kelp");
        }
        assertThat(read(path)).isEqualTo("hello, kelp");
        assertThatThrownBy(() -> files.truncate(path, 100)).isInstanceOf(IOException.class);
    }

    @Test
    void persistsAttributes() throws Exception {
        Path path = new Path("/attributes/file");
        write(path, "x");
        files.setPermission(path, new FsPermission("640"));
        files.setOwner(path, "anna", "readers");
        files.setTimes(path, 1_700_000_000_123L, -1);
        files.setXAttr(path, "user.colour", "green".getBytes(StandardCharsets.UTF_8));
        FileStatus status = files.getFileStatus(path);
        assertThat(status.getPermission()).isEqualTo(new FsPermission("640"));
        assertThat(status.getOwner() + " " + status.getGroup()).isEqualTo("anna readers");
        assertThat(status.getModificationTime()).isEqualTo(1_700_000_000_123L);
        assertThat(files.getXAttr(path, "user.colour"))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("green");
        assertThat(read(path)).isEqualTo("x");
    }

    @Test
    void listsDirectoryInPages() throws Exception {
        List<Callable<Boolean>> creations = new ArrayList<>();
        for (int i = 0; i < 1010; i++) {
            Path path = new Path(String.format("/many/%04d", i));
            creations.add(() -> files.mkdirs(path));
        }
        assertThat(winners(creations)).isEqualTo(1010);
        FileStatus[] all = files.listStatus(new Path("/many"));
        assertThat(all).hasSize(1010);
        assertThat(all[1009].getPath().getName()).isEqualTo("1009");
        assertThat(files.delete(new Path("/many"), true)).isTrue();
        assertThat(files.delete(new Path("/many"), true)).isFalse();
    }
}
