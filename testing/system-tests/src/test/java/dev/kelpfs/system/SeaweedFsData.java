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

/** A data directory left by stopped SeaweedFS servers. */
final class SeaweedFsData {
    /** The cluster id. */
    static final String CLUSTER = "004a8122-b393-4010-a167-4d7c4d600a55";
    /** The highest volume id that the masters allocated; the actual volumes have lower ids. */
    static final int HIGHEST_VOLUME = 30;

    private final Path directory;
    private final Map<Path, byte[]> originals = new HashMap<>();

    SeaweedFsData(Path directory) {
        this.directory = directory;
    }

    /** Adds a volume, such as {@code plain/plain_12}. */
    void addVolume(String name) throws IOException {
        for (String suffix : new String[] {".dat", ".idx", ".vif"})
            add("storage/" + name + suffix, Path.of(name).getFileName() + suffix);
    }

    /** Adds the state of a master with this port. */
    void addMaster(int port) throws IOException {
        for (String file : new String[] {"conf", "log", "snapshot/0_4.ss"})
            add("cluster/master/" + file, "m" + port + "/" + file);
    }

    /** Adds the metadata of a filer whose files are stored in {@code plain_12}. */
    void addFilerMetadata() throws IOException {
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
            originals.put(Files.write(file, content), content);
        }
    }

    /** Checks that SeaweedFS could still use the directory: the only changes are new files and appends to volumes. */
    void assertOriginalsIntact() throws IOException {
        for (Map.Entry<Path, byte[]> file : originals.entrySet()) {
            byte[] now = Files.readAllBytes(file.getKey());
            boolean grows = file.getKey().toString().matches(".*\\.(dat|idx)");
            assertThat(grows ? Arrays.copyOf(now, file.getValue().length) : now)
                    .as(file.getKey().toString())
                    .isEqualTo(file.getValue());
        }
        try (Stream<Path> files = Files.list(directory.resolve("filerldb2"))) {
            assertThat(files).as("filer databases").hasSize(8);
        }
    }
}
