package dev.kelpfs.console.login;

import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.shell.console.ConsoleSession;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A user who has logged in.
 *
 * @param stored what the filer has of it
 * @param key with which the console acts for the user
 * @param identity as it is now
 * @param keyEnds when the key does not work any more; empty for a key of a user
 */
public record LoginSession(ConsoleSession stored, AccessKey key, Identity identity, Optional<Instant> keyEnds) {
    private static final String CLUSTER = "arn:aws:kelp:::cluster";

    /** What somebody may do with the cluster itself; buckets and users have the rules of S3 and IAM. */
    public enum Right {
        /** See servers, volumes and events. */
        READ("kelp:Read"),
        /** Mend and move volumes. */
        REPAIR("kelp:Repair"),
        /** Everything else. */
        CONFIGURE("kelp:Configure");

        private final String action;

        Right(String action) {
            this.action = action;
        }

        /** The name in policies. */
        public String action() {
            return action;
        }
    }

    /** Never that of another session, and no secret. */
    public String id() {
        return stored.id();
    }

    /** The name for people and records. */
    public String user() {
        return stored.user();
    }

    /** Whether the user came in by an identity provider. */
    public boolean isOfProvider() {
        return !token().isEmpty();
    }

    /** That of a session of STS, which belongs to the key; empty for the key of a user. */
    public String token() {
        return stored.credentials().token();
    }

    /**
     * Whether the user may do this to something, so that pages leave out what would always be refused.
     *
     * @param action such as {@code iam:CreateUser}
     */
    public boolean mayAnywhere(String action) {
        return identity.isAdministrator() || identity.policies().all().stream().anyMatch(policy -> policy.allowsSomewhere(action));
    }

    /** Administrators may do everything, others what a policy allows them. */
    public boolean may(Right right) {
        // The policies of such an account are about what is its own.
        if (identity.account().isSeparate()) return false;
        PolicyRequest request = new PolicyRequest(List.of(identity.principal().arn()), right.action, CLUSTER, name -> List.of());
        Decision decision = identity.decide(request);
        return decision == Decision.ALLOW || (decision == Decision.NONE && identity.isAdministrator());
    }
}
