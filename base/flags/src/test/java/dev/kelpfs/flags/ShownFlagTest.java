package dev.kelpfs.flags;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.flags.FlagValues.Origin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how a command line is displayed to others. */
class ShownFlagTest {
    @Test
    void masksSecrets() {
        FlagTable table = FlagTable.bare(List.of(
                Flag.text("password", "", "").secret(),
                Flag.text("other", "", "").secret(),
                Flag.text("queue", "", ""),
                Flag.toggle("on", true, ""),
                Flag.integer("port", 80, "")));
        ParseResult read = new CommandLine(table, Map.of("PORT", "81"), path -> Optional.empty())
                .read(List.of("-password=x", "-queue=amqp://me:x@host/", "-on=1"));
        assertThat(((ParseResult.Parsed) read).values().displayValues())
                .containsExactly(
                        new DisplayedFlag("on", "true", "true", Origin.COMMAND_LINE),
                        new DisplayedFlag("other", "", "", Origin.DEFAULT),
                        new DisplayedFlag("password", "set", "", Origin.COMMAND_LINE),
                        new DisplayedFlag("port", "81", "80", Origin.ENVIRONMENT),
                        new DisplayedFlag("queue", "set", "", Origin.COMMAND_LINE));
    }
}
