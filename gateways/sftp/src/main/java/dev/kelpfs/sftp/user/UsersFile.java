package dev.kelpfs.sftp.user;

import dev.kelpfs.core.json.JsonTree;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.nio.FileUser;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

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
    public record Account(FileUser user, PathPermissions permissions, String password, List<String> keys) {}

    private UsersFile(Map<String, Account> accounts) {
        this.accounts = Map.copyOf(accounts);
    }

    /**
     * Parses a users file.
     *
     * @throws IllegalArgumentException if it is invalid; the message identifies the problem
     */
    public static UsersFile parse(String json) {
        JsonNode list;
        try {
            list = JsonTree.array(json);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("expected a JSON list of users: " + e.getMessage(), e);
        }
        Map<String, Account> accounts = new HashMap<>();
        for (JsonNode each : list) {
            Account account = account(each);
            if (accounts.put(account.user.name(), account) != null) {
                throw new IllegalArgumentException("duplicate user " + account.user.name());
            }
        }
        return new UsersFile(accounts);
    }

    private static Account account(JsonNode user) {
        String name = text(user, "Username");
        if (name.isEmpty()) throw new IllegalArgumentException("a user has no Username");
        try {
            Map<String, List<String>> permissions = new LinkedHashMap<>();
            user.path("Permissions").forEachEntry((path, names) -> permissions.put(path, texts(names)));
            String home = text(user, "HomeDir");
            PathPermissions parsed = PathPermissions.parse(permissions);
            return new Account(
                    new FileUser(
                            name,
                            home.isEmpty() ? HOMES.child(name) : EntryPath.parse(home),
                            (int) user.path("Uid").longValue(0),
                            (int) user.path("Gid").longValue(0),
                            () -> parsed),
                    parsed,
                    text(user, "Password"),
                    texts(user.path("PublicKeys")));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("user " + name + ": " + e.getMessage(), e);
        }
    }

    private static String text(JsonNode user, String name) {
        return user.path(name).stringValue("");
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(each -> each.stringValue("")).toList();
    }

    public Optional<Account> find(String name) {
        return Optional.ofNullable(accounts.get(name));
    }
}
