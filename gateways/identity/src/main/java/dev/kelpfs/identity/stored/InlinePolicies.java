package dev.kelpfs.identity.stored;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.core.json.JsonTree;
import dev.kelpfs.identity.AccountName;
import dev.kelpfs.identity.protocol.IamError;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The inline policies of users and groups. As in SeaweedFS, all of them are stored in one file,
 * {@code /etc/iam/policies.json}; its other content is preserved.
 *
 * <p>Source: docs/protocol/s3.md, Identities.
 */
public enum InlinePolicies {
    OF_USERS("inlinePolicies"),
    OF_GROUPS("groupInlinePolicies");

    /** Size limit for the file, which is reread in full after every change. */
    private static final int MAX_BYTES = 4 << 20;
    /**
     * Size limit for the inline policies of one account with its own root user, so that it cannot use up the shared
     * file.
     */
    private static final int MAX_BYTES_PER_ACCOUNT = MAX_BYTES / 8;

    private final String member;

    InlinePolicies(String member) {
        this.member = member;
    }

    /** Returns the policy documents of a user or group, by policy name. */
    public Map<String, String> of(IamFiles.Transaction transaction, String holder) throws IOException {
        return requireNonNull(of(transaction, List.of(holder)).get(holder));
    }

    /** Returns the policy documents of several users or groups, reading the file only once. */
    public Map<String, Map<String, String>> of(IamFiles.Transaction transaction, Collection<String> holders)
            throws IOException {
        JsonNode all = read(transaction).path(member);
        Map<String, Map<String, String>> found = new HashMap<>();
        for (String holder : holders) {
            Map<String, String> documents = new LinkedHashMap<>();
            all.path(transaction.stored(holder))
                    .forEachEntry((name, document) -> documents.put(name, document.toString()));
            found.put(holder, documents);
        }
        return found;
    }

    /** Replaces all policies of a user or group. */
    public void put(IamFiles.Transaction transaction, String holder, Map<String, String> documents) throws IOException {
        ObjectNode file = read(transaction);
        ObjectNode holders = file.path(member) instanceof ObjectNode stored ? stored : file.putObject(member);
        if (documents.isEmpty()) {
            holders.remove(transaction.stored(holder));
        } else {
            ObjectNode own = holders.putObject(transaction.stored(holder));
            documents.forEach((name, document) -> own.set(name, parse(document)));
        }
        String account = AccountName.of(transaction.stored(holder)).account();
        int accountBytes = account.isEmpty()
                ? 0
                : holders.properties().stream()
                        .filter(each -> AccountName.of(each.getKey()).account().equals(account))
                        .mapToInt(each -> each.getValue().toString().length())
                        .sum();
        if (accountBytes > MAX_BYTES_PER_ACCOUNT) {
            throw IamError.LIMIT_EXCEEDED.failure("the account's inline policies exceed " + MAX_BYTES_PER_ACCOUNT
                    + " bytes in total; create and attach managed policies instead");
        }
        String text = file.toString();
        if (text.length() > MAX_BYTES) {
            throw IamError.LIMIT_EXCEEDED.failure("the inline policies of all users and groups exceed " + MAX_BYTES
                    + " bytes in total; create and attach managed policies instead");
        }
        transaction.put(IdentityRecords.INLINE, text);
    }

    private static ObjectNode read(IamFiles.Transaction transaction) throws IOException {
        return parse(transaction.text(IdentityRecords.INLINE).orElse("{}"));
    }

    private static ObjectNode parse(String json) {
        try {
            return JsonTree.object(json);
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException(IdentityRecords.INLINE + " or a policy: " + e.getMessage(), e);
        }
    }

    /** Moves a holder's policies to its new name. */
    public void rename(IamFiles.Transaction transaction, String holder, String newName) throws IOException {
        Map<String, String> documents = of(transaction, holder);
        if (documents.isEmpty()) return;
        put(transaction, holder, Map.of());
        put(transaction, newName, documents);
    }
}
