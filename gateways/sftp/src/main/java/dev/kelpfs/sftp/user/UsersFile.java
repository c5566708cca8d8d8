package dev.kelpfs.sftp.user;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.ListValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.entry.EntryPath;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The users in a JSON file: a list of objects with {@code Username}, {@code Password}, {@code PublicKeys},
 * {@code HomeDir}, {@code Permissions}, {@code Uid} and {@code Gid}. Immutable.
 *
 * <p>Source: docs/sftp.md, Users.
 */
public final class UsersFile {
    /** Parent of the default home directories. */
    private static final EntryPath HOMES = EntryPath.parse("/home");

    private final Map<String, Account> accounts;

    /**
     * A user and its credentials.
     *
     * @param password the plaintext password or a bcrypt hash; empty if the user has none
     * @param keys lines in {@code authorized_keys} format
     */
    public record Account(SftpUser user, String password, List<String> keys) {}

    private UsersFile(Map<String, Account> accounts) {
        this.accounts = Map.copyOf(accounts);
    }

    /**
     * Parses a users file.
     *
     * @throws IllegalArgumentException if it is invalid; the message identifies the problem
     */
    public static UsersFile parse(String json) {
        ListValue.Builder list = ListValue.newBuilder();
        try {
            JsonFormat.parser().merge(json, list);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("expected a JSON list of users: " + e.getMessage(), e);
        }
        Map<String, Account> accounts = new HashMap<>();
        for (Value each : list.getValuesList()) {
            Account account = account(each.getStructValue());
            if (accounts.put(account.user.name(), account) != null) {
                throw new IllegalArgumentException("duplicate user " + account.user.name());
            }
        }
        return new UsersFile(accounts);
    }

    private static Account account(Struct user) {
        String name = text(user, "Username");
        if (name.isEmpty()) throw new IllegalArgumentException("a user has no Username");
        try {
            Map<String, List<String>> permissions = new LinkedHashMap<>();
            field(user, "Permissions")
                    .getStructValue()
                    .getFieldsMap()
                    .forEach((path, names) -> permissions.put(path, texts(names)));
            String home = text(user, "HomeDir");
            return new Account(
                    new SftpUser(
                            name,
                            home.isEmpty() ? HOMES.child(name) : EntryPath.parse(home),
                            (int) field(user, "Uid").getNumberValue(),
                            (int) field(user, "Gid").getNumberValue(),
                            PathPermissions.parse(permissions)),
                    text(user, "Password"),
                    texts(field(user, "PublicKeys")));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("user " + name + ": " + e.getMessage(), e);
        }
    }

    private static Value field(Struct user, String name) {
        return user.getFieldsMap().getOrDefault(name, Value.getDefaultInstance());
    }

    private static String text(Struct user, String name) {
        return field(user, name).getStringValue();
    }

    private static List<String> texts(Value list) {
        return list.getListValue().getValuesList().stream()
                .map(Value::getStringValue)
                .toList();
    }

    public Optional<Account> find(String name) {
        return Optional.ofNullable(accounts.get(name));
    }
}
