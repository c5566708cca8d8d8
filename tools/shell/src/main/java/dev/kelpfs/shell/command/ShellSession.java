package dev.kelpfs.shell.command;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.shell.client.AdminLock;
import dev.kelpfs.shell.client.CurrentFiler;
import dev.kelpfs.shell.client.FilerRpc;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.Sleeper;
import dev.kelpfs.shell.client.VolumeServerRpc;
import dev.kelpfs.shell.progress.ProgressScreen;
import java.time.InstantSource;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * State shared by all commands in one shell.
 *
 * @param filerGroup filer group name, for commands that list filers
 * @param filer the filer that file system commands operate on
 * @param pause the sleeper that commands use to wait
 * @param progress displays the progress of long-running commands
 * @param random a cryptographically strong, thread-safe random generator
 * @param notifications loads the queues from {@code notification.toml}
 * @param user the operator's name and host, as shown to other administrators
 */
public record ShellSession(
        MasterRpc masters,
        VolumeServerRpc volumeServers,
        FilerRpc filers,
        AdminLock lock,
        String filerGroup,
        Sleeper pause,
        ProgressScreen progress,
        RpcChannels channels,
        RandomGenerator random,
        InstantSource clock,
        Ticker ticker,
        CurrentFiler filer,
        Supplier<Configuration> notifications,
        String user) {}
