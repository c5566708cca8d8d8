package dev.kelpfs.cli.offline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the progress output of the offline tools on a terminal and in a pipe. */
class OfflineProgressTest {
    private static final String CLEAR_LINE = "\r\u001b[K";

    /** Runs a tool with a clock that advances by one second on every read. */
    private static FakeWorld run(boolean onTerminal, String commandLine) throws IOException {
        FakeWorld world = new FakeWorld();
        VolumeFixtures.load(world, "plain", "plain_12");
        AtomicLong nanos = new AtomicLong();
        world.progressTicker = () -> nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        world.onTerminal = onTerminal;
        assertThat(world.run(commandLine.split(" "))).as(commandLine).isEqualTo(ExitCode.OK);
        return world;
    }

    @ParameterizedTest
    @CsvSource({
        "fix /data,fixing plain_12: ,of 142.3 KiB",
        "fix -o=json /data,fixing plain_12: ,of 142.3 KiB",
        "compact -dir=/data -collection=plain -volumeId=12,compacting plain_12: ,of 1",
        "compact -dir=/data -collection=plain -volumeId=12 -commit -o=json,compacting plain_12: ,of 1",
        "export -dir=/data -collection=plain -volumeId=12 -o=/data/x.tar,exporting plain_12: 10,of 51",
        "export -dir=/data -collection=plain -volumeId=12 -o=-,exporting plain_12: 10,of 51"
    })
    void progressIsTransientOnTerminalAndLineBasedInPipe(String commandLine, String start, String total)
            throws IOException {
        String shown = withoutMessages(run(true, commandLine).err());
        List<String> states = Arrays.stream(shown.split("\r\u001b\\[K", -1))
                .filter(state -> !state.isEmpty())
                .toList();
        assertThat(shown).startsWith(CLEAR_LINE).endsWith(CLEAR_LINE).doesNotContain("\n");
        assertThat(states)
                .isNotEmpty()
                .anyMatch(state -> state.startsWith(start))
                .allMatch(state -> state.contains(total));
        FakeWorld piped = run(false, commandLine);
        String work = states.getFirst().split(":")[0];
        String line = commandLine.contains("-o=json") ? "{\"progress\":\"" + work + "\"," : work + ": ";
        assertThat(withoutMessages(piped.err()).lines()).allMatch(each -> each.startsWith(line));
        assertThat(piped.out().contains(CLEAR_LINE))
                .as("progress in the output")
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "export -dir=/data -collection=plain -volumeId=12",
        "export -dir=/data -collection=plain -volumeId=12 -o=json"
    })
    void listingShowsNoProgress(String commandLine) throws IOException {
        assertThat(run(true, commandLine).err()).isEmpty();
    }

    /**
     * Strips the export's messages about the volume's chunk manifest, and the escape codes that toggle line wrapping.
     */
    private static String withoutMessages(String shown) {
        return shown.replaceAll("\u001b\\[\\?7[lh]", "").replaceAll("weed export: [^\n]*\n", "");
    }
}
