package dev.kelpfs.shell.identity;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.iam.IdentityChanges;
import dev.kelpfs.admin.iam.IdentityFiles;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.iam.Credential;
import dev.kelpfs.wire.iam.Identity;
import java.io.IOException;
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
                        .description(
                                "Shows a user as JSON, without secret keys." + "\nExample: s3.user.show -name=anna")
                        .flags(NAME)
                        .runs(UserCommands::show),
                ShellCommand.named("s3.user.enable", "enable a user")
                        .description("Re-enables a disabled user and its access keys."
                                + "\nExample: s3.user.enable -name=anna")
                        .flags(NAME)
                        .runs(run -> change(run, "name", (_, user) -> user.setDisabled(false))),
                ShellCommand.named("s3.user.disable", "disable a user")
                        .description(
                                "Denies all of a user's access keys until the user is re-enabled with s3.user.enable."
                                        + "\nExample: s3.user.disable -name=anna")
                        .flags(NAME)
                        .runs(run -> change(run, "name", (_, user) -> user.setDisabled(true))),
                ShellCommand.named("s3.user.delete", "delete a user")
                        .description("Deletes a user and its access keys, and removes it from all groups."
                                + "\nExample: s3.user.delete -name=anna")
                        .flags(NAME)
                        .runs(UserCommands::delete),
                ShellCommand.named("s3.accesskey.create", "create an access key for a user")
                        .description("Creates an additional access key for a user. The secret key is shown only"
                                + " once.\nExample: s3.accesskey.create -user=anna")
                        .flags(USER, KEY, SECRET)
                        .runs(UserCommands::createKey),
                ShellCommand.named("s3.accesskey.list", "list a user's access keys")
                        .description(
                                "Lists the IDs of a user's access keys." + "\nExample: s3.accesskey.list -user=anna")
                        .flags(USER)
                        .runs(run -> {
                            for (Credential key : files(run)
                                    .require(RecordKind.USERS, run.required("user"))
                                    .getCredentialsList()) {
                                run.out()
                                        .println(key.getAccessKey() + "\t"
                                                + (key.getStatus().isEmpty() ? "Active" : key.getStatus()));
                            }
                        }),
                ShellCommand.named("s3.accesskey.delete", "delete an access key")
                        .description("Deletes an access key. Requests signed with it are denied from then on."
                                + "\nExample: s3.accesskey.delete -user=anna -access_key=ANNA")
                        .flags(USER, KEY)
                        .runs(UserCommands::deleteKey),
                ShellCommand.named("s3.accesskey.rotate", "rotate an access key")
                        .description("Creates a new access key for a user and deletes the given one."
                                + "\nExample: s3.accesskey.rotate -user=anna -access_key=ANNA")
                        .flags(USER, KEY)
                        .runs(UserCommands::rotate));
    }

    static IdentityFiles files(CommandRun run) throws ServerCallException {
        return IdentityFiles.of(run.admin());
    }

    /** An update to a user. */
    @FunctionalInterface
    interface Change {
        void apply(IdentityFiles files, Identity.Builder user) throws CommandException, IOException;
    }

    static Identity change(CommandRun run, String flag, Change change) throws CommandException, IOException {
        String name = run.required(flag);
        return IdentityChanges.compute(run.admin(), files -> {
            Identity.Builder user = files.require(RecordKind.USERS, name).toBuilder();
            change.apply(files, user);
            files.write(RecordKind.USERS, user.getName(), user.build());
            return user.build();
        });
    }

    /** Returns a user's fields for output, without secrets. */
    private static void show(CommandRun run) throws CommandException, IOException {
        IdentityFiles files = files(run);
        Identity user = files.require(RecordKind.USERS, run.required("name"));
        run.json(describe(user, files.inlinePolicyNames(List.of(user.getName()))));
    }

    private static Map<String, Object> describe(Identity user, Map<String, List<String>> inlinePolicies) {
        return Map.of(
                "inlinePolicies",
                inlinePolicies.getOrDefault(user.getName(), List.of()),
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

    private static void print(CommandRun run, String user, Credential key) {
        run.json(Map.of("name", user, "accessKey", key.getAccessKey()));
        run.err().println("secret key: " + key.getSecretKey());
    }

    private static void create(CommandRun run) throws CommandException, IOException {
        String name = run.required("name");
        Credential key = AccessKeyGenerator.of(run);
        IdentityChanges.apply(run.admin(), files -> {
            files.requireUnusedKey(key.getAccessKey(), "");
            files.create(
                    RecordKind.USERS,
                    name,
                    Identity.newBuilder().setName(name).addCredentials(key).build());
        });
        print(run, name, key);
    }

    private static void list(CommandRun run) throws CommandException, IOException {
        IdentityFiles files = files(run);
        Map<String, Identity> all = files.all(RecordKind.USERS);
        Map<String, List<String>> inline = files.inlinePolicyNames(all.keySet());
        List<Map<String, Object>> users =
                all.values().stream().map(user -> describe(user, inline)).toList();
        if (run.wantsJson()) run.json(users);
        else
            users.forEach(user -> run.out()
                    .println(user.get("name") + "\tkeys:" + user.get("accessKeys") + "\tactions:" + user.get("actions")
                            + "\tpolicies:" + user.get("policies") + "\tinline:" + user.get("inlinePolicies")
                            + (Boolean.TRUE.equals(user.get("disabled")) ? "\tdisabled" : "")));
    }

    private static void delete(CommandRun run) throws CommandException, IOException {
        IdentityChanges.apply(run.admin(), files -> files.delete(RecordKind.USERS, run.required("name")));
    }

    private static void createKey(CommandRun run) throws CommandException, IOException {
        Credential key = AccessKeyGenerator.of(run);
        change(run, "user", (files, user) -> {
            files.requireUnusedKey(key.getAccessKey(), "");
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
