package dev.kelpfs.console.login;

import dev.kelpfs.admin.ConsoleSession;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.PolicyRequest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The session of a logged-in user.
 *
 * @param stored the session record in the filer
 * @param key the key that the console uses on the user's behalf
 * @param identity the user's current identity
 * @param keyExpiry when the key expires; empty for a user's long-term key
 */
public record LoginSession(ConsoleSession stored, AccessKey key, Identity identity, Optional<Instant> keyExpiry) {
    private static final String CLUSTER = "arn:aws:kelp:::cluster";

    /** Cluster-level permissions. Buckets and users are governed by S3 and IAM policies instead. */
    public enum Permission {
        /** View servers, volumes and events. */
        READ("kelp:Read"),
        /** Repair and move volumes. */
        REPAIR("kelp:Repair"),
        /** List and restore deleted files in any bucket, and create snapshots. */
        RESTORE("kelp:Restore"),
        /** Delete snapshots. */
        PURGE("kelp:Purge"),
        /** All other cluster operations. */
        CONFIGURE("kelp:Configure");

        private final String action;

        Permission(String action) {
            this.action = action;
        }
    }

    /** Returns the session id, which is unique and not secret. */
    public String id() {
        return stored.id();
    }

    /** Returns the user name for display and the audit log. */
    public String user() {
        return stored.user();
    }

    /** Returns whether the user logged in through an identity provider. */
    public boolean isFederated() {
        return !token().isEmpty();
    }

    /** Returns the STS session token of the key, or an empty string for a user's long-term key. */
    public String token() {
        return stored.credentials().token();
    }

    /**
     * Returns whether the user may perform the action on any resource, so that pages can hide actions that would always
     * be denied.
     *
     * @param action an action such as {@code iam:CreateUser}
     */
    public boolean mayAnywhere(String action) {
        return identity.isAdministrator()
                || identity.policies().all().stream().anyMatch(policy -> policy.allowsOnAnyResource(action));
    }

    /**
     * Returns whether the user has a permission. Administrators have all permissions; other users need a policy that
     * grants it.
     */
    public boolean may(Permission permission) {
        // A separate account's policies apply only to its own resources.
        if (identity.account().isSeparate()) return false;
        PolicyRequest request =
                new PolicyRequest(List.of(identity.principal().arn()), permission.action, CLUSTER, name -> List.of());
        Decision decision = identity.decide(request);
        return decision == Decision.ALLOW || (decision == Decision.NONE && identity.isAdministrator());
    }
}
