package dev.kelpfs.identity.stored;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.identity.AccountName;
import dev.kelpfs.identity.protocol.IamError;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
        Map<String, Value> all = fields(read(transaction), member);
        Map<String, Map<String, String>> found = new HashMap<>();
        for (String holder : holders) {
            Map<String, String> documents = new LinkedHashMap<>();
            fields(all, transaction.stored(holder)).forEach((name, document) -> documents.put(name, json(document)));
            found.put(holder, documents);
        }
        return found;
    }

    /** Replaces all policies of a user or group. */
    public void put(IamFiles.Transaction transaction, String holder, Map<String, String> documents) throws IOException {
        Struct file = read(transaction);
        Struct.Builder holders =
                file.getFieldsOrDefault(member, Value.getDefaultInstance()).getStructValue().toBuilder();
        Struct.Builder own = Struct.newBuilder();
        documents.forEach((name, document) -> own.putFields(
                name, Value.newBuilder().setStructValue(parse(document)).build()));
        if (documents.isEmpty()) holders.removeFields(transaction.stored(holder));
        else
            holders.putFields(
                    transaction.stored(holder),
                    Value.newBuilder().setStructValue(own).build());
        String account = AccountName.of(transaction.stored(holder)).account();
        int accountBytes = account.isEmpty()
                ? 0
                : holders.getFieldsMap().entrySet().stream()
                        .filter(each -> AccountName.of(each.getKey()).account().equals(account))
                        .mapToInt(each -> json(each.getValue()).length())
                        .sum();
        if (accountBytes > MAX_BYTES_PER_ACCOUNT) {
            throw IamError.LIMIT_EXCEEDED.failure("the account's inline policies exceed " + MAX_BYTES_PER_ACCOUNT
                    + " bytes in total; create and attach managed policies instead");
        }
        String text = json(Value.newBuilder()
                .setStructValue(file.toBuilder()
                        .putFields(
                                member,
                                Value.newBuilder().setStructValue(holders).build()))
                .build());
        if (text.length() > MAX_BYTES) {
            throw IamError.LIMIT_EXCEEDED.failure("the inline policies of all users and groups exceed " + MAX_BYTES
                    + " bytes in total; create and attach managed policies instead");
        }
        transaction.put(IdentityRecords.INLINE, text);
    }

    private static Struct read(IamFiles.Transaction transaction) throws IOException {
        Optional<String> text = transaction.text(IdentityRecords.INLINE);
        return text.isEmpty() ? Struct.getDefaultInstance() : parse(text.get());
    }

    private static Struct parse(String json) {
        Struct.Builder parsed = Struct.newBuilder();
        try {
            JsonFormat.parser().merge(json, parsed);
            return parsed.build();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(
                    IdentityRecords.INLINE + " or a policy is not valid JSON: " + e.getMessage(), e);
        }
    }

    private static String json(Value value) {
        try {
            return JsonFormat.printer().omittingInsignificantWhitespace().print(value);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("cannot serialize parsed JSON", e);
        }
    }

    private static Map<String, Value> fields(Struct object, String name) {
        return fields(object.getFieldsMap(), name);
    }

    private static Map<String, Value> fields(Map<String, Value> object, String name) {
        return object.getOrDefault(name, Value.getDefaultInstance())
                .getStructValue()
                .getFieldsMap();
    }
}
