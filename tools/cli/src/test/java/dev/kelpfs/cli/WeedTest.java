package dev.kelpfs.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.flags.Flag;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WeedTest {
    private final FakeWorld world = new FakeWorld();

    private ExitCode run(String... arguments) {
        return new Weed(Commands.all(), world.context()).run(List.of(arguments));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-h", "--help", "-v=1"})
    void listsCommandsWithoutSubcommand(String argument) {
        ExitCode code = argument.isEmpty() ? run() : run(argument);
        assertThat(code).isEqualTo(ExitCode.USAGE);
        assertThat(world.out()).isEmpty();
        assertThat(world.err())
                .contains("    server  ", "    filer  ", "'weed help'")
                .doesNotContain("-logtostderr");
        assertThat(world.err().lines())
                .as("fits on one screen")
                .hasSizeLessThan(50)
                .allMatch(line -> line.length() <= 100);
    }

    @Test
    void helpListsTheCommandsOnStdout() {
        assertThat(run("help")).isEqualTo(ExitCode.OK);
        assertThat(world.out())
                .contains("    server  ", " filer.remote.sync")
                .doesNotContain("-logtostderr", "mq.kafka.gateway");
        for (Command command : Commands.all()) {
            if (command.isSupported())
                assertThat(world.out()).contains(command.summary() + "\n        $ weed " + command.name());
        }
        assertThat(world.err()).isEmpty();
        assertThat(run("help", "-all")).isEqualTo(ExitCode.OK);
        assertThat(world.out())
                .contains("    mq.kafka.gateway  ", "    filer.remote.sync  ", "-config_dir string", "-options");
    }

    @Test
    void eachCommandBelongsToOneTask() {
        assertThat(HelpText.tasks().values().stream().flatMap(List::stream))
                .containsExactlyInAnyOrderElementsOf(Commands.all().stream()
                        .filter(Command::isSupported)
                        .map(Command::name)
                        .toList());
    }

    @Test
    void serverHelpFitsOneScreenAndPointsToFullHelp() {
        for (Command command : Commands.all()) {
            List<String> known =
                    command.flags().flags().stream().map(Flag::name).toList();
            assertThat(known).as(command.name()).containsAll(command.commonFlags());
        }
        assertThat(run("help", "server")).isEqualTo(ExitCode.OK);
        assertThat(world.err())
                .startsWith("  -dir string\n")
                .contains("'weed help server -all'")
                .doesNotContain("-volume.compactionMBps");
        assertThat((world.out() + world.err()).lines().count()).isLessThan(50);
        assertThat(run("help", "server", "-all")).isEqualTo(ExitCode.OK);
        assertThat(world.err()).contains("-volume.compactionMBps");
    }

    @Test
    void commandHelpPrintsTextToStdoutAndFlagsToStderr() {
        assertThat(run("help", "volume", "-all")).isEqualTo(ExitCode.OK);
        assertThat(world.out()).startsWith("Usage: weed volume ");
        assertThat(world.err())
                .startsWith("  -compactionMBps int\n")
                .contains("  -max string\n")
                .doesNotContain("-options");
    }

    @Test
    void reportsUnknownHelpTopics() {
        for (String[] line : List.of(new String[] {"help", "volumes"}, new String[] {"help", "help"}, new String[] {
            "help", "volume", "master"
        })) {
            assertThat(run(line)).isEqualTo(ExitCode.USAGE);
        }
        assertThat(world.err()).contains("\"volumes\"", "\"help\"", "\"volume master\"");
        assertThat(world.out()).isEmpty();
    }

    @Test
    void unknownSubcommandSuggestsClosestMatch() {
        assertThat(run("sever")).isEqualTo(ExitCode.USAGE);
        assertThat(world.err())
                .startsWith("weed: unknown subcommand \"sever\"\n")
                .contains("Did you mean server?", "weed help");
    }

    @Test
    void workerNamesTheSettingsThatReplaceIt() {
        FakeWorld own = new FakeWorld();
        assertThat(new Weed(Commands.all(), own.context()).run(List.of("worker", "-admin=localhost:23646")))
                .isEqualTo(ExitCode.USAGE);
        assertThat(own.err()).contains("the masters run maintenance", "-garbageThreshold", "[master.maintenance]");
    }

    @Test
    void recognizesEverySeaweedSubcommand() {
        for (String name : List.of(
                "mini",
                "admin",
                "worker",
                "s3",
                "iam",
                "webdav",
                "sftp",
                "mount",
                "fuse",
                "mq.broker",
                "mq.agent",
                "mq.kafka.gateway",
                "filer.copy",
                "filer.cat",
                "filer.meta.tail",
                "filer.meta.scan",
                "backup",
                "filer.backup",
                "filer.meta.backup",
                "filer.sync",
                "filer.sync.verify",
                "filer.remote.sync",
                "filer.remote.gateway",
                "filer.replicate",
                "update")) {
            FakeWorld fresh = new FakeWorld();
            ExitCode code = new Weed(Commands.all(), fresh.context()).run(List.of(name, "-any=1"));
            assertThat(code).as(name).isEqualTo(ExitCode.USAGE);
            assertThat(fresh.err()).as(name).doesNotContain("unknown subcommand");
        }
    }

    @Test
    void unknownFlagPrintsOneError() {
        assertThat(run("server", "-volume.prot=1")).isEqualTo(ExitCode.USAGE);
        assertThat(world.err().lines())
                .containsExactly(
                        "flag provided but not defined: -volume.prot; did you mean -volume.port?",
                        "Run 'weed help server' for its flags and an example.");
    }

    @Test
    void minioArgumentsGetKelpsEquivalent() {
        assertThat(run("server", "/disk{1...3}", "--console-address", ":9001", "--address=:9000", "--json"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(run("mini", "-bucket=a", "--certs-dir", "/c")).isEqualTo(ExitCode.USAGE);
        assertThat(run("server", "/data")).isEqualTo(ExitCode.USAGE);
        assertThat(world.err().lines())
                .contains(
                        "  weed -log_json mini -dir=/disk1,/disk2,/disk3 -admin.ip.bind=0.0.0.0 -admin.port=9001"
                                + " -s3.ip.bind=0.0.0.0 -s3.port=9000",
                        "  weed mini -bucket=a -s3.cert.file=/c/public.crt -s3.key.file=/c/private.key",
                        "  weed mini -dir=/data -s3.ip.bind=0.0.0.0 -s3.port=9000");
    }

    @Test
    void completionIsAnotherNameForAutocomplete() {
        assertThat(run("completion", "zsh")).isEqualTo(ExitCode.OK);
        assertThat(world.out()).startsWith("#compdef weed").contains("-from.accessKey=");
    }

    @Test
    void helpFlagIsUsageError() {
        assertThat(run("master", "-h")).isEqualTo(ExitCode.USAGE);
        assertThat(world.err())
                .startsWith("Example: weed master ")
                .contains("  -mdir string", "'weed help master -all'");
        assertThat(world.out()).isEmpty();
    }

    @Test
    void globalFlagsMustPrecedeSubcommand() {
        assertThat(run("-v=1", "version")).isEqualTo(ExitCode.OK);
        assertThat(run("version", "-v=1")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void invalidGlobalFlagIsUsageError() {
        assertThat(run("-stderrthreshold=LOUD", "version")).isEqualTo(ExitCode.USAGE);
        assertThat(run("-vmodule=Topology", "version")).isEqualTo(ExitCode.USAGE);
        assertThat(run("-log_max_files=0", "version")).isEqualTo(ExitCode.USAGE);
        assertThat(world.err())
                .contains(
                        "-stderrthreshold must be",
                        "-vmodule items must look like",
                        "-log_max_files must be",
                        "weed help -all");
    }

    @Test
    void versionIsOneLineWithEmptyCommitField() {
        assertThat(run("version")).isEqualTo(ExitCode.OK);
        assertThat(world.out()).matches("version 30GB 4\\.44  [a-z]+ [a-z0-9]+\n");
        assertThat(run("--version")).isEqualTo(ExitCode.OK);
        assertThat(world.out().lines().skip(1))
                .singleElement()
                .asString()
                .matches("Kelp \\d\\S+ \\(compatible with SeaweedFS 4.44; Java \\d+\\)");
        assertThat(run("version", "please")).isEqualTo(ExitCode.USAGE);
    }

    /**
     * Stray arguments must not be ignored: the shell reads its commands from stdin, and a server would start without
     * its directory.
     */
    @Test
    void rejectsUnexpectedArguments() {
        assertThat(run("shell", "lock; volume.vacuum")).isEqualTo(ExitCode.USAGE);
        assertThat(run("server", "-filer", "false", "-dir=/data")).isEqualTo(ExitCode.USAGE);
        assertThat(world.err()).contains("takes only flags, got \"lock; volume.vacuum\"", "got \"false -dir=/data\"");
    }

    @Test
    void failsIfStdoutIsNotWritable() {
        world.stdoutIsFull = true;
        world.in = "help";
        assertThat(run("shell", "-master=localhost:1")).isEqualTo(ExitCode.FAILED);
        assertThat(run("version")).isEqualTo(ExitCode.FAILED);
        assertThat(world.err()).contains("weed shell: failed to write to stdout");
    }

    @Test
    void startupFailureLogsOneFatalLine() {
        assertThat(run("master", "-port=70000")).isEqualTo(ExitCode.FATAL);
        assertThat(world.err())
                .matches("F\\d{4} [\\d:.]+ Weed\\.java:\\d+ -port must be between 1 and 65535, got 70000\n");
    }

    @Test
    void verboseStartupFailureIncludesStackTrace() {
        assertThat(run("-v=1", "master", "-port=70000")).isEqualTo(ExitCode.FATAL);
        assertThat(world.err()).contains("got 70000\n", "\tat dev.kelpfs.cli.server.");
    }
}
