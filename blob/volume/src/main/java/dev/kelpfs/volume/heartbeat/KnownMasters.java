package dev.kelpfs.volume.heartbeat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the discovered masters and their cluster id in the data directory, so that the server can start while the
 * configured masters are down and does not accidentally join another cluster. The file is plain text: {@code cluster}
 * and the id on the first line, then one address per line. Without the file, the server joins the cluster of the
 * configured masters.
 */
public final class KnownMasters {
    private static final Logger LOG = LoggerFactory.getLogger(KnownMasters.class);
    private static final String FILE = ".kelp-masters";
    private static final int MAX_BYTES = 64 << 10;
    private static final String CLUSTER = "cluster ";

    /**
     * The contents of the file.
     *
     * @param cluster the cluster id, or empty if none is stored
     */
    record Content(String cluster, List<ServerAddress> masters) {
        static final Content EMPTY = new Content("", List.of());

        Content {
            masters = List.copyOf(masters);
        }
    }

    private final Disk disk;
    private final Path file;

    /**
     * Creates an accessor for the file.
     *
     * @param directory the first data directory, which must exist
     */
    public KnownMasters(Disk disk, Path directory) {
        this.disk = disk;
        this.file = directory.resolve(FILE);
    }

    /** Reads the file. Returns empty content if it is missing or unreadable. */
    Content load() {
        List<ServerAddress> masters = new ArrayList<>();
        String cluster = "";
        try {
            if (!disk.exists(file)) return Content.EMPTY;
            String text =
                    StandardCharsets.UTF_8.decode(disk.read(file, MAX_BYTES)).toString();
            for (String line : text.lines().toList()) {
                if (line.startsWith(CLUSTER))
                    cluster = line.substring(CLUSTER.length()).strip();
                else if (!line.isBlank()) masters.add(ServerAddress.parse(line.strip()));
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("cannot read {}; using only the masters from the command line: {}", file, e.getMessage());
            return Content.EMPTY;
        }
        return new Content(cluster, masters);
    }

    /** Returns the file path, for messages that instruct an operator to remove the file. */
    String path() {
        return file.toString();
    }

    /** Replaces the file. Failures are logged and otherwise ignored. */
    void store(Content state) {
        StringBuilder text = new StringBuilder();
        if (!state.cluster().isEmpty())
            text.append(CLUSTER).append(state.cluster()).append('\n');
        state.masters().forEach(master -> text.append(master.withBothPorts()).append('\n'));
        try {
            disk.replace(file, StandardCharsets.UTF_8.encode(text.toString()));
        } catch (IOException e) {
            LOG.warn("Failed to write the master list to {}: {}", file, e.getMessage());
        }
    }
}
