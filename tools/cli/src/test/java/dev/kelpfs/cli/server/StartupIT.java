package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a server waits for when it starts, and what it prints. */
@ExtendWith(TestDirectories.class)
class StartupIT {
    /** The label is too long for DNS, so the lookup fails without a name server. */
    private static final String UNRESOLVED = "a".repeat(64) + ".invalid:8888";

    private final FakeWorld world = new FakeWorld(RealDisk.create());

    @Test
    void unresolvedFilerIsUnreachable() {
        try (FilerClient filer = FilerClient.connect(
                FilerClientOptions.of(ServerAddress.parse(UNRESOLVED)).withRetryTimeout(Duration.ZERO))) {
            assertThatThrownBy(filer::configuration)
                    .isInstanceOfSatisfying(
                            FilerException.class,
                            e -> assertThat(e.reason())
                                    .as(e.getMessage())
                                    .isEqualTo(FilerException.Reason.UNREACHABLE));
        }
    }

    @Test
    void gatewayWaitsForUnresolvedFilerUntilStopped() {
        assertThat(world.run("-logtostderr=true", "s3", "-filer=" + UNRESOLVED))
                .as(world::err)
                .isEqualTo(ExitCode.OK);
        assertThat(world.err()).contains("waiting for a filer");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void summaryHasCatalogAndOptionalLoginLink(boolean printsLink, TestDirectory directory) {
        world.waitsBeforeStop = Integer.MAX_VALUE;

        try (PortPair master = PortPair.reserve();
                PortPair volume = PortPair.reserve();
                PortPair filer = PortPair.reserve();
                PortPair s3 = PortPair.reserve();
                PortPair catalog = PortPair.reserve();
                PortPair console = PortPair.reserve()) {
            ExitCode code = world.run(
                    "-logtostderr=true",
                    "mini",
                    "-dir=" + directory.path(),
                    "-ip=127.0.0.1",
                    "-webdav=false",
                    "-protect=off",
                    "-volume.preStopSeconds=0",
                    "-master.port=" + master.http(),
                    "-volume.port=" + volume.http(),
                    "-filer.port=" + filer.http(),
                    "-s3.port=" + s3.http(),
                    "-s3.port.iceberg=" + catalog.http(),
                    "-admin.port=" + console.http(),
                    "-admin.loginLink=" + printsLink);
            assertThat(code).as(world::err).isEqualTo(ExitCode.OK);
            assertThat(world.out()).containsPattern("Iceberg +http://127.0.0.1:" + catalog.http() + "\n");
            assertThat((world.out() + world.err()).contains("login?link="))
                    .as(world::out)
                    .isEqualTo(printsLink);
        }
    }
}
