package dev.kelpfs.mount;

import dev.kelpfs.mount.data.MountContext;
import dev.kelpfs.mount.data.OpenInodes;
import dev.kelpfs.mount.tree.Inode;
import dev.kelpfs.mount.tree.KnownNode;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores applications' open files and working directories after a previous mount process was killed. Handles that
 * cannot be restored become stale. Single-use and not thread-safe.
 */
final class MountRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(MountRecovery.class);

    private final MountContext mount;
    private final OpenInodes files;
    private final Map<Long, KnownNode> pending = new HashMap<>();

    private MountRecovery(MountContext mount, OpenInodes files) {
        this.mount = mount;
        this.files = files;
    }

    /**
     * Restores the nodes.
     *
     * @param known the nodes recorded by the previous process
     */
    static void run(MountContext mount, OpenInodes files, List<KnownNode> known) {
        MountRecovery recovery = new MountRecovery(mount, files);
        for (KnownNode node : known) recovery.pending.put(node.id(), node);
        for (KnownNode node : known) recovery.adopt(node.id());
    }

    /** Restores a node, after first restoring its ancestors. */
    private void adopt(long id) {
        KnownNode known = pending.remove(id);
        if (known == null) return;
        adopt(known.parent());
        Optional<Inode> node = mount.nodes().adopt(known);
        if (node.isPresent() && !known.attributes().isDirectory() && !open(node.get()))
            mount.nodes().forget(id, 1);
    }

    private boolean open(Inode node) {
        try {
            Optional<Entry> entry = mount.find(node);
            if (entry.isEmpty()) return false;
            node.setAttributes(
                    mount.attributes().of(entry.get()), mount.ticker().nanos());
            files.adopt(node, entry.get());
            return true;
        } catch (IOException e) {
            LOG.warn("cannot restore an open file; it is now stale: {}", e.getMessage());
            return false;
        }
    }
}
