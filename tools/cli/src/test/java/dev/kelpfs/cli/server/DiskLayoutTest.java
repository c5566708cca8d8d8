package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.cli.server.DiskLayout.Domain;
import dev.kelpfs.cli.server.DiskLayout.Group;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.ForwardingDisk;
import dev.kelpfs.disk.memory.MemoryDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DiskLayoutTest {
    private final Set<String> unmounted = new HashSet<>();

    /** Each directory in the root is the mount point of a device. */
    private final Disk disk = new ForwardingDisk(new MemoryDisk()) {
        @Override
        public Optional<Object> device(Path path) {
            String mount = path.getNameCount() == 0 ? "" : path.getName(0).toString();
            return Optional.of(unmounted.contains(mount) ? "" : mount);
        }
    };

    private DiskLayout start(String... directories) throws Exception {
        DiskLayout layout =
                new DiskLayout(disk, Stream.of(directories).map(Path::of).toList(), Domain.DEVICE, path -> {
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
    void diskKeepsItsNumberAtAnotherMountPoint() throws Exception {
        start("/a", "/b", "/c");
        disk.rename(Path.of("/a", DiskLayout.FILE), Path.of("/b", DiskLayout.FILE));
        assertThat(describe(start("/a", "/b", "/c"))).containsExactly("0 /b", "1 /a", "2 /c");
    }
}
