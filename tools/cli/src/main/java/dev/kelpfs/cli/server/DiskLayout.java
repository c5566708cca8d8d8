package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.DirectoryCheck;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Divides a server's data directories into failure domains, called disks, and numbers them. A disk's number selects its
 * ports, so every directory records the whole layout: it is still known when any of them is lost. Immutable.
 *
 * <p>The file has a line with the failure domain and the directory's own number, and then one line for each directory:
 * its number, {@code root} if it was on the root file system or else {@code mounted}, and its path.
 *
 * <p>Source: docs/several-disks.md, Replacing a disk.
 */
final class DiskLayout {
    static final String FILE = ".kelp-disks";

    /** The number of disks that hold metadata. A quorum survives the loss of one. */
    static final int METADATA_DISKS = 3;

    private static final int MAX_FILE_BYTES = 1 << 20;

    /** What fails together. */
    enum Domain {
        DEVICE,
        DIRECTORY
    }

    /** The directories of one failure domain; the first holds any metadata. */
    record Group(int number, List<Path> directories) {
        @Override
        public String toString() {
            return directories.stream().map(Path::toString).collect(Collectors.joining(", "));
        }
    }

    private record Entry(int number, boolean isMounted) {}

    /** The content of one directory's file. */
    private record Recorded(Domain domain, int number, Map<Path, Entry> entries) {}

    private final Disk disk;
    private final Domain domain;
    private final Map<Path, Entry> entries = new LinkedHashMap<>();
    private final boolean isNew;

    /** Creates a directory that is listed for the first time. */
    @FunctionalInterface
    interface Preparation {
        void prepare(Path directory) throws StartException;
    }

    /**
     * Determines the layout without writing it. A directory keeps its recorded number, also if it is empty or missing. A new one
     * joins the others on its device, or else takes the lowest free number, and so replaces one that is no longer listed.
     *
     * @throws StartException if a new directory is unusable
     */
    DiskLayout(Disk disk, List<Path> directories, Domain domain, Preparation preparation) throws StartException {
        this.disk = disk;
        this.domain = domain;
        Map<Path, Entry> recorded = new HashMap<>();
        Map<Path, Integer> own = new HashMap<>();
        for (Path directory : directories) {
            read(disk, directory).ifPresent(file -> {
                recorded.putAll(file.entries);
                own.put(directory, file.number);
            });
        }
        this.isNew = own.isEmpty();
        // A disk that is mounted at another path keeps its number, so an empty disk at its old path must not take it.
        Set<Integer> moved = own.entrySet().stream()
                .filter(each -> !recorded.containsKey(key(each.getKey()))
                        || Objects.requireNonNull(recorded.get(key(each.getKey()))).number != each.getValue())
                .map(Map.Entry::getValue)
                .collect(Collectors.toSet());
        for (Path directory : directories) {
            Entry before = recorded.get(key(directory));
            Integer number = own.get(directory);
            if (number != null) entries.put(directory, new Entry(number, isMounted(directory)));
            else if (before != null && !moved.contains(before.number)) entries.put(directory, before);
        }
        for (Path directory : directories) {
            if (entries.containsKey(directory)) continue;
            preparation.prepare(directory);
            entries.put(directory, new Entry(numberOfNew(directory), isMounted(directory)));
        }
    }

    private static Path key(Path directory) {
        return directory.toAbsolutePath().normalize();
    }

    private int numberOfNew(Path directory) {
        for (Map.Entry<Path, Entry> other : entries.entrySet()) {
            boolean isSameDisk = domain == Domain.DEVICE
                    && problem(other.getKey()).isEmpty()
                    && disk.device(other.getKey()).equals(disk.device(directory));
            if (isSameDisk) return other.getValue().number;
        }
        Set<Integer> used = entries.values().stream().map(Entry::number).collect(Collectors.toSet());
        return Stream.iterate(0, number -> number + 1)
                .filter(number -> !used.contains(number))
                .findFirst()
                .orElseThrow();
    }

    private boolean isMounted(Path directory) {
        return !disk.device(directory)
                .equals(disk.device(Objects.requireNonNull(key(directory).getRoot())));
    }

    /** Returns the failure domain that the directories were set up with, or empty if they form one server. */
    static Optional<Domain> recordedDomain(Disk disk, List<Path> directories) {
        return directories.stream()
                .flatMap(directory -> read(disk, directory).stream())
                .map(Recorded::domain)
                .findFirst();
    }

    /** Reads a directory's file. One that is unreadable counts as missing, since its disk may have failed. */
    private static Optional<Recorded> read(Disk disk, Path directory) {
        try (DiskFile file = disk.open(directory.resolve(FILE), Open.READ)) {
            ByteBuffer text = ByteBuffer.allocate((int) Math.min(MAX_FILE_BYTES, file.size()));
            while (text.hasRemaining() && file.read(text, text.position()) > 0) {}
            List<String> lines = StandardCharsets.UTF_8
                    .decode(text.flip())
                    .toString()
                    .lines()
                    .toList();
            String[] head = lines.get(0).split(" ", 2);
            Map<Path, Entry> entries = new HashMap<>();
            for (String line : lines.subList(1, lines.size())) {
                String[] fields = line.split(" ", 3);
                entries.put(Path.of(fields[2]), new Entry(Integer.parseInt(fields[0]), fields[1].equals("mounted")));
            }
            return Optional.of(new Recorded(Domain.valueOf(head[0]), Integer.parseInt(head[1]), entries));
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    /** Returns whether no directory has been used with a layout yet. */
    boolean isNew() {
        return isNew;
    }

    /** Returns the disks in the order of their numbers. */
    List<Group> groups() {
        Map<Integer, List<Path>> groups = new TreeMap<>();
        entries.forEach((directory, entry) ->
                groups.computeIfAbsent(entry.number, _ -> new ArrayList<>()).add(directory));
        return groups.entrySet().stream()
                .map(group -> new Group(group.getKey(), List.copyOf(group.getValue())))
                .toList();
    }

    /** Returns why a disk cannot be used now, or empty if it can; may block. */
    Optional<String> problem(Group group) {
        return group.directories.stream()
                .flatMap(directory -> problem(directory).stream())
                .findFirst();
    }

    private Optional<String> problem(Path directory) {
        if (!disk.isDirectory(directory)) return Optional.of(directory + " is missing");
        if (!disk.isWritable(directory)) return Optional.of(directory + " is not writable");
        // Refilling an empty mount point would fill the root file system.
        if (Objects.requireNonNull(entries.get(directory)).isMounted && !isMounted(directory))
            return Optional.of(directory + " is not mounted");
        return Optional.empty();
    }

    /** Returns whether the disk still has what {@link #record} wrote; may block. */
    boolean isRecordedOn(Group group) {
        return group.directories.stream().allMatch(directory -> disk.exists(directory.resolve(FILE)));
    }

    /** Returns whether any directory has been used by a server. */
    boolean hasData() {
        return entries.keySet().stream().anyMatch(directory -> DirectoryCheck.wasUsed(disk, directory));
    }

    /** Durably records the layout on a disk. Writes nothing if it is unchanged, so that a full disk can be used. */
    void record(Group group) throws IOException {
        Map<Path, Entry> absolute = new LinkedHashMap<>();
        entries.forEach((directory, entry) -> absolute.put(key(directory), entry));
        StringBuilder text = new StringBuilder(domain + " " + group.number + "\n");
        absolute.forEach((directory, entry) ->
                text.append(entry.number + (entry.isMounted ? " mounted " : " root ") + directory + "\n"));
        for (Path directory : group.directories) {
            if (read(disk, directory).equals(Optional.of(new Recorded(domain, group.number, absolute)))) continue;
            Path staged = directory.resolve(FILE + ".tmp");
            disk.delete(staged);
            try (DiskFile file = disk.open(staged, Open.CREATE_NEW)) {
                file.write(StandardCharsets.UTF_8.encode(text.toString()), 0);
                file.sync();
            }
            disk.rename(staged, directory.resolve(FILE));
            disk.syncDirectory(directory);
        }
    }
}
