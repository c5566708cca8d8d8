package dev.kelpfs.admin.iam;

import com.google.protobuf.Message;
import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.identity.AccountName;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.IamException;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.InlinePolicies;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.identity.stored.StoredRecord;
import dev.kelpfs.wire.iam.Group;
import dev.kelpfs.wire.iam.Identity;
import dev.kelpfs.wire.iam.Policy;
import dev.kelpfs.wire.iam.ServiceAccount;
import dev.kelpfs.wire.kelp.IamDetails;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A transaction on the IAM records. Listings do not include its own changes. Not thread-safe. */
public final class IdentityChanges extends IdentityFiles {
    private final IamFiles.Transaction transaction;

    private IdentityChanges(IamFiles files, IamFiles.Transaction transaction) {
        super(files);
        this.transaction = transaction;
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
        IamFiles files = of(admin).files;
        try {
            return files.change(transaction -> {
                try {
                    return step.run(new IdentityChanges(files, transaction));
                } catch (CommandException e) {
                    throw IamError.INVALID_INPUT.failure(String.valueOf(e.getMessage()));
                }
            });
        } catch (IamException e) {
            throw new CommandException(e.reason());
        }
    }

    @Override
    <M extends Message> Optional<StoredRecord<M>> stored(RecordKind<M> kind, String name) throws IOException {
        return transaction.find(kind, name);
    }

    /** Creates a record. As in the IAM API, names are unique regardless of case. */
    public <M extends Message> void create(RecordKind<M> kind, String name, M record)
            throws CommandException, IOException {
        transaction.requireNew(kind, checked(name));
        write(kind, name, record);
    }

    /** Creates or replaces a record, keeping the details that only the IAM API sets, such as the id. */
    public <M extends Message> void write(RecordKind<M> kind, String name, M record)
            throws CommandException, IOException {
        if (record instanceof Identity user) checkAccountIdAvailable(name, user);
        IamDetails details =
                stored(kind, checked(name)).map(StoredRecord::details).orElse(IamDetails.getDefaultInstance());
        transaction.put(kind, new StoredRecord<>(name, record, details));
    }

    /**
     * Rejects a user in the default account whose account ID is already used by a separate account. Gateways would
     * reject such a user as well.
     */
    private void checkAccountIdAvailable(String name, Identity user) throws CommandException, IOException {
        String account =
                user.getAccount().getId().isEmpty() ? name : user.getAccount().getId();
        if (!AccountName.isNumber(account) || !AccountName.of(name).account().isEmpty()) return;
        if (find(RecordKind.USERS, new AccountName(account, AccountName.ROOT).stored())
                .isEmpty()) return;
        throw new CommandException("account " + account
                + " has a root user, which manages its users; choose a different name or account ID");
    }

    /**
     * Deletes a record with everything that refers to it by name, which a future record of that name would otherwise
     * inherit: inline policies, and a user's service accounts and group memberships.
     *
     * @throws CommandException if the record does not exist
     */
    public void delete(RecordKind<?> kind, String name) throws CommandException, IOException {
        if (!names(kind).contains(name))
            throw new CommandException(
                    name + " not found in " + kind.directory().name().replace('_', ' '));
        transaction.delete(kind, name);
        if (kind == RecordKind.GROUPS) deleteInline(InlinePolicies.OF_GROUPS, name);
        if (kind != RecordKind.USERS) return;
        deleteInline(InlinePolicies.OF_USERS, name);
        for (Map.Entry<String, ServiceAccount> account :
                all(RecordKind.SERVICE_ACCOUNTS).entrySet()) {
            if (account.getValue().getParentUser().equals(name))
                transaction.delete(RecordKind.SERVICE_ACCOUNTS, account.getKey());
        }
        for (Map.Entry<String, Group> group : all(RecordKind.GROUPS).entrySet()) {
            List<String> members = new ArrayList<>(group.getValue().getMembersList());
            if (members.removeIf(name::equals))
                write(
                        RecordKind.GROUPS,
                        group.getKey(),
                        group.getValue().toBuilder()
                                .clearMembers()
                                .addAllMembers(members)
                                .build());
        }
    }

    private void deleteInline(InlinePolicies policies, String holder) throws IOException {
        if (!policies.of(transaction, holder).isEmpty()) policies.put(transaction, holder, Map.of());
    }

    /** Creates or replaces an identity-based policy. */
    public void writePolicy(String name, String document) throws CommandException, IOException {
        requireValidPolicy(document);
        write(
                RecordKind.POLICIES,
                name,
                Policy.newBuilder().setName(name).setContent(document).build());
    }

    public static void requireValidPolicy(String document) throws CommandException {
        try {
            dev.kelpfs.identity.policy.Policy.ofIdentity(document);
        } catch (IllegalArgumentException e) {
            throw new CommandException("invalid policy document: " + e.getMessage());
        }
    }
}
