package dev.kelpfs.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the {@code weed} launcher script with a fake JDK and a fake Maven that only record their arguments. */
class LauncherIT {
    private static final long TIMEOUT_SECONDS = 60;

    @TempDir
    private Path directory;

    private Path root;
    private Path jdk;
    private Path tools;

    private record Result(int code, String output) {}

    @BeforeEach
    void setUp() throws IOException {
        root = Files.createDirectories(directory.resolve("a checkout"));
        Files.copy(Path.of("../../weed"), root.resolve("weed"));
        Path launcher = Files.createDirectory(root.resolve("launcher"));
        try (Stream<Path> files = Files.list(Path.of("../../launcher"))) {
            for (Path file : files.toList()) Files.copy(file, launcher.resolve(file.getFileName()));
        }
        Files.createDirectories(root.resolve("tools/cli/src/main"));
        Files.writeString(root.resolve("pom.xml"), "<project/>");
        Files.writeString(root.resolve("tools/cli/pom.xml"), "<project/>");
        Files.writeString(root.resolve("tools/cli/src/main/Source.java"), "class Source {}");
        jdk = jdk("jdk", "25.0.3", """
                case "$*" in *dev.kelpfs.cli.AotCacheTraining*)
                    [ -z "${TRAINING_WAITS_FOR:-}" ] || until [ -e "$TRAINING_WAITS_FOR" ]; do sleep 0.1; done
                    echo trained >>"$TRACE"
                    [ -z "${TRAINING_FAILS:-}" ] || exit 1
                    for a; do case $a in -XX:AOTCacheOutput=*) echo cache >"${a#*=}" ;; esac; done
                    exit 0 ;;
                esac
                echo "pid $$"
                echo "locale ${LC_ALL:-}"
                for a; do case $a in @*) sed -n 's/^-/arg -/p' "${a#@}" ;; *) echo "arg $a" ;; esac; done
                exit "${JAVA_EXIT:-0}"
                """);
        tools = Files.createDirectories(directory.resolve("tools"));
        script(tools.resolve("mvn"), """
                echo built >>"$TRACE"
                echo '[INFO] Building Kelp: core 1   [2/15]'
                [ -z "${BUILD_FAILS:-}" ] || { echo '[ERROR] no such symbol'; exit 1; }
                [ -z "${BUILD_WAITS_FOR:-}" ] || until [ -e "$BUILD_WAITS_FOR" ]; do sleep 0.1; done
                [ -z "${EDIT:-}" ] || [ -e "$TRACE.edited" ] || { : >"$TRACE.edited"; echo 'edited' >tools/cli/src/main/Source.java; }
                mkdir -p tools/cli/target/dist/lib && echo jar >tools/cli/target/dist/lib/kelp.jar
                """);
    }

    private Path jdk(String name, String version, String java) throws IOException {
        Path home = directory.resolve(name);
        Files.createDirectories(home.resolve("bin"));
        Files.writeString(home.resolve("release"), "IMPLEMENTOR=\"X\"\nJAVA_VERSION=\"" + version + "\"\n");
        script(home.resolve("bin/java"), java);
        return home;
    }

    private static void script(Path file, String body) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + body);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private Process start(Map<String, String> environment, String... arguments) throws IOException {
        return plan(environment, arguments).start();
    }

    private ProcessBuilder plan(Map<String, String> environment, String... arguments) {
        List<String> command = new ArrayList<>(List.of(root.resolve("weed").toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("KELP_") || name.equals("JAVA_HOME"));
        builder.environment().put("KELP_JAVA_HOME", jdk.toString());
        builder.environment().put("PATH", tools + ":" + System.getenv("PATH"));
        builder.environment().put("TRACE", directory.resolve("trace").toString());
        builder.environment().putAll(environment);
        return builder;
    }

    private static Result awaitExit(Process process) throws IOException, InterruptedException {
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        return new Result(process.exitValue(), output);
    }

    private Result run(Map<String, String> environment, String... arguments) throws IOException, InterruptedException {
        return awaitExit(start(environment, arguments));
    }

    private List<String> trace() throws IOException {
        Path file = directory.resolve("trace");
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    private List<String> builds() throws IOException {
        try (Stream<Path> entries = Files.list(root.resolve(".weed"))) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> name.startsWith("dist-") || name.startsWith("new-"))
                    .toList();
        }
    }

    private Path dist() throws IOException {
        Path dist = directory.resolve("dist");
        Files.createDirectories(dist.resolve("lib"));
        Files.writeString(dist.resolve("lib/kelp.jar"), "jar");
        return dist;
    }

    @Test
    void reportsMissingOrOldJdkWithInstallHint() throws Exception {
        Result missing = run(Map.of("KELP_JAVA_HOME", "/nowhere"), "version");
        assertThat(missing.code()).isEqualTo(1);
        assertThat(missing.output()).contains("needs a JDK 25", "KELP_JAVA_HOME: /nowhere has no bin/java", "adoptium");
        Path old = jdk("old", "17.0.1", "echo never");
        Result tooOld = run(Map.of("KELP_JAVA_HOME", old.toString()), "version");
        assertThat(tooOld.code()).isEqualTo(1);
        assertThat(tooOld.output()).contains(old + " is Java 17.0.1").doesNotContain("never");
    }

    @Test
    void searchesJavaHomeThenPath() throws Exception {
        Path other = jdk("other", "25", "echo other");
        Map<String, String> home =
                Map.of("KELP_JAVA_HOME", "", "JAVA_HOME", other.toString(), "KELP_DIST", dist().toString());
        assertThat(run(home, "version").output()).isEqualTo("other\n");
        Map<String, String> path = Map.of(
                "KELP_JAVA_HOME",
                "",
                "PATH",
                other.resolve("bin") + ":" + System.getenv("PATH"),
                "KELP_DIST",
                dist().toString());
        assertThat(run(path, "version").output()).isEqualTo("other\n");
    }

    @Test
    void execsJavaToPropagateExitCodesAndSignals() throws Exception {
        Process process = start(Map.of("KELP_DIST", dist().toString(), "JAVA_EXIT", "7"), "server", "-dir=a b", "");
        Result result = awaitExit(process);
        assertThat(result.code()).isEqualTo(7);
        assertThat(result.output())
                .startsWith("pid " + process.pid() + "\n")
                .endsWith("arg server\narg -dir=a b\narg \n");
    }

    @Test
    void userOptionsFollowPerCommandDefaults() throws Exception {
        Map<String, String> environment = Map.of("KELP_DIST", dist().toString(), "KELP_JAVA_OPTS", "-Xmx1g -Da=b");
        String server = run(environment, "-v=1", "server").output();
        assertThat(server)
                .containsSubsequence(
                        "arg --enable-native-access=ALL-UNNAMED",
                        "arg -Xmx1g",
                        "arg -Da=b",
                        "arg dev.kelpfs.cli.Main",
                        "arg -v=1");
        assertThat(server).doesNotContain("TieredStopAtLevel");
        assertThat(run(environment, "version").output()).contains("arg -XX:TieredStopAtLevel=1");
    }

    @Test
    void largeHeapGetsLargerYoungGeneration() throws Exception {
        String dist = dist().toString();
        Map<String, String> young = Map.of(
                "-Xmx2000m",
                "2[0-9][0-9]m",
                "-Da=b -Xmx3G",
                "3[0-9][0-9]m",
                "-Xmx160m",
                "20m",
                "-Xmx2000000k",
                "20m",
                "-Xmx4g -Xmx128m",
                "20m",
                "-Xmx08g",
                "20m",
                "-Xmxg",
                "20m",
                "-Xmx99999999999999999999m",
                "20m");
        for (Map.Entry<String, String> each : young.entrySet()) {
            String flags = run(Map.of("KELP_DIST", dist, "KELP_JAVA_OPTS", each.getKey()), "-memory=384m", "master")
                    .output();
            assertThat(flags)
                    .as(each.getKey())
                    .containsPattern("(?s)arg -XX:MaxNewSize=" + each.getValue() + "\n(?!.*MaxNewSize)");
        }
        assertThat(run(Map.of("KELP_DIST", dist, "KELP_JAVA_OPTS", "-Xmx2000m"), "version")
                        .output())
                .doesNotContain("MaxNewSize");
        assertThat(run(Map.of("KELP_DIST", dist)).output())
                .as("without a command")
                .contains("arg dev.kelpfs.cli.Main");
    }

    @Test
    void sizesServersFromTheMemoryLimit() throws Exception {
        String dist = dist().toString();
        assertThat(run(Map.of("KELP_DIST", dist, "KELP_MEMORY", "384Mi"), "mini")
                        .output())
                .contains("arg -Xmx176m", "arg -XX:MaxDirectMemorySize=56m", "arg -Dkelp.memory.store=16")
                .containsPattern("arg -Dkelp.memory.young=2[02]");
        assertThat(run(Map.of("KELP_DIST", dist, "KELP_MEMORY", "384Mi"), "-memory", "484m", "mini")
                        .output())
                .contains("arg -Xmx206m", "arg -XX:MaxDirectMemorySize=86m", "arg -Dkelp.memory.store=26");

        Result tooSmall = run(Map.of("KELP_DIST", dist), "-memory=256m", "server");
        assertThat(tooSmall.code()).isEqualTo(1);
        assertThat(tooSmall.output()).contains("at least 384 MiB of memory, but -memory or KELP_MEMORY allows 256 MiB");
        assertThat(run(Map.of("KELP_DIST", dist), "-memory=much", "server").output())
                .contains("must be a size such as");
        assertThat(run(Map.of("KELP_DIST", dist, "KELP_MEMORY", "64m"), "shell").code())
                .isZero();
    }

    @Test
    void findsTheLowestLimitOfTheCgroups() throws Exception {
        machineFile("proc/meminfo", "MemTotal: 67108864 kB");
        assertThat(memoryLimit("")).isEqualTo("16384 the machine");

        machineFile("proc/self/cgroup", "4:memory:/docker/abc\n3:cpu,cpuacct:/");
        machineFile("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712");
        assertThat(memoryLimit("")).isEqualTo("16384 the machine");
        machineFile("sys/fs/cgroup/memory/memory.limit_in_bytes", "536870912");
        assertThat(memoryLimit("")).isEqualTo("512 the cgroup");

        machineFile("proc/self/cgroup", "0::/pod/container");
        machineFile("sys/fs/cgroup/pod/container/memory.max", "max");
        machineFile("sys/fs/cgroup/pod/memory.max", "34359738368");
        assertThat(memoryLimit("")).isEqualTo("32768 the cgroup");
        assertThat(memoryLimit("1g")).isEqualTo("1024 -memory or KELP_MEMORY");
        assertThat(memoryLimit("40g")).isEqualTo("32768 the cgroup");
    }

    private void machineFile(String name, String text) throws IOException {
        Path file = directory.resolve("machine").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text + "\n");
    }

    private String memoryLimit(String configured) throws Exception {
        String script = ". \"$0\"; find_memory \"$1\" \"$2\"; echo $memory $memory_origin";
        Process shell = new ProcessBuilder(
                        "sh",
                        "-uc",
                        script,
                        root.resolve("launcher/memory").toString(),
                        configured,
                        directory.resolve("machine").toString())
                .redirectErrorStream(true)
                .start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    @Test
    void usesUtf8FileNamesInAnyLocale() throws Exception {
        String dist = dist().toString();
        for (String none : List.of("", "C", "POSIX")) {
            Map<String, String> environment = Map.of("KELP_DIST", dist, "LC_ALL", none, "LC_CTYPE", "", "LANG", "");
            assertThat(run(environment, "version").output()).as(none).contains("locale C.UTF-8\n");
        }
        Map<String, String> chosen = Map.of("KELP_DIST", dist, "LC_ALL", "", "LC_CTYPE", "", "LANG", "de_DE.utf8");
        assertThat(run(chosen, "version").output()).contains("locale \n");
    }

    @Test
    void usesExplicitDistributionAsIs() throws Exception {
        Path dist = dist();
        assertThat(run(Map.of("KELP_DIST", dist.toString()), "version").output())
                .contains("arg " + dist + "/lib/kelp.jar\n");
        assertThat(trace()).isEmpty();
        assertThat(root.resolve(".weed")).doesNotExist();
        Result wrong = run(Map.of("KELP_DIST", "/nowhere"), "version");
        assertThat(wrong.code()).isEqualTo(1);
        assertThat(wrong.output()).contains("KELP_DIST is /nowhere");
    }

    @Test
    void cachesExplicitDistributionOnlyOnRequest() throws Exception {
        Map<String, String> make = Map.of("KELP_DIST", dist().toString(), "KELP_AOT", "make");
        assertThat(run(make, "server").output()).contains("-XX:AOTCache=");
        assertThat(run(make, "server").output()).contains("-XX:AOTCache=");
        assertThat(trace()).containsExactly("trained");
        assertThat(run(Map.of("KELP_DIST", dist().toString()), "server").output())
                .as("an older cache does not match this jar")
                .doesNotContain("AOTCache");
    }

    @Test
    void changedOptionsApplyAndInvalidateTheCache() throws Exception {
        String dist = dist().toString();
        assertThat(run(Map.of("KELP_DIST", dist, "KELP_AOT", "make"), "server").output())
                .contains("-XX:AOTCache=");
        Files.writeString(root.resolve("launcher/jvm.options"), "-Xss2m\n", StandardOpenOption.APPEND);
        assertThat(run(Map.of("KELP_DIST", dist), "server").output())
                .contains("arg -Xss2m")
                .doesNotContain("AOTCache");
    }

    @Test
    void buildsOnceAndKeepsOnlyBuildsInUse() throws Exception {
        Result first = run(Map.of(), "version");
        assertThat(first.code()).isZero();
        assertThat(first.output()).contains("weed: building, once", "arg dev.kelpfs.cli.Main");
        awaitCaches();
        assertThat(trace()).containsExactly("built", "trained", "trained");
        List<String> built = builds();
        assertThat(built).hasSize(1).first().asString().startsWith("dist-");

        Files.writeString(root.resolve("tools/cli/src/main/Source.java"), "class Source { int changed; }");
        assertThat(run(Map.of(), "version").output()).contains("building");
        assertThat(builds()).as("the old build is no longer in use").hasSize(1).doesNotContainAnyElementsOf(built);
    }

    @Test
    void createsCachesInBackgroundOnFirstRun() throws Exception {
        Path go = directory.resolve("go");
        Map<String, String> slow = Map.of("TRAINING_WAITS_FOR", go.toString());
        assertThat(run(slow, "version").output())
                .contains("being created in the background", "arg version")
                .doesNotContain("AOTCache");
        assertThat(run(slow, "version").output())
                .as("only one process creates the caches")
                .contains("arg version")
                .doesNotContain("background", "AOTCache");
        Files.createFile(go);
        awaitCaches();
        assertThat(trace()).containsExactly("built", "trained", "trained");
        assertThat(run(slow, "version").output()).contains("-XX:AOTCache=").doesNotContain("background");
        assertThat(run(slow, "server").output()).contains("-XX:AOTCache=").doesNotContain("background");
        assertThat(run(Map.of("KELP_JAVA_OPTS", "-XX:+UseZGC"), "version").output())
                .as("the cache may be incompatible with another collector")
                .doesNotContain("AOTCache");
    }

    @Test
    void retriesFailedCacheCreationAfterOneHour() throws Exception {
        run(Map.of("TRAINING_FAILS", "yes"), "version");
        awaitCaches();
        assertThat(run(Map.of(), "version").output()).contains("arg version").doesNotContain("background", "AOTCache");
        assertThat(trace()).containsExactly("built", "trained", "trained");

        FileTime before = FileTime.from(Instant.now().minus(Duration.ofHours(2)));
        try (Stream<Path> caches =
                Files.walk(root.resolve(".weed")).filter(file -> file.toString().endsWith(".aot"))) {
            for (Path cache : caches.toList()) Files.setLastModifiedTime(cache, before);
        }
        assertThat(run(Map.of(), "version").output()).contains("background");
        awaitCaches();
        assertThat(run(Map.of(), "version").output()).contains("-XX:AOTCache=");
    }

    /** Waits for the background processes to exit. Each holds a lock on its build while it runs. */
    @AfterEach
    void awaitCaches() throws Exception {
        if (!Files.exists(root.resolve(".weed"))) return;
        for (String build : builds()) {
            Path lock = root.resolve(".weed").resolve(build).resolve(".lock");
            if (!Files.exists(lock)) continue;
            Process flock = new ProcessBuilder("flock", lock.toString(), "true").start();
            assertThat(flock.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void concurrentLaunchesBuildOnce() throws Exception {
        Path go = directory.resolve("go");
        List<Process> terminals = new ArrayList<>();
        List<Path> outputs = new ArrayList<>();
        try {
            for (int i = 0; i < 3; i++) {
                outputs.add(directory.resolve("terminal" + i));
                terminals.add(plan(Map.of("BUILD_WAITS_FOR", go.toString()), "server")
                        .redirectOutput(outputs.get(i).toFile())
                        .start());
            }
            Await.until(
                    "two wait for the third",
                    Await.MAX_TIMEOUT,
                    () -> count(outputs, "another terminal is at work") == 2);
            Await.until(
                    "all report progress",
                    Await.MAX_TIMEOUT,
                    () -> count(outputs, "building, once: core (2 of 15)") == 3);
        } finally {
            Files.createFile(go);
        }
        for (int i = 0; i < 3; i++) {
            assertThat(awaitExit(terminals.get(i)).code()).isZero();
            assertThat(outputs.get(i)).content().contains("arg server");
        }
        awaitCaches();
        assertThat(trace()).containsExactly("built", "trained", "trained");
        assertThat(builds()).hasSize(1);
    }

    private static long count(List<Path> outputs, String text) throws IOException {
        long count = 0;
        for (Path output : outputs) {
            if (Files.readString(output).contains(text)) count++;
        }
        return count;
    }

    @Test
    void failedBuildReportsCauseAndCleansUp() throws Exception {
        Result result = run(Map.of("BUILD_FAILS", "yes"), "version");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.output()).contains("[ERROR] no such symbol", "the build failed", "build.log");
        assertThat(builds()).isEmpty();
        assertThat(run(Map.of(), "version").code())
                .as("the next attempt rebuilds")
                .isZero();
    }

    @Test
    void rebuildsIfSourcesChangeDuringBuild() throws Exception {
        Result result = run(Map.of("EDIT", "yes"), "version");
        assertThat(result.code()).isZero();
        assertThat(result.output()).contains("the sources changed during the build", "arg version");
        assertThat(trace().stream().filter("built"::equals)).hasSize(2);
        assertThat(builds()).hasSize(1);
        assertThat(run(Map.of(), "version").output()).doesNotContain("building");
    }

    @Test
    void reportsMissingMaven() throws Exception {
        Path few = Files.createDirectories(directory.resolve("few"));
        for (String tool : "dirname readlink find cksum sort tr mkdir flock cat date head".split(" ")) {
            Path real = Stream.of("/usr/bin/", "/bin/")
                    .map(place -> Path.of(place + tool))
                    .filter(Files::exists)
                    .findFirst()
                    .orElseThrow();
            Files.createSymbolicLink(few.resolve(tool), real);
        }
        Result result = run(Map.of("PATH", few.toString()), "version");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.output()).contains("Maven is missing", "apt install maven");
    }
}
