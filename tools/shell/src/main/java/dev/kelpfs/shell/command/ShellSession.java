package dev.kelpfs.shell.command;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.shell.progress.ProgressScreen;
import java.util.function.Supplier;

/**
 * State shared by all commands in one shell.
 *
 * @param progress displays the progress of long-running commands
 * @param notifications loads the queues from {@code notification.toml}
 * @param user the operator's name and host, as shown to other administrators
 */
public record ShellSession(
        Admin admin,
        WorkingDirectory cwd,
        ProgressScreen progress,
        Supplier<Configuration> notifications,
        String user) {}
