package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** A data directory as stopped servers of SeaweedFS left it. */
final class SeaweedFsData {
    /** The id of its cluster. */
    static final String CLUSTER = "004a8122-b393-4010-a167-4d7c4d600a55";
    /** The highest volume id that its masters gave out; the volumes themselves have lower ones. */
    static final int HIGHEST_VOLUME = 30;

    private final Path directory;
    private final Map<Path, byte[]> left = new HashMap<>();

    SeaweedFsData(Path directory) {
        this.directory = directory;
    }

    /** Adds a volume, such as {@code plain/plain_12}. */
    void addVolume(String name) throws IOException {
        for (String suffix : new String[] {".dat", ".idx", ".vif"}) add("storage/" + name + suffix, Path.of(name).getFileName() + suffix);
    }

    /** Adds the state of a master with this port. */
    void addMaster(int port) throws IOException {
        for (String file : new String[] {"conf", "log", "snapshot/0_4.ss"}) add("cluster/master/" + file, "m" + port + "/" + file);
    }

    /** Adds the names of a filer, whose files are in {@code plain_12}. */
    void addNames() throws IOException {
        for (int part = 0; part < 8; part++) {
            for (String file : new String[] {"CURRENT", "MANIFEST-000000", "000001.log"}) {
                String name = "filerldb2/0" + part + "/" + file;
                add("cluster/" + name, name);
            }
        }
    }

    private void add(String fixture, String name) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        try (InputStream in = Seed.class.getResourceAsStream("/fixtures/" + fixture)) {
            byte[] content = Objects.requireNonNull(in, fixture).readAllBytes();
            left.put(Files.write(file, content), content);
        }
    }

    /** SeaweedFS finds everything again: files were added, and something appended to volumes, and that is all. */
    void requireAllIsThere() throws IOException {
        for (Map.Entry<Path, byte[]> file : left.entrySet()) {
            byte[] now = Files.readAllBytes(file.getKey());
            boolean grows = file.getKey().toString().matches(".*\\.(dat|idx)");
            assertThat(grows ? Arrays.copyOf(now, file.getValue().length) : now).as(file.getKey().toString()).isEqualTo(file.getValue());
        }
        try (Stream<Path> files = Files.list(directory.resolve("filerldb2"))) {
            assertThat(files).as("filer databases").hasSize(8);
        }
    }
}
