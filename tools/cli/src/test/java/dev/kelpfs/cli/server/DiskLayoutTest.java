package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.cli.server.DiskLayout.Domain;
import dev.kelpfs.cli.server.DiskLayout.Group;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.ForwardingDisk;
import dev.kelpfs.disk.memory.MemoryDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DiskLayoutTest {
    private final Set<String> unmounted = new HashSet<>();

    private final Map<String, Object> boundDevices = new HashMap<>();
    private final Map<String, ServerAddress> metadata = Map.of("filer", ServerAddress.of("localhost", 8888));

    /** Each directory in the root or in /srv is the mount point of a device. */
    private final Disk disk = new ForwardingDisk(new MemoryDisk()) {
        @Override
        public Optional<Object> device(Path path) {
            if (path.getNameCount() == 0) return Optional.of("");
            String name = path.getFileName().toString();
            boolean isMounted =
                    (path.getNameCount() == 1 || path.getParent().equals(Path.of("/srv"))) && !unmounted.contains(name);
            return isMounted ? Optional.of(boundDevices.getOrDefault(name, name)) : device(path.getParent());
        }
    };

    private DiskLayout start(String... directories) throws Exception {
        DiskLayout layout =
                new DiskLayout(disk, Stream.of(directories).map(Path::of).toList(), Domain.DEVICE, metadata, path -> {
                    try {
                        disk.createDirectories(path);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
        for (Group group : layout.groups()) {
            if (layout.problem(group).isEmpty()) layout.record(group);
        }
        return layout;
    }

    private void remount(String from, String to) throws IOException {
        disk.rename(Path.of(from, LayoutFile.NAME), Path.of(to, LayoutFile.NAME));
    }

    private void empty(String directory) throws IOException {
        disk.delete(Path.of(directory, LayoutFile.NAME));
    }

    private static List<String> describe(DiskLayout layout) {
        return layout.groups().stream()
                .map(group -> group.number() + " " + layout.problem(group).orElse(group.toString()))
                .toList();
    }

    @Test
    void directoriesOnOneDeviceAreOneDisk() throws Exception {
        assertThat(describe(start("/a/1", "/b", "/a/2", "/c"))).containsExactly("0 /a/1, /a/2", "1 /b", "2 /c");
        assertThat(describe(start("/d", "/c", "/b", "/a/1", "/a/2")))
                .containsExactly("0 /a/1, /a/2", "1 /b", "2 /c", "3 /d");
    }

    @Test
    void lostDiskKeepsItsNumberAndItsMountPointIsNotFilled() throws Exception {
        start("/a", "/b", "/c");
        disk.deleteTree(Path.of("/a"));
        assertThat(describe(start("/a", "/b", "/c"))).containsExactly("0 /a is missing", "1 /b", "2 /c");
        disk.createDirectories(Path.of("/a"));
        unmounted.add("a");
        assertThat(describe(start("/a", "/b", "/c"))).containsExactly("0 /a is not mounted", "1 /b", "2 /c");
        unmounted.clear();
        assertThat(describe(start("/a", "/b", "/c"))).containsExactly("0 /a", "1 /b", "2 /c");
    }

    @Test
    void newDirectoryReplacesOneThatIsNoLongerListed() throws Exception {
        start("/a", "/b", "/c");
        assertThat(describe(start("/a", "/c", "/d"))).containsExactly("0 /a", "1 /d", "2 /c");
    }

    @Test
    void mountPointIsNotFilledAfterTheDisksHaveShifted() throws Exception {
        start("/a", "/b", "/c", "/d");
        remount("/c", "/b");
        remount("/d", "/c");
        unmounted.add("d");
        for (int i = 0; i < 2; i++)
            assertThat(describe(start("/a", "/b", "/c", "/d")))
                    .containsExactly("0 /a", "1 /d is not mounted", "2 /b", "3 /c");
        unmounted.clear();
        assertThat(describe(start("/a", "/b", "/c", "/d"))).containsExactly("0 /a", "1 /d", "2 /b", "3 /c");
    }

    @Test
    void mountPointOutsideTheRootFileSystemIsNotFilled() throws Exception {
        start("/srv/a/data", "/srv/b", "/srv/c");
        empty("/srv/a/data");
        unmounted.add("a");
        assertThat(describe(start("/srv/a/data", "/srv/b", "/srv/c")))
                .containsExactly("0 /srv/a/data is not mounted", "1 /srv/b", "2 /srv/c");
    }

    @Test
    void replacementOnTheDeviceOfAnotherDiskIsNotFilled() throws Exception {
        start("/a", "/b", "/c");
        empty("/b");
        boundDevices.put("b", "a");
        assertThat(describe(start("/a", "/b", "/c")))
                .containsExactly("0 /a", "1 /b is on the same device as /a", "2 /c");
    }

    @Test
    void metadataStaysInItsDirectory() throws Exception {
        start("/a/2", "/b/2", "/c/2");
        for (int i = 0; i < 2; i++)
            assertThat(describe(start("/a/1", "/a/2", "/b/1", "/b/2", "/c/1", "/c/2")))
                    .containsExactly("0 /a/2, /a/1", "1 /b/2, /b/1", "2 /c/2, /c/1");
        assertThatThrownBy(() -> start("/a/1", "/b/1", "/c/1"))
                .hasMessageContaining("lacks the directory with the metadata on the disk of /a/1");
    }

    @Test
    void rejectsADirectoryThatWasReplaced() throws Exception {
        start("/a", "/b", "/c");
        start("/a", "/d", "/c");
        assertThatThrownBy(() -> start("/b", "/a", "/c", "/d"))
                .hasMessageContaining("/b is out of date, because /d has replaced it");
        assertThatThrownBy(() -> start("/a", "/c", "/b")).hasMessageContaining("/b is out of date");
        empty("/b");
        assertThat(describe(start("/b", "/a", "/c", "/d"))).containsExactly("0 /a", "1 /d", "2 /c", "3 /b");
    }

    @Test
    void rejectsACopyOfADirectory() throws Exception {
        start("/a", "/b", "/c");
        disk.createDirectories(Path.of("/d"));
        disk.replace(Path.of("/d", LayoutFile.NAME), disk.read(Path.of("/b", LayoutFile.NAME), 1000));
        assertThatThrownBy(() -> start("/a", "/b", "/c", "/d")).hasMessageContaining("/b and /d hold the same part");
    }

    @Test
    void diskKeepsItsNumberAtAnotherMountPoint() throws Exception {
        start("/a", "/b", "/c");
        remount("/a", "/b");
        assertThat(describe(start("/a", "/b", "/c"))).containsExactly("0 /b", "1 /a", "2 /c");
    }
}
