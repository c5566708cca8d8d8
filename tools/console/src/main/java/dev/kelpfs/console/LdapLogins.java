package dev.kelpfs.console;

import dev.kelpfs.admin.ConsoleSession;
import dev.kelpfs.console.login.LoginGrant;
import dev.kelpfs.http.Request;
import dev.kelpfs.identity.action.IamApi;
import dev.kelpfs.identity.protocol.IamException;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.stored.StoredIdentities;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/** Logs in directory users with {@code AssumeRoleWithLDAPIdentity}, so that they have the same permissions as on S3. Thread-safe. */
record LdapLogins(IamApi iam, StoredIdentities identities, InstantSource clock) {
    private static final String METHOD = "LDAP";

    /**
     * Checks a user's password.
     *
     * @return empty if the name or password is wrong, or if the user is granted no policy
     * @throws IOException if the directory or the filer is unreachable
     */
    Optional<LoginGrant> authenticate(String name, String password, Request request) throws IOException {
        Map<String, String> form = Map.of(
                "LDAPUsername",
                name,
                "LDAPPassword",
                password,
                "DurationSeconds",
                Long.toString(ConsoleSession.MAX_LIFETIME.toSeconds()));
        ResponseDocument session;
        try {
            session = ProviderLogins.callSts(iam, "AssumeRoleWithLDAPIdentity", form, request, clock.instant());
        } catch (IamException e) {
            if (e.code().equals("IDPCommunicationError")) throw new IOException(e.reason(), e);
            return Optional.empty();
        }
        String token = session.text("SessionToken");
        return Optional.of(new LoginGrant(
                identities.holderOf(session.text("AccessKeyId"), token),
                token,
                "ldap " + session.text("LDAPUserDN"),
                session.text("LDAPUsername") + " (" + METHOD + ")",
                METHOD,
                Instant.parse(session.text("Expiration")),
                ""));
    }
}
