package dev.kelpfs.webdav;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.webdav.Locks.Submitted;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lock table shared by all WebDAV servers in a cluster. Each lock is an extended attribute of a single filer entry,
 * keyed by its token, so locks survive restarts. Thread-safe.
 *
 * <p>A request that modifies a path reads the table while holding the filer's lock on that path, and granting a WebDAV
 * lock takes the same filer lock. Every modification therefore either precedes a new lock or sees it.
 */
record StoredLocks(FileTree files, InstantSource clock) {
    private static final Logger LOG = LoggerFactory.getLogger(StoredLocks.class);
    private static final EntryPath FILE = EntryPath.parse("/etc/webdav/locks");
    private static final int MODE = 0600;
    private static final int MAX_LOCKS = 10_000;
    private static final int MAX_LOCKS_PER_HOLDER = MAX_LOCKS / 2;
    private static final int INSUFFICIENT_STORAGE = 507;
    private static final int LOCKED = 423;

    /** Returns the unexpired locks. */
    Locks read() throws IOException {
        return of(files.find(FILE));
    }

    private Locks of(Optional<Entry> file) {
        long now = clock.instant().getEpochSecond();
        List<Lock> locks = new ArrayList<>();
        file.ifPresent(entry -> entry.getExtendedMap().forEach((token, stored) -> {
            try {
                Lock lock = Lock.decode(token, stored.toByteArray());
                if (lock.expiry() > now) locks.add(lock);
            } catch (IllegalArgumentException e) {
                LOG.error("ignoring corrupt lock in {}: {}", FILE, e.getMessage());
            }
        }));
        return new Locks(locks, now);
    }

    /** Updates the lock table in a transaction, which must hold the filer's lock on the affected path. */
    private void change(Changes changes, UnaryOperator<List<Lock>> change) throws IOException {
        Optional<Entry> file = changes.find(FILE);
        List<Lock> changed = change.apply(new ArrayList<>(of(file).all()));
        if (changed.size() > MAX_LOCKS)
            throw new HttpException(INSUFFICIENT_STORAGE, "the limit of " + MAX_LOCKS + " locks has been reached");
        long now = clock.instant().getEpochSecond();
        Entry.Builder entry =
                file.orElseGet(Entry::getDefaultInstance).toBuilder().clearExtended();
        entry.getAttributesBuilder().setFileMode(MODE).setMtime(now);
        if (file.isEmpty()) entry.getAttributesBuilder().setCrtime(now);
        changed.forEach(lock -> entry.putExtended(lock.token(), ByteString.copyFrom(lock.encode())));
        changes.put(FILE, entry.build());
    }

    /**
     * A client's request for a lock.
     *
     * @param document the request body
     * @param newFile entry to create if the path does not exist
     */
    record LockRequest(
            EntryPath path, boolean isDeep, byte[] document, long seconds, Submitted submitted, Entry newFile) {}

    /**
     * A granted lock.
     *
     * @param isNew whether an empty file was created
     */
    record Granted(Lock lock, boolean isNew) {}

    /**
     * Locks a path. If the path does not exist, creates an empty file to reserve the name.
     *
     * @param token a new, unguessable URI
     * @throws HttpException 423 if it conflicts with another lock
     */
    Granted grant(LockRequest request, String token) throws IOException {
        LockDocument document = LockDocument.parse(request.document);
        EntryPath path = request.path;
        return files.change(List.of(path, FILE), changes -> {
            boolean isNew = changes.find(path).isEmpty();
            long now = clock.instant().getEpochSecond();
            Lock lock = new Lock(
                    token,
                    path,
                    document.isShared(),
                    request.isDeep,
                    now + request.seconds,
                    request.submitted.holder(),
                    document.owner());
            change(changes, all -> {
                Locks locks = new Locks(all, now);
                if (locks.conflicts(path, request.isDeep, document.isShared()))
                    throw new HttpException(LOCKED, path + " is already locked");
                if (isNew) locks.requireUnlocked(path.parent(), request.submitted);
                all.add(lock);
                long held = all.stream()
                        .filter(each -> each.holder().equals(lock.holder()))
                        .count();
                if (held <= MAX_LOCKS_PER_HOLDER) return all;
                throw new HttpException(
                        INSUFFICIENT_STORAGE,
                        lock.holder() + " has reached the per-identity limit of " + MAX_LOCKS_PER_HOLDER + " locks");
            });
            if (isNew) changes.put(path, request.newFile);
            return new Granted(lock, isNew);
        });
    }

    /**
     * Extends the lock whose token was submitted with the request.
     *
     * @throws HttpException 412 if no submitted token matches a lock on this path
     */
    Lock refresh(EntryPath path, Submitted submitted, long seconds) throws IOException {
        return replace(
                path,
                submitted,
                lock -> Optional.of(lock.until(clock.instant().getEpochSecond() + seconds)),
                new HttpException(412, "no token in the If header matches a lock on " + path));
    }

    /**
     * Releases a lock.
     *
     * @throws HttpException 409 if the path has no lock with this token, or another identity holds it
     */
    void release(EntryPath path, Submitted submitted) throws IOException {
        replace(
                path,
                submitted,
                lock -> Optional.empty(),
                new HttpException(409, path + " has no lock with this token"));
    }

    /**
     * Replaces or removes a lock.
     *
     * @return the new lock, or the old one if it was removed
     */
    private Lock replace(
            EntryPath path, Submitted submitted, Function<Lock, Optional<Lock>> change, HttpException missing)
            throws IOException {
        return files.change(List.of(FILE), changes -> {
            Lock[] result = new Lock[1];
            change(changes, all -> {
                Lock old = all.stream()
                        .filter(lock -> lock.covers(path) && Locks.isUsable(lock, submitted))
                        .findFirst()
                        .orElseThrow(() -> missing);
                Optional<Lock> changed = change.apply(old);
                result[0] = changed.orElse(old);
                all.remove(old);
                changed.ifPresent(all::add);
                return all;
            });
            return result[0];
        });
    }

    /** Removes the locks at and below a path that was deleted or moved. */
    void removeBelow(EntryPath path) throws IOException {
        if (read().all().stream().noneMatch(lock -> lock.isAtOrBelow(path))) return;
        files.change(List.of(FILE), changes -> {
            change(
                    changes,
                    locks -> locks.stream()
                            .filter(lock -> !lock.isAtOrBelow(path))
                            .toList());
            return path;
        });
    }
}
