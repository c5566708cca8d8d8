package dev.kelpfs.shell.identity;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.admin.iam.IdentityChanges;
import dev.kelpfs.admin.iam.IdentityFiles;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.iam.Credential;
import dev.kelpfs.wire.iam.Group;
import dev.kelpfs.wire.iam.Identity;
import dev.kelpfs.wire.iam.ServiceAccount;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The {@code s3.user.*} and {@code s3.accesskey.*} commands. */
public final class UserCommands {
    private static final Flag NAME = Flag.text("name", "", "user name");
    private static final Flag USER = Flag.text("user", "", "user name");
    private static final Flag KEY =
            Flag.text("access_key", "", "access key ID; generated if empty when creating a key");
    private static final Flag SECRET = Flag.text("secret_key", "", "secret access key; generated if empty");

    private UserCommands() {}

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("s3.user.create", "create a user with an access key")
                        .description("Creates a user with no permissions; grant them with s3.configure or"
                                + " s3.policy.attach. The secret key is shown only once.\nExample: s3.user.create"
                                + " -name=anna")
                        .flags(NAME, KEY, SECRET)
                        .runs(UserCommands::create),
                ShellCommand.named("s3.user.list", "list users")
                        .description("Lists the users stored in the filer, with their access keys and permissions."
                                + " Secret keys are not shown.")
                        .flags(CommandRun.FORMAT)
                        .runs(UserCommands::list),
                ShellCommand.named("s3.user.show", "show a user")
                        .description("Shows a user as JSON, without secret keys.")
                        .flags(NAME)
                        .runs(run -> run.json(describe(required(files(run), run.required("name"))))),
                ShellCommand.named("s3.user.enable", "enable a user")
                        .description("Re-enables a disabled user and its access keys.")
                        .flags(NAME)
                        .runs(run -> change(run, "name", (_, user) -> user.setDisabled(false))),
                ShellCommand.named("s3.user.disable", "disable a user")
                        .description(
                                "Denies all of a user's access keys until the user is re-enabled with s3.user.enable.")
                        .flags(NAME)
                        .runs(run -> change(run, "name", (_, user) -> user.setDisabled(true))),
                ShellCommand.named("s3.user.delete", "delete a user")
                        .description("Deletes a user and its access keys, and removes it from all groups.")
                        .flags(NAME)
                        .runs(UserCommands::delete),
                ShellCommand.named("s3.accesskey.create", "create an access key for a user")
                        .description("Creates an additional access key for a user. The secret key is shown only"
                                + " once.\nExample: s3.accesskey.create -user=anna")
                        .flags(USER, KEY, SECRET)
                        .runs(UserCommands::createKey),
                ShellCommand.named("s3.accesskey.list", "list a user's access keys")
                        .description("Lists the IDs of a user's access keys.")
                        .flags(USER)
                        .runs(run -> {
                            for (Credential key :
                                    required(files(run), run.required("user")).getCredentialsList()) {
                                run.out()
                                        .println(key.getAccessKey() + "\t"
                                                + (key.getStatus().isEmpty() ? "Active" : key.getStatus()));
                            }
                        }),
                ShellCommand.named("s3.accesskey.delete", "delete an access key")
                        .description("Deletes an access key. Requests signed with it are denied from then on.")
                        .flags(USER, KEY)
                        .runs(UserCommands::deleteKey),
                ShellCommand.named("s3.accesskey.rotate", "rotate an access key")
                        .description("Creates a new access key for a user and deletes the given one.")
                        .flags(USER, KEY)
                        .runs(UserCommands::rotate));
    }

    static IdentityFiles files(CommandRun run) throws ServerCallException {
        return new IdentityFiles(run.admin().filer().client());
    }

    static Identity required(IdentityFiles files, String name) throws CommandException, IOException {
        Identity.Builder user = Identity.newBuilder();
        if (files.read(IdentityFiles.USERS, name, user)) return user.build();
        throw new CommandException("user " + name + " not found; run s3.user.list to see the available users");
    }

    /** An update to a user. */
    @FunctionalInterface
    interface Change {
        void apply(IdentityFiles files, Identity.Builder user) throws CommandException, IOException;
    }

    static Identity change(CommandRun run, String flag, Change change) throws CommandException, IOException {
        String name = run.required(flag);
        return IdentityChanges.compute(run.admin(), files -> {
            Identity.Builder user = required(files, name).toBuilder();
            change.apply(files, user);
            files.write(IdentityFiles.USERS, user.getName(), user.build());
            return user.build();
        });
    }

    /** Returns a user's fields for output, without secrets. */
    static Map<String, Object> describe(Identity user) {
        return Map.of(
                "name",
                user.getName(),
                "disabled",
                user.getDisabled(),
                "actions",
                List.copyOf(user.getActionsList()),
                "policies",
                List.copyOf(user.getPolicyNamesList()),
                "accessKeys",
                user.getCredentialsList().stream().map(Credential::getAccessKey).toList());
    }

    /**
     * Rejects an access key that belongs to another user.
     *
     * @param owner the one user who may already have the key
     */
    static void requireUnusedKey(IdentityFiles files, String key, String owner) throws CommandException, IOException {
        for (String name : files.names(IdentityFiles.USERS)) {
            boolean isTaken = !name.equals(owner)
                    && required(files, name).getCredentialsList().stream()
                            .anyMatch(credential -> credential.getAccessKey().equals(key));
            if (isTaken) throw new CommandException("access key " + key + " already belongs to " + name);
        }
    }

    private static void print(CommandRun run, String user, Credential key) {
        run.json(Map.of("name", user, "accessKey", key.getAccessKey()));
        run.err().println("secret key: " + key.getSecretKey());
    }

    private static void create(CommandRun run) throws CommandException, IOException {
        String name = run.required("name");
        Credential key = AccessKeyGenerator.of(run);
        IdentityChanges.apply(run.admin(), files -> {
            if (files.text(IdentityFiles.USERS, name).isPresent())
                throw new CommandException("user " + name + " already exists");
            requireUnusedKey(files, key.getAccessKey(), "");
            files.write(
                    IdentityFiles.USERS,
                    name,
                    Identity.newBuilder().setName(name).addCredentials(key).build());
        });
        print(run, name, key);
    }

    private static void list(CommandRun run) throws CommandException, IOException {
        IdentityFiles files = files(run);
        List<Map<String, Object>> users = new ArrayList<>();
        for (String name : files.names(IdentityFiles.USERS)) users.add(describe(required(files, name)));
        if (run.wantsJson()) run.json(users);
        else
            users.forEach(user -> run.out()
                    .println(user.get("name") + "\tkeys:" + user.get("accessKeys") + "\tactions:" + user.get("actions")
                            + "\tpolicies:" + user.get("policies")
                            + (Boolean.TRUE.equals(user.get("disabled")) ? "\tdisabled" : "")));
    }

    private static void delete(CommandRun run) throws CommandException, IOException {
        IdentityChanges.apply(run.admin(), files -> delete(files, run.required("name")));
    }

    /**
     * Deletes a user, along with its service accounts and group memberships, so that a future user with the same name
     * does not inherit them.
     */
    static void delete(IdentityChanges files, String name) throws CommandException, IOException {
        // Delete the user's service accounts, which would otherwise inherit the permissions of a future user with this
        // name.
        for (String id : files.names(IdentityFiles.SERVICE_ACCOUNTS)) {
            ServiceAccount.Builder account = ServiceAccount.newBuilder();
            boolean belongsToUser = files.read(IdentityFiles.SERVICE_ACCOUNTS, id, account)
                    && account.getParentUser().equals(name);
            if (belongsToUser) files.delete(IdentityFiles.SERVICE_ACCOUNTS, id);
        }
        files.delete(IdentityFiles.USERS, name);
        for (String group : files.names(IdentityFiles.GROUPS)) {
            Group.Builder changed = Group.newBuilder();
            if (!files.read(IdentityFiles.GROUPS, group, changed)
                    || !changed.getMembersList().contains(name)) continue;
            List<String> remaining = changed.getMembersList().stream()
                    .filter(member -> !member.equals(name))
                    .toList();
            files.write(
                    IdentityFiles.GROUPS,
                    group,
                    changed.clearMembers().addAllMembers(remaining).build());
        }
    }

    private static void createKey(CommandRun run) throws CommandException, IOException {
        Credential key = AccessKeyGenerator.of(run);
        change(run, "user", (files, user) -> {
            requireUnusedKey(files, key.getAccessKey(), "");
            user.addCredentials(key);
        });
        print(run, run.required("user"), key);
    }

    private static void deleteKey(CommandRun run) throws CommandException, IOException {
        String id = run.required("access_key");
        change(run, "user", (_, user) -> remove(user, id));
    }

    private static void remove(Identity.Builder user, String id) throws CommandException {
        List<Credential> remaining = user.getCredentialsList().stream()
                .filter(key -> !key.getAccessKey().equals(id))
                .toList();
        if (remaining.size() == user.getCredentialsCount())
            throw new CommandException("access key " + id + " not found for user " + user.getName());
        user.clearCredentials().addAllCredentials(remaining);
    }

    private static void rotate(CommandRun run) throws CommandException, IOException {
        Credential key = AccessKeyGenerator.random(run.admin().random());
        String old = run.required("access_key");
        change(run, "user", (_, user) -> {
            remove(user, old);
            user.addCredentials(key);
        });
        print(run, run.required("user"), key);
    }
}
