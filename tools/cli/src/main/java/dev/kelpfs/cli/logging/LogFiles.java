package dev.kelpfs.cli.logging;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Manages this process's log files, with separate files for each severity. A file is created when its first message is
 * logged. Each message goes to the file for its severity and to the files for all lower severities. Files are named
 * {@code weed.<host>.<user>.log.<SEVERITY>.<yyyymmdd-hhmmss>.<pid>}, and the symlink {@code weed.<SEVERITY>} points to
 * the newest file. Not thread-safe: {@link LineAppender} serializes the calls.
 */
final class LogFiles {
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss");
    private static final DateTimeFormatter CREATED = DateTimeFormatter.ofPattern("uuuu/MM/dd HH:mm:ss");
    private static final String PROGRAM = "weed";

    /** Identity of the writing process, used in file names. */
    record Writer(String host, String user, long pid) {}

    /** Rotation thresholds and the number of files to retain. */
    record Rotation(long maxBytes, Duration maxAge, int maxFiles) {}

    private record OpenFile(OutputStream out, Instant since, long[] bytes) {}

    /** A file name, with a sequence number that distinguishes files created in the same second. */
    private record Name(String text, int number) {}

    private final Path directory;
    private final Writer writer;
    private final Rotation rotation;
    private final ZoneId zone;
    private final Map<Severity, OpenFile> open = new EnumMap<>(Severity.class);
    private final Map<Severity, Name> names = new EnumMap<>(Severity.class);

    LogFiles(Path directory, Writer writer, Rotation rotation, ZoneId zone) {
        this.directory = directory;
        this.writer = writer;
        this.rotation = rotation;
        this.zone = zone;
    }

    void write(Severity severity, String line, Instant now) throws IOException {
        byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
        for (Severity target : Severity.values()) {
            if (target.compareTo(severity) > 0) return;
            OpenFile file = fileOf(target, now);
            file.out().write(bytes);
            file.bytes()[0] += bytes.length;
        }
    }

    private OpenFile fileOf(Severity severity, Instant now) throws IOException {
        OpenFile current = open.get(severity);
        if (current != null) {
            boolean old = current.since().plus(rotation.maxAge()).isBefore(now);
            if (!old && current.bytes()[0] < rotation.maxBytes()) return current;
            open.remove(severity);
            current.out().close();
        }
        OpenFile next = createFile(severity, now);
        open.put(severity, next);
        return next;
    }

    private OpenFile createFile(Severity severity, Instant now) throws IOException {
        Files.createDirectories(directory);
        String series = PROGRAM + "." + writer.host() + "." + writer.user() + ".log." + severity + ".";
        Path file = nextFile(severity, series + STAMP.format(now.atZone(zone)) + "." + writer.pid());
        OutputStream out = Files.newOutputStream(file);
        byte[] header = ("Log file created at: " + CREATED.format(now.atZone(zone)) + "\n"
                        + "Running on machine: " + writer.host() + "\n"
                        + "Binary: " + PROGRAM + ", Java " + Runtime.version() + "\n"
                        + "Log line format: Lmmdd hh:mm:ss.uuuuuu file:line text\n")
                .getBytes(StandardCharsets.UTF_8);
        out.write(header);
        link(PROGRAM + "." + severity, file);
        deleteOldest(series);
        return new OpenFile(out, now, new long[] {header.length});
    }

    /**
     * Returns the path of the next log file. A sequence number distinguishes files created in the same second; it is
     * zero-padded because retention finds the oldest files by sorting their names.
     */
    private Path nextFile(Severity severity, String name) {
        Name last = names.get(severity);
        int number = last != null && last.text().equals(name) ? last.number() + 1 : 0;
        names.put(severity, new Name(name, number));
        return directory.resolve(number == 0 ? name : name + "-%06d".formatted(number));
    }

    private void link(String name, Path file) throws IOException {
        Path link = directory.resolve(name);
        Files.deleteIfExists(link);
        try {
            Files.createSymbolicLink(link, file.getFileName());
        } catch (IOException | UnsupportedOperationException e) {
            // The file system does not support symlinks. Logging still works without the link to the newest file.
            return;
        }
    }

    private void deleteOldest(String series) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(directory)) {
            files = all.filter(file -> file.getFileName().toString().startsWith(series))
                    .sorted()
                    .toList();
        }
        for (Path file : files.subList(0, Math.max(0, files.size() - rotation.maxFiles()))) Files.deleteIfExists(file);
    }
}
