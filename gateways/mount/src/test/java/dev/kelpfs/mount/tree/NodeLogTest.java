package dev.kelpfs.mount.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.disk.DiskFullException;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.mount.kernel.FileAttributes;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeLogTest {
    private static final Path FILE = Path.of("/cache/nodes");

    private static KnownNode node(long id, String name) {
        return new KnownNode(id, 1, name, new FileAttributes(7, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, false));
    }

    @Test
    void removesNodeEvenOnFullDisk() throws Exception {
        MemoryDisk disk = new MemoryDisk(InstantSource.fixed(Instant.EPOCH), 100);
        try (NodeLog log = NodeLog.create(disk, FILE)) {
            log.add(List.of(node(2, "first"), node(3, "second")));
            assertThat(NodeLog.read(disk, FILE)).extracting(KnownNode::name).containsExactly("first", "second");
            assertThatThrownBy(() -> log.add(List.of(node(4, "third")))).isInstanceOf(DiskFullException.class);
            log.remove(2);
            assertThat(NodeLog.read(disk, FILE)).isEmpty();
        }
    }
}
