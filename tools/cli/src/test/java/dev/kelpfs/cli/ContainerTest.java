package dev.kelpfs.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.flags.CommandLine;
import dev.kelpfs.flags.ParseResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the container image's entry point with a stub {@code weed} that only prints its arguments. */
class ContainerTest {
    private static final Path SCRIPT =
            Path.of("").toAbsolutePath().getParent().getParent().resolve("container/entrypoint.sh");

    @TempDir
    private static Path binDirectory;

    @BeforeAll
    static void setUp() throws IOException {
        Path weed = Files.writeString(
                binDirectory.resolve("weed"), "#!/bin/sh\necho \"$*\"\ncase $* in shell*) cat ;; esac\n");
        Files.setPosixFilePermissions(weed, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static String run(String arguments, Map<String, String> environment)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("sh", SCRIPT.toString()));
        if (!arguments.isEmpty()) command.addAll(Arrays.asList(arguments.split(" ")));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(binDirectory.toFile()).redirectErrorStream(true);
        builder.environment().put("PATH", binDirectory + ":" + System.getenv("PATH"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.strip();
    }

    @Test
    void leavesMinioCommandsUnchanged() throws Exception {
        assertThat(run("server /data", Map.of())).isEqualTo("server /data");
        assertThat(run("minio server /data", Map.of())).isEqualTo("server /data");
        assertThat(run("server --console-address :9001 /data", Map.of()))
                .isEqualTo("server --console-address :9001 /data");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "master -ip=m                 | master -mdir=/data -volumeSizeLimitMB=1024 -ip=m",
                "volume -master=m:9333        | volume -dir=/data -max=0 -master=m:9333",
                "volume -max=7                | volume -dir=/data -max=7",
                "server -s3                   | server -dir=/data -master.volumeSizeLimitMB=1024 -volume.max=0 -s3",
                "server -volume.max=7         | server -dir=/data -master.volumeSizeLimitMB=1024 -volume.max=7",
                "filer -master=m:9333         | filer -master=m:9333",
                "mini                         | mini -ip.bind=0.0.0.0 -dir=/data",
                "''                           | mini -dir=/data -protect=on -ip=localhost -s3.ip.bind=0.0.0.0 -admin.ip.bind=0.0.0.0 -admin.loginLink=false",
                "mini -dir=/other             | mini -ip.bind=0.0.0.0 -dir=/other",
                "s3 -filer=f:8888             | s3 -domainName= -key.file= -cert.file= -filer=f:8888"
            })
    void startsComponentWithDefaultFlags(String arguments, String expected) throws Exception {
        assertThat(run(arguments, Map.of())).isEqualTo("-logtostderr=true " + expected);
        List<String> words = Arrays.asList(expected.split(" "));
        for (Command command : Commands.all()) {
            if (!command.isSupported() || !command.name().equals(words.getFirst())) continue;
            CommandLine line = new CommandLine(command.flags(), Map.of(), file -> Optional.empty());
            assertThat(line.read(words.subList(1, words.size()))).isInstanceOf(ParseResult.Parsed.class);
        }
    }

    @Test
    void pipesShellCommandAndPassesOtherCommandsThrough() throws Exception {
        assertThat(run("shell volume.list -v", Map.of("SHELL_MASTER", "m:9333")))
                .isEqualTo("shell -cluster= -filer= -filerGroup= -master=m:9333 -options=\nvolume.list -v");
        assertThat(run("version", Map.of())).isEqualTo("version");
    }
}
