package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.sftp.SftpConfig;
import dev.kelpfs.sftp.SftpConfig.HostKeyFile;
import dev.kelpfs.sftp.SftpServer;
import dev.kelpfs.sftp.user.UsersFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** SFTP server settings. Source: docs/sftp.md, Users. */
final class SftpSettings {
    static final String ROLE = "sftp";
    private static final String KIND = "SFTP server";
    private static final Set<String> METHODS = Set.of("password", "publickey");
    private static final int MAX_AUTH_ATTEMPTS = 100;

    private SftpSettings() {}

    /** Returns the settings for a server that shares a process with others. */
    static SftpConfig config(
            ScopedFlags flags,
            ProcessContext context,
            HostAddresses hosts,
            SecuritySettings security,
            Identities identities)
            throws StartException {
        return config(flags, context, hosts.withoutGrpc(flags, 0, security), identities);
    }

    /**
     * Returns the server's settings.
     *
     * @param identities identities from files and the environment
     */
    static SftpConfig config(ScopedFlags flags, ProcessContext context, ServerSettings server, Identities identities)
            throws StartException {
        String users = flags.text("userStoreFile");
        return new SftpConfig(
                server,
                identities,
                () -> UsersFile.parse(users.isEmpty() ? "[]" : text(context, LocalPath.of(users))),
                hostKeys(flags, context),
                authorities(flags, context),
                new SftpConfig.Logins(
                        methods(flags),
                        flags.integer("maxAuthTries", 1, MAX_AUTH_ATTEMPTS),
                        flags.text("bannerMessage"),
                        flags.duration("loginGraceTime"),
                        flags.duration("clientAliveInterval")));
    }

    private static Set<String> methods(ScopedFlags flags) throws StartException {
        Set<String> methods = Set.copyOf(S3Settings.items(flags.text("authMethods")));
        if (!methods.isEmpty() && METHODS.containsAll(methods)) return methods;
        throw new StartException("-" + flags.name("authMethods") + " must be password, publickey or both, got "
                + flags.text("authMethods"));
    }

    private static List<HostKeyFile> hostKeys(ScopedFlags flags, ProcessContext context) throws StartException {
        List<Path> files = new ArrayList<>();
        if (!flags.text("sshPrivateKey").isEmpty()) files.add(LocalPath.of(flags.text("sshPrivateKey")));
        String folder = flags.text("hostKeysFolder");
        try {
            if (!folder.isEmpty()) {
                // Skip the public keys, which are stored next to the private ones.
                context.disk().get().list(LocalPath.of(folder)).stream()
                        .filter(name -> !name.endsWith(".pub"))
                        .sorted()
                        .forEach(name -> files.add(LocalPath.of(folder).resolve(name)));
            }
            List<HostKeyFile> keys = new ArrayList<>();
            for (Path file : files) keys.add(new HostKeyFile(file.toString(), text(context, file)));
            return keys;
        } catch (IOException e) {
            throw new StartException("failed to read the SFTP host keys: " + e.getMessage(), e);
        }
    }

    private static List<String> authorities(ScopedFlags flags, ProcessContext context) throws StartException {
        String file = flags.text("trustedUserCAKeysFile");
        if (file.isEmpty()) return List.of();
        try {
            return text(context, LocalPath.of(file))
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new StartException("-" + flags.name("trustedUserCAKeysFile") + ": " + e.getMessage(), e);
        }
    }

    private static String text(ProcessContext context, Path file) throws IOException {
        return context.files().read(file).orElseThrow(() -> new IOException(file + " does not exist"));
    }

    /** Creates an SFTP server that uses the in-process filer, which must be started first. */
    static Component component(SftpConfig config, StandbyFiler filer) {
        Component local =
                new Component(KIND, ROLE, context -> SftpServer.start(config, context.files(), context.environment()));
        return filer.gateway(local, filers -> component(config, filers));
    }

    /**
     * Creates an SFTP server that connects to remote filers.
     *
     * @param filers the filer addresses
     */
    static Component component(SftpConfig config, List<ServerAddress> filers) {
        return new Component(KIND, ROLE, context -> SftpServer.start(config, filers, context.environment()));
    }
}
