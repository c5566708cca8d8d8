package dev.kelpfs.identity;

import java.util.regex.Pattern;

/**
 * The name under which a user, group, role or policy is stored: {@code anna}, or {@code 123456789012:anna} in a
 * separate account with its own root user. User-chosen names contain no colon. Immutable.
 *
 * <p>Source: docs/protocol/iam.md, Accounts.
 *
 * @param account the account number; empty for the default account
 * @param name the name within the account
 */
public record AccountName(String account, String name) {
    /** The name of an account's root user. */
    public static final String ROOT = ":root";

    private static final Pattern NUMBER = Pattern.compile("[0-9]{12}|RGW[0-9]{17}");

    /** Returns whether a string is a valid account number: 12 digits, or Ceph's format. */
    public static boolean isNumber(String account) {
        return NUMBER.matcher(account).matches();
    }

    public static AccountName of(String stored) {
        int colon = stored.indexOf(':');
        boolean hasAccount = colon > 0 && isNumber(stored.substring(0, colon));
        return hasAccount
                ? new AccountName(stored.substring(0, colon), stored.substring(colon + 1))
                : new AccountName("", stored);
    }

    /** Returns the name of the file that stores the record. */
    public String stored() {
        return account.isEmpty() ? name : account + ":" + name;
    }

    public boolean isRoot() {
        return name.equals(ROOT);
    }
}
