package dev.kelpfs.mount;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.kelpfs.mount.data.Freshness;
import dev.kelpfs.mount.data.MountContext;
import dev.kelpfs.mount.data.OpenInode;
import dev.kelpfs.mount.data.OpenInodes;
import dev.kelpfs.mount.filer.AttributeMapping;
import dev.kelpfs.mount.filer.FileModes;
import dev.kelpfs.mount.kernel.Errno;
import dev.kelpfs.mount.kernel.ErrnoException;
import dev.kelpfs.mount.kernel.FileAttributes;
import dev.kelpfs.mount.kernel.FuseRequest;
import dev.kelpfs.mount.kernel.FuseResponse;
import dev.kelpfs.mount.kernel.SetAttributes;
import dev.kelpfs.mount.tree.Inode;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.StatisticsResponse;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** Handles requests that read and change attributes, including extended attributes. Thread-safe. */
final class AttributeCalls {
    private static final int MAX_NAME_BYTES = 255;
    private static final int MAX_VALUE_BYTES = 65_536;
    private static final int CREATE = 1;
    private static final int REPLACE = 2;
    private static final int BLOCK_BYTES = 4096;
    private static final long MAX_INODES = Long.MAX_VALUE / 2;
    private static final long STATISTICS_TTL_NANOS = 5_000_000_000L;

    private final MountContext mount;
    private final OpenInodes files;
    private final DirectoryTimes times;
    private volatile StatisticsResponse statistics = StatisticsResponse.getDefaultInstance();
    private volatile long statisticsUntil;

    AttributeCalls(MountContext mount, OpenInodes files, DirectoryTimes times) {
        this.mount = mount;
        this.files = files;
        this.times = times;
        this.statisticsUntil = mount.ticker().nanos();
    }

    void get(FuseRequest request, FuseResponse response) throws IOException {
        Inode node = mount.nodes().get(request.node());
        long valid = update(node, mount.freshness().mark());
        response.putAttributes(node.attributes(), valid);
    }

    /**
     * Refreshes a node's attributes from the filer if necessary.
     *
     * @return how long the attributes may be cached
     */
    private long update(Inode node, Freshness.Mark mark) throws IOException {
        if (node.isValidAt(mount.ticker().nanos())) return mount.freshness().validNanos(mark);
        Optional<OpenInode> open = files.find(node);
        // Do not cache the attributes: they may change when the pending writes are committed.
        if (open.isPresent() && open.get().hasChanges()) return 0;
        if (mount.nodes().path(node).isEmpty()) return mount.freshness().validNanos(mark);
        Entry entry = mount.require(node);
        FileAttributes fetched = mount.attributes().of(entry);
        if (fetched.isDirectory()) fetched = times.apply(node, fetched);
        return open.isPresent()
                ? open.get().refresh(entry, fetched, mark)
                : mount.freshness().accept(node, fetched, mark);
    }

    void set(FuseRequest request, FuseResponse response) throws IOException {
        Inode node = mount.nodes().get(request.node());
        SetAttributes requested = SetAttributes.of(request, mount.now());
        // Hold the file open, because its last release may be under way and would drop what is staged after it.
        Optional<OpenInode> open = files.find(node).flatMap(file -> files.reopen(node, file));
        try {
            set(node, open, requested, response);
        } finally {
            if (open.isPresent()) files.undoReopen(node);
        }
    }

    private void set(Inode node, Optional<OpenInode> open, SetAttributes requested, FuseResponse response)
            throws IOException {
        long valid = mount.freshness().validNanos(mount.freshness().mark());
        if (requested.size().isPresent()) {
            if (open.isPresent()) open.get().resize(requested.size().getAsLong(), requested.losesPrivileges());
            else valid = resize(node, requested);
        }
        boolean hasNonSizeChanges = requested.mode().isPresent()
                || requested.uid().isPresent()
                || requested.gid().isPresent()
                || requested.accessedNs().isPresent()
                || requested.modifiedNs().isPresent();
        if (hasNonSizeChanges || requested.size().isEmpty()) {
            int mode = node.attributes().mode();
            boolean isUnlinked = mount.nodes().path(node).isEmpty();
            if (open.isPresent() && (isUnlinked || open.get().hasChanges()))
                open.get().change(change -> put(requested, mode, change));
            else valid = Math.min(valid, modify(node, change -> put(requested, mode, change)));
        }
        if (open.isPresent()) files.onChangedByPath(node);
        response.putAttributes(node.attributes(), open.isPresent() && open.get().hasChanges() ? 0 : valid);
    }

    private long resize(Inode node, SetAttributes requested) throws IOException {
        long size = requested.size().getAsLong();
        long now = mount.now();
        long valid = modify(node, change -> {
            change.setCutTo(size).setLeastSize(size).setModifiedNs(now).setChangedNs(now);
            if (requested.losesPrivileges())
                change.setFileMode(FileModes.toEntry(
                        FileModes.withoutPrivileges(node.attributes().mode())));
        });
        node.setContentStamp(0);
        return valid;
    }

    private void put(SetAttributes requested, int mode, EntryModification.Builder change) {
        int next = mode;
        if (requested.mode().isPresent())
            next = (mode & FileModes.TYPE) | requested.mode().getAsInt();
        boolean changesOwner = requested.uid().isPresent() || requested.gid().isPresent();
        boolean isDirectory = (mode & FileModes.TYPE) == FileModes.DIRECTORY;
        if (changesOwner && !isDirectory && requested.mode().isEmpty()) next = FileModes.withoutPrivileges(next);
        if (next != mode) change.setFileMode(FileModes.toEntry(next));
        requested
                .uid()
                .ifPresent(uid -> change.setUid(mount.attributes().users().toFiler(uid)));
        requested
                .gid()
                .ifPresent(gid -> change.setGid(mount.attributes().groups().toFiler(gid)));
        requested.accessedNs().ifPresent(change::setAccessedNs);
        requested.modifiedNs().ifPresent(change::setModifiedNs);
        change.setChangedNs(mount.now());
    }

    /**
     * Modifies the node's entry on the filer.
     *
     * @return how long the node's attributes may be cached
     */
    private long modify(Inode node, Consumer<EntryModification.Builder> modification) throws IOException {
        Freshness.Mark mark = mount.freshness().mark();
        EntryModification.Builder change = EntryModification.newBuilder();
        if (node != mount.nodes().root()) change.setInode(node.attributes().inode());
        if (node.attributes().isDirectory()) times.moveTo(node, change);
        modification.accept(change);
        Entry changed = mount.withRenamesBlocked(() -> mount.remote().modify(mount.path(node), change));
        FileAttributes seen = mount.attributes().of(changed);
        Optional<OpenInode> open = files.find(node);
        if (open.isPresent()) return open.get().acceptChange(changed, seen, mark);
        long valid = mount.freshness().acceptChange(node, seen.isDirectory() ? times.apply(node, seen) : seen, mark);
        // A concurrent open may have read the entry before this change, so refresh the file if it is open now.
        Optional<OpenInode> opened = files.find(node);
        return opened.isPresent()
                ? opened.get().refresh(changed, seen, mount.freshness().mark())
                : valid;
    }

    void syncDirectory(FuseRequest request) throws IOException {
        Inode node = mount.nodes().get(request.node());
        if (mount.nodes().path(node).isPresent()) modify(node, change -> change.setDurable(true));
    }

    /** Rejects {@code system.*} attributes: ACLs would have no effect, and the kernel queries them often. */
    private static void requireSupported(String name) throws ErrnoException {
        if (name.startsWith("system.")) throw new ErrnoException(Errno.EOPNOTSUPP, name + " is not supported");
    }

    void getExtended(FuseRequest request, FuseResponse response) throws IOException {
        String name = request.textAt(8);
        requireSupported(name);
        Inode node = mount.nodes().get(request.node());
        if (node.attributes().hasNoXattrs()) throw new ErrnoException(Errno.ENODATA, name);
        ByteString value = mount.require(node).getExtendedMap().get(AttributeMapping.EXTENDED + name);
        if (value == null) throw new ErrnoException(Errno.ENODATA, name);
        respond(value.toByteArray(), request.intAt(0), response);
    }

    private static void respond(byte[] value, int bufferSize, FuseResponse response) throws ErrnoException {
        if (bufferSize == 0) response.putInt(value.length).putInt(0);
        else if (value.length > bufferSize) throw new ErrnoException(Errno.ERANGE, value.length + " bytes");
        else response.put(value);
    }

    void listExtended(FuseRequest request, FuseResponse response) throws IOException {
        Inode node = mount.nodes().get(request.node());
        ByteArrayOutputStream names = new ByteArrayOutputStream();
        if (!node.attributes().hasNoXattrs()) {
            for (String key : mount.require(node).getExtendedMap().keySet()) {
                if (!key.startsWith(AttributeMapping.EXTENDED)) continue;
                names.writeBytes(
                        key.substring(AttributeMapping.EXTENDED.length()).getBytes(UTF_8));
                names.write(0);
            }
        }
        respond(names.toByteArray(), request.intAt(0), response);
    }

    void setExtended(FuseRequest request) throws IOException {
        int length = request.intAt(0);
        int flags = request.intAt(4);
        String name = request.textAt(8);
        requireSupported(name);
        if (name.getBytes(UTF_8).length > MAX_NAME_BYTES) throw new ErrnoException(Errno.ERANGE, name);
        if (length > MAX_VALUE_BYTES) throw new ErrnoException(Errno.EINVAL, length + " bytes for " + name);
        byte[] value = new byte[length];
        request.bytesAt(request.endOfText(8), length).get(value);
        Inode node = mount.nodes().get(request.node());
        String key = AttributeMapping.EXTENDED + name;
        if (flags != 0) {
            boolean exists = mount.require(node).containsExtended(key);
            if ((flags & CREATE) != 0 && exists) throw new ErrnoException(Errno.EEXIST, name);
            if ((flags & REPLACE) != 0 && !exists) throw new ErrnoException(Errno.ENODATA, name);
        }
        changeExtended(node, change -> change.putExtended(key, ByteString.copyFrom(value)));
    }

    void removeExtended(FuseRequest request) throws IOException {
        String name = request.textAt(0);
        requireSupported(name);
        Inode node = mount.nodes().get(request.node());
        String key = AttributeMapping.EXTENDED + name;
        if (node.attributes().hasNoXattrs() || !mount.require(node).containsExtended(key))
            throw new ErrnoException(Errno.ENODATA, name);
        changeExtended(node, change -> change.addRemovedExtended(key));
    }

    private void changeExtended(Inode node, Consumer<EntryModification.Builder> change) throws IOException {
        long now = mount.now();
        modify(node, all -> {
            change.accept(all);
            all.setChangedNs(now);
        });
    }

    void statistics(FuseResponse response) throws IOException {
        if (statisticsUntil - mount.ticker().nanos() <= 0) {
            statistics = mount.remote()
                    .client()
                    .statistics(mount.nodes()
                            .path(mount.nodes().root())
                            .orElseThrow()
                            .toString());
            statisticsUntil = mount.ticker().nanos() + STATISTICS_TTL_NANOS;
        }
        StatisticsResponse now = statistics;
        long total = now.getTotalSize() / BLOCK_BYTES;
        long free = Math.max(0, now.getTotalSize() - now.getUsedSize()) / BLOCK_BYTES;
        response.putLong(total)
                .putLong(free)
                .putLong(free)
                .putLong(MAX_INODES)
                .putLong(MAX_INODES - now.getFileCount());
        response.putInt(BLOCK_BYTES).putInt(MAX_NAME_BYTES).putInt(BLOCK_BYTES);
        for (int i = 0; i < 7; i++) response.putInt(0);
    }
}
