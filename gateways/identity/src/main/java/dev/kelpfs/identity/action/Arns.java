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

/** The names of records of one account in policies and answers: {@code arn:aws:iam::000000000000:user/path/name}. Pure. */
record Arns(IamAccount account) {
    private static final Pattern ARN = Pattern.compile("arn:aws:iam::([A-Z0-9]*):([a-z-]+)/(.+)");

    <M extends Message> String of(RecordKind<M> kind, StoredRecord<M> record) {
        return of(kind, record.details().getPath(), record.name());
    }

    /** @param path with a slash at both ends */
    String of(RecordKind<?> kind, String path, String name) {
        String start = "arn:aws:iam::" + account.number() + ":";
        return name.equals(AccountName.ROOT) ? start + "root" : start + kind.word() + path + name;
    }

    /** The name of the record with an ARN. @throws dev.kelpfs.identity.protocol.IamException ValidationError if it is of no such record */
    String name(RecordKind<?> kind, String arn) {
        Matcher parts = ARN.matcher(arn);
        if (parts.matches() && account.isOwn(parts.group(1)) && parts.group(2).equals(kind.word())) {
            String name = kind == RecordKind.PROVIDERS ? parts.group(3) : parts.group(3).substring(parts.group(3).lastIndexOf('/') + 1);
            // In the common account, a name that begins with a number would be that of a record of another one.
            if (account.holds(AccountName.of(account.stored(name)))) return name;
        }
        throw IamError.VALIDATION_ERROR.failure("expected " + of(kind, "/", "<name>") + ", got \"" + arn + "\"");
    }

    /** What records have in place of the ARN of a policy: its name, or the ARN itself of a built-in one. */
    String policyName(String arn) {
        if (BuiltInPolicies.ALL.containsKey(arn)) return arn;
        if (arn.startsWith(BuiltInPolicies.PREFIX)) {
            throw IamError.NO_SUCH_ENTITY.failure(
                    "policy " + arn + " does not exist; the available AWS managed policies are " + BuiltInPolicies.ALL.keySet().stream().sorted().toList());
        }
        return name(RecordKind.POLICIES, arn);
    }
}
