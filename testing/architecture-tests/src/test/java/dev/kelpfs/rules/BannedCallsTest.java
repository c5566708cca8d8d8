package dev.kelpfs.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Bans calls that bypass the abstractions for time, randomness and file access. Each ban names the alternative. */
class BannedCallsTest {
    /**
     * A banned set of calls.
     *
     * @param what matches the banned calls
     * @param allowedIn class name prefixes that are exempt because they provide the abstraction
     * @param remedy what to do instead
     */
    private record Ban(Predicate<CodeUnitAccessTarget> what, Set<String> allowedIn, String remedy) {}

    private static final List<Ban> BANS = List.of(
            new Ban(
                    call -> is(call, "java.lang.System", "currentTimeMillis")
                            || is(call, "java.time.Instant", "now")
                                    && call.getRawParameterTypes().isEmpty()
                            || is(call, "java.time.LocalDateTime", "now")
                            || is(call, "java.time.Clock", "systemUTC")
                            || is(call, "java.time.InstantSource", "system"),
                    // Applications embed the clients and servers without supplying a clock.
                    Set.of(
                            "dev.kelpfs.cli",
                            "dev.kelpfs.filer.cluster.ClusterRuntime",
                            "dev.kelpfs.filerclient.FilerClientOptions",
                            "dev.kelpfs.core.token.ClusterKey"),
                    "inject a java.time.InstantSource; only cli wires the real clock"),
            new Ban(
                    call -> is(call, "java.lang.System", "nanoTime"),
                    Set.of("dev.kelpfs.core.Ticker"),
                    "inject a dev.kelpfs.core.Ticker"),
            new Ban(
                    call -> is(call, "java.lang.Math", "random")
                            || is(call, "java.util.concurrent.ThreadLocalRandom", "current")
                            || is(call, "java.util.UUID", "randomUUID")
                            || is(call, "java.util.Random", "<init>")
                                    && call.getRawParameterTypes().isEmpty()
                            || is(call, "java.util.Collections", "shuffle")
                                    && call.getRawParameterTypes().size() == 1,
                    Set.of("dev.kelpfs.cli"),
                    "inject a java.util.random.RandomGenerator"),
            new Ban(
                    call -> is(call, "java.nio.file.Files", null)
                            || is(call, "java.nio.channels.FileChannel", "open")
                            || is(call, "java.io.FileInputStream", "<init>")
                            || is(call, "java.io.FileOutputStream", "<init>")
                            || is(call, "java.io.RandomAccessFile", "<init>"),
                    // The client runs on Java 17, where Disk is unavailable, and reads the files that its user uploads.
                    // The shell reads and writes user-specified files. The embedded module creates its data directory,
                    // and must run in any JVM. Files in /proc have no size, which Disk relies on.
                    Set.of(
                            "dev.kelpfs.disk",
                            "dev.kelpfs.embedded",
                            "dev.kelpfs.cli",
                            "dev.kelpfs.core.config",
                            "dev.kelpfs.client.LocalFile",
                            "dev.kelpfs.csi.MountTable",
                            "dev.kelpfs.admin.files.MetadataFile",
                            "dev.kelpfs.admin.files.OutputFile",
                            "dev.kelpfs.shell.fs.FsMetaChangeVolumeIdCommand",
                            "dev.kelpfs.shell.identity.PrivateFile"),
                    "use dev.kelpfs.disk.Disk for all file access"),
            new Ban(
                    call -> is(call, "java.time.Duration", "multipliedBy")
                            || is(call, "java.time.Duration", "dividedBy"),
                    Set.of("dev.kelpfs.benchmarks", "dev.kelpfs.testkit"),
                    "compute in nanoseconds; these methods initialize BigDecimal, which costs 100 ms at startup"),
            new Ban(
                    call -> is(call, "java.lang.System", "exit") || is(call, "java.lang.Runtime", "halt"),
                    Set.of("dev.kelpfs.cli", "dev.kelpfs.embedded.ChildProcess"),
                    "throw an exception; only cli may exit the process"));

    @Test
    void usesAbstractionsForTimeRandomnessAndFiles() {
        Set<String> violations = new TreeSet<>();
        for (JavaClass type : ProductionClasses.ALL) {
            // Covers both direct calls and method references.
            for (JavaAccess<?> access : type.getAccessesFromSelf()) {
                if (!(access.getTarget() instanceof CodeUnitAccessTarget target)) continue;
                for (Ban ban : BANS) {
                    if (!ban.what().test(target)) continue;
                    if (ban.allowedIn().stream().anyMatch(type.getName()::startsWith)) continue;
                    violations.add(access.getDescription() + "\n    instead: " + ban.remedy());
                }
            }
        }
        assertThat(violations).isEmpty();
    }

    private static boolean is(CodeUnitAccessTarget call, String owner, @Nullable String name) {
        return call.getOwner().getName().equals(owner)
                && (name == null || call.getName().equals(name));
    }
}
