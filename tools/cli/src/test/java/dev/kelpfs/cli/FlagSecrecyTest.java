package dev.kelpfs.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.flags.Flag;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Servers expose their flags to administrators, so every flag that may hold a secret must be explicitly classified. */
class FlagSecrecyTest {
    private static final Pattern SECRET_LIKE_NAME = Pattern.compile(
            "key|secret|password|passphrase|token|credential|auth|login|jwt|private", Pattern.CASE_INSENSITIVE);

    @Test
    void secretLikeFlagsAreClassified() {
        List<String> undecided = Commands.all().stream()
                .filter(Command::isSupported)
                .flatMap(command -> command.flags().flags().stream()
                        .filter(flag -> flag.secrecy() == Flag.Secrecy.UNDECIDED
                                && SECRET_LIKE_NAME.matcher(flag.name()).find())
                        .map(flag -> "weed " + command.name() + " -" + flag.name()))
                .toList();
        assertThat(undecided)
                .as("declare each flag secret() or notSecret() to specify whether its value may be exposed")
                .isEmpty();
        assertThat(Commands.all().stream()
                        .filter(command -> command.name().equals("server"))
                        .flatMap(command -> command.flags().flags().stream())
                        .filter(flag -> flag.secrecy() == Flag.Secrecy.SECRET))
                .isNotEmpty();
    }
}
