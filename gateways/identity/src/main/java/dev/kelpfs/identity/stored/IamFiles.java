package dev.kelpfs.identity.stored;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.fs.FileApi;
import dev.kelpfs.identity.AccountName;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.IamException;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.IamDetails;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Reads and modifies one account's files in {@code /etc/iam}, where changes are visible to all gateways. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Identities.
 */
public final class IamFiles {
    /** Name of the attribute that holds an {@link IamDetails}. */
    static final String DETAILS = "Kelp-Iam";

    private static final int FILE_MODE = 0600;
    /** Sort order for listings. Names are unique regardless of case. */
    private static final Comparator<String> ORDER =
            String.CASE_INSENSITIVE_ORDER.thenComparing(Comparator.naturalOrder());

    private final FileApi files;
    private final List<EntryPath> locked;
    private final InstantSource clock;
    private final IamAccount account;

    /** Creates an instance for the default account. */
    public IamFiles(FileApi files, InstantSource clock) {
        this(files, clock, IamAccount.DEFAULT);
    }

    public IamFiles(FileApi files, InstantSource clock, IamAccount account) {
        this(files, clock, account, List.of());
    }

    /**
     * Returns the default account's files for a tool, whose reads outside a transaction are not validated with it. Its
     * transactions lock all of {@code /etc/iam}, so checks across records still hold at the commit.
     */
    public static IamFiles exclusive(FileApi files, InstantSource clock) {
        return new IamFiles(files, clock, IamAccount.DEFAULT, List.of(EntryPath.parse("/etc/iam")));
    }

    private IamFiles(FileApi files, InstantSource clock, IamAccount account, List<EntryPath> locked) {
        this.locked = locked;
        this.files = files;
        this.clock = clock;
        this.account = account;
    }

    public IamAccount account() {
        return account;
    }

    private EntryPath path(RecordKind<?> kind, String name) {
        return kind.path(account.stored(name));
    }

    public <M extends Message> Optional<StoredRecord<M>> find(RecordKind<M> kind, String name) throws IOException {
        Optional<Entry> file = files.find(path(kind, name));
        return file.isEmpty() ? Optional.empty() : Optional.of(read(kind, file.get()));
    }

    /** Returns the stored spelling of a name if a record matches it case-insensitively, otherwise the name itself. */
    public String canonicalName(RecordKind<?> kind, String name) throws IOException {
        if (files.find(path(kind, name)).isPresent()) return name;
        return names(kind).keySet().stream()
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .orElse(name);
    }

    /** Returns the stored names of the records of all accounts. The default account finds records by these names. */
    public List<String> storedNames(RecordKind<?> kind) throws IOException {
        List<String> names = new ArrayList<>();
        for (Entry file : IdentityRecords.list(files, kind.directory())) names.add(kind.name(file.getName()));
        return names;
    }

    /** Returns this account's files by record name, excluding its root user. */
    private SortedMap<String, Entry> names(RecordKind<?> kind) throws IOException {
        SortedMap<String, Entry> found = new TreeMap<>(ORDER);
        for (Entry file : IdentityRecords.list(files, kind.directory())) {
            AccountName name = AccountName.of(kind.name(file.getName()));
            if (account.holds(name) && !name.isRoot()) found.put(name.name(), file);
        }
        return found;
    }

    /**
     * Returns a record that must exist.
     *
     * @throws dev.kelpfs.identity.protocol.IamException NoSuchEntity
     */
    public <M extends Message> StoredRecord<M> require(RecordKind<M> kind, String name) throws IOException {
        return find(kind, name).orElseThrow(() -> missing(kind, name));
    }

    /** Returns the named records, skipping any that do not exist. */
    public <M extends Message> List<StoredRecord<M>> findAll(RecordKind<M> kind, List<String> names)
            throws IOException {
        List<StoredRecord<M>> found = new ArrayList<>();
        for (String name : names) find(kind, name).ifPresent(found::add);
        return found;
    }

    private static IamException missing(RecordKind<?> kind, String name) {
        return IamError.NO_SUCH_ENTITY.failure(kind.label() + " " + name + " does not exist");
    }

    /**
     * Visits records in case-insensitive name order until the visitor returns false.
     *
     * @param after the name to start after (exclusive)
     */
    public <M extends Message> void list(RecordKind<M> kind, String after, Visitor<M> visitor) throws IOException {
        for (Map.Entry<String, Entry> each : names(kind).entrySet()) {
            if (ORDER.compare(each.getKey(), after) > 0 && !visitor.visit(read(kind, each.getValue()))) return;
        }
    }

    /** Receives records. */
    @FunctionalInterface
    public interface Visitor<M extends Message> {
        /** Returns false to stop the iteration. */
        boolean visit(StoredRecord<M> record) throws IOException;
    }

    private <M extends Message> StoredRecord<M> read(RecordKind<M> kind, Entry file) throws IOException {
        String name = kind.name(file.getName());
        return new StoredRecord<>(
                AccountName.of(name).name(), account.shown(kind.parse(name, files.text(file))), details(file));
    }

    /**
     * Returns the details attribute of a file. The path and creation time are always filled in, because SeaweedFS
     * records have no such attribute.
     */
    static IamDetails details(Entry file) throws IOException {
        ByteString stored = file.getExtendedOrDefault(DETAILS, ByteString.EMPTY);
        try {
            IamDetails details = IamDetails.parseFrom(stored);
            return details.toBuilder()
                    .setPath(details.getPath().isEmpty() ? "/" : details.getPath())
                    .setCreated(details.getCreated() == 0 ? file.getAttributes().getCrtime() : details.getCreated())
                    .build();
        } catch (InvalidProtocolBufferException e) {
            throw new IOException("attribute " + DETAILS + " of /etc/iam/…/" + file.getName() + " is corrupt", e);
        }
    }

    /** A transaction. Confined to the thread that runs the {@link Step}. */
    public final class Transaction {
        private final Changes changes;

        private Transaction(Changes changes) {
            this.changes = changes;
        }

        public <M extends Message> Optional<StoredRecord<M>> find(RecordKind<M> kind, String name) throws IOException {
            Optional<Entry> file = changes.find(path(kind, name));
            return file.isEmpty() ? Optional.empty() : Optional.of(read(kind, file.get()));
        }

        /**
         * Returns a record that must exist.
         *
         * @throws dev.kelpfs.identity.protocol.IamException NoSuchEntity
         */
        public <M extends Message> StoredRecord<M> require(RecordKind<M> kind, String name) throws IOException {
            return find(kind, name).orElseThrow(() -> missing(kind, name));
        }

        /**
         * Checks that no record has this name, ignoring case.
         *
         * @throws dev.kelpfs.identity.protocol.IamException EntityAlreadyExists
         */
        public void requireNew(RecordKind<?> kind, String name) throws IOException {
            boolean exists = find(kind, name).isPresent();
            Set<String> all = names(kind).keySet();
            Optional<String> other = all.stream().filter(name::equalsIgnoreCase).findFirst();
            if (!exists && other.isEmpty()) {
                account.requireWithinQuota(kind.label(), all.size());
                return;
            }
            throw IamError.ENTITY_ALREADY_EXISTS.failure(
                    kind.label() + " " + (exists ? name : other.get()) + " already exists");
        }

        public <M extends Message> void put(RecordKind<M> kind, StoredRecord<M> changed) throws IOException {
            put(
                    path(kind, changed.name()),
                    kind.print(account.stored(changed.record())),
                    changed.details().toByteString());
        }

        public void delete(RecordKind<?> kind, String name) throws IOException {
            changes.delete(path(kind, name));
        }

        /** Returns a record's stored name, which is unique across accounts. */
        String stored(String name) {
            return account.stored(name);
        }

        boolean exists(EntryPath path) throws IOException {
            return changes.find(path).isPresent();
        }

        Optional<String> text(EntryPath path) throws IOException {
            Optional<Entry> file = changes.find(path);
            return file.isEmpty() ? Optional.empty() : Optional.of(files.text(file.get()));
        }

        void put(EntryPath path, String text) throws IOException {
            put(path, text, ByteString.EMPTY);
        }

        private void put(EntryPath path, String text, ByteString details) throws IOException {
            Instant now = clock.instant();
            ByteString content = ByteString.copyFromUtf8(text);
            long created = changes.find(path)
                    .map(old -> old.getAttributes().getCrtime())
                    .orElse(now.getEpochSecond());
            Entry.Builder file = NewEntries.inline(content, FILE_MODE, now);
            file.getAttributesBuilder().setCrtime(created).setMime("application/json");
            if (!details.isEmpty()) file.putExtended(DETAILS, details);
            changes.put(path, file.build());
        }
    }

    /**
     * The body of a transaction. It may be retried, so it must have no other side effects. If it throws, nothing is
     * changed.
     */
    @FunctionalInterface
    public interface Step<T> {
        T run(Transaction transaction) throws IOException;
    }

    /** Applies several changes atomically. */
    public <T> T change(Step<T> step) throws IOException {
        return files.change(locked, changes -> step.run(new Transaction(changes)));
    }

    /** A change without a result. It may run more than once. */
    @FunctionalInterface
    public interface Action {
        /** Reads and writes records through the transaction. */
        void run(Transaction transaction) throws IOException;
    }

    /** Like {@link #change}, for a change without a result. */
    public void apply(Action action) throws IOException {
        change(transaction -> {
            action.run(transaction);
            return true;
        });
    }

    /** Stores a record atomically, unless its name is taken. */
    public <M extends Message> void create(RecordKind<M> kind, StoredRecord<M> record) throws IOException {
        apply(transaction -> {
            transaction.requireNew(kind, record.name());
            transaction.put(kind, record);
        });
    }

    /** Changes an existing record atomically, and returns the result. The change may run more than once. */
    public <M extends Message> StoredRecord<M> update(
            RecordKind<M> kind, String name, UnaryOperator<StoredRecord<M>> change) throws IOException {
        return change(transaction -> {
            StoredRecord<M> changed = change.apply(transaction.require(kind, name));
            transaction.put(kind, changed);
            return changed;
        });
    }
}
