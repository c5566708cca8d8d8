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
 * The account whose records a call reads and changes. Those of others do not exist for it. Immutable.
 *
 * @param separate number of an account with a root user of its own; empty for the common one
 * @param number as it is in ARNs; empty for callers outside of accounts, as in Ceph
 */
public record IamAccount(String separate, String number) {
    public static final IamAccount COMMON = new IamAccount("", Principal.DEFAULT_ACCOUNT);
    /**
     * Most records of each kind in an account with a root user, who may be a customer: all gateways keep those of all accounts in memory.
     */
    public static final int MOST_RECORDS = 5000;
    /** Fields of records with their own name, or with names of others. */
    private static final List<String> NAMES = List.of("name", "members", "policy_names");

    public static IamAccount of(Identity caller) {
        if (caller.account().isSeparate()) return separate(caller.account().id());
        return caller.principal().account().isEmpty() ? new IamAccount("", "") : COMMON;
    }

    public static IamAccount of(Role role) {
        return role.account().isSeparate() ? separate(role.account().id()) : COMMON;
    }

    /** @param number of an account with a root user of its own */
    public static IamAccount separate(String number) {
        return new IamAccount(number, number);
    }

    /** Whether the number in an ARN means this account. */
    public boolean isOwn(String other) {
        return other.equals(number) || (separate.isEmpty() && (other.isEmpty() || other.equals(Principal.DEFAULT_ACCOUNT)));
    }

    /** @param records that it has of a kind @throws dev.kelpfs.identity.protocol.IamException LimitExceeded if there can be no more */
    public void requireRoom(String kind, int records) {
        if (separate.isEmpty() || records < MOST_RECORDS) return;
        throw IamError.LIMIT_EXCEEDED.failure("an account can have at most " + MOST_RECORDS + " " + kind + " records");
    }

    /** The name of a record among those of all accounts. */
    public String stored(String name) {
        return BuiltInPolicies.ALL.containsKey(name) ? name : new AccountName(separate, name).stored();
    }

    /** Whether a record is of this account. */
    public boolean holds(AccountName name) {
        return name.account().equals(separate);
    }

    /** A record as it is stored. */
    <M extends Message> M stored(M record) {
        return separate.isEmpty() ? record : renamed(record, this::stored);
    }

    /** A record as the users of the account know it. */
    <M extends Message> M shown(M record) {
        return separate.isEmpty() ? record : renamed(record, name -> AccountName.of(name).name());
    }

    private static <M extends Message> M renamed(M record, UnaryOperator<String> change) {
        Message.Builder changed = record.toBuilder();
        for (String each : NAMES) {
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
