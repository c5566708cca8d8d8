package dev.kelpfs.shell.identity;

import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.iam.IdentityChanges;
import dev.kelpfs.admin.iam.IdentityFiles;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.iam.Credential;
import dev.kelpfs.wire.iam.Identity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The {@code s3.configure} command. */
public final class ConfigureCommand {
    private static final String ANONYMOUS = "anonymous";

    public static final ShellCommand COMMAND = ShellCommand.named("s3.configure", "create, update and delete S3 users")
            .description("""
                Adds actions, access keys and policies to a user, creating the user if needed. Changes take effect immediately.
                The user anonymous applies to unauthenticated requests. Without -apply, does a dry run.
                Example: s3.configure -user=anna -access_key=ANNA -secret_key=secret -actions=Read,Write,List -buckets=pictures -apply""")
            .flags(
                    Flag.text("user", "", "user name; if empty, show all users"),
                    Flag.text("actions", "", "allowed actions, e.g. Read,Write,List,Tagging,Admin"),
                    Flag.text("buckets", "", "buckets that the actions apply to, e.g. a,b; defaults to all"),
                    Flag.text("access_key", "", "access key ID"),
                    Flag.text("secret_key", "", "secret access key"),
                    Flag.text("account_id", "", "ID of the account that owns the user's objects"),
                    Flag.text("account_display_name", "", "account display name"),
                    Flag.text("account_email", "", "account email address"),
                    Flag.text("policies", "", "comma-separated policy names"),
                    Flag.toggle(
                            "delete",
                            false,
                            "remove the given actions, key and policies; if none are given, delete the user"),
                    Flag.toggle("apply", false, "save the changes"))
            .runs(ConfigureCommand::run);

    private ConfigureCommand() {}

    private static void run(CommandRun run) throws CommandException, IOException {
        IdentityFiles files = UserCommands.files(run);
        FlagValues flags = run.flags();
        String name = flags.text("user");
        if (name.isEmpty()) {
            if (COMMAND.flags().flags().stream().anyMatch(flag -> flags.isExplicitlySet(flag.name()))) {
                throw new CommandException("-user is required; run without flags to show all users");
            }
            for (Identity user : files.all(RecordKind.USERS).values()) run.out().println(text(user));
            return;
        }
        Optional<Identity> user = flags.isOn("apply")
                ? IdentityChanges.compute(run.admin(), changes -> save(changes, name, flags))
                : configured(files, name, flags);
        if (user.isPresent()) run.out().println(text(user.get()));
        if (!flags.isOn("apply")) run.err().println("dry run: no changes saved; use -apply to save them");
    }

    private static Optional<Identity> save(IdentityChanges files, String name, FlagValues flags)
            throws CommandException, IOException {
        Optional<Identity> user = configured(files, name, flags);
        if (user.isPresent()) files.write(RecordKind.USERS, name, user.get());
        else files.delete(RecordKind.USERS, name);
        return user;
    }

    /** Returns the user with the flags applied, or empty if they delete the user. */
    private static Optional<Identity> configured(IdentityFiles files, String name, FlagValues flags)
            throws CommandException, IOException {
        Optional<Identity> stored = files.find(RecordKind.USERS, name);
        boolean exists = stored.isPresent();
        Identity.Builder user =
                stored.orElse(Identity.getDefaultInstance()).toBuilder().setName(name);
        boolean targetsWholeUser = List.of("actions", "buckets", "access_key", "policies").stream()
                .allMatch(flag -> flags.text(flag).isEmpty());
        if (flags.isOn("delete") && !exists) throw new CommandException("user " + name + " not found");
        if (flags.isOn("delete") && targetsWholeUser) return Optional.empty();
        if (!flags.text("buckets").isEmpty() && flags.text("actions").isEmpty()) {
            throw new CommandException("-buckets requires -actions");
        }
        Identity before = user.build();
        if (flags.isOn("delete")) remove(user, flags);
        else add(files, user, flags);
        if (flags.isOn("delete") && user.build().equals(before))
            throw new CommandException(name + " has none of the given actions, keys or policies");
        return Optional.of(user.build());
    }

    private static void add(IdentityFiles files, Identity.Builder user, FlagValues flags)
            throws CommandException, IOException {
        String id = flags.text("access_key");
        String secret = flags.text("secret_key");
        if (!id.isEmpty()) {
            if (user.getName().equals(ANONYMOUS))
                throw new CommandException("the anonymous user cannot have access keys");
            if (secret.isEmpty()) throw new CommandException("-access_key requires -secret_key");
            files.requireUnusedKey(id, user.getName());
            removeKey(user, id);
            user.addCredentials(Credential.newBuilder()
                    .setAccessKey(id)
                    .setSecretKey(secret)
                    .setStatus("Active"));
        } else if (!secret.isEmpty()) {
            throw new CommandException("-secret_key requires -access_key");
        }
        Set<String> actions = new LinkedHashSet<>(user.getActionsList());
        actions.addAll(actions(flags));
        Set<String> policies = new LinkedHashSet<>(user.getPolicyNamesList());
        for (String policy : flags.list("policies")) {
            files.require(RecordKind.POLICIES, policy);
            policies.add(policy);
        }
        user.clearActions().addAllActions(actions).clearPolicyNames().addAllPolicyNames(policies);
        if (!flags.text("account_id").isEmpty()) user.getAccountBuilder().setId(flags.text("account_id"));
        if (!flags.text("account_display_name").isEmpty())
            user.getAccountBuilder().setDisplayName(flags.text("account_display_name"));
        if (!flags.text("account_email").isEmpty())
            user.getAccountBuilder().setEmailAddress(flags.text("account_email"));
    }

    private static void remove(Identity.Builder user, FlagValues flags) throws CommandException {
        List<String> actions = new ArrayList<>(user.getActionsList());
        actions.removeAll(actions(flags));
        List<String> policies = new ArrayList<>(user.getPolicyNamesList());
        policies.removeAll(flags.list("policies"));
        user.clearActions().addAllActions(actions).clearPolicyNames().addAllPolicyNames(policies);
        removeKey(user, flags.text("access_key"));
    }

    private static void removeKey(Identity.Builder user, String id) {
        List<Credential> remaining = user.getCredentialsList().stream()
                .filter(key -> !key.getAccessKey().equals(id))
                .toList();
        user.clearCredentials().addAllCredentials(remaining);
    }

    private static List<String> actions(FlagValues flags) throws CommandException {
        List<String> buckets = flags.list("buckets");
        List<String> actions = new ArrayList<>();
        for (String action : flags.list("actions")) {
            IdentityFiles.requireKnownAction(action);
            if (buckets.isEmpty()) actions.add(action);
            else buckets.forEach(bucket -> actions.add(action + ":" + bucket));
        }
        return actions;
    }

    private static String text(Identity user) throws IOException {
        return JsonFormat.printer().preservingProtoFieldNames().print(user);
    }
}
