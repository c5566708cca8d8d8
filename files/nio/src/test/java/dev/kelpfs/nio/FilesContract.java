package dev.kelpfs.nio;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The behavior that applications expect from {@link Files}. The JDK's default Unix file system passes these tests too,
 * which validates the expectations.
 */
abstract class FilesContract {
    private static final int LARGE_BYTES = 9 << 20;
    private static final long SEED = 41;

    /** Returns an empty directory for one test. */
    abstract Path directory() throws IOException;

    @Test
    void writesReadsAndAppendsText() throws IOException {
        Path file = directory().resolve("ä note.txt");

        Files.writeString(file, "one\n");
        Files.writeString(file, "two\n", APPEND);

        assertThat(Files.readAllLines(file)).containsExactly("one", "two");
        assertThat(Files.size(file)).isEqualTo(8);
        Files.writeString(file, "new");
        assertThat(Files.readString(file)).isEqualTo("new");
    }

    @Test
    void largeFilesAreCopiedByteForByte() throws IOException {
        Path directory = directory();
        byte[] content = new byte[LARGE_BYTES];
        new Random(SEED).nextBytes(content);
        try (OutputStream out = Files.newOutputStream(directory.resolve("a"))) {
            out.write(content);
        }

        Files.copy(directory.resolve("a"), directory.resolve("b"));

        assertThat(Files.mismatch(directory.resolve("a"), directory.resolve("b")))
                .isEqualTo(-1);
        assertThat(Files.getLastModifiedTime(directory.resolve("b")).toInstant())
                .isAfter(Instant.parse("2026-01-01T00:00:00Z"));
        try (InputStream in = Files.newInputStream(directory.resolve("b"))) {
            assertThat(in.readAllBytes()).isEqualTo(content);
        }
    }

    @Test
    void walksAndDeletesTree() throws IOException {
        Path root = Files.createDirectories(directory().resolve("tree/x/y"))
                .getParent()
                .getParent();
        Files.writeString(root.resolve("x/y/deep"), "1");
        Files.writeString(root.resolve("top"), "2");

        try (Stream<Path> walk = Files.walk(root)) {
            assertThat(walk.map(root::relativize).map(Path::toString))
                    .containsExactlyInAnyOrder("", "top", "x", "x/y", "x/y/deep");
        }
        assertThatThrownBy(() -> Files.delete(root.resolve("x"))).isInstanceOf(DirectoryNotEmptyException.class);
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path emptied, IOException failed) throws IOException {
                Files.delete(emptied);
                return FileVisitResult.CONTINUE;
            }
        });

        assertThat(Files.exists(root)).isFalse();
    }

    @Test
    void moveReplacesTargetOnlyWhenAllowed() throws IOException {
        Path directory = directory();
        Path draft = Files.writeString(directory.resolve("draft"), "new");
        Path published = Files.writeString(directory.resolve("final"), "old");

        assertThatThrownBy(() -> Files.move(draft, published)).isInstanceOf(FileAlreadyExistsException.class);
        Files.move(draft, published, ATOMIC_MOVE);

        assertThat(Files.readString(published)).isEqualTo("new");
        assertThat(Files.notExists(draft)).isTrue();
        Path full = Files.createDirectories(directory.resolve("full/inner")).getParent();
        Files.move(full, directory.resolve("moved"));
        assertThat(Files.isDirectory(directory.resolve("moved/inner"))).isTrue();
        Files.createDirectories(full.resolve("other"));
        assertThatThrownBy(() -> Files.move(directory.resolve("moved"), full, REPLACE_EXISTING))
                .isInstanceOf(DirectoryNotEmptyException.class);
    }

    @Test
    void channelSupportsRandomAccess() throws IOException {
        Path file = directory().resolve("channel");
        try (FileChannel channel = FileChannel.open(file, CREATE_NEW, READ, WRITE)) {
            channel.write(ByteBuffer.wrap("0123456789".getBytes()));
            channel.write(ByteBuffer.wrap("AB".getBytes()), 3);
            assertThat(channel.position()).isEqualTo(10);
            assertThat(channel.size()).isEqualTo(10);
            channel.position(2);
            ByteBuffer some = ByteBuffer.allocate(4);
            assertThat(channel.read(some)).isEqualTo(4);
            assertThat(new String(some.array())).isEqualTo("2AB5");
            channel.write(ByteBuffer.wrap("Z".getBytes()), 12);
            channel.force(true);
            assertThat(channel.read(ByteBuffer.allocate(1), 13)).isEqualTo(-1);
        }

        assertThat(Files.readAllBytes(file)).isEqualTo("012AB56789\0\0Z".getBytes());
        try (FileChannel channel = FileChannel.open(file, WRITE)) {
            channel.truncate(4);
        }
        assertThat(Files.readString(file)).isEqualTo("012A");
        try (FileChannel channel = FileChannel.open(file)) {
            assertThatThrownBy(() -> channel.write(ByteBuffer.allocate(1)))
                    .isInstanceOf(NonWritableChannelException.class);
        }
    }

    @Test
    void throwsStandardExceptionsForMissingAndExistingPaths() throws IOException {
        Path directory = directory();
        Path file = Files.writeString(directory.resolve("file"), "x");

        assertThatThrownBy(() -> Files.readString(directory.resolve("none"))).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> Files.writeString(directory.resolve("none/x"), "x"))
                .isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> Files.createDirectory(directory.resolve("none/x")))
                .isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> Files.delete(directory.resolve("none"))).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> Files.writeString(file, "y", CREATE_NEW))
                .isInstanceOf(FileAlreadyExistsException.class);
        assertThatThrownBy(() -> Files.createDirectory(file)).isInstanceOf(FileAlreadyExistsException.class);
        assertThatThrownBy(() -> Files.copy(file, directory.resolve("none/x"))).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> Files.copy(directory, file)).isInstanceOf(FileAlreadyExistsException.class);
        assertThatThrownBy(() -> Files.newDirectoryStream(file).close()).isInstanceOf(NotDirectoryException.class);
        assertThatThrownBy(() -> Files.newOutputStream(directory, WRITE, CREATE).close())
                .isInstanceOf(IOException.class);
        assertThat(Files.deleteIfExists(directory.resolve("none"))).isFalse();
        assertThat(Files.readString(file)).isEqualTo("x");
    }

    @Test
    void preservesAttributes() throws IOException {
        Path directory = directory();
        Path file = Files.writeString(directory.resolve("file"), "1234");
        FileTime then = FileTime.from(Instant.parse("2001-02-03T04:05:06.789Z"));

        Files.setLastModifiedTime(file, then);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-x--x"));
        Files.copy(file, directory.resolve("copy"), COPY_ATTRIBUTES);

        for (Path each : List.of(file, directory.resolve("copy"))) {
            assertThat(Files.getLastModifiedTime(each)).isEqualTo(then);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(each)))
                    .isEqualTo("rwxr-x--x");
        }
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        assertThat(attributes.isRegularFile()).isTrue();
        assertThat(attributes.size()).isEqualTo(4);
        assertThat(Files.readAttributes(file, "size,isDirectory"))
                .containsEntry("size", 4L)
                .containsEntry("isDirectory", false);
        assertThat(Files.isExecutable(file)).isTrue();
    }

    @Test
    void followsLinksByDefault() throws IOException {
        Path directory = directory();
        Path file = Files.writeString(directory.resolve("file"), "x");

        Path link = Files.createSymbolicLink(directory.resolve("link"), file.getFileName());

        assertThat(Files.readString(link)).isEqualTo("x");
        assertThat(Files.isSymbolicLink(link)).isTrue();
        assertThat(Files.readSymbolicLink(link)).isEqualTo(file.getFileName());
        assertThat(Files.isRegularFile(link, LinkOption.NOFOLLOW_LINKS)).isFalse();
        assertThat(Files.isSameFile(link, file)).isTrue();
        assertThat(link.toRealPath()).isEqualTo(file.toRealPath());
        Files.delete(link);
        assertThat(Files.exists(file)).isTrue();
    }

    @Test
    void followsLinksToDirectoriesAndSharesContentBetweenHardLinks() throws IOException {
        Path directory = directory();
        Path real = Files.createDirectory(directory.resolve("real"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), real.getFileName());
        Files.writeString(link.resolve("file"), "one");
        Files.writeString(Files.createLink(directory.resolve("second"), link.resolve("file")), " two", APPEND);
        assertThat(Files.readString(real.resolve("file"))).isEqualTo("one two");
    }

    @Test
    void deletesOnClose() throws IOException {
        Path file = directory().resolve("scratch");
        try (FileChannel channel = FileChannel.open(file, CREATE, WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            channel.write(ByteBuffer.allocate(3));
        }
        assertThat(Files.notExists(file)).isTrue();
    }

    @Test
    void listsEntriesByGlob() throws IOException {
        Path directory = directory();
        for (String name : List.of("a.txt", "b.jpg", "c.txt")) Files.writeString(directory.resolve(name), "");
        List<String> found = new ArrayList<>();

        try (DirectoryStream<Path> texts = Files.newDirectoryStream(directory, "*.txt")) {
            texts.forEach(each -> found.add(each.getFileName().toString()));
        }

        assertThat(found).containsExactlyInAnyOrder("a.txt", "c.txt");
    }

    @Test
    void watchesChanges() throws IOException, InterruptedException {
        Path directory = directory();
        try (WatchService watcher = directory.getFileSystem().newWatchService()) {
            directory.register(watcher, StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_DELETE);
            Files.writeString(directory.resolve("new"), "x");
            Files.delete(directory.resolve("new"));

            List<String> seen = new ArrayList<>();
            while (seen.size() < 2) {
                WatchKey key = watcher.poll(1, TimeUnit.MINUTES);
                assertThat(key).as("next event after " + seen).isNotNull();
                key.pollEvents().forEach(event -> seen.add(event.kind() + " " + event.context()));
                key.reset();
            }
            assertThat(seen).containsExactly("ENTRY_CREATE new", "ENTRY_DELETE new");
        }
    }

    @Test
    void lockIsExclusiveAndReleasedOnClose() throws IOException {
        Path file = directory().resolve("write.lock");
        try (FileChannel first = FileChannel.open(file, CREATE, WRITE);
                FileChannel second = FileChannel.open(file, WRITE)) {
            try (FileLock lock = first.tryLock()) {
                assertThat(lock.isValid()).isTrue();
                assertThatThrownBy(second::tryLock).isInstanceOf(OverlappingFileLockException.class);
            }
            assertThat(second.tryLock(10, 5, false).isValid()).isTrue();
        }

        try (FileChannel third = FileChannel.open(file, WRITE)) {
            assertThat(third.lock().isValid()).isTrue();
        }
    }

    @Test
    void supportsPathOperations() throws IOException {
        Path root = directory();
        Path path = root.resolve("a/b/../c");

        assertThat(path.normalize()).isEqualTo(root.resolve("a/c"));
        assertThat(root.relativize(root.resolve("a/c"))).hasToString("a/c");
        assertThat(root.resolve("a").relativize(root.resolve("b"))).hasToString("../b");
        assertThat(path.getFileName()).hasToString("c");
        assertThat(path.startsWith(root)).isTrue();
        assertThat(path.endsWith("../c")).isTrue();
        assertThat(Path.of(path.toUri())).isEqualTo(path);
        assertThat(root.getFileSystem().getPath("").resolve("x")).hasToString("x");
        assertThat(root.getFileSystem().getPath("x").getParent()).isNull();
        assertThat(root.resolve("")).isEqualTo(root);
    }
}
