package dev.kelpfs.s3.notification;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.Principal;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.identity.stored.IamAccount;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * SNS topics: user-created names to which bucket rules can publish events. Events published to a topic go to the
 * operator-defined target of the same name, and are not delivered if there is none. Thread-safe.
 *
 * <p>Source: docs/protocol/iam.md, Topics.
 */
public final class Topics {
    /** Directory that holds one file per topic, named {@code account:name}. */
    private static final EntryPath DIRECTORY = EntryPath.parse("/etc/s3/topics");

    private static final String POLICY = "Kelp-Topic-Policy";
    private static final Pattern ARN = Pattern.compile("arn:aws:sns:[^:]*:([0-9A-Z]+):([A-Za-z0-9_-]{1,256})");
    private static final int FILE_MODE = 0600;

    private final FileTree files;
    private final Supplier<Identities> identities;
    private final InstantSource clock;

    public Topics(FileTree files, Supplier<Identities> identities, InstantSource clock) {
        this.files = files;
        this.identities = identities;
        this.clock = clock;
    }

    /**
     * A topic name.
     *
     * @param account the account number
     */
    record Name(String account, String name) {
        String arn() {
            return "arn:aws:sns:us-east-1:" + account + ":" + name;
        }

        private EntryPath path() {
            return DIRECTORY.child(account + ":" + name);
        }

        /** Parses a topic ARN; returns empty for anything else. */
        static Optional<Name> parse(String arn) {
            Matcher parts = ARN.matcher(arn);
            return parts.matches() ? Optional.of(new Name(parts.group(1), parts.group(2))) : Optional.empty();
        }
    }

    static String account(Identity caller) {
        String separate = IamAccount.of(caller).separate();
        return separate.isEmpty() ? Principal.DEFAULT_ACCOUNT : separate;
    }

    /**
     * Returns a topic's policy, which is an empty string if it has none, or an empty optional if the topic does not
     * exist.
     */
    Optional<String> policy(Name topic) throws IOException {
        return files.find(topic.path())
                .map(entry ->
                        entry.getExtendedOrDefault(POLICY, ByteString.EMPTY).toStringUtf8());
    }

    /** Creates a topic or replaces its policy. */
    void put(Name topic, String policy) throws IOException {
        long now = clock.instant().getEpochSecond();
        Entry entry = Entry.newBuilder()
                .putExtended(POLICY, ByteString.copyFromUtf8(policy))
                .setAttributes(
                        FuseAttributes.newBuilder().setMtime(now).setCrtime(now).setFileMode(FILE_MODE))
                .build();
        files.change(List.of(topic.path()), changes -> {
            changes.put(topic.path(), entry);
            return topic;
        });
    }

    void delete(Name topic) throws IOException {
        files.change(List.of(topic.path()), changes -> {
            if (changes.find(topic.path()).isPresent()) changes.delete(topic.path());
            return topic;
        });
    }

    /**
     * Lists an account's topics in name order.
     *
     * @param after the name to start after; empty to start at the beginning
     */
    List<Name> list(String account, String after, int limit) throws IOException {
        List<Name> found = new ArrayList<>();
        String prefix = account + ":";
        files.list(DIRECTORY, new NameRange(after.isEmpty() ? "" : prefix + after, false, prefix), entry -> {
            found.add(new Name(account, entry.getName().substring(prefix.length())));
            return found.size() < limit;
        });
        return found;
    }

    /**
     * Returns whether a caller may perform an action on a topic. Within the topic's account, an allow in either the
     * caller's policies or the topic policy is enough; cross-account access needs both.
     *
     * @param action an action such as {@code sns:Publish}
     * @param keys returns the values of a lowercase condition key
     */
    boolean allows(Identity caller, String action, Name topic, String policy, Function<String, List<String>> keys) {
        PolicyRequest request =
                new PolicyRequest(identities.get().principals(caller, false), action, topic.arn(), keys);
        Decision topicDecision = policy.isEmpty()
                ? Decision.NONE
                : Policy.stored(policy, alreadyValidated -> {}).decide(request);
        Decision callerDecision = caller.decide(request);
        if (topicDecision == Decision.DENY || callerDecision == Decision.DENY) return false;
        boolean hasPermission = callerDecision == Decision.ALLOW || caller.isAdministrator();
        return account(caller).equals(topic.account)
                ? hasPermission || topicDecision == Decision.ALLOW
                : caller.isAdministrator() || (hasPermission && topicDecision == Decision.ALLOW);
    }

    /**
     * Returns whether a caller's rule may publish events to a topic.
     *
     * @return empty if the ARN is not that of an existing topic
     */
    Optional<Boolean> mayPublish(Identity caller, String arn) throws IOException {
        Optional<Name> topic = Name.parse(arn);
        Optional<String> policy = topic.isEmpty() ? Optional.empty() : policy(topic.get());
        // Permission to configure the bucket is enough to publish to topics in the caller's own account.
        return policy.map(text -> topic.get().account.equals(account(caller))
                || allows(caller, "sns:Publish", topic.get(), text, key -> List.of()));
    }
}
