package dev.kelpfs.s3.event;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.ForwardingFileTree;
import dev.kelpfs.filesystem.object.KeyLocation;
import dev.kelpfs.filesystem.object.VersionFolder;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.fs.Changes.Step;
import dev.kelpfs.fs.ForwardingChanges;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;

/**
 * Records the origin of each change on objects in buckets that have event notifications. Objects are also stamped just
 * before deletion, in the same transaction, so that the delete in the change log includes the origin.
 */
public final class OriginFileTree extends ForwardingFileTree {
    public OriginFileTree(FileTree files) {
        super(files);
    }

    @Override
    public <T> T change(Collection<EntryPath> paths, Step<T> step) throws IOException {
        Optional<EventOrigin> origin = EventOrigin.current();
        if (origin.isEmpty()) return super.change(paths, step);
        return super.change(paths, changes -> step.run(new StampingChanges(changes, origin.get())));
    }

    private boolean hasNotifications(EntryPath path) throws IOException {
        if (!path.isBelow(buckets()) || path.isIn(buckets())) return false;
        String rest = path.toString().substring(buckets().toString().length() + 1);
        EntryPath directory = buckets().child(rest.substring(0, rest.indexOf('/')));
        if (path.isBelow(directory.child(KeyLocation.UPLOADS))) return false;
        Optional<Entry> bucket = find(directory);
        return bucket.isPresent() && bucket.get().containsExtended(EventRule.ATTRIBUTE);
    }

    private final class StampingChanges extends ForwardingChanges {
        private final EventOrigin origin;

        StampingChanges(Changes changes, EventOrigin origin) {
            super(changes);
            this.origin = origin;
        }

        @Override
        public void put(EntryPath path, Entry entry) throws IOException {
            boolean isStamped = !path.name().endsWith(VersionFolder.SUFFIX) && hasNotifications(path);
            changes.put(path, isStamped ? origin.recordIn(entry) : entry);
        }

        @Override
        public void delete(EntryPath path) throws IOException {
            stampDeletion(path);
            changes.delete(path);
        }

        @Override
        public void deleteKeepingData(EntryPath path) throws IOException {
            stampDeletion(path);
            changes.deleteKeepingData(path);
        }

        private void stampDeletion(EntryPath path) throws IOException {
            if (!hasNotifications(path)) return;
            Optional<Entry> file = changes.find(path).filter(entry -> !EntryMode.isDirectory(entry));
            if (file.isPresent()) changes.putUnfinished(path, origin.recordIn(file.get()));
        }
    }
}
