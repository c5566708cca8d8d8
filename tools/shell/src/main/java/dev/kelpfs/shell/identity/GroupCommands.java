package dev.kelpfs.shell.identity;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.iam.IdentityChanges;
import dev.kelpfs.admin.iam.IdentityFiles;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.iam.Credential;
import dev.kelpfs.wire.iam.Group;
import dev.kelpfs.wire.iam.Identity;
import dev.kelpfs.wire.iam.Policy;
import dev.kelpfs.wire.iam.S3ApiConfiguration;
import dev.kelpfs.wire.iam.ServiceAccount;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The {@code s3.group.*}, {@code s3.serviceaccount.*}, {@code s3.iam.*} and {@code s3.config.show} commands. */
public final class GroupCommands {
    private static final Flag NAME = Flag.text("name", "", "group name");
    private static final Flag GROUP = Flag.text("group", "", "group name");
    private static final Flag USER = Flag.text("user", "", "user name");
    private static final Flag ID = Flag.text("id", "", "service account ID");
    private static final List<RecordKind<?>> KINDS =
            List.of(RecordKind.USERS, RecordKind.POLICIES, RecordKind.GROUPS, RecordKind.SERVICE_ACCOUNTS);
    private static final List<String> SERVICE_ACTIONS = List.of("Read", "Write", "List", "Tagging", "Admin");

    private GroupCommands() {}

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("s3.group.create", "create a group")
                        .description("Creates a group. Members inherit the group's policies."
                                + "\nExample: s3.group.create -name=readers -policies=read")
                        .flags(NAME, Flag.text("policies", "", "policy names, e.g. a,b"))
                        .runs(run -> IdentityChanges.apply(run.admin(), files -> create(run, files))),
                ShellCommand.named("s3.group.list", "list groups")
                        .description("Lists the names of all groups.")
                        .runs(run ->
                                UserCommands.files(run).names(RecordKind.GROUPS).forEach(run.out()::println)),
                ShellCommand.named("s3.group.show", "show a group")
                        .description("Shows a group's members and policies as JSON."
                                + "\nExample: s3.group.show -name=readers")
                        .flags(NAME)
                        .runs(run -> run.out()
                                .println(JsonFormat.printer()
                                        .preservingProtoFieldNames()
                                        .print(UserCommands.files(run)
                                                .require(RecordKind.GROUPS, run.required("name"))))),
                ShellCommand.named("s3.group.delete", "delete a group")
                        .description("Deletes a group. The group must have no members."
                                + "\nExample: s3.group.delete -name=readers")
                        .flags(NAME)
                        .runs(run -> IdentityChanges.apply(run.admin(), files -> delete(run, files))),
                ShellCommand.named("s3.group.add-user", "add a user to a group")
                        .description("Example: s3.group.add-user -group=readers -user=anna")
                        .flags(GROUP, USER)
                        .runs(run -> IdentityChanges.apply(run.admin(), files -> addUser(run, files))),
                ShellCommand.named("s3.group.remove-user", "remove a user from a group")
                        .description("Example: s3.group.remove-user -group=readers -user=anna")
                        .flags(GROUP, USER)
                        .runs(run -> IdentityChanges.apply(run.admin(), files -> removeUser(run, files))),
                ShellCommand.named("s3.serviceaccount.create", "create a service account for a user")
                        .description("Creates an access key with the parent user's permissions or a subset of its"
                                + " actions, and an optional expiry.\nExample: s3.serviceaccount.create -user=anna"
                                + " -actions=Read -expiry=720h")
                        .flags(
                                USER,
                                Flag.text("description", "", "description of the service account"),
                                Flag.text(
                                        "actions",
                                        "",
                                        "subset of Read,Write,List,Tagging,Admin;"
                                                + " defaults to all of the user's permissions"),
                                Flag.duration("expiry", "0s", "validity period of the key; 0 means it never expires"))
                        .runs(GroupCommands::createAccount),
                ShellCommand.named("s3.serviceaccount.list", "list service accounts")
                        .description("Lists the IDs of all service accounts.")
                        .runs(run -> UserCommands.files(run)
                                .names(RecordKind.SERVICE_ACCOUNTS)
                                .forEach(run.out()::println)),
                ShellCommand.named("s3.serviceaccount.show", "show a service account")
                        .description("Shows a service account as JSON, without its secret key."
                                + "\nExample: s3.serviceaccount.show -id=ID")
                        .flags(ID)
                        .runs(GroupCommands::showAccount),
                ShellCommand.named("s3.serviceaccount.delete", "delete a service account")
                        .description("Deletes a service account and revokes its access key."
                                + "\nExample: s3.serviceaccount.delete -id=ID")
                        .flags(ID)
                        .runs(run -> IdentityChanges.apply(
                                run.admin(), files -> files.delete(RecordKind.SERVICE_ACCOUNTS, run.required("id")))),
                ShellCommand.named("s3.iam.export", "export all users, groups and policies to a file")
                        .description("The file contains all secret keys and is readable only by its owner."
                                + "\nExample: s3.iam.export -file=iam.json")
                        .flags(Flag.text("file", "", "output file"))
                        .runs(GroupCommands::exportAll),
                ShellCommand.named("s3.iam.import", "replace all users, groups and policies from a file")
                        .description("Replaces the entire IAM configuration with the contents of a file written by"
                                + " s3.iam.export. Without -apply, only shows the counts."
                                + "\nExample: s3.iam.import -file=iam.json -apply")
                        .flags(
                                Flag.text("file", "", "input file"),
                                Flag.toggle("apply", false, "replace the current configuration"))
                        .runs(GroupCommands::importAll),
                ShellCommand.named("s3.config.show", "show a summary of users, groups and policies")
                        .description("Lists the names of the users, policies, groups and service accounts stored by"
                                + " s3.configure and related commands.")
                        .runs(run -> {
                            for (RecordKind<?> kind : KINDS) {
                                List<String> names = UserCommands.files(run).names(kind);
                                run.out()
                                        .println(kind.directory().name() + ": " + names.size()
                                                + (names.isEmpty() ? "" : "  " + String.join(", ", names)));
                            }
                        }));
    }

    private static void delete(CommandRun run, IdentityChanges files) throws CommandException, IOException {
        Group group = files.require(RecordKind.GROUPS, run.required("name"));
        if (group.getMembersCount() > 0) {
            throw new CommandException("the group still has members: " + String.join(", ", group.getMembersList())
                    + "; remove them first");
        }
        files.delete(RecordKind.GROUPS, group.getName());
    }

    private static void create(CommandRun run, IdentityChanges files) throws CommandException, IOException {
        String name = run.required("name");

        List<String> policies = run.flags().list("policies");
        for (String policy : policies) {
            files.require(RecordKind.POLICIES, policy);
        }
        files.create(
                RecordKind.GROUPS,
                name,
                Group.newBuilder().setName(name).addAllPolicyNames(policies).build());
    }

    private static void addUser(CommandRun run, IdentityChanges files) throws CommandException, IOException {
        String user = files.require(RecordKind.USERS, run.required("user")).getName();
        Group group = files.require(RecordKind.GROUPS, run.required("group"));
        if (!group.getMembersList().contains(user)) {
            files.write(
                    RecordKind.GROUPS,
                    group.getName(),
                    group.toBuilder().addMembers(user).build());
        }
    }

    private static void removeUser(CommandRun run, IdentityChanges files) throws CommandException, IOException {
        Group group = files.require(RecordKind.GROUPS, run.required("group"));
        String user = run.required("user");
        List<String> remaining = group.getMembersList().stream()
                .filter(member -> !member.equals(user))
                .toList();
        if (remaining.size() == group.getMembersCount())
            throw new CommandException(user + " is not a member of group " + group.getName());
        files.write(
                RecordKind.GROUPS,
                group.getName(),
                group.toBuilder().clearMembers().addAllMembers(remaining).build());
    }

    private static void createAccount(CommandRun run) throws CommandException, IOException {
        Credential key = AccessKeyGenerator.random(run.admin().random());
        String id = "sa-" + key.getAccessKey();
        IdentityChanges.apply(run.admin(), files -> createAccount(run, files, id, key));
        run.json(Map.of("id", id, "accessKey", key.getAccessKey()));
        run.err().println("secret key: " + key.getSecretKey());
    }

    private static void createAccount(CommandRun run, IdentityChanges files, String id, Credential key)
            throws CommandException, IOException {
        Identity user = files.require(RecordKind.USERS, run.required("user"));
        List<String> actions = run.flags().list("actions");
        for (String action : actions) {
            if (!SERVICE_ACTIONS.contains(action))
                throw new CommandException("-actions must be a subset of " + SERVICE_ACTIONS + ", got " + action);
            if (!user.getActionsList().contains(action)
                    && !user.getActionsList().contains("Admin")) {
                throw new CommandException(
                        "parent user " + user.getName() + " does not have the " + action + " action on all buckets");
            }
        }
        long now = run.admin().clock().instant().getEpochSecond();
        long seconds = run.flags().duration("expiry").toSeconds();
        files.write(
                RecordKind.SERVICE_ACCOUNTS,
                id,
                ServiceAccount.newBuilder()
                        .setId(id)
                        .setParentUser(user.getName())
                        .setDescription(run.flags().text("description"))
                        .setCredential(key)
                        .addAllActions(actions)
                        .setExpiration(seconds == 0 ? 0 : now + seconds)
                        .setCreatedAt(now)
                        .build());
    }

    private static void showAccount(CommandRun run) throws CommandException, IOException {
        ServiceAccount.Builder account =
                UserCommands.files(run).require(RecordKind.SERVICE_ACCOUNTS, run.required("id")).toBuilder();
        account.getCredentialBuilder().clearSecretKey();
        run.out().println(JsonFormat.printer().preservingProtoFieldNames().print(account));
    }

    private static void exportAll(CommandRun run) throws CommandException, IOException {
        IdentityFiles files = UserCommands.files(run);
        S3ApiConfiguration.Builder all = S3ApiConfiguration.newBuilder()
                .addAllIdentities(files.all(RecordKind.USERS).values())
                .addAllGroups(files.all(RecordKind.GROUPS).values())
                .addAllServiceAccounts(files.all(RecordKind.SERVICE_ACCOUNTS).values())
                .addAllPolicies(files.all(RecordKind.POLICIES).values());
        PrivateFile.write(
                LocalPath.of(run.required("file")), JsonFormat.printer().print(all));
    }

    private static void importAll(CommandRun run) throws CommandException, IOException {
        S3ApiConfiguration.Builder all = S3ApiConfiguration.newBuilder();
        try {
            JsonFormat.parser().merge(PrivateFile.read(LocalPath.of(run.required("file"))), all);
        } catch (InvalidProtocolBufferException e) {
            throw new CommandException("not a valid s3.iam.export file: " + e.getMessage());
        }
        run.out()
                .println(all.getIdentitiesCount() + " users, " + all.getGroupsCount() + " groups, "
                        + all.getPoliciesCount()
                        + " policies, "
                        + all.getServiceAccountsCount() + " service accounts");
        if (!run.flags().isOn("apply")) {
            run.err().println("dry run: no changes saved; use -apply to replace the current configuration");
            return;
        }
        // Write the new records first, so that there is no moment when all users are locked out.
        Set<String> policies = writeAll(run, RecordKind.POLICIES, all.getPoliciesList(), Policy::getName);
        Set<String> users = writeAll(run, RecordKind.USERS, all.getIdentitiesList(), Identity::getName);
        Set<String> groups = writeAll(run, RecordKind.GROUPS, all.getGroupsList(), Group::getName);
        Set<String> accounts =
                writeAll(run, RecordKind.SERVICE_ACCOUNTS, all.getServiceAccountsList(), ServiceAccount::getId);
        removeOthers(run, RecordKind.USERS, users);
        removeOthers(run, RecordKind.GROUPS, groups);
        removeOthers(run, RecordKind.SERVICE_ACCOUNTS, accounts);
        removeOthers(run, RecordKind.POLICIES, policies);
    }

    /** Writes each record in its own transaction, because some metadata stores limit their size; returns the names. */
    private static <M extends Message> Set<String> writeAll(
            CommandRun run, RecordKind<M> kind, List<M> records, Function<M, String> name)
            throws CommandException, IOException {
        for (M each : records) IdentityChanges.apply(run.admin(), files -> files.write(kind, name.apply(each), each));
        return records.stream().map(name).collect(Collectors.toSet());
    }

    private static void removeOthers(CommandRun run, RecordKind<?> kind, Set<String> kept)
            throws CommandException, IOException {
        for (String name : UserCommands.files(run).names(kind)) {
            if (!kept.contains(name)) IdentityChanges.apply(run.admin(), files -> files.delete(kind, name));
        }
    }
}
