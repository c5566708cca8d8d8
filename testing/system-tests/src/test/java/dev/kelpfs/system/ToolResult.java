package dev.kelpfs.system;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The exit code and output of a {@code ./weed} command. */
record ToolResult(int code, String out, String err) {
    private static final int TIMEOUT_SECONDS = 120;

    /** Runs a command. */
    interface Run {
        ToolResult execute() throws IOException, InterruptedException;
    }

    /** Retries a shell command until it succeeds, because membership changes are rejected during an election. */
    static ToolResult awaitSuccess(String line, Run run) throws InterruptedException {
        return Await.value(line + " succeeds", Await.MAX_TIMEOUT, () -> {
            ToolResult result = run.execute();
            if (result.code == 0) return Optional.of(result);
            // An earlier attempt may have removed the member even though it reported a failure.
            if (line.startsWith("cluster.raft.remove") && result.err.contains(" is not a member; "))
                return Optional.of(result);
            throw new IOException(result.toString());
        });
    }

    JsonNode json() {
        return new JsonMapper().readTree(out);
    }

    /** Runs {@code ./weed <arguments>} to completion in a directory, with the given standard input. */
    static ToolResult run(TestDirectory directory, byte[] input, String... arguments)
            throws IOException, InterruptedException {
        return run(directory, input, Map.of(), arguments);
    }

    private static ToolResult run(
            TestDirectory directory, byte[] input, Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        ProcessPlan plan = WeedLauncher.plan("tool", directory.path(), List.of(arguments));
        Path in = Files.createTempFile(directory.path(), "in", ".txt");
        Path out = Files.createTempFile(directory.path(), "out", ".txt");
        Path err = Files.createTempFile(directory.path(), "err", ".txt");
        Files.write(in, input);
        ProcessBuilder builder = new ProcessBuilder(plan.command())
                .directory(directory.path().toFile())
                .redirectInput(in.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().putAll(plan.environment());
        builder.environment().putAll(environment);
        Process process = builder.start();
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError("weed " + String.join(" ", arguments) + " did not exit within " + TIMEOUT_SECONDS
                    + " s; stderr: " + Files.readString(err));
        }
        return new ToolResult(process.exitValue(), Files.readString(out), Files.readString(err));
    }

    static ToolResult run(TestDirectory directory, String input, String... arguments)
            throws IOException, InterruptedException {
        return run(directory, input.getBytes(StandardCharsets.UTF_8), arguments);
    }

    /** Runs {@code ./weed <arguments>} with additional environment variables. */
    static ToolResult run(TestDirectory directory, String input, Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        return run(directory, input.getBytes(StandardCharsets.UTF_8), environment, arguments);
    }
}
