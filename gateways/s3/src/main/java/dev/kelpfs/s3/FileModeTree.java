package dev.kelpfs.s3;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.ForwardingFileTree;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.fs.Changes.Step;
import dev.kelpfs.fs.ForwardingChanges;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Collection;

/** Overrides the default permissions of new files in buckets, for applications that read them through a mount. */
final class FileModeTree extends ForwardingFileTree {
    /** The gateway's default file permissions. Only files with exactly this mode are overridden. */
    static final int DEFAULT_MODE = 0660;

    private final int permissions;

    /**
     * Wraps a file tree.
     *
     * @param permissions the nine permission bits, such as 0644
     */
    FileModeTree(FileTree files, int permissions) {
        super(files);
        this.permissions = permissions;
    }

    @Override
    public <T> T change(Collection<EntryPath> paths, Step<T> step) throws IOException {
        return super.change(paths, changes -> step.run(new ModeChanges(changes)));
    }

    private Entry withMode(EntryPath path, Entry entry) {
        boolean hasDefaultMode = entry.getAttributes().getFileMode() == DEFAULT_MODE;
        if (!hasDefaultMode || EntryMode.isDirectory(entry) || !path.isBelow(buckets())) return entry;
        return entry.toBuilder()
                .setAttributes(entry.getAttributes().toBuilder().setFileMode(permissions))
                .build();
    }

    private final class ModeChanges extends ForwardingChanges {

        ModeChanges(Changes changes) {
            super(changes);
        }

        @Override
        public void put(EntryPath path, Entry entry) throws IOException {
            changes.put(path, withMode(path, entry));
        }

        @Override
        public void putUnfinished(EntryPath path, Entry entry) throws IOException {
            changes.putUnfinished(path, withMode(path, entry));
        }
    }
}
