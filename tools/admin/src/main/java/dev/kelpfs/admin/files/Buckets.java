package dev.kelpfs.admin.files;

import com.google.protobuf.ByteString;
import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/**
 * A filer's buckets, which are directories with their settings stored in extended attributes. Source:
 * docs/protocol/s3.md, Buckets on the filer.
 */
public final class Buckets {
    public static final String CREATOR = "s3-identity-id";
    public static final String OWNER = "Seaweed-X-Amz-Owner";
    public static final String VERSIONING = "Seaweed-X-Amz-Versioning";
    public static final String LOCK = "Seaweed-X-Amz-Object-Lock-Enabled";

    public static final String ENABLED = "Enabled";

    private final FilerClient filer;
    private final String directory;

    private Buckets(FilerClient filer, String directory) {
        this.filer = filer;
        this.directory = directory;
    }

    public static Buckets of(Admin admin) throws IOException {
        return of(admin.filer().client());
    }

    public static Buckets of(FilerClient filer) throws IOException {
        return new Buckets(filer, filer.configuration().getDirBuckets());
    }

    public FilerClient filer() {
        return filer;
    }

    /** Returns the parent directory of all buckets. */
    public String directory() {
        return directory;
    }

    public String path(String bucket) {
        return directory + "/" + bucket;
    }

    public List<Entry> all() throws IOException {
        List<Entry> buckets = new ArrayList<>();
        new EntryWalk(filer).children(directory, "", (_, entry) -> {
            if (entry.getIsDirectory() && !entry.getName().startsWith(".")) buckets.add(entry);
        });
        return buckets;
    }

    /** Returns an existing bucket. */
    public Entry required(String name) throws CommandException, IOException {
        requireValid(name);
        return required(name, filer.find(path(name)));
    }

    private static void requireValid(String name) throws CommandException {

        if (name.contains("/") || name.startsWith("."))
            throw new CommandException("invalid bucket name \"" + name + "\"");
    }

    private static Entry required(String name, Optional<Entry> found) throws CommandException {
        return found.filter(Entry::getIsDirectory)
                .orElseThrow(() -> new CommandException(
                        "bucket " + name + " not found; run s3.bucket.list to see the available buckets"));
    }

    /** Returns whether S3 clients can address a bucket by this name. */
    public static boolean isValidName(String name) {
        return name.matches("[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]") && !name.contains("..") && !name.matches("[0-9.]+");
    }

    /** Rejects a name that a new bucket cannot have. */
    public static void requireValidName(String name) throws CommandException {
        if (isValidName(name)) return;
        throw new CommandException(
                "bucket names must be 3 to 63 lowercase letters, digits, dots and hyphens, got \"" + name + "\"");
    }

    /** Creates a bucket with the given settings, and fails if it exists. */
    public void create(String name, Instant now, Change settings) throws CommandException, IOException {
        requireValidName(name);
        Entry.Builder bucket = NewEntries.of(EntryMode.DIRECTORY | 0777, now);
        settings.apply(bucket);
        filer.create(new EntryName(directory, name)
                .creation(bucket.build())
                .setOExcl(true)
                .build());
    }

    /** Enables Object Lock, and the versioning that it requires. */
    public static void enableLock(Entry.Builder bucket) {
        bucket.putExtended(LOCK, ByteString.copyFromUtf8(ENABLED))
                .putExtended(VERSIONING, ByteString.copyFromUtf8(ENABLED));
    }

    /** Returns the change that enables or suspends versioning. */
    public static Change versioning(boolean isEnabled) {
        return bucket -> {
            if (!isEnabled && bucket.containsExtended(LOCK))
                throw new CommandException("cannot suspend versioning on a bucket with Object Lock enabled");
            bucket.putExtended(VERSIONING, ByteString.copyFromUtf8(isEnabled ? ENABLED : "Suspended"));
        };
    }

    /** An update to a bucket's settings. It may run more than once. */
    @FunctionalInterface
    public interface Change {
        void apply(Entry.Builder bucket) throws CommandException;
    }

    /**
     * Atomically updates an existing bucket.
     *
     * @return the updated bucket
     */
    public Entry change(String name, Change change) throws CommandException, IOException {
        requireValid(name);
        EntryPath path = EntryPath.parseStored(path(name));
        return Edit.apply(filer, path, entries -> {
            Entry old = required(name, entries.find(path));
            Entry.Builder bucket = old.toBuilder();
            change.apply(bucket);
            if (!bucket.build().equals(old)) entries.put(path, bucket.build());
            return bucket.build();
        });
    }

    public static String text(Entry bucket, String attribute) {
        return bucket.getExtendedOrDefault(attribute, ByteString.EMPTY).toStringUtf8();
    }

    /**
     * Atomically sets a bucket's quota. Removing or disabling it also clears the read-only rule that
     * {@code s3.bucket.quota.enforce} may have set.
     *
     * @param change maps the old quota to the new one, in bytes: 0 for none, negative if it is disabled
     * @return the new quota
     */
    public long changeQuota(String name, LongUnaryOperator change) throws CommandException, IOException {
        long[] old = new long[1];
        long quota = change(name, bucket -> {
                    old[0] = bucket.getQuota();
                    bucket.setQuota(change.applyAsLong(old[0]));
                })
                .getQuota();
        if (quota <= 0 && quota != old[0]) PathRules.setReadOnly(filer, Map.of(path(name) + "/", false));
        return quota;
    }

    /** Returns the change that makes a user, who belongs to the given account, the owner of a bucket. */
    public static Change ownedBy(String user, String account) {
        return bucket -> bucket.putExtended(CREATOR, ByteString.copyFromUtf8(user))
                .putExtended(OWNER, ByteString.copyFromUtf8(account));
    }
}
