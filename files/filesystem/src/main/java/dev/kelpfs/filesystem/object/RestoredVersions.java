package dev.kelpfs.filesystem.object;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.recovery.LatestVersionRule;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;

/**
 * Makes a restored version the latest if it is newer than the one that the pointer names. That one may not exist yet,
 * because versions are restored one by one. A restored delete marker never displaces a version that exists, since
 * removing a marker is how users recover an object. Stateless.
 */
public final class RestoredVersions implements LatestVersionRule {
    @Override
    public Optional<Entry> afterRestore(
            EntryReader entries, EntryPath bucket, EntryPath versions, EntryPath restored, boolean isUndelete)
            throws IOException {
        Optional<VersionFolder> stored =
                entries.find(versions).filter(EntryMode::isDirectory).map(VersionFolder::new);
        Versioning versioning = entries.find(bucket).map(Versioning::of).orElse(Versioning.OFF);
        if (versioning == Versioning.OFF || stored.isEmpty()) return Optional.empty();
        VersionFolder folder = stored.get();
        String path = versions.toString();
        KeyLocation location = new KeyLocation(
                bucket, path.substring(bucket.toString().length() + 1, path.length() - VersionFolder.SUFFIX.length()));
        if (location.key().isEmpty()) return Optional.empty();

        Optional<StoredObject> plain = entries.find(location.object())
                .flatMap(entry -> PlainObjects.at(entry, location.isMarker()))
                .map(entry -> new StoredObject(location.key(), entry).asNullVersion());
        // The directory went with its last marker, and has come back as it was then.
        if (isUndelete
                && plain.isPresent()
                && restored.isIn(versions)
                && (folder.latestId().isEmpty() || folder.latestName().equals(restored.name()))
                && hasOnlyMarkers(entries, location))
            return Optional.of(folder.withNullLatest().entry());
        // Without a pointer, readers look for the newest version themselves.
        if (folder.latestId().isEmpty()) return Optional.empty();
        Optional<StoredObject> named = folder.isNullLatest() ? plain : version(entries, location, folder.latestName());
        long latestNanos = named.map(StoredObject::versionNanos)
                .orElse(VersionId.nanos(folder.latestId()).orElse(0));

        Optional<VersionFolder> changed = Optional.empty();
        Optional<StoredObject> version =
                restored.isIn(versions) ? version(entries, location, restored.name()) : Optional.empty();
        if (version.isPresent()
                && version.get().versionNanos() > latestNanos
                && !(version.get().isDeleteMarker() && named.isPresent())) {
            latestNanos = version.get().versionNanos();
            changed = Optional.of(folder.withLatest(
                    restored.name(), version.get().entry(), version.get().bytes()));
        }
        // Checked for every version, because the null version is restored before the directory.
        if (plain.isPresent() && plain.get().versionNanos() > latestNanos)
            changed = Optional.of(folder.withNullLatest());
        return changed.map(VersionFolder::entry);
    }

    private static boolean hasOnlyMarkers(EntryReader entries, KeyLocation location) throws IOException {
        boolean[] onlyMarkers = {true};
        entries.list(location.versions(), NameRange.startingWith(VersionFolder.fileName("")), entry -> {
            onlyMarkers[0] = StoredObject.ofVersion(location.key(), entry).isDeleteMarker();
            return onlyMarkers[0];
        });
        return onlyMarkers[0];
    }

    private static Optional<StoredObject> version(EntryReader entries, KeyLocation location, String name)
            throws IOException {
        if (!name.startsWith(VersionFolder.fileName(""))) return Optional.empty();
        return entries.find(location.versions().child(name))
                .map(entry -> StoredObject.ofVersion(location.key(), entry));
    }
}
