package dev.kelpfs.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.cli.command.Command;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that every command through which clients modify files has a protocol adapter in the matrix of
 * {@link dev.kelpfs.cli.rules.RulesIT}.
 */
class RuleCoverageTest {
    /**
     * Commands that have their own adapter, or that modify files through a covered protocol (usually the client
     * library).
     */
    private static final Set<String> MODIFYING_COMMANDS = Set.of(
            "mini",
            "server",
            "filer",
            "s3",
            "s3.rewrap",
            "migrate",
            "webdav",
            "sftp",
            "mount",
            "fuse",
            "csi",
            "apply",
            "shell",
            "filer.copy",
            "filer.sync",
            "filer.backup",
            "filer.replicate",
            "filer.remote.sync",
            "filer.remote.gateway",
            "filer.import",
            "filer.migrate",
            "admin");

    private static final Set<String> NON_MODIFYING_COMMANDS = Set.of(
            "master",
            "master.follower",
            "master.recover",
            "mount.keeper",
            "volume",
            "filer.sync.verify",
            "cluster.backup",
            "cluster.restore",
            "upload",
            "download",
            "filer.cat",
            "filer.meta.tail",
            "filer.meta.backup",
            "filer.recover",
            "benchmark",
            "scaffold",
            "autocomplete",
            "autocomplete.uninstall",
            "fix",
            "backup",
            "compact",
            "export",
            "version",
            "why");

    @Test
    void everyCommandThatModifiesFilesIsCovered() {
        List<String> commands = Commands.all().stream()
                .filter(Command::isSupported)
                .map(Command::name)
                .toList();
        assertThat(commands)
                .as("if the new command modifies files, add a protocol adapter to RulesIT")
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(MODIFYING_COMMANDS.stream(), NON_MODIFYING_COMMANDS.stream())
                                .toList());
    }
}
