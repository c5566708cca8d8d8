package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.server.LayoutFile.Entry;
import dev.kelpfs.cli.server.LayoutFile.Place;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.storage.DirectoryCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Divides a server's data directories into failure domains, called disks, and numbers them. A disk's number selects its
 * ports, so every directory records the whole layout in a {@link LayoutFile}: it is still known when any of them is lost.
 * Immutable.
 *
 * <p>Source: docs/several-disks.md, Replacing a disk.
 */
final class DiskLayout {
    /** The number of disks that hold metadata. A quorum survives the loss of one. */
    static final int METADATA_DISKS = 3;

    private static final String MASTER = "master";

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

    private final Disk disk;
    private final Domain domain;
    private final Map<Path, Entry> entries = new LinkedHashMap<>();
    private final Map<String, ServerAddress> addresses = new HashMap<>();

    /** The most recent layout that any directory has recorded. */
    private final Optional<LayoutFile> latest;

    /** Creates a directory that is listed for the first time. */
    @FunctionalInterface
    interface Preparation {
        void prepare(Path directory) throws StartException;
    }

    /**
     * Determines the layout without writing it. A directory keeps its recorded place, also if it is empty or missing. A new one
     * joins the others on its device, or else takes the lowest free number, and so replaces one that is no longer listed.
     *
     * @param metadata the well-known addresses of the masters and filers that are to run on the disks, by role
     * @throws StartException if a new directory is unusable, or the arguments contradict what the directories recorded
     */
    DiskLayout(
            Disk disk,
            List<Path> directories,
            Domain domain,
            Map<String, ServerAddress> metadata,
            Preparation preparation)
            throws StartException {
        this.disk = disk;
        this.domain = domain;
        Map<Path, LayoutFile> files = new LinkedHashMap<>();
        for (Path directory : directories)
            LayoutFile.read(disk, directory).ifPresent(file -> files.put(directory, file));
        this.latest = files.values().stream().max(Comparator.comparingLong(LayoutFile::generation));
        if (latest.isPresent()) {
            requireSameMetadata(latest.get().addresses(), metadata);
            requireUnambiguous(files, latest.get());
            addresses.putAll(latest.get().addresses());
        }
        addresses.putAll(metadata);
        place(directories, files, preparation);
        if (!metadata.isEmpty()) requireMetadataDirectories();
    }

    /** The masters and filers on the disks may move, except that a master finds its directory by its HTTP port. */
    private static void requireSameMetadata(Map<String, ServerAddress> recorded, Map<String, ServerAddress> requested)
            throws StartException {
        if (recorded.isEmpty() && !requested.isEmpty())
            throw new StartException(
                    "the directories were set up as part of a larger cluster; list its masters in -master.peers");
        if (!recorded.isEmpty() && requested.isEmpty())
            throw new StartException(
                    "the directories were set up with their own masters; remove -master.peers and -master=false");
        ServerAddress before = recorded.get(MASTER);
        ServerAddress now = requested.get(MASTER);
        if (before != null && now != null && before.httpPort() != now.httpPort())
            throw new StartException("the directories were set up with the master on port " + before.httpPort()
                    + ", which cannot change to " + now.httpPort() + "; start with -master.port=" + before.httpPort());
    }

    /** Rejects a directory whose place has been given to another one, since its metadata is stale. */
    private static void requireUnambiguous(Map<Path, LayoutFile> files, LayoutFile latest) throws StartException {
        Map<Place, Path> claims = new HashMap<>();
        for (Map.Entry<Path, LayoutFile> each : files.entrySet()) {
            Path directory = each.getKey();
            LayoutFile file = each.getValue();
            Optional<Path> successor = latest.directoryAt(file.own())
                    .filter(other ->
                            !other.equals(key(directory)) && !file.entries().containsKey(other));
            if (successor.isPresent()) {
                throw new StartException(directory + " is out of date, because " + successor.get()
                        + " has replaced it; remove it from -dir, or empty it to use it as a new disk");
            }
            Path other = claims.put(file.own(), directory);
            if (other != null) {
                throw new StartException(
                        other + " and " + directory
                                + " hold the same part of a disk; remove the older one from -dir, or empty it to use it as a new disk");
            }
        }
    }

    private void requireMetadataDirectories() throws StartException {
        for (Group group : groups()) {
            if (group.number >= METADATA_DISKS
                    || entry(group.directories.getFirst()).place().position() == 0) continue;
            throw new StartException("-dir lacks the directory with the metadata on the disk of " + group
                    + "; list it again, or a new directory on that disk");
        }
    }

    private void place(List<Path> directories, Map<Path, LayoutFile> files, Preparation preparation)
            throws StartException {
        Map<Path, Entry> recorded = latest.map(LayoutFile::entries).orElse(Map.of());
        // A disk that is mounted at another path keeps its number, so an empty disk at its old path must not take it.
        Set<Integer> moved = new HashSet<>();
        files.forEach((directory, file) -> {
            Entry before = recorded.get(key(directory));
            if (before == null || !before.place().equals(file.own()))
                moved.add(file.own().number());
            entries.put(directory, new Entry(file.own(), mountDepth(directory)));
        });
        for (Path directory : directories) {
            Entry before = recorded.get(key(directory));
            if (before != null && !moved.contains(before.place().number())) entries.putIfAbsent(directory, before);
        }
        Map<Integer, Integer> renumbered = new HashMap<>();
        for (Path directory : directories) {
            if (entries.containsKey(directory)) continue;
            Entry before = recorded.get(key(directory));
            if (before == null) preparation.prepare(directory);
            // The old path of a moved disk may now be an empty mount point.
            int depth = before == null ? mountDepth(directory) : before.mountDepth();
            Optional<Integer> sameDevice = ownProblem(directory, depth).isPresent()
                    ? Optional.empty()
                    : onSameDevice(directory)
                            .map(other -> entry(other).place().number())
                            .findFirst();
            int number = sameDevice.orElseGet(() -> before == null
                    ? freeNumber()
                    : renumbered.computeIfAbsent(before.place().number(), _ -> freeNumber()));
            int position = lowest(free -> places().noneMatch(new Place(number, free)::equals));
            entries.put(directory, new Entry(new Place(number, position), depth));
        }
    }

    private static Path key(Path directory) {
        return directory.toAbsolutePath().normalize();
    }

    private Entry entry(Path directory) {
        return Objects.requireNonNull(entries.get(directory));
    }

    private Stream<Place> places() {
        return entries.values().stream().map(Entry::place);
    }

    private int freeNumber() {
        return lowest(number -> places().noneMatch(place -> place.number() == number));
    }

    private static int lowest(Predicate<Integer> isFree) {
        return Stream.iterate(0, number -> number + 1)
                .filter(isFree)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the usable directories that fail together with the given one because they share its device. */
    private Stream<Path> onSameDevice(Path directory) {
        if (domain != Domain.DEVICE) return Stream.empty();
        return entries.keySet().stream()
                .filter(other -> ownProblem(other, entry(other).mountDepth()).isEmpty()
                        && disk.device(other).equals(disk.device(directory)));
    }

    /** Returns the number of names in the path of the innermost mount point that contains the directory. */
    private int mountDepth(Path directory) {
        Path path = key(directory);
        Optional<Object> device = disk.device(path);
        for (Path parent = path.getParent();
                parent != null && disk.device(parent).equals(device);
                parent = parent.getParent()) path = parent;
        return path.getNameCount();
    }

    /** Returns the failure domain that the directories were set up with, or empty if they form one server. */
    static Optional<Domain> recordedDomain(Disk disk, List<Path> directories) {
        return directories.stream()
                .flatMap(directory -> LayoutFile.read(disk, directory).stream())
                .map(LayoutFile::domain)
                .findFirst();
    }

    /** Returns whether no directory has been used with a layout yet. */
    boolean isNew() {
        return latest.isEmpty();
    }

    /** Returns the disks in the order of their numbers. The order of {@code -dir} matters only for new directories. */
    List<Group> groups() {
        Map<Integer, List<Path>> groups = new TreeMap<>();
        entries.keySet().stream()
                .sorted(Comparator.comparingInt(
                        directory -> entry(directory).place().position()))
                .forEach(directory -> groups.computeIfAbsent(
                                entry(directory).place().number(), _ -> new ArrayList<>())
                        .add(directory));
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

    /** Returns why one of the directories cannot be used now, or empty if it can; may block. */
    Optional<String> problem(Path directory) {
        Entry entry = entry(directory);
        Optional<String> problem = ownProblem(directory, entry.mountDepth());
        // Only a replacement is compared with the other disks, so that one that hangs blocks no disk in service.
        if (problem.isPresent() || isRecordedIn(directory)) return problem;
        return onSameDevice(directory)
                .filter(other -> entry(other).place().number() != entry.place().number())
                .findFirst()
                .map(other -> directory + " is on the same device as " + other);
    }

    private Optional<String> ownProblem(Path directory, int mountDepth) {
        if (!disk.isDirectory(directory)) return Optional.of(directory + " is missing");
        if (!disk.isWritable(directory)) return Optional.of(directory + " is not writable");
        // Refilling an empty mount point would fill the file system that contains it.
        if (mountDepth(directory) < mountDepth) return Optional.of(directory + " is not mounted");
        return Optional.empty();
    }

    /** Returns whether the disk still has what {@link #record} wrote; may block. */
    boolean isRecordedOn(Group group) {
        return group.directories.stream().allMatch(this::isRecordedIn);
    }

    private boolean isRecordedIn(Path directory) {
        return disk.exists(directory.resolve(LayoutFile.NAME));
    }

    /** Returns whether any directory has been used by a server. */
    boolean hasData() {
        return entries.keySet().stream().anyMatch(directory -> DirectoryCheck.wasUsed(disk, directory));
    }

    /** Durably records the layout on a disk. Writes nothing if it is unchanged, so that a full disk can be used. */
    void record(Group group) throws IOException {
        Map<Path, Entry> absolute = new HashMap<>();
        entries.forEach((directory, entry) -> absolute.put(key(directory), entry));
        long generation = latest.map(file ->
                        file.entries().equals(absolute) && file.addresses().equals(addresses)
                                ? file.generation()
                                : file.generation() + 1)
                .orElse(1L);
        for (Path directory : group.directories)
            new LayoutFile(domain, generation, entry(directory).place(), addresses, absolute).write(disk, directory);
    }
}
