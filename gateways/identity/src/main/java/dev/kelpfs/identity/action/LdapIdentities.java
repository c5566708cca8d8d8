package dev.kelpfs.identity.action;

import dev.kelpfs.core.Hashes;
import dev.kelpfs.filesystem.MemoryReads;
import dev.kelpfs.identity.ldap.LdapDirectory;
import dev.kelpfs.identity.protocol.CallParameters;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.stored.IamAccount;
import dev.kelpfs.wire.kelp.IamSession;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles {@code AssumeRoleWithLDAPIdentity}, a MinIO extension that exchanges a directory password for a session. */
final class LdapIdentities {
    private static final Logger LOG = LoggerFactory.getLogger(LdapIdentities.class);
    private static final int MAX_STEM_LENGTH = 31;
    private static final int HASH_BYTES = 16;
    private static final Pattern HASHED = Pattern.compile(".*=[0-9a-f]{32}");

    private final Sessions sessions;
    private final Optional<LdapDirectory> directory;

    LdapIdentities(Sessions sessions, Optional<LdapDirectory> directory) {
        this.sessions = sessions;
        this.directory = directory;
    }

    void assumeRole(Call call, ResponseDocument response) throws IOException {
        MemoryReads.requireBlockingAllowed();
        CallParameters form = call.form();
        if (form.has("RoleArn"))
            throw IamError.VALIDATION_ERROR.failure("LDAP users get the policies of [ldap.grant] sections, not a role");
        int seconds = sessions.seconds(form, Optional.empty());
        LdapDirectory.User user = authenticate(form.required("LDAPUsername"), form.required("LDAPPassword"));
        if (user.policies().isEmpty())
            throw IamError.ACCESS_DENIED.failure("no [ldap.grant] section names " + user.dn() + " or its groups");
        IamSession.Builder session = IamSession.newBuilder()
                .setProvider(LdapDirectory.PROVIDER)
                .setName(sessionName(user.name()))
                .putClaims("ldap:user", user.dn())
                .putClaims("ldap:username", user.name())
                .addAllGrantedPolicyNames(user.policies());
        sessions.limit(session, form, IamAccount.DEFAULT);
        sessions.respond(response, session, seconds, Optional.empty());
        response.text("LDAPUserDN", user.dn()).text("LDAPUsername", user.name());
    }

    /** Returns a session name that no other user name maps to: a name that must be altered gets a hash appended. */
    static String sessionName(String user) {
        String name = Sessions.nameOf(user);
        if (name.equals(user) && !HASHED.matcher(name).matches()) return name;
        return name.substring(0, Math.min(MAX_STEM_LENGTH, name.length())) + "="
                + HexFormat.of()
                        .formatHex(Hashes.sha256().digest(user.getBytes(StandardCharsets.UTF_8)), 0, HASH_BYTES);
    }

    private LdapDirectory.User authenticate(String username, String password) {
        try {
            return directory
                    .orElseThrow(() -> IamError.NOT_IMPLEMENTED.failure("security.toml has no [ldap] section"))
                    .authenticate(username, password)
                    .orElseThrow(() -> IamError.ACCESS_DENIED.failure("invalid LDAP user name or password"));
        } catch (IOException e) {
            // The caller is anonymous, so only the log gets the details.
            LOG.warn("LDAP login failed: {}", e.getMessage());
            throw IamError.PROVIDER_UNREACHABLE.failure("the LDAP query failed; the server's log has the reason");
        }
    }
}
