package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.namespace.changelog.MetadataUnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests which failures of a starting server are retried. */
class ServerProcessTest {
    private final FakeWorld world = new FakeWorld();
    private final AtomicLong skippedNanos = new AtomicLong();
    private int attempts;

    /** Runs a console whose every start takes a simulated minute and fails. */
    private ExitCode runConsole(IOException failure) throws StartException {
        world.ticker = () -> System.nanoTime() + skippedNanos.get();
        Component console = new Component("console", AdminCommand.ROLE, _ -> {
            attempts++;
            skippedNanos.addAndGet(Duration.ofMinutes(1).toNanos());
            throw failure;
        });
        Command command = AdminCommand.COMMAND;
        FlagValues global = FlagValues.defaults(FlagTable.global(List.of(
                Flag.text("memory", "", "memory limit"), Flag.text("config_dir", "", "configuration directory"))));
        return new Servers(List.of(), _ -> Set.of(AdminCommand.ROLE), _ -> List.of(console))
                .run(new Invocation(command, global, FlagValues.defaults(command.flags()), List.of(), world.context()));
    }

    @Test
    void startWithoutQuorumIsRetriedUntilStopped() throws StartException {
        world.waitsBeforeStop = 2;

        assertThat(runConsole(new MetadataUnavailableException("no quorum"))).isEqualTo(ExitCode.OK);
        assertThat(attempts).isEqualTo(3);
    }

    @Test
    void startWithoutQuorumFailsEventually() {
        world.waitsBeforeStop = 100;

        assertThatThrownBy(() -> runConsole(new MetadataUnavailableException("no quorum")))
                .hasMessage("failed to start the console: metadata is unavailable: no quorum");
        assertThat(attempts).isGreaterThan(1);
    }

    @Test
    void otherFailuresAreNotRetried() {
        world.waitsBeforeStop = 100;

        assertThatThrownBy(() -> runConsole(new IOException("port in use"))).hasMessageContaining("port in use");
        assertThat(attempts).isOne();
    }
}
