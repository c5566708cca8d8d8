package dev.kelpfs.identity.action;

import com.google.protobuf.Message;
import dev.kelpfs.identity.AccountName;
import dev.kelpfs.identity.BuiltInPolicies;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.stored.IamAccount;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.identity.stored.StoredRecord;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds and parses the ARNs of one account's records, such as {@code arn:aws:iam::000000000000:user/path/name}. Has no
 * side effects.
 */
record Arns(IamAccount account) {
    private static final Pattern ARN = Pattern.compile("arn:aws:iam::([A-Z0-9]*):([a-z-]+)/(.+)");

    <M extends Message> String of(RecordKind<M> kind, StoredRecord<M> record) {
        return of(kind, record.details().getPath(), record.name());
    }

    /**
     * Returns the ARN for a record name.
     *
     * @param path the IAM path, with a leading and a trailing slash
     */
    String of(RecordKind<?> kind, String path, String name) {
        String start = "arn:aws:iam::" + account.number() + ":";
        return name.equals(AccountName.ROOT) ? start + "root" : start + kind.label() + path + name;
    }

    /**
     * Extracts the record name from an ARN.
     *
     * @throws dev.kelpfs.identity.protocol.IamException ValidationError if the ARN does not denote a record of this
     *     kind in this account
     */
    String name(RecordKind<?> kind, String arn) {
        Matcher parts = ARN.matcher(arn);
        if (parts.matches() && account.isOwn(parts.group(1)) && parts.group(2).equals(kind.label())) {
            String name = kind == RecordKind.PROVIDERS
                    ? parts.group(3)
                    : parts.group(3).substring(parts.group(3).lastIndexOf('/') + 1);
            // Reject names that start with an account number, which in the default account would resolve to another
            // account's record.
            if (account.holds(AccountName.of(account.stored(name)))) return name;
        }
        throw IamError.VALIDATION_ERROR.failure("expected " + of(kind, "/", "<name>") + ", got \"" + arn + "\"");
    }

    /** Returns the name by which records refer to a policy: its plain name, or the full ARN for a built-in policy. */
    String policyName(String arn) {
        if (BuiltInPolicies.ALL.containsKey(arn)) return arn;
        if (arn.startsWith(BuiltInPolicies.PREFIX)) {
            throw IamError.NO_SUCH_ENTITY.failure(
                    "policy " + arn + " does not exist; the available AWS managed policies are "
                            + BuiltInPolicies.ALL.keySet().stream().sorted().toList());
        }
        return name(RecordKind.POLICIES, arn);
    }
}
