package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.LocalKeys;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.flags.CommandLine;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.flags.ParseResult;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests when {@code weed mini} opens its ports, and how it stores its keys. */
@ExtendWith(TestDirectories.class)
class PortProtectionTest {
    private final FakeWorld world = new FakeWorld(RealDisk.create());
    private Path keys;

    @BeforeEach
    void useExistingKeyDirectory(TestDirectory directory) {
        keys = directory.resolve("security.toml");
        world.environment.put("KELP_LOCAL_KEY_DIR", directory.path().toString());
        // Configuration files are read from this map, not from the disk.
        world.textFiles.put(keys.toString(), """
                jwt.signing.key = "a"
                jwt.signing.read.key = "b"
                jwt.filer_signing.key = "c"
                jwt.filer_signing.read.key = "d"
                """);
    }

    private PortProtection protection(String... arguments) throws ConfigurationException {
        ParseResult read = new CommandLine(
                        MiniCommand.COMMAND.flags(), Map.of(), world.context().files())
                .read(List.of(arguments));
        Invocation invocation = new Invocation(
                MiniCommand.COMMAND,
                FlagValues.defaults(FlagTable.global(List.of())),
                ((ParseResult.Parsed) read).values(),
                List.of(),
                world.context());
        return PortProtection.of(invocation, Configuration.of(Map.of()));
    }

    private boolean opens(String... arguments) throws ConfigurationException {
        AtomicBoolean isOpen = new AtomicBoolean();
        try (PortProtection protection = protection(arguments)) {
            protection.onChange(isOpen::set);
            protection.openUntil(() -> false, world.ticker);
        }
        return isOpen.get();
    }

    @Test
    void opensOnlyOnLoopback() throws Exception {
        assertThat(opens()).isTrue();
        assertThat(opens("-ip=127.0.0.1")).isTrue();
        assertThat(opens("-ip=", "-ip.bind=127.0.0.1")).isTrue();
        for (String flag : List.of("-ip=", "-ip=10.0.0.7", "-ip.bind=0.0.0.0", "-s3.ip.bind=0.0.0.0", "-protect=on"))
            assertThat(opens(flag)).as(flag).isFalse();
    }

    @Test
    void staysProtectedWithoutTheS3Gateway() throws Exception {
        try (PortProtection protection = protection("-s3=false")) {
            assertThat(LocalKeys.missingKeys(protection.addKeys(Configuration.of(Map.of()))))
                    .isEmpty();
        }
        assertThat(opens("-s3=false")).isFalse();
    }

    @Test
    void onlyTheOwnerCanReadTheGeneratedKeys() throws Exception {
        opens();
        assertThat(keys).content().contains("jwt.signing.key");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(keys)))
                .isEqualTo("rw-------");
    }
}
