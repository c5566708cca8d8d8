package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.serving.SecuritySettings;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The {@code weed sftp} command. Source: docs/protocol/command-line.md, weed sftp. */
public final class SftpCommand implements ServingCommand {
    private static final FlagTable FLAGS =
            FlagTable.of(Stream.of(SftpFlags.SHARED, SftpFlags.STANDALONE, ProcessFlags.ALL)
                    .flatMap(List<Flag>::stream)
                    .toList());

    @Override
    public String name() {
        return "sftp";
    }

    @Override
    public String example() {
        return "-port=2022 -filer=localhost:8888 -userStoreFile=users.json";
    }

    @Override
    public String summary() {
        return "start an SFTP server for a running filer";
    }

    @Override
    public String description() {
        return """
                Serves the filer's files to sftp, scp, sshfs and other clients. Users log in with a password or key from
                -userStoreFile, or with an S3 access key id and secret as user name and password.
                weed server -sftp runs the filer in the same process, which is faster.""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public List<String> files() {
        return List.of();
    }

    @Override
    public Set<String> roles(FlagValues flags) {
        return Set.of(SftpSettings.ROLE);
    }

    @Override
    public List<Component> components(Invocation invocation, Configuration configuration) throws StartException {
        ScopedFlags flags = new ScopedFlags(invocation.flags(), "");
        SecuritySettings security = ServerConfiguration.security(configuration, flags.text("whiteList"));
        HostAddresses hosts =
                HostAddresses.of(invocation.flags(), invocation.context().detectedHost());
        return List.of(SftpSettings.component(
                SftpSettings.config(
                        flags,
                        invocation.context(),
                        hosts.withoutGrpc(flags, flags.optionalPort("metricsPort"), security),
                        S3Settings.withEnvironment(Identities.NONE, invocation.context())),
                GatewayFilers.of(flags)));
    }
}
