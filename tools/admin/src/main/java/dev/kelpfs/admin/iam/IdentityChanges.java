package dev.kelpfs.admin.iam;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.filerclient.EntryEdits;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.identity.AccountName;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.iam.Identity;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/**
 * A transaction on the IAM records, and the only way for a command to write them. It locks all of {@code /etc/iam}, so
 * checks across records, such as the uniqueness of access keys, still hold at the commit. Listings do not include the
 * transaction's own changes. Not thread-safe.
 */
public final class IdentityChanges extends IdentityFiles {
    private static final int FILE_MODE = 0600;

    private final EntryEdits.Entries entries;
    private final InstantSource clock;

    private IdentityChanges(FilerClient filer, EntryEdits.Entries entries, InstantSource clock) {
        super(filer);
        this.entries = entries;
        this.clock = clock;
    }

    /** The body of a transaction. It may run more than once, so it must not print. */
    @FunctionalInterface
    public interface Step {
        void run(IdentityChanges files) throws CommandException, IOException;
    }

    /** A {@link Step} with a result. */
    @FunctionalInterface
    public interface Computation<T> {
        T run(IdentityChanges files) throws CommandException, IOException;
    }

    public static void apply(Admin admin, Step step) throws CommandException, IOException {
        compute(admin, files -> {
            step.run(files);
            return true;
        });
    }

    public static <T> T compute(Admin admin, Computation<T> step) throws CommandException, IOException {
        FilerClient filer = admin.filer().client();
        return new EntryEdits(filer)
                .apply(ROOT, entries -> step.run(new IdentityChanges(filer, entries, admin.clock())));
    }

    @Override
    Optional<Entry> find(String path) throws IOException {
        return entries.find(path);
    }

    public void write(String kind, String name, Message record) throws CommandException, IOException {
        if (record instanceof Identity user) checkAccountIdAvailable(name, user);
        write(kind, name, JsonFormat.printer().preservingProtoFieldNames().print(record));
    }

    public void write(String kind, String name, String text) throws CommandException, IOException {
        long now = clock.instant().getEpochSecond();
        ByteString content = ByteString.copyFromUtf8(text);
        // Preserve the attributes that only the IAM API sets, such as the id.
        Optional<Entry> old = find(path(kind, name));
        long created = old.map(entry -> entry.getAttributes().getCrtime()).orElse(now);
        entries.put(
                path(kind, name),
                Entry.newBuilder()
                        .setContent(content)
                        .putAllExtended(old.map(Entry::getExtendedMap).orElse(Map.of()))
                        .setAttributes(FuseAttributes.newBuilder()
                                .setMtime(now)
                                .setCrtime(created)
                                .setFileMode(FILE_MODE)
                                .setMime("application/json")
                                .setFileSize(content.size()))
                        .build());
    }

    /**
     * Rejects a user in the default account whose account ID is already used by a separate account. Gateways would
     * reject such a user as well.
     */
    private void checkAccountIdAvailable(String name, Identity user) throws CommandException, IOException {
        String account =
                user.getAccount().getId().isEmpty() ? name : user.getAccount().getId();
        if (!AccountName.isNumber(account) || !AccountName.of(name).account().isEmpty()) return;
        if (text(USERS, new AccountName(account, AccountName.ROOT).stored()).isEmpty()) return;
        throw new CommandException("account " + account
                + " has a root user, which manages its users; choose a different name or account ID");
    }

    /**
     * Deletes a record.
     *
     * @throws CommandException if the record does not exist
     */
    public void delete(String kind, String name) throws CommandException, IOException {
        if (find(path(kind, name)).isEmpty())
            throw new CommandException(name + " not found in " + kind.replace('_', ' '));
        entries.delete(path(kind, name));
    }
}
