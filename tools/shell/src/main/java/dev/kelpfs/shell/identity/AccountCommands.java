package dev.kelpfs.shell.identity;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.Buckets;
import dev.kelpfs.admin.iam.IdentityChanges;
import dev.kelpfs.admin.iam.IdentityFiles;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.identity.AccountName;
import dev.kelpfs.identity.Principal;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.iam.Account;
import dev.kelpfs.wire.iam.Credential;
import dev.kelpfs.wire.iam.Identity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The {@code s3.account.*} commands, for separate accounts with their own root user. Source: docs/protocol/iam.md,
 * Accounts.
 */
public final class AccountCommands {
    private static final Flag ID = Flag.text("id", "", "12-digit account ID");
    private static final int ACCOUNT_ID_DIGITS = 12;

    private AccountCommands() {}

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("s3.account.create", "create an account with a root user")
                        .description("""
                        The root user has full access within the account and none outside it. Use its key with aws iam to
                        create users, groups and roles, which other accounts cannot see. Cross-account bucket access must be
                        allowed by both accounts. The secret key is shown only once.

                            s3.account.create -id=123456789012 -name=research
                            Example: s3.account.create -name=sales""")
                        .flags(
                                Flag.text("id", "", "12-digit account ID; generated if empty"),
                                Flag.text("name", "", "display name"),
                                Flag.text("email", "", "email address, for use in ACLs"),
                                Flag.text("access_key", "", "access key ID of the root user; generated if empty"),
                                Flag.text("secret_key", "", "secret key of the root user; generated if empty"))
                        .runs(AccountCommands::create),
                ShellCommand.named("s3.account.list", "list accounts that have a root user")
                        .description("Lists account IDs, names and email addresses.")
                        .flags(CommandRun.FORMAT)
                        .runs(AccountCommands::list),
                ShellCommand.named("s3.account.delete", "delete an empty account")
                        .description("Deletes an account and its root user. The account must have no other users,"
                                + " groups, roles, policies or buckets."
                                + "\nExample: s3.account.delete -id=123456789012")
                        .flags(ID)
                        .runs(AccountCommands::delete));
    }

    private static String root(String id) throws CommandException {
        if (AccountName.isNumber(id)) return new AccountName(id, AccountName.ROOT).stored();
        throw new CommandException("-id must be 12 digits, got \"" + id + "\"");
    }

    private static void create(CommandRun run) throws CommandException, IOException {
        String id = run.flags().text("id").isEmpty()
                ? randomAccountId(run.admin().random())
                : run.flags().text("id");
        if (id.equals(Principal.DEFAULT_ACCOUNT))
            throw new CommandException(id + " is reserved for the default account; choose a different ID");
        Credential key = AccessKeyGenerator.of(run);
        IdentityChanges.apply(run.admin(), files -> create(run, files, id, key));
        run.json(Map.of("account", id, "accessKey", key.getAccessKey()));
        run.err().println("secret key: " + key.getSecretKey());
    }

    private static void create(CommandRun run, IdentityChanges files, String id, Credential key)
            throws CommandException, IOException {
        String root = root(id);
        if (files.find(RecordKind.USERS, root).isPresent())
            throw new CommandException("account " + id + " already exists");
        for (String user : files.names(RecordKind.USERS)) {
            if (!user.equals(id)
                    && !files.require(RecordKind.USERS, user)
                            .getAccount()
                            .getId()
                            .equals(id)) continue;
            throw new CommandException(
                    "account ID " + id + " is already used by user " + user + "; choose a different ID");
        }
        files.requireUnusedKey(key.getAccessKey(), "");
        String name = run.flags().text("name");
        files.write(
                RecordKind.USERS,
                root,
                Identity.newBuilder()
                        .setName(root)
                        .addCredentials(key)
                        .setAccount(Account.newBuilder()
                                .setId(id)
                                .setDisplayName(name.isEmpty() ? id : name)
                                .setEmailAddress(run.flags().text("email")))
                        .build());
    }

    private static String randomAccountId(RandomGenerator random) {
        StringBuilder digits = new StringBuilder(ACCOUNT_ID_DIGITS).append(1 + random.nextInt(9));
        while (digits.length() < ACCOUNT_ID_DIGITS) digits.append(random.nextInt(10));
        return digits.toString();
    }

    private static void list(CommandRun run) throws CommandException, IOException {
        IdentityFiles files = UserCommands.files(run);
        List<Map<String, Object>> accounts = new ArrayList<>();
        for (String name : files.names(RecordKind.USERS)) {
            if (!AccountName.of(name).isRoot()) continue;
            Account account = files.require(RecordKind.USERS, name).getAccount();
            accounts.add(Map.of(
                    "id",
                    AccountName.of(name).account(),
                    "name",
                    account.getDisplayName(),
                    "email",
                    account.getEmailAddress()));
        }
        if (run.wantsJson()) run.json(accounts);
        else
            accounts.forEach(account ->
                    run.out().println(account.get("id") + "\t" + account.get("name") + "\t" + account.get("email")));
    }

    private static void delete(CommandRun run) throws CommandException, IOException {
        String id = run.required("id");
        String root = root(id);
        FilerClient filer = run.filer();
        // Scan the buckets before taking the lock, because there may be many.
        List<String> buckets = Buckets.of(run.admin()).all().stream()
                .filter(bucket -> Buckets.text(bucket, Buckets.OWNER).equals(id))
                .map(Entry::getName)
                .toList();
        IdentityChanges.apply(run.admin(), files -> {
            requireEmpty(files, filer, id, buckets);
            files.delete(RecordKind.USERS, root);
        });
    }

    private static void requireEmpty(IdentityFiles files, FilerClient filer, String id, List<String> buckets)
            throws CommandException, IOException {
        String root = root(id);
        files.require(RecordKind.USERS, root);
        for (RecordKind<?> kind : List.of(
                RecordKind.USERS, RecordKind.GROUPS, RecordKind.ROLES, RecordKind.POLICIES, RecordKind.PROVIDERS)) {
            List<String> remaining = files.names(kind).stream()
                    .filter(name -> name.startsWith(id + ":") && !name.equals(root))
                    .toList();
            if (!remaining.isEmpty())
                throw new CommandException(
                        "the account still has " + kind.directory().name() + ": " + String.join(", ", remaining));
        }

        if (!buckets.isEmpty())
            throw new CommandException("the account still has buckets: " + String.join(", ", buckets));
        // Reject if topics remain: a future account with the same ID would inherit them.
        List<Entry> topics = filer.list("/etc/s3/topics", "", id + ":", 1);
        if (!topics.isEmpty())
            throw new CommandException("the account still has topics, including "
                    + topics.getFirst().getName());
    }
}
