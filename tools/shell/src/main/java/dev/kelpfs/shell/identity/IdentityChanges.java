package dev.kelpfs.shell.identity;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.filerclient.EntryEdits;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.identity.AccountName;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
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
final class IdentityChanges extends IdentityFiles {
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
    interface Step {
        void run(IdentityChanges files) throws CommandException, IOException;
    }

    /** A {@link Step} with a result. */
    @FunctionalInterface
    interface Computation<T> {
        T run(IdentityChanges files) throws CommandException, IOException;
    }

    static void apply(CommandRun run, Step step) throws CommandException, ServerCallException, IOException {
        compute(run, files -> {
            step.run(files);
            return true;
        });
    }

    static <T> T compute(CommandRun run, Computation<T> step)
            throws CommandException, ServerCallException, IOException {
        FilerClient filer = run.session().filer().client();
        return new EntryEdits(filer)
                .apply(
                        ROOT,
                        entries -> step.run(new IdentityChanges(
                                filer, entries, run.session().clock())));
    }

    @Override
    Optional<Entry> find(String path) throws IOException {
        return entries.find(path);
    }

    void write(String kind, String name, Message record) throws CommandException, IOException {
        if (record instanceof Identity user) checkAccountIdAvailable(name, user);
        write(kind, name, JsonFormat.printer().preservingProtoFieldNames().print(record));
    }

    void write(String kind, String name, String text) throws CommandException, IOException {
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
    void delete(String kind, String name) throws CommandException, IOException {
        if (find(path(kind, name)).isEmpty())
            throw new CommandException(name + " not found in " + kind.replace('_', ' '));
        entries.delete(path(kind, name));
    }
}
