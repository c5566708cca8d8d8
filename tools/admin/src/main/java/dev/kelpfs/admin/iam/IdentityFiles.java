package dev.kelpfs.admin.iam;

import com.google.protobuf.Message;
import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.Reporter;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.fs.ToolFiles;
import dev.kelpfs.identity.AccountName;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.InlinePolicies;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.identity.stored.StoredRecord;
import dev.kelpfs.wire.iam.Identity;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the IAM records of all accounts by their stored names, through the same {@link IamFiles} as the IAM API and the
 * console. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Identities.
 */
public sealed class IdentityFiles permits IdentityChanges {
    /** The user whose permissions apply to unauthenticated requests. */
    public static final String ANONYMOUS = "anonymous";

    /** The actions that gateways recognize. Other actions are rejected because they would grant nothing. */
    private static final Set<String> ACTIONS = Set.of(
            "Read",
            "Write",
            "List",
            "Tagging",
            "Admin",
            "ReadAcp",
            "WriteAcp",
            "DeleteBucket",
            "BypassGovernanceRetention",
            "PutBucketPolicy",
            "DeleteBucketPolicy");

    final IamFiles files;

    IdentityFiles(IamFiles files) {
        this.files = files;
    }

    public static IdentityFiles of(Admin admin) throws ServerCallException {
        return new IdentityFiles(IamFiles.exclusive(new ToolFiles(admin.filer().client()), admin.clock()));
    }

    /** Returns the sorted names of all records of one kind. */
    public List<String> names(RecordKind<?> kind) throws IOException {
        return files.storedNames(kind);
    }

    /** Returns all records of one kind, by name. */
    public <M extends Message> Map<String, M> all(RecordKind<M> kind) throws IOException {
        Map<String, M> records = new LinkedHashMap<>();
        for (String name : names(kind)) stored(kind, name).ifPresent(found -> records.put(name, found.record()));
        return records;
    }

    /**
     * Returns a record, or empty if it does not exist.
     *
     * @throws CommandException if the name is invalid
     */
    public <M extends Message> Optional<M> find(RecordKind<M> kind, String name) throws CommandException, IOException {
        return stored(kind, checked(name)).map(StoredRecord::record);
    }

    /** Like {@link #find}, but the record must exist. */
    public <M extends Message> M require(RecordKind<M> kind, String name) throws CommandException, IOException {
        return find(kind, name)
                .orElseThrow(() -> new CommandException(kind.label() + " " + name + " not found"
                        + (kind == RecordKind.USERS ? "; run s3.user.list to see the available users" : "")));
    }

    <M extends Message> Optional<StoredRecord<M>> stored(RecordKind<M> kind, String name) throws IOException {
        return files.find(kind, name);
    }

    /** Returns the names of each user's inline policies. */
    public Map<String, List<String>> inlinePolicyNames(Collection<String> users) throws IOException {
        Map<String, List<String>> names = new HashMap<>();
        files.change(transaction -> InlinePolicies.OF_USERS.of(transaction, users))
                .forEach((user, documents) -> names.put(user, List.copyOf(documents.keySet())));
        return names;
    }

    /**
     * Rejects an access key that belongs to another user.
     *
     * @param owner the one user who may already have the key
     */
    public void requireUnusedKey(String key, String owner) throws CommandException, IOException {
        for (Map.Entry<String, Identity> user : all(RecordKind.USERS).entrySet()) {
            boolean hasKey = user.getValue().getCredentialsList().stream()
                    .anyMatch(credential -> credential.getAccessKey().equals(key));
            if (hasKey && !user.getKey().equals(owner))
                throw new CommandException("access key " + key + " already belongs to " + user.getKey());
        }
    }

    /**
     * Returns the ID of the account that owns a user's resources. For a user defined only in the gateways' static
     * configuration, this is the user name.
     */
    public String account(String name, Reporter reporter) throws CommandException, IOException {
        Optional<Identity> user = find(RecordKind.USERS, name);
        if (user.isEmpty())
            reporter.warning("user " + name
                    + " not found in the filer; assuming it is defined in the gateways' static configuration");
        return user.map(found -> found.getAccount().getId())
                .filter(id -> !id.isEmpty())
                .orElse(name);
    }

    static String checked(String name) throws CommandException {
        // Names in non-default accounts are prefixed with the account ID; validate only the unprefixed name.
        String localName = AccountName.of(name).name();
        if (localName.equals(AccountName.ROOT)
                || (localName.matches("[A-Za-z0-9_+=,.@-]{1,128}") && !localName.startsWith("."))) return name;
        throw new CommandException(
                "names must be 1 to 128 letters, digits or _+=,.@- characters and must not start with a dot, got \""
                        + name + "\"");
    }

    /** Rejects an action, such as {@code Read} or {@code Read:pictures}, that would grant nothing or more than it says. */
    public static void requireKnownAction(String action) throws CommandException {
        if (!ACTIONS.contains(action.split(":", 2)[0])) {
            throw new CommandException("unknown action " + action + "; valid actions: "
                    + String.join(", ", ACTIONS.stream().sorted().toList()));
        }
        if (action.indexOf(':') == action.length() - 1)
            throw new CommandException("action " + action + " names no bucket; omit the colon to allow all buckets");
    }
}
