package dev.kelpfs.sftp;

import dev.kelpfs.identity.Identities;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.sftp.user.SftpUsers;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * SFTP server configuration.
 *
 * @param server the server settings, whose port is the SSH port
 * @param identities identities from files and the environment; others are stored in the filer
 * @param users reads the users file
 * @param hostKeys private keys in PEM or OpenSSH format, each with its file name; if there are none, a key is kept in
 *     the filer
 * @param authorities the public keys of the CAs that sign user certificates, one per line
 * @param logins the authentication settings
 */
public record SftpConfig(
        ServerSettings server,
        Identities identities,
        SftpUsers.Source users,
        List<HostKeyFile> hostKeys,
        List<String> authorities,
        Logins logins) {
    /** A private host key. */
    public record HostKeyFile(String name, String text) {}

    /**
     * Authentication settings.
     *
     * @param methods the enabled methods, {@code password} and {@code publickey}
     * @param attempts the number of attempts after which the connection is closed
     * @param banner text shown before login; may be empty
     * @param time the login timeout
     * @param aliveInterval the idle time after which the server sends a keep-alive to detect broken connections
     */
    public record Logins(Set<String> methods, int attempts, String banner, Duration time, Duration aliveInterval) {
        public Logins {
            methods = Set.copyOf(methods);
        }
    }

    public SftpConfig {
        hostKeys = List.copyOf(hostKeys);
        authorities = List.copyOf(authorities);
    }
}
