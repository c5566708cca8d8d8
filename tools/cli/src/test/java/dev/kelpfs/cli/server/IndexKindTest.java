package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.flags.CommandLine;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.flags.ParseResult;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/**
 * Tests that SeaweedFS index kinds are accepted, and that all but {@code memory} log a warning that the in-memory index
 * is used.
 */
class IndexKindTest {
    private final FakeWorld world = new FakeWorld();
    private final Configuration configuration = Configuration.of(Map.of());
    private final Logger logger = (Logger) LoggerFactory.getLogger(VolumeCommand.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void attachAppender() {
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void detachAppender() {
        logger.detachAppender(log);
    }

    private Invocation invocation(Command command, String... arguments) {
        ParseResult read =
                new CommandLine(command.flags(), Map.of(), world.context().files()).read(List.of(arguments));
        assertThat(read).isInstanceOf(ParseResult.Parsed.class);
        FlagValues global = FlagValues.defaults(FlagTable.global(List.of()));
        return new Invocation(command, global, ((ParseResult.Parsed) read).values(), List.of(), world.context());
    }

    private void startVolume(String... arguments) throws StartException {
        VolumeCommand.config(new ServerSetup(invocation(VolumeCommand.COMMAND, arguments), configuration));
    }

    private void startServer(String... arguments) throws StartException {
        assertThat(new CombinedSettings(new ServerSetup(invocation(ServerCommand.COMMAND, arguments), configuration))
                        .volume())
                .isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"leveldb", "leveldbMedium", "leveldbLarge"})
    void acceptsOtherKindsWithWarning(String kind) throws StartException {
        startVolume("-dir=/a", "-index=" + kind);
        startServer("-dir=/a", "-volume.index=" + kind);
        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly(
                        "-index=" + kind + ": indexes are kept in memory in this release",
                        "-volume.index=" + kind + ": indexes are kept in memory in this release");
        assertThat(log.list).extracting(ILoggingEvent::getLevel).containsOnly(Level.WARN);
    }

    @Test
    void memoryKindLogsNothing() throws StartException {
        startVolume("-dir=/a", "-index=memory");
        startVolume("-dir=/a");
        startServer("-dir=/a");
        assertThat(log.list).isEmpty();
    }

    @Test
    void rejectsUnknownKind() {
        assertThatThrownBy(() -> startVolume("-dir=/a", "-index=tape"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("-index must be one of memory, leveldb, leveldbMedium, leveldbLarge, got \"tape\"");
        assertThatThrownBy(() -> startServer("-dir=/a", "-volume.index="))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("-volume.index must be one of");
        assertThat(log.list).isEmpty();
    }
}
