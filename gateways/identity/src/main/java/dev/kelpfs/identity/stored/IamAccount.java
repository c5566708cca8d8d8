package dev.kelpfs.identity.stored;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.kelpfs.identity.AccountName;
import dev.kelpfs.identity.BuiltInPolicies;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.Principal;
import dev.kelpfs.identity.Role;
import dev.kelpfs.identity.protocol.IamError;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The account whose records a call reads and modifies. Other accounts' records are not visible to the call. Immutable.
 *
 * @param separate the number of an account with its own root user; empty for the default account
 * @param number the account number in ARNs; empty for callers without an account, as in Ceph
 */
public record IamAccount(String separate, String number) {
    public static final IamAccount DEFAULT = new IamAccount("", Principal.DEFAULT_ACCOUNT);
    /**
     * Maximum number of records of each kind in an account with its own root user. The limit exists because such an
     * account may belong to a tenant, and every gateway keeps all accounts' records in memory.
     */
    public static final int MAX_RECORDS = 5000;
    /** Record fields that contain the record's own name or the names of other records. */
    private static final List<String> NAME_FIELDS = List.of("name", "members", "policy_names");

    public static IamAccount of(Identity caller) {
        if (caller.account().isSeparate()) return separate(caller.account().id());
        return caller.principal().account().isEmpty() ? new IamAccount("", "") : DEFAULT;
    }

    public static IamAccount of(Role role) {
        return role.account().isSeparate() ? separate(role.account().id()) : DEFAULT;
    }

    /**
     * Returns a separate account.
     *
     * @param number the number of an account with its own root user
     */
    public static IamAccount separate(String number) {
        return new IamAccount(number, number);
    }

    /** Returns whether the account number in an ARN refers to this account. */
    public boolean isOwn(String other) {
        return other.equals(number)
                || (separate.isEmpty() && (other.isEmpty() || other.equals(Principal.DEFAULT_ACCOUNT)));
    }

    /**
     * Checks that one more record fits within the quota.
     *
     * @param records the current number of records of this kind
     * @throws dev.kelpfs.identity.protocol.IamException LimitExceeded if the quota is reached
     */
    public void requireWithinQuota(String kind, int records) {
        if (separate.isEmpty() || records < MAX_RECORDS) return;
        throw IamError.LIMIT_EXCEEDED.failure("an account can have at most " + MAX_RECORDS + " " + kind + " records");
    }

    /** Returns a record's stored name, which is unique across accounts. */
    public String stored(String name) {
        return BuiltInPolicies.ALL.containsKey(name) ? name : new AccountName(separate, name).stored();
    }

    /** Returns whether a record belongs to this account. */
    public boolean holds(AccountName name) {
        return name.account().equals(separate);
    }

    /** Converts a record to its stored form. */
    <M extends Message> M stored(M record) {
        return separate.isEmpty() ? record : renamed(record, this::stored);
    }

    /** Converts a record to the form that the account's users see. */
    <M extends Message> M shown(M record) {
        return separate.isEmpty()
                ? record
                : renamed(record, name -> AccountName.of(name).name());
    }

    private static <M extends Message> M renamed(M record, UnaryOperator<String> change) {
        Message.Builder changed = record.toBuilder();
        for (String each : NAME_FIELDS) {
            FieldDescriptor field = record.getDescriptorForType().findFieldByName(each);
            if (field == null) continue;
            if (!field.isRepeated()) {
                changed.setField(field, change.apply((String) record.getField(field)));
                continue;
            }
            for (int i = 0; i < record.getRepeatedFieldCount(field); i++) {
                changed.setRepeatedField(field, i, change.apply((String) record.getRepeatedField(field, i)));
            }
        }
        @SuppressWarnings("unchecked")
        M built = (M) changed.build();
        return built;
    }
}
