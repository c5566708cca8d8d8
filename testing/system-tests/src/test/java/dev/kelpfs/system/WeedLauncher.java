package dev.kelpfs.system;

import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the launcher of this checkout with the classes of the current build. */
final class WeedLauncher {
    private static final String DIST = "KELP_DIST";
    private static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();
    private static final Path BUILT = ROOT.resolve("tools/cli/target/dist");
    /** Training takes over a minute, so only the integration tier enables it. Existing caches are used either way. */
    private static final boolean TRAIN_AOT_CACHES = Boolean.getBoolean("kelp.aot");

    private WeedLauncher() {}

    /** The startup caches for this build, created on first use so that servers start as fast as they do for users. */
    private static final class Caches {
        static {
            for (String command : List.of("server", "version")) create(command);
        }

        private static void create(String command) {
            ProcessBuilder help = new ProcessBuilder(program(), command, "-h");
            help.environment().put(DIST, BUILT.toString());
            help.environment().put("KELP_AOT", "make");
            try {
                help.redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        static void ensureCreated() {}
    }

    /** Like {@link #planWithWindow}, but without a retention window, so that deleted data is freed. A flag overrides that. */
    static ProcessPlan plan(String name, Path directory, List<String> arguments) {
        return planWithWindow(name, directory, arguments)
                .withEnvironment("INITIALRETENTION", "0")
                .withEnvironment("FILER_INITIALRETENTION", "0");
    }

    /** Returns a plan that runs {@code ./weed <arguments>} in {@code directory} and writes its log there. */
    static ProcessPlan planWithWindow(String name, Path directory, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(program());
        command.addAll(arguments);
        // Skip the warm-up: the tests start hundreds of servers, and none runs long enough to benefit.
        ProcessPlan plan = withFastStartup(ProcessPlan.of(name, directory, command))
                // A heap of 512 MiB, whatever the size of the machine.
                .withEnvironment("KELP_MEMORY", "1504m")
                // Every gateway would compete for the default port of the Iceberg catalog.
                .withEnvironment("S3_PORT_ICEBERG", "0")
                .withEnvironment("PORT_ICEBERG", "0")
                .withEnvironment("WARMUP", "false")
                .withEnvironment("VOLUME_WARMUP", "false");
        return dist().map(dist -> plan.withEnvironment(DIST, dist)).orElse(plan);
    }

    /**
     * Disables the C2 compiler in the fast tier, where processes exit before it pays off. The launcher ignores the AOT
     * caches when given this option, so it is only set if there are none.
     */
    private static ProcessPlan withFastStartup(ProcessPlan plan) {
        if (TRAIN_AOT_CACHES || Files.isDirectory(BUILT.resolve("aot")) || System.getenv("KELP_JAVA_OPTS") != null)
            return plan;
        return plan.withEnvironment("KELP_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
    }

    /** Adds a JVM option to those that a plan already has. */
    static ProcessPlan withJavaOption(ProcessPlan plan, String option) {
        return plan.withEnvironment(
                "KELP_JAVA_OPTS", (plan.environment().getOrDefault("KELP_JAVA_OPTS", "") + " " + option).strip());
    }

    /** Returns the path of the launcher. */
    static String program() {
        return ROOT.resolve("weed").toString();
    }

    /**
     * Returns the value to set for {@code KELP_DIST}. An existing value is kept; if there is no build, the launcher
     * creates one.
     */
    static Optional<String> dist() {
        if (System.getenv(DIST) != null || !Files.isDirectory(BUILT)) return Optional.empty();
        if (TRAIN_AOT_CACHES) Caches.ensureCreated();
        return Optional.of(BUILT.toString());
    }
}
