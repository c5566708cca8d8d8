package dev.kelpfs.admin.apply;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.Buckets;
import dev.kelpfs.admin.iam.IdentityChanges;
import dev.kelpfs.admin.iam.IdentityFiles;
import dev.kelpfs.identity.policy.Wildcards;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.iam.Credential;
import dev.kelpfs.wire.iam.Identity;
import dev.kelpfs.wire.iam.Policy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Brings a cluster to a declared state, and never deletes a bucket, policy or user. It checks everything before it
 * changes anything. Users and policies then change in one transaction, and each bucket in its own. Not thread-safe.
 *
 * <p>Source: docs/apply.md, What it changes.
 */
public final class Reconciler {
    private final Admin admin;
    private final Declaration declared;

    public Reconciler(Admin admin, Declaration declared) {
        this.admin = admin;
        this.declared = declared;
    }

    /** The IAM records that differ from the declaration, in their new state. */
    private record Records(List<Declaration.Policy> policies, List<Identity> users, List<String> changes) {}

    /**
     * Returns the changes that {@link #apply} would make, such as {@code create bucket pictures}.
     *
     * @throws CommandException if the declaration conflicts with the cluster's state
     */
    public List<String> plan() throws CommandException, IOException {
        List<String> changes = new ArrayList<>(records(IdentityFiles.of(admin)).changes);
        Buckets buckets = Buckets.of(admin);
        for (Declaration.Bucket bucket : declared.buckets()) {
            Optional<Entry> stored = buckets.filer().find(buckets.path(bucket.name()));
            Entry.Builder changed = stored.isEmpty() ? Entry.newBuilder() : buckets.required(bucket.name()).toBuilder();
            settings(bucket).apply(changed);
            bucket.quota().ifPresent(changed::setQuota);
            describe(changes, "bucket " + bucket.name(), stored, changed.build());
        }
        return changes;
    }

    /** Makes the planned changes and returns them. */
    public List<String> apply() throws CommandException, IOException {
        List<String> changes = plan();
        if (changes.isEmpty()) return changes;
        IdentityChanges.apply(admin, files -> {
            Records records = records(files);
            for (Declaration.Policy policy : records.policies) files.writePolicy(policy.name(), policy.document());
            for (Identity user : records.users) {
                if (files.find(RecordKind.USERS, user.getName()).isPresent())
                    files.write(RecordKind.USERS, user.getName(), user);
                else files.create(RecordKind.USERS, user.getName(), user);
            }
        });
        Buckets buckets = Buckets.of(admin);
        for (Declaration.Bucket bucket : declared.buckets()) {
            if (buckets.filer().find(buckets.path(bucket.name())).isPresent())
                buckets.change(bucket.name(), settings(bucket));
            else buckets.create(bucket.name(), admin.clock().instant(), settings(bucket));
            if (bucket.quota().isPresent())
                buckets.changeQuota(bucket.name(), _ -> bucket.quota().get());
        }
        return changes;
    }

    /** Records a change, and returns whether there is one. */
    private static <T> boolean describe(List<String> changes, String subject, Optional<T> stored, T wanted) {
        if (stored.isPresent() && stored.get().equals(wanted)) return false;
        return changes.add((stored.isPresent() ? "update " : "create ") + subject);
    }

    private Records records(IdentityFiles files) throws CommandException, IOException {
        Records records = new Records(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (Declaration.Policy policy : declared.policies()) {
            Optional<String> stored =
                    files.find(RecordKind.POLICIES, policy.name()).map(Policy::getContent);
            if (describe(records.changes, "policy " + policy.name(), stored, policy.document()))
                records.policies.add(policy);
        }
        Map<String, Identity> users = new LinkedHashMap<>();
        for (Declaration.User user : declared.users()) users.put(user.name(), user(files, user));
        addAnonymousAccess(files, users);
        for (Identity user : users.values()) {
            if (describe(records.changes, "user " + user.getName(), files.find(RecordKind.USERS, user.getName()), user))
                records.users.add(user);
        }
        return records;
    }

    private static Identity storedOrNew(IdentityFiles files, String name) throws CommandException, IOException {
        return files.find(RecordKind.USERS, name)
                .orElse(Identity.newBuilder().setName(name).build());
    }

    private Identity user(IdentityFiles files, Declaration.User user) throws CommandException, IOException {
        for (var key : user.keys().orElse(List.of())) files.requireUnusedKey(key.getAccessKey(), user.name());
        for (String name : user.policies().orElse(List.of())) {
            if (declared.policies().stream().noneMatch(policy -> policy.name().equals(name)))
                files.require(RecordKind.POLICIES, name);
        }
        Identity stored = storedOrNew(files, user.name());
        Identity.Builder changed = stored.toBuilder();
        if (user.keys().isPresent()) changed.clearCredentials();
        for (Credential key : user.keys().orElse(List.of())) changed.addCredentials(withStatus(key, stored));
        user.actions().ifPresent(actions -> changed.clearActions().addAllActions(actions));
        user.policies().ifPresent(policies -> changed.clearPolicyNames().addAllPolicyNames(policies));
        user.disabled().ifPresent(changed::setDisabled);
        return changed.build();
    }

    /** A key that was deactivated, perhaps because it leaked, stays so until it has another secret. */
    private static Credential withStatus(Credential key, Identity stored) {
        return stored.getCredentialsList().stream()
                .filter(old -> old.toBuilder().clearStatus().build().equals(key))
                .findFirst()
                .orElse(key);
    }

    private static void requireUnreadable(String bucket, Set<String> anonymousActions) throws CommandException {
        for (String action : anonymousActions) {
            String[] parts = action.split("[:/]", 3);
            boolean coversBucket = parts.length == 1 || parts[1].isEmpty() || Wildcards.matches(parts[1], bucket);
            if (coversBucket && Set.of("Read", "Admin").contains(parts[0]))
                throw new CommandException("bucket " + bucket + ": anonymousRead is false, but user anonymous has "
                        + action + "; declare that user's actions without it");
        }
    }

    private void addAnonymousAccess(IdentityFiles files, Map<String, Identity> users)
            throws CommandException, IOException {
        Identity anonymous = users.getOrDefault(IdentityFiles.ANONYMOUS, storedOrNew(files, IdentityFiles.ANONYMOUS));
        Set<String> actions = new LinkedHashSet<>(anonymous.getActionsList());
        boolean isChanged = false;
        for (Declaration.Bucket bucket : declared.buckets()) {
            if (bucket.anonymousRead().isEmpty()) continue;
            String action = "Read:" + bucket.name();
            isChanged |= bucket.anonymousRead().get() ? actions.add(action) : actions.remove(action);
            if (!bucket.anonymousRead().get() && !anonymous.getDisabled()) requireUnreadable(bucket.name(), actions);
        }
        if (isChanged)
            users.put(
                    IdentityFiles.ANONYMOUS,
                    anonymous.toBuilder().clearActions().addAllActions(actions).build());
    }

    private Buckets.Change settings(Declaration.Bucket bucket) throws CommandException, IOException {
        Buckets.Change ownership =
                bucket.owner().isEmpty() ? _ -> {} : ownedBy(bucket.owner().get());
        return entry -> {
            ownership.apply(entry);
            boolean isLocked = bucket.objectLock().orElse(entry.containsExtended(Buckets.LOCK));
            if (isLocked ? !bucket.versioning().orElse(true) : entry.containsExtended(Buckets.LOCK))
                throw new CommandException(
                        "bucket " + bucket.name() + ": Object Lock requires versioning, and cannot be disabled");
            if (isLocked) Buckets.enableLock(entry);
            if (bucket.versioning().isEmpty()) return;
            // A bucket that never had versions needs no suspension.
            if (bucket.versioning().get() || entry.containsExtended(Buckets.VERSIONING))
                Buckets.versioning(bucket.versioning().get()).apply(entry);
        };
    }

    private Buckets.Change ownedBy(String owner) throws CommandException, IOException {
        IdentityFiles files = IdentityFiles.of(admin);
        if (declared.users().stream().noneMatch(user -> user.name().equals(owner)))
            files.require(RecordKind.USERS, owner);
        return Buckets.ownedBy(owner, files.account(owner, _ -> {}));
    }
}
