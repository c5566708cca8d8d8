package dev.kelpfs.cli.server;

import dev.kelpfs.cli.server.DiskLayout.Domain;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The file in which a data directory records its own place and the whole {@link DiskLayout}. Immutable.
 *
 * <pre>
 * DOMAIN GENERATION DISK POSITION
 * address ROLE HOST:PORT.GRPC_PORT             for each kind of metadata server
 * directory DISK POSITION MOUNT_DEPTH PATH     for each directory
 * </pre>
 *
 * @param generation grows with every change of the layout, which a disk misses while it is absent
 * @param own the place of the directory that holds this file
 * @param addresses the well-known addresses of the masters and filers on the disks, by role; empty if there are none
 * @param entries all directories, by absolute path
 */
record LayoutFile(
        Domain domain, long generation, Place own, Map<String, ServerAddress> addresses, Map<Path, Entry> entries) {
    static final String NAME = ".kelp-disks";
    private static final int MAX_BYTES = 1 << 20;

    /** The number of a disk, and a position among its directories. Position 0 holds any metadata. */
    record Place(int number, int position) {}

    /**
     * One directory of the layout.
     *
     * @param mountDepth the number of names in the path of its mount point; 0 on the root file system
     */
    record Entry(Place place, int mountDepth) {}

    LayoutFile {
        addresses = Map.copyOf(addresses);
        entries = Map.copyOf(entries);
    }

    /** Reads a directory's file. One that is unreadable counts as missing, since its disk may have failed. */
    static Optional<LayoutFile> read(Disk disk, Path directory) {
        try {
            List<String> lines = StandardCharsets.UTF_8
                    .decode(disk.read(directory.resolve(NAME), MAX_BYTES))
                    .toString()
                    .lines()
                    .toList();
            Map<String, ServerAddress> addresses = new HashMap<>();
            Map<Path, Entry> entries = new HashMap<>();
            for (String line : lines.subList(1, lines.size())) {
                String[] fields = line.split(" ", 5);
                if (fields[0].equals("address")) addresses.put(fields[1], ServerAddress.parse(fields[2]));
                else
                    entries.put(
                            Path.of(fields[4]), new Entry(place(fields[1], fields[2]), Integer.parseInt(fields[3])));
            }
            String[] head = lines.get(0).split(" ", 4);
            return Optional.of(new LayoutFile(
                    Domain.valueOf(head[0]), Long.parseLong(head[1]), place(head[2], head[3]), addresses, entries));
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    private static Place place(String number, String position) {
        return new Place(Integer.parseInt(number), Integer.parseInt(position));
    }

    /** Returns the directory that is recorded in a place. */
    Optional<Path> directoryAt(Place place) {
        return entries.entrySet().stream()
                .filter(each -> each.getValue().place.equals(place))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Durably replaces a directory's file. Writes nothing if it is unchanged, so that a full disk can be used. */
    void write(Disk disk, Path directory) throws IOException {
        if (read(disk, directory).equals(Optional.of(this))) return;
        StringBuilder text =
                new StringBuilder(domain + " " + generation + " " + own.number + " " + own.position + "\n");
        new TreeMap<>(addresses)
                .forEach((role, address) -> text.append("address " + role + " " + address.withBothPorts() + "\n"));
        new TreeMap<>(entries)
                .forEach((path, entry) -> text.append("directory " + entry.place.number + " " + entry.place.position
                        + " " + entry.mountDepth + " " + path + "\n"));
        disk.replace(directory.resolve(NAME), StandardCharsets.UTF_8.encode(text.toString()));
    }
}
