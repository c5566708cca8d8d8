package dev.kelpfs.console.login;

import dev.kelpfs.identity.Identities.KeyHolder;
import java.time.Instant;

/**
 * The result of a successful authentication.
 *
 * @param holder the identity and key that the console acts with
 * @param token STS session token of the key; empty for a user's long-term key
 * @param subject unique identifier of the user
 * @param user name for display and the audit log
 * @param loginMethod how the user logged in, as stored in {@link dev.kelpfs.admin.ConsoleSession}
 * @param validUntil when the login must be renewed with the identity provider; far in the future for other logins
 * @param renewal refresh token for the provider; empty if the login cannot be renewed
 */
public record LoginGrant(
        KeyHolder holder,
        String token,
        String subject,
        String user,
        String loginMethod,
        Instant validUntil,
        String renewal) {
    /** Login method of the administrator login configured by flags. */
    static final String PASSWORD = "password";

    private static LoginGrant ofUser(KeyHolder holder, String loginMethod) {
        String user = holder.identity().name();
        return new LoginGrant(holder, "", "user " + user, user, loginMethod, Instant.MAX, "");
    }

    /** Creates a grant for a login with an access key and secret key. */
    public static LoginGrant ofKey(KeyHolder holder) {
        return ofUser(holder, holder.key().id());
    }

    /** Creates a grant for a login with a printed login link. */
    public static LoginGrant ofLink(KeyHolder holder) {
        return ofUser(holder, "link");
    }

    /** Creates a grant for a login with the password configured by flags. */
    public static LoginGrant ofPassword(KeyHolder holder) {
        return ofUser(holder, PASSWORD);
    }
}
