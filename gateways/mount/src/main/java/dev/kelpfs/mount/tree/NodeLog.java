package dev.kelpfs.mount.tree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.mount.kernel.FileAttributes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A log of the directories and open files that the kernel references, so that another process can take over if this one
 * is killed. It need not survive a reboot, so it is never synced. A later record for a node supersedes earlier ones.
 * Record layout, big-endian:
 *
 * <pre>
 * 0 name length u32 | 4 id u64 | 12 parent id u64, 0 if the node was dropped | 20 inode u64 | 28 mode u32 | 32 uid u32
 * | 36 gid u32 | 40 name
 * </pre>
 * Thread-safe.
 */
public final class NodeLog implements AutoCloseable {
    private static final int HEADER_BYTES = 40;
    private static final int MAX_NAME_BYTES = 1 << 10;
    /**
     * Size at which the log is truncated. After a crash, nodes whose records were discarded are looked up again by
     * path.
     */
    private static final long MAX_BYTES = 256 << 20;

    private final DiskFile file;
    private long end;

    private NodeLog(DiskFile file) {
        this.file = file;
    }

    /** Reads the log of a previous process, ignoring a torn last record. */
    public static List<KnownNode> read(Disk disk, Path path) throws IOException {
        if (!disk.exists(path)) return List.of();
        ByteBuffer content;
        try (DiskFile file = disk.open(path, Disk.Open.READ)) {
            content = ByteBuffer.allocate((int) Math.min(MAX_BYTES, file.size()));
            while (content.hasRemaining() && file.read(content, content.position()) > 0) {}
        }
        content.flip();
        Map<Long, KnownNode> known = new LinkedHashMap<>();
        while (content.remaining() >= HEADER_BYTES) {
            int length = content.getInt();
            if (length < 0 || length > MAX_NAME_BYTES || length > content.remaining() - HEADER_BYTES + Integer.BYTES)
                break;
            long id = content.getLong();
            long parent = content.getLong();
            FileAttributes attributes = new FileAttributes(
                    content.getLong(),
                    content.getInt(),
                    1,
                    content.getInt(),
                    content.getInt(),
                    0,
                    0,
                    0,
                    0,
                    0,
                    0,
                    false);
            byte[] name = new byte[length];
            content.get(name);
            known.remove(id);
            if (parent != 0) known.put(id, new KnownNode(id, parent, new String(name, UTF_8), attributes));
        }
        return new ArrayList<>(known.values());
    }

    /** Starts a new log. */
    public static NodeLog create(Disk disk, Path path) throws IOException {
        disk.createPrivateDirectory(requireNonNull(path.getParent()));
        disk.delete(path);
        return new NodeLog(disk.open(path, Disk.Open.CREATE_NEW));
    }

    public synchronized void add(List<KnownNode> nodes) throws IOException {
        if (nodes.isEmpty()) return;
        ByteArrayOutputStream records = new ByteArrayOutputStream();
        for (KnownNode node : nodes) {
            byte[] name = node.name().getBytes(UTF_8);
            FileAttributes attributes = node.attributes();
            records.writeBytes(ByteBuffer.allocate(HEADER_BYTES)
                    .putInt(name.length)
                    .putLong(node.id())
                    .putLong(node.parent())
                    .putLong(attributes.inode())
                    .putInt(attributes.mode())
                    .putInt(attributes.uid())
                    .putInt(attributes.gid())
                    .array());
            records.writeBytes(name);
        }
        if (end + records.size() > MAX_BYTES) {
            file.truncate(0);
            end = 0;
        }
        file.write(ByteBuffer.wrap(records.toByteArray()), end);
        end += records.size();
    }

    /** Removes a node synchronously, so that a successor process never sees a stale record. */
    public synchronized void remove(long id) throws IOException {
        try {
            add(List.of(KnownNode.dropped(id)));
        } catch (IOException e) {
            // Reset the log so that writes to the mount can continue. Truncation works even on a full disk.
            file.truncate(0);
            end = 0;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
