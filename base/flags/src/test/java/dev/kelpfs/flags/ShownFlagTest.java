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
                        new FlagValues.Displayed("on", "true", "true", Origin.COMMAND_LINE),
                        new FlagValues.Displayed("other", "", "", Origin.DEFAULT),
                        new FlagValues.Displayed("password", "set", "", Origin.COMMAND_LINE),
                        new FlagValues.Displayed("port", "81", "80", Origin.ENVIRONMENT),
                        new FlagValues.Displayed("queue", "set", "", Origin.COMMAND_LINE));
    }
}
