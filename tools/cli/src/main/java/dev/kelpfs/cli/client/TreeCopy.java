package dev.kelpfs.cli.client;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.cli.command.EscapingSymlinks;
import dev.kelpfs.cli.command.GlobFlag;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.IoErrorText;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLConnection;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/** Copies file trees to a filer, several files at a time. Single-use. */
final class TreeCopy {
    private static final char REPLACEMENT_CHARACTER = '\ufffd';
    private final Invocation invocation;
    private final ToolRun tool;
    private final FilerClient filer;
    private final Placement placement;
    private final int concurrency;
    private final Semaphore permits;
    private final PathMatcher included;
    private final AtomicLong copied = new AtomicLong();
    private final AtomicLong skipped = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();

    /**
     * Creates a copier.
     *
     * @param concurrency number of files copied concurrently
     */
    TreeCopy(Invocation invocation, ToolRun tool, FilerClient filer, Placement placement, int concurrency)
            throws InvalidArgumentsException {
        this.invocation = invocation;
        this.tool = tool;
        this.filer = filer;
        this.placement = placement;
        this.concurrency = concurrency;
        this.permits = new Semaphore(concurrency);
        this.included = GlobFlag.of("include", invocation.flags().text("include"));
    }

    /**
     * Copies the sources.
     *
     * @param target the target directory, with a trailing slash
     * @return false if any file was not copied; each failure has been reported
     */
    boolean run(List<Path> sources, String target) throws IOException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                Progress progress = invocation.progress("copying", "files")) {
            Thread counting = Thread.ofVirtual().start(() -> count(sources, progress));
            for (Path source : sources) {
                if (Files.exists(source)) walk(source, target, threads, progress);
                else report(source, new IOException("no such file or directory"));
            }
            permits.acquireUninterruptibly(concurrency);
            counting.interrupt();
        }
        String skippedText = skipped.get() == 0 ? "" : ", skipped " + skipped + " existing";
        tool.printMessage(
                "copied " + copied + " files" + skippedText + (failed.get() == 0 ? "" : ", " + failed + " failed"));
        return failed.get() == 0;
    }

    /**
     * Counts the files and bytes to copy for the progress display. Runs concurrently with the copy, and stops when the
     * thread is interrupted.
     */
    private void count(List<Path> sources, Progress progress) {
        long[] found = new long[2];
        try {
            for (Path source : sources) {
                Files.walkFileTree(
                        source, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
                            @Override
                            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                                if (attributes.isRegularFile() && included.matches(file.getFileName())) {
                                    found[0]++;
                                    found[1] += attributes.size();
                                }
                                return Thread.currentThread().isInterrupted()
                                        ? FileVisitResult.TERMINATE
                                        : FileVisitResult.CONTINUE;
                            }

                            @Override
                            public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
                                return FileVisitResult.CONTINUE;
                            }
                        });
            }
        } catch (IOException e) {
            // Unreadable files are reported when they are copied; here, just leave the progress total unknown.
            return;
        }
        progress.withTotal(found[0], found[1]);
    }

    private void walk(Path source, String target, ExecutorService threads, Progress progress) throws IOException {
        Path absolute = source.toAbsolutePath().normalize();
        // As with cp, "photos/." means the contents of photos.
        Path base = source.endsWith(".") || absolute.getParent() == null ? absolute : absolute.getParent();
        Files.walkFileTree(
                absolute, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
                    private String path(Path file) throws IOException {
                        String relative = base.relativize(file).toString();
                        // Java decodes invalid bytes as U+FFFD, so two different files could end up with the same name.
                        if (relative.indexOf(REPLACEMENT_CHARACTER) >= 0) {
                            throw new IOException(
                                    "its name is not valid in the current locale (use LC_ALL=C.UTF-8 for UTF-8); rename it");
                        }
                        return target + relative.replace(file.getFileSystem().getSeparator(), "/");
                    }

                    @Override
                    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                        if (directory.equals(base)) return FileVisitResult.CONTINUE;
                        try {
                            if (!directory.equals(absolute)) EscapingSymlinks.reject(directory, absolute);
                            createDirectory(path(directory), attributes(directory, attributes));
                            return FileVisitResult.CONTINUE;
                        } catch (IOException failure) {
                            report(directory, failure);
                            return FileVisitResult.SKIP_SUBTREE;
                        }
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        if (!included.matches(file.getFileName())) return FileVisitResult.CONTINUE;
                        if (!attributes.isRegularFile()) {
                            report(
                                    file,
                                    new IOException("not a regular file but "
                                            + (attributes.isSymbolicLink()
                                                    ? "a dangling symlink"
                                                    : "a pipe, " + "socket or device")));
                            return FileVisitResult.CONTINUE;
                        }
                        permits.acquireUninterruptibly();
                        threads.execute(() -> {
                            try {
                                if (!file.equals(absolute)) EscapingSymlinks.reject(file, absolute);
                                copy(file, path(file), attributes, progress);
                                progress.add(1, 0);
                            } catch (IOException failure) {
                                report(file, failure);
                            } finally {
                                permits.release();
                            }
                        });
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
                        report(file, unreadable);
                        return FileVisitResult.CONTINUE;
                    }
                });
    }

    private void createDirectory(String path, FuseAttributes attributes) throws IOException {
        if (filer.find(path).map(Entry::getIsDirectory).orElse(false)) return;

        Entry.Builder directory = Entry.newBuilder().setIsDirectory(true).setAttributes(attributes);
        directory.getAttributesBuilder().setFileMode(attributes.getFileMode() | EntryMode.DIRECTORY);
        filer.create(EntryName.of(path).creation(directory.build()).build());
    }

    private void copy(Path file, String path, BasicFileAttributes attributes, Progress progress) throws IOException {
        if (invocation.flags().isOn("check.size")) {
            Optional<Entry> existing = filer.find(path);
            if (existing.isPresent()
                    && !existing.get().getIsDirectory()
                    && EntryContent.size(existing.get()) == attributes.size()) {
                skipped.incrementAndGet();
                progress.add(0, attributes.size());
                return;
            }
        }
        String mimeType =
                URLConnection.guessContentTypeFromName(file.getFileName().toString());
        FuseAttributes.Builder entryAttributes = attributes(file, attributes).toBuilder()
                .setTtlSec((int) placement.ttl().duration().toSeconds());
        if (mimeType != null) entryAttributes.setMime(mimeType);
        try (InputStream in = progress.reading(new BufferedInputStream(Files.newInputStream(file)))) {
            filer.data()
                    .store(
                            path,
                            in,
                            Entry.newBuilder().setAttributes(entryAttributes).build(),
                            placement);
        }
        copied.incrementAndGet();
        if (invocation.flags().isOn("verbose")) invocation.context().out().println(file + " => " + path);
    }

    private static FuseAttributes attributes(Path file, BasicFileAttributes attributes) throws IOException {
        int mode = 0;
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
            permissions.addAll(Files.getPosixFilePermissions(file));
            for (PosixFilePermission permission : PosixFilePermission.values()) {
                mode = mode << 1 | (permissions.contains(permission) ? 1 : 0);
            }
        }
        Instant modified = attributes.lastModifiedTime().toInstant();
        return FuseAttributes.newBuilder()
                .setFileMode(mode)
                .setMtime(modified.getEpochSecond())
                .setMtimeNs(modified.getNano())
                .build();
    }

    private void report(Path file, IOException reason) {
        failed.incrementAndGet();
        tool.printMessage("failed to copy " + file + ": " + IoErrorText.of(reason));
    }
}
