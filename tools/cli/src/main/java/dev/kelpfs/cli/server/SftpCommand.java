package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.sftp.SftpConfig;
import dev.kelpfs.sftp.SftpConfig.HostKeyFile;
import dev.kelpfs.sftp.SftpServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The {@code weed sftp} command. Source: docs/protocol/command-line.md, weed sftp. */
public final class SftpCommand {
    static final String ROLE = "sftp";
    static final String PREFIX = "sftp.";

    public static final Command COMMAND = Command.named("sftp", "start an SFTP server for a running filer")
            .example("-port=2022 -filer=localhost:8888 -userStoreFile=users.json")
            .description("""
                Serves the filer's files to sftp, scp, sshfs and other clients. Users log in with a password or key from
                -userStoreFile, or with an S3 access key id and secret as user name and password.
                weed server -sftp runs the filer in the same process, which is faster.""")
            .flags(SftpCommand::sharedFlags)
            .flags(
                    Gateway.FILER,
                    Flag.text("dataCenter", "", "data center of this server").ignored("preferred data center"))
            .flags(ProcessFlags.ALL)
            .runs(new Servers(List.of(), _ -> Set.of(ROLE), SftpCommand::components));

    private SftpCommand() {}

    /** Returns the flags that {@code weed server} and {@code weed filer} also accept, with a prefix. */
    static List<Flag> sharedFlags() {
        return ServerSetup.concat(
                SftpConfig.flags(),
                Flag.integer("port", 2022, "SFTP server port"),
                Flag.text(
                                "sshPrivateKey",
                                "",
                                "private host key; if omitted, all servers share a key stored in the filer")
                        .secret(),
                Flag.text("hostKeysFolder", "", "directory of additional private host keys")
                        .notSecret(),
                Flag.integer("clientAliveCountMax", 3, "missed keepalives before a client is disconnected")
                        .ignored("keepalive count; the operating system detects broken connections"),
                Flag.text("localSocket", "", "Unix socket for SSH").ignored("Unix sockets for SSH"));
    }

    private static List<Component> components(ServerSetup setup) throws StartException {
        SettingSource flags = setup.flags();
        ServerSettings server = setup.hosts().withoutGrpc(flags, setup.metricsPort(), setup.security());
        return gateway(setup, flags, server, S3Command.withEnvironment(Identities.NONE, flags))
                .standalone(setup);
    }

    static Gateway gateway(ServerSetup setup, SettingSource flags, ServerSettings server, Identities identities)
            throws StartException {
        SftpConfig config = ServerSetup.read(new SftpConfig(server, identities), flags)
                .with(SftpConfig.HOST_KEYS, hostKeys(flags, setup.context()));
        return new Gateway(ROLE, SftpServer.of(config));
    }

    private static List<HostKeyFile> hostKeys(SettingSource flags, ProcessContext context) throws StartException {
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

    private static String text(ProcessContext context, Path file) throws IOException {
        return context.files().read(file).orElseThrow(() -> new IOException(file + " does not exist"));
    }
}
