package dev.kelpfs.shell.remote;

import dev.kelpfs.entry.EntryName;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.fs.ToolFiles;
import dev.kelpfs.remote.MetadataRule;
import dev.kelpfs.remote.MetadataRule.Action;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.remote.RemoteMounts.Location;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Syncs the entries under a mounted directory with the bucket listing, without fetching content. */
final class MetadataSync {
    private static final String VERSIONS = ".versions";

    private final FilerClient filer;
    private final ToolFiles files;
    private final RemoteStorage storage;
    private final String directory;
    private final Location location;
    private final Map<Action, Integer> counts = new EnumMap<>(Action.class);
    private final Set<String> seen = new HashSet<>();
    /**
     * The most recently listed directory. Its entries are cached, because the bucket listing returns a directory's
     * objects consecutively.
     */
    private String cachedDirectory = "";

    private Map<String, Entry> cachedEntries = Map.of();

    /**
     * Creates a metadata sync for one directory.
     *
     * @param location the remote location, whose {@code key} is the object key prefix
     */
    MetadataSync(FilerClient filer, RemoteStorage storage, String directory, Location location) {
        this.filer = filer;
        this.files = new ToolFiles(filer, RemoteMounts.SIGNATURE);
        this.storage = storage;
        this.directory = directory;
        this.location = location;
    }

    /**
     * Runs the sync.
     *
     * @param deleteExtra whether to delete files whose remote objects no longer exist; locally modified files are never
     *     deleted
     * @param onObject called once per remote object
     */
    Map<Action, Integer> run(boolean deleteExtra, Runnable onObject) throws IOException {
        storage.list(location.bucket(), location.key(), object -> {
            sync(object);
            onObject.run();
        });
        if (deleteExtra) deleteStale(directory);
        return counts;
    }

    private void sync(RemoteObject object) throws IOException {
        String relative = object.key().substring(location.key().length());
        // Some clients store an empty directory as a key with a trailing slash.
        if (relative.isEmpty() || relative.endsWith("/")) return;
        String path = directory + "/" + relative;
        if (!EntryPath.isCanonical(path)) {
            count(Action.UNUSABLE);
            return;
        }
        seen.add(path);
        EntryName at = EntryName.of(path);
        Action action = MetadataRule.decide(
                object, Optional.ofNullable(entries(at.directory()).get(at.name())));
        if (action != Action.SAME && hasVersions(at)) action = Action.KEEP;
        else if (action == Action.CREATE) action = create(path, object);
        else if (action == Action.UPDATE) action = update(EntryPath.parse(path), object);
        count(action);
    }

    /** Write-back stores the latest version under the key, whereas the entry at the path is the null version. */
    private boolean hasVersions(EntryName file) throws IOException {
        return entries(file.directory()).containsKey(file.name() + VERSIONS);
    }

    private void count(Action action) {
        counts.merge(action, 1, Integer::sum);
    }

    private Map<String, Entry> entries(String parentPath) throws IOException {
        if (parentPath.equals(cachedDirectory)) return cachedEntries;
        Map<String, Entry> entries = new HashMap<>();
        for (Entry entry : filer.list(parentPath).toList()) entries.put(entry.getName(), entry);
        cachedDirectory = parentPath;
        cachedEntries = entries;
        return entries;
    }

    private Action create(String path, RemoteObject object) throws IOException {
        try {
            filer.create(EntryName.of(path)
                    .creation(MetadataRule.file(location, object))
                    .setOExcl(true)
                    .addSignatures(RemoteMounts.SIGNATURE)
                    .build());
            return Action.CREATE;
        } catch (FilerException e) {
            if (e.reason() != Reason.ALREADY_EXISTS) throw e;
            return update(EntryPath.parse(path), object);
        }
    }

    /**
     * Checks the object again, and decides again while the path is locked, because the file may have been written and
     * even written back since it was listed.
     */
    private Action update(EntryPath path, RemoteObject object) throws IOException {
        Optional<String> known = etag(filer.find(path.toString()));
        boolean isCurrent = storage.find(location.bucket(), object.key())
                .filter(now -> now.etag().equals(object.etag()))
                .isPresent();
        if (!isCurrent) return Action.KEEP;
        return files.change(List.of(path), entries -> {
            if (!etag(entries.find(path)).equals(known)) return Action.KEEP;
            Action action = MetadataRule.decide(object, entries.find(path));
            if (action == Action.CREATE || action == Action.UPDATE)
                entries.put(path, MetadataRule.file(location, object));
            return action;
        });
    }

    private static Optional<String> etag(Optional<Entry> file) {
        return file.map(entry -> entry.getRemoteEntry().getRemoteETag());
    }

    private void deleteStale(String parentPath) throws IOException {
        Map<String, Entry> children = entries(parentPath);
        for (Map.Entry<String, Entry> child : children.entrySet()) {
            String path = parentPath + "/" + child.getKey();
            if (child.getValue().getIsDirectory()) {
                deleteStale(path);
            } else if (!seen.contains(path)
                    && !children.containsKey(child.getKey() + VERSIONS)
                    && MetadataRule.isUnchanged(child.getValue())) {
                count(delete(EntryPath.parseStored(path), child.getValue()));
            }
        }
    }

    /** Looks for the object again, because it may have been written back after the listing passed its key. */
    private Action delete(EntryPath path, Entry listed) throws IOException {
        String key = location.key() + path.toString().substring(directory.length() + 1);
        if (storage.find(location.bucket(), key).isPresent()) return Action.KEEP;
        return files.change(List.of(path), entries -> {
            if (!etag(entries.find(path)).equals(etag(Optional.of(listed)))) return Action.KEEP;
            if (!entries.find(path).map(MetadataRule::isUnchanged).orElse(true)) return Action.KEEP;
            entries.delete(path);
            return Action.DELETE;
        });
    }
}
