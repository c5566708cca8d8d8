package dev.kelpfs.namespace;

import dev.kelpfs.entry.EntryPath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A minimal reference model of a file tree. Each operation returns whether it is allowed. */
final class TreeModel {
    /**
     * A file or directory.
     *
     * @param data the chunk keys, in order
     */
    record Node(boolean isDirectory, List<Long> data) {}

    final TreeMap<EntryPath, Node> nodes = new TreeMap<>();

    TreeModel copy() {
        TreeModel copy = new TreeModel();
        copy.nodes.putAll(nodes);
        return copy;
    }

    boolean create(EntryPath path, Node node) {
        Node old = nodes.get(path);
        if (old != null && old.isDirectory != node.isDirectory) return false;
        createParents(path);
        nodes.put(path, node);
        return true;
    }

    boolean append(EntryPath path, long chunk) {
        Node old = nodes.get(path);
        if (old != null && old.isDirectory) return false;
        createParents(path);
        List<Long> before = old == null ? List.of() : old.data;
        nodes.put(
                path,
                new Node(
                        false,
                        java.util.stream.Stream.concat(before.stream(), java.util.stream.Stream.of(chunk))
                                .toList()));
        return true;
    }

    boolean delete(EntryPath path, boolean recursive) {
        if (!nodes.containsKey(path)) return true;
        if (!recursive && !below(path).isEmpty()) return false;
        below(path).forEach(nodes::remove);
        nodes.remove(path);
        return true;
    }

    boolean rename(EntryPath from, EntryPath to) {
        Node source = nodes.get(from);
        if (source == null || to.isBelow(from)) return false;
        if (from.equals(to)) return true;
        Node target = nodes.get(to);
        if (target != null
                && (target.isDirectory != source.isDirectory || !below(to).isEmpty())) return false;
        createParents(to);
        Map<EntryPath, Node> moved = new TreeMap<>();
        for (EntryPath path : below(from))
            moved.put(
                    path.moved(from, to),
                    Optional.ofNullable(nodes.remove(path)).orElseThrow());
        nodes.remove(from);
        nodes.put(to, source);
        nodes.putAll(moved);
        return true;
    }

    /** Returns all descendants of a path. */
    Set<EntryPath> below(EntryPath directory) {
        Set<EntryPath> below = new TreeSet<>();
        for (EntryPath path : nodes.keySet()) {
            if (path.isBelow(directory)) below.add(path);
        }
        return below;
    }

    private void createParents(EntryPath path) {
        for (EntryPath parent = path.parent(); !parent.isRoot(); parent = parent.parent()) {
            nodes.merge(parent, new Node(true, List.of()), (old, missing) -> new Node(true, old.data));
        }
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        nodes.forEach((path, node) -> text.append('\n')
                .append(path)
                .append(node.isDirectory ? "/" : "")
                .append(' ')
                .append(node.data));
        return text.toString();
    }
}
