package dev.kelpfs.shell.identity;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.Buckets;
import dev.kelpfs.admin.iam.IdentityChanges;
import dev.kelpfs.admin.iam.IdentityFiles;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.iam.Identity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The {@code s3.policy*}, {@code s3.user.provision}, {@code s3.bucket.access} and {@code s3.anonymous.*} commands. */
public final class PolicyCommands {
    private static final Flag POLICY = Flag.text("policy", "", "policy name");
    private static final Flag USER = Flag.text("user", "", "user name");
    private static final Flag BUCKET = Flag.text("bucket", "", "bucket name");
    private static final Map<String, String> ROLES = Map.of(
            "readonly", "\"s3:GetObject\", \"s3:GetObjectVersion\", \"s3:ListBucket\", \"s3:GetBucketLocation\"",
            "readwrite",
                    "\"s3:GetObject*\", \"s3:PutObject*\", \"s3:DeleteObject*\", \"s3:AbortMultipartUpload\","
                            + " \"s3:ListMultipartUploadParts\", \"s3:ListBucket*\", \"s3:GetBucketLocation\"",
            "admin", "\"s3:*\"");

    private PolicyCommands() {}

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("s3.policy", "create, show, list and delete IAM policies")
                        .description("Manages identity-based policies: AWS policy documents without a Principal, which"
                                + " apply to the identities they are attached to.\nExample: s3.policy -put"
                                + " -name=readers -file=readers.json")
                        .flags(
                                Flag.toggle("put", false, "create or update the policy from -file"),
                                        Flag.toggle("get", false, "show a policy"),
                                Flag.toggle("list", false, "list policy names"),
                                        Flag.toggle("delete", false, "delete a policy"),
                                Flag.text("name", "", "policy name"), Flag.text("file", "", "local JSON policy file"))
                        .mutatesOnlyWith("put", "delete")
                        .runs(PolicyCommands::policy),
                ShellCommand.named("s3.policy.attach", "attach a policy to a user")
                        .description("Example: s3.policy.attach -policy=readers -user=anna")
                        .flags(POLICY, USER)
                        .runs(PolicyCommands::attach),
                ShellCommand.named("s3.policy.detach", "detach a policy from a user")
                        .description("Example: s3.policy.detach -policy=readers -user=anna")
                        .flags(POLICY, USER)
                        .runs(run ->
                                UserCommands.change(run, "user", (_, user) -> detach(user, run.required("policy")))),
                ShellCommand.named("s3.user.provision", "create a user with access to one bucket")
                        .description("Creates a user, an access key, and a policy that grants a role on one bucket:"
                                + " readonly, readwrite or admin.\nExample: s3.user.provision -name=web"
                                + " -bucket=pictures -role=readonly")
                        .flags(
                                Flag.text("name", "", "name of the new user"),
                                BUCKET,
                                Flag.text("role", "readwrite", "readonly, readwrite or admin"),
                                Flag.text("access_key", "", "access key ID; generated if empty"),
                                Flag.text("secret_key", "", "secret access key; generated if empty"))
                        .runs(PolicyCommands::provision),
                ShellCommand.named("s3.bucket.access", "show or set a user's permissions on a bucket")
                        .description("Shows a user's permissions on a bucket. Use -access to set them: any of Read,"
                                + " Write, List, Tagging and Admin, or none.\nExample: s3.bucket.access"
                                + " -name=pictures -user=anna -access=Read,List")
                        .flags(
                                Flag.text("name", "", "bucket name"),
                                USER,
                                Flag.text("access", "", "comma-separated actions, or none"))
                        .mutatesOnlyWith("access")
                        .runs(PolicyCommands::access),
                ShellCommand.named("s3.anonymous.set", "set anonymous access to a bucket")
                        .description("Sets the permissions of unauthenticated requests: any of Read, Write, List and"
                                + " Tagging, or none.\nExample: s3.anonymous.set -bucket=public -access=Read,List")
                        .flags(BUCKET, Flag.text("access", "", "comma-separated actions, or none"))
                        .runs(PolicyCommands::setAnonymous),
                ShellCommand.named("s3.anonymous.get", "show anonymous access to a bucket")
                        .description("Shows the permissions of unauthenticated requests on a bucket."
                                + "\nExample: s3.anonymous.get -bucket=public")
                        .flags(BUCKET)
                        .runs(run -> run.out()
                                .println(String.join(
                                        ",",
                                        anonymous(UserCommands.files(run)).getActionsList().stream()
                                                .filter(action -> isFor(
                                                        action, run.flags().text("bucket")))
                                                .toList()))),
                ShellCommand.named("s3.anonymous.list", "list anonymous access for all buckets")
                        .description("Lists all permissions of unauthenticated requests.")
                        .runs(run -> anonymous(UserCommands.files(run))
                                .getActionsList()
                                .forEach(run.out()::println)));
    }

    private static void policy(CommandRun run) throws CommandException, IOException {
        IdentityFiles files = UserCommands.files(run);
        if (run.flags().isOn("list")) {
            files.names(RecordKind.POLICIES).forEach(run.out()::println);
            return;
        }
        String name = run.required("name");
        if (run.flags().isOn("put")) {
            String document = PrivateFile.read(LocalPath.of(run.required("file")));
            IdentityChanges.apply(run.admin(), changes -> changes.writePolicy(name, document));
        } else if (run.flags().isOn("get")) {
            run.out().println(files.require(RecordKind.POLICIES, name).getContent());
        } else if (run.flags().isOn("delete")) {
            IdentityChanges.apply(run.admin(), changes -> delete(changes, name));
        } else {
            throw new CommandException("one of -put, -get, -list or -delete is required");
        }
    }

    private static void delete(IdentityChanges files, String name) throws CommandException, IOException {
        List<String> users = holders(files, name);
        if (!users.isEmpty())
            throw new CommandException(
                    "policy " + name + " is attached to " + String.join(", ", users) + "; detach it first");
        files.delete(RecordKind.POLICIES, name);
    }

    /** Returns the users and groups that a policy is attached to. */
    private static List<String> holders(IdentityFiles files, String policy) throws CommandException, IOException {
        List<String> holders = new ArrayList<>();
        files.all(RecordKind.USERS).forEach((name, user) -> {
            if (user.getPolicyNamesList().contains(policy)) holders.add(name);
        });
        files.all(RecordKind.GROUPS).forEach((name, group) -> {
            if (group.getPolicyNamesList().contains(policy)) holders.add("group " + name);
        });
        return holders;
    }

    private static void attach(CommandRun run) throws CommandException, IOException {
        String policy = run.required("policy");
        UserCommands.change(run, "user", (files, user) -> {
            files.require(RecordKind.POLICIES, policy);
            if (!user.getPolicyNamesList().contains(policy)) user.addPolicyNames(policy);
        });
    }

    private static void detach(Identity.Builder user, String policy) throws CommandException {
        List<String> remaining = user.getPolicyNamesList().stream()
                .filter(name -> !name.equals(policy))
                .toList();
        if (remaining.size() == user.getPolicyNamesCount())
            throw new CommandException("policy " + policy + " is not attached to " + user.getName());
        user.clearPolicyNames().addAllPolicyNames(remaining);
    }

    private static void provision(CommandRun run) throws CommandException, IOException {
        String name = run.required("name");
        String bucket = run.required("bucket");
        String actions = ROLES.get(run.flags().text("role"));
        if (actions == null)
            throw new CommandException("-role must be readonly, readwrite or admin, got "
                    + run.flags().text("role"));
        var key = AccessKeyGenerator.of(run);
        String policy = name + "-" + bucket;
        IdentityChanges.apply(run.admin(), files -> {
            files.requireUnusedKey(key.getAccessKey(), "");
            files.writePolicy(
                    policy,
                    "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Allow\", \"Action\": [" + actions
                            + "], \"Resource\": [\"arn:aws:s3:::" + bucket + "\", \"arn:aws:s3:::" + bucket
                            + "/*\"]}]}");
            files.create(
                    RecordKind.USERS,
                    name,
                    Identity.newBuilder()
                            .setName(name)
                            .addCredentials(key)
                            .addPolicyNames(policy)
                            .build());
        });
        run.json(Map.of("name", name, "accessKey", key.getAccessKey(), "policy", policy));
        run.err().println("secret key: " + key.getSecretKey());
    }

    private static Identity anonymous(IdentityFiles files) throws CommandException, IOException {
        return files.find(RecordKind.USERS, IdentityFiles.ANONYMOUS)
                .orElse(Identity.newBuilder().setName(IdentityFiles.ANONYMOUS).build());
    }

    private static boolean isFor(String action, String bucket) {
        return action.endsWith(":" + bucket);
    }

    private static void setAnonymous(CommandRun run) throws CommandException, IOException {
        String bucket = Buckets.of(run.admin()).required(run.required("bucket")).getName();
        IdentityChanges.apply(run.admin(), files -> {
            Identity.Builder user = anonymous(files).toBuilder();
            setAccess(user, bucket, run.required("access"), List.of("Read", "Write", "List", "Tagging"));
            files.write(RecordKind.USERS, IdentityFiles.ANONYMOUS, user.build());
        });
    }

    private static void access(CommandRun run) throws CommandException, IOException {
        String bucket = run.required("name");
        String access = run.flags().text("access");
        Identity user = access.isEmpty()
                ? UserCommands.files(run).require(RecordKind.USERS, run.required("user"))
                : UserCommands.change(
                        run,
                        "user",
                        (_, changed) -> setAccess(
                                changed, bucket, access, List.of("Read", "Write", "List", "Tagging", "Admin")));
        run.out()
                .println(String.join(
                        ",",
                        user.getActionsList().stream()
                                .filter(action -> isFor(action, bucket))
                                .toList()));
    }

    /**
     * Replaces a user's permissions on a bucket.
     *
     * @param access a comma-separated list of allowed actions, or {@code none}
     */
    private static void setAccess(Identity.Builder user, String bucket, String access, List<String> allowed)
            throws CommandException {
        Set<String> actions = new LinkedHashSet<>(user.getActionsList().stream()
                .filter(action -> !isFor(action, bucket))
                .toList());
        for (String action : access.equals("none") ? List.<String>of() : List.of(access.split(","))) {
            if (!allowed.contains(action)) {
                throw new CommandException(
                        "-access must be none or a subset of " + String.join(", ", allowed) + ", got " + action);
            }
            actions.add(action + ":" + bucket);
        }
        user.clearActions().addAllActions(actions);
    }
}
