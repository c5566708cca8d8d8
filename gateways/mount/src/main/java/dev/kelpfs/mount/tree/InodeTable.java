package dev.kelpfs.mount.tree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.mount.kernel.FileAttributes;
import dev.kelpfs.mount.kernel.StaleNodeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * All nodes, indexed by ID and by name. A node is retained while the kernel references it or one of its descendants.
 * Thread-safe; no call blocks for more than a few microseconds.
 *
 * <p>Both hash tables are intrusive, chained through the nodes themselves, so that a million names fit in a few hundred
 * megabytes.
 */
public final class InodeTable {
    private static final int INITIAL_CAPACITY = 1 << 10;

    private final Inode root;
    private @Nullable Inode[] byId = new Inode[INITIAL_CAPACITY];
    private @Nullable Link[] byName = new Link[INITIAL_CAPACITY];
    /** Hard-linked files, by inode number. */
    private final Map<Long, Inode> linked = new HashMap<>();
    /** The additional links of hard-linked files. */
    private final Map<Inode, List<Link.Extra>> extraLinks = new HashMap<>();
    /** Files whose name has been deleted or now refers to a different file, by inode number. */
    private final Map<Long, Inode> displaced = new HashMap<>();

    private long lastId;
    /** Directories that were added, moved or dropped and have not been written to the node log yet. */
    private final Set<Inode> unrecorded = new HashSet<>();

    private int count;

    /**
     * Creates a table.
     *
     * @param path the filer path of the mounted directory
     * @param lastId the highest ID that the kernel may know from a previous process
     */
    public InodeTable(String path, FileAttributes attributes, long lastId) {
        this.lastId = Math.max(Inode.ROOT, lastId);
        this.root = new Inode(Inode.ROOT, (path.equals("/") ? "" : path).getBytes(UTF_8), attributes);
        root.lookups = 1;
        insert(root);
    }

    public Inode root() {
        return root;
    }

    public synchronized int size() {
        return count;
    }

    /**
     * Returns the node with an ID.
     *
     * @throws StaleNodeException if it is no longer known
     */
    public synchronized Inode get(long id) {
        Inode node = findId(id);
        if (node == null) throw new StaleNodeException(id);
        return node;
    }

    private @Nullable Inode findId(long id) {
        for (Inode node = byId[place(id)]; node != null; node = node.nextById) {
            if (node.id == id) return node;
        }
        return null;
    }

    /** Adopts a node that the kernel received from a previous process. Returns empty if its parent is unknown. */
    public synchronized Optional<Inode> adopt(KnownNode known) {
        Inode directory = findId(known.parent());
        if (directory == null || findId(known.id()) != null || link(directory, known.name()) != null)
            return Optional.empty();
        Inode node = new Inode(known.id(), known.name().getBytes(UTF_8), known.attributes());
        node.parent = directory;
        node.lookups = 1;
        insert(node);
        attach(node);
        return Optional.of(node);
    }

    /** Returns the node log record for a node, or empty if its primary link has been removed. */
    public synchronized Optional<KnownNode> known(Inode node) {
        return node.parent == null
                ? Optional.empty()
                : Optional.of(new KnownNode(node.id, node.parent.id, node.name(), node.attributes()));
    }

    /**
     * Returns the directories added, moved or dropped since the last call. Dropped directories have a parent ID of 0.
     */
    public synchronized List<KnownNode> takeUnrecorded() {
        List<KnownNode> taken = new ArrayList<>(unrecorded.size());
        for (Inode node : unrecorded) {
            Inode parent = node.lookups <= 0 && node.children == 0 ? null : node.parent;
            taken.add(
                    parent == null
                            ? KnownNode.dropped(node.id)
                            : new KnownNode(node.id, parent.id, node.name(), node.attributes()));
        }
        unrecorded.clear();
        return taken;
    }

    /** Returns the node for a name, if the kernel knows it. */
    public synchronized Optional<Inode> find(Inode directory, String name) {
        return Optional.ofNullable(link(directory, name)).map(Link::node);
    }

    /** Returns the node at an absolute path, if the kernel knows it and all of its ancestors. */
    public synchronized Optional<Inode> find(String path) {
        String rootPath = root.name();
        if (!path.startsWith(rootPath) || (path.length() > rootPath.length() && path.charAt(rootPath.length()) != '/'))
            return Optional.empty();
        Inode node = root;
        for (String name : path.substring(rootPath.length()).split("/")) {
            if (name.isEmpty()) continue;
            Link link = link(node, name);
            if (link == null) return Optional.empty();
            node = link.node();
        }
        return Optional.of(node);
    }

    /** Returns a hard-linked file by inode number, regardless of which link the kernel looked up. */
    public synchronized Optional<Inode> findLinked(long inode) {
        return Optional.ofNullable(linked.get(inode));
    }

    /**
     * Returns the node for a name that is being sent to the kernel, and increments its lookup count. If the name was
     * mapped to a different file, that mapping is replaced.
     */
    public synchronized Inode lookup(Inode directory, String name, FileAttributes seen) {
        Inode node = place(directory, name, seen);
        node.lookups++;
        return node;
    }

    private Inode place(Inode directory, String name, FileAttributes seen) {
        Link known = link(directory, name);
        if (known != null && known.node().attributes().inode() == seen.inode()) {
            if (seen.links() > 1 && !seen.isDirectory()) linked.putIfAbsent(seen.inode(), known.node());
            return known.node();
        }
        if (known != null) displace(known);
        Inode other = seen.links() > 1 && !seen.isDirectory() ? linked.get(seen.inode()) : null;
        if (other != null) {
            Link.Extra another = new Link.Extra(directory, name.getBytes(UTF_8), other);
            extraLinks.computeIfAbsent(other, file -> new ArrayList<>()).add(another);
            attach(another);
            return other;
        }
        Inode created = new Inode(++lastId, name.getBytes(UTF_8), seen);
        created.parent = directory;
        insert(created);
        attach(created);
        if (seen.links() > 1 && !seen.isDirectory()) linked.put(seen.inode(), created);
        return created;
    }

    /** Indexes a file by inode number because it is about to be hard-linked. */
    public synchronized void markHardLinked(Inode file) {
        linked.put(file.attributes().inode(), file);
    }

    /** Removes a deleted name. */
    public synchronized void remove(Inode directory, String name) {
        Link link = link(directory, name);
        if (link != null) displace(link);
    }

    /** Applies a rename, replacing the target if it exists. */
    public synchronized void move(Inode from, String name, Inode to, String newName) {
        Link link = link(from, name);
        remove(to, newName);
        if (link == null) return;
        detachFromName(link);
        Inode former = link.parent;
        link.parent = to;
        link.rename(newName.getBytes(UTF_8));
        attach(link);
        if (former != null) release(former);
    }

    /**
     * Like {@link #remove}, but for a remote delete. Checks the inode number so that a late event cannot unlink a
     * different file.
     *
     * @param inode the inode number of the deleted file
     */
    public synchronized void removeFile(Inode directory, String name, long inode) {
        if (has(directory, name, inode)) displace(requireNonNull(link(directory, name)));
    }

    /** Removes a file's name at a path unless it is the only one, and returns whether it did. */
    public synchronized boolean removeOneOfSeveralNames(Inode file, EntryPath path) {
        int names = extraLinks.getOrDefault(file, List.of()).size() + (file.parent == null ? 0 : 1);
        Optional<Link> link = find(path.parent().toString())
                .map(directory -> link(directory, path.name()))
                .filter(found -> names > 1 && found.node() == file);
        link.ifPresent(this::displace);
        return link.isPresent();
    }

    /** Returns whether a file has lost its name but is still in use. */
    public synchronized boolean isDisplaced(long inode) {
        return displaced.containsKey(inode);
    }

    /** Returns whether a remote rename may affect a locally known file. */
    public synchronized boolean mayMove(Inode from, String name, long inode) {
        return has(from, name, inode) || displaced.containsKey(inode);
    }

    /** Applies a remote rename, keeping the file's node. */
    public synchronized void moveFile(Inode from, String name, Inode to, String newName, long inode) {
        Link found = has(to, newName, inode) ? link(to, newName) : null;
        Inode displacedNode = displaced.remove(inode);
        if (has(from, name, inode)) {
            // The kernel already looked up the new name and got a duplicate node. Remove the duplicate from the name
            // index, but keep its path.
            if (found != null
                    && found.node() != requireNonNull(link(from, name)).node()) detachFromName(found);
            move(from, name, to, newName);
        } else if (displacedNode != null && displacedNode.parent == null) {
            if (found != null) detachFromName(found);
            else remove(to, newName);
            displacedNode.parent = to;
            displacedNode.rename(newName.getBytes(UTF_8));
            attach(displacedNode);
        }
    }

    /**
     * Unlinks a file but keeps it indexed by inode number, in case another client renamed it and the rename event has
     * not arrived yet.
     */
    private void displace(Link link) {
        if (link instanceof Inode node && !node.attributes().isDirectory())
            displaced.put(node.attributes().inode(), node);
        detach(link);
    }

    private boolean has(Inode directory, String name, long inode) {
        Link link = link(directory, name);
        return link != null && link.node().attributes().inode() == inode;
    }

    /** Exchanges two names. */
    public synchronized void exchange(Inode from, String name, Inode to, String newName) {
        Link one = link(from, name);
        Link other = link(to, newName);
        if (one != null) detachFromName(one);
        if (other != null) detachFromName(other);
        if (one != null) {
            one.parent = to;
            one.rename(newName.getBytes(UTF_8));
            attach(one);
            release(from);
        }
        if (other != null) {
            other.parent = from;
            other.rename(name.getBytes(UTF_8));
            attach(other);
            release(to);
        }
    }

    /** Returns the absolute filer path, or empty if the file is unlinked. */
    public synchronized Optional<EntryPath> path(Inode node) {
        Link link = node;
        if (link.parent == null && node != root) {
            List<Link.Extra> others = extraLinks.get(node);
            if (others == null) return Optional.empty();
            link = others.getFirst();
        }
        StringBuilder path = new StringBuilder();
        for (Link each = link; each != root; each = each.parent) {
            if (each == null) return Optional.empty();
            path.insert(0, each.name()).insert(0, '/');
        }
        path.insert(0, root.name());
        return Optional.of(path.isEmpty() ? EntryPath.ROOT : EntryPath.parseStored(path.toString()));
    }

    /** Returns whether a directory has the given name. Cheaper than building its path. */
    public synchronized boolean isNamed(Inode directory, String name) {
        Link link = directory;
        return link.parent != null && link.name().equals(name);
    }

    /** Pins a node, even if the kernel forgets it, until a matching call to {@link #forget}. */
    public synchronized void pin(Inode node) {
        node.lookups++;
    }

    /** Returns whether the pin is the only remaining reference to a pinned node. */
    public synchronized boolean isOnlyPinned(Inode node) {
        return node.lookups <= 1;
    }

    /** Decrements a node's lookup count. */
    public synchronized void forget(long id, long lookups) {
        Inode node = findId(id);
        if (node == null) return;
        node.lookups -= lookups;
        dropIfUnused(node);
    }

    private void dropIfUnused(Inode node) {
        if (node.lookups > 0 || node.children > 0 || node == root) return;
        for (Link.Extra other : List.copyOf(extraLinks.getOrDefault(node, List.of()))) detach(other);
        if (node.parent != null) detach(node);
        linked.remove(node.attributes().inode(), node);
        displaced.remove(node.attributes().inode(), node);
        int place = place(node.id);
        if (byId[place] == node) byId[place] = node.nextById;
        else {
            Inode before = byId[place];
            while (before != null && before.nextById != node) before = before.nextById;
            if (before != null) before.nextById = node.nextById;
        }
        count--;
    }

    private @Nullable Link link(Inode directory, String name) {
        byte[] nameBytes = name.getBytes(UTF_8);
        for (Link link = byName[place(directory, nameBytes, 0)]; link != null; link = link.nextByName) {
            if (link.parent == directory && PackedNode.hasName(link.packed, nameBytes)) return link;
        }
        return null;
    }

    private void attach(Link link) {
        int place = place(link);
        link.nextByName = byName[place];
        byName[place] = link;
        requireNonNull(link.parent).children++;
        if (link instanceof Inode node && node.attributes().isDirectory()) unrecorded.add(node);
    }

    /** Unlinks a name from its file. */
    private void detach(Link link) {
        Inode directory = requireNonNull(link.parent);
        detachFromName(link);
        link.parent = null;
        if (link instanceof Inode node && node.attributes().isDirectory()) unrecorded.add(node);
        if (link instanceof Link.Extra other) {
            extraLinks.computeIfPresent(
                    other.node(), (file, others) -> others.remove(other) && others.isEmpty() ? null : others);
        }
        release(directory);
    }

    private void release(Inode directory) {
        directory.children--;
        dropIfUnused(directory);
    }

    private void detachFromName(Link link) {
        int place = place(link);
        if (byName[place] == link) byName[place] = link.nextByName;
        else {
            Link before = byName[place];
            while (before != null && before.nextByName != link) before = before.nextByName;
            if (before != null) before.nextByName = link.nextByName;
        }
        link.nextByName = null;
    }

    private void insert(Inode node) {
        if (++count > byId.length) grow();
        int place = place(node.id);
        node.nextById = byId[place];
        byId[place] = node;
    }

    private void grow() {
        @Nullable Inode[] nodes = byId;
        @Nullable Link[] links = byName;
        byId = new Inode[nodes.length * 2];
        byName = new Link[links.length * 2];
        for (Inode first : nodes) {
            for (Inode node = first; node != null; ) {
                Inode next = node.nextById;
                int place = place(node.id);
                node.nextById = byId[place];
                byId[place] = node;
                node = next;
            }
        }
        for (Link first : links) {
            for (Link link = first; link != null; ) {
                Link next = link.nextByName;
                int place = place(link);
                link.nextByName = byName[place];
                byName[place] = link;
                link = next;
            }
        }
    }

    private int place(long id) {
        return (int) id & byId.length - 1;
    }

    private int place(Link link) {
        return place(requireNonNull(link.parent), link.packed, link.packed[0]);
    }

    /**
     * Returns the hash bucket for a name.
     *
     * @param start the offset of the name, which extends to the end of the array
     */
    private int place(Inode directory, byte[] name, int start) {
        int hash = Long.hashCode(directory.id * 0x9E3779B97F4A7C15L);
        for (int i = start; i < name.length; i++) hash = hash * 31 + name[i];
        return (hash ^ hash >>> 15) & byName.length - 1;
    }
}
