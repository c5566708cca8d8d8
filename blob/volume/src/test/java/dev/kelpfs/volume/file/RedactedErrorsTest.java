package dev.kelpfs.volume.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedactedErrorsTest {
    private final RedactedErrors reasons =
            new RedactedErrors(List.of(Path.of("/d/1"), Path.of("/d/1/index"), Path.of("/d/12"), Path.of(".")));

    @ParameterizedTest
    @CsvSource({
        "/d/1/3.dat and /d/1/index/3.idx disagree, 3.dat and 3.idx disagree",
        "cannot write /d/12/3.dat: device error., cannot write 3.dat: device error.",
        "the disk of /d/1 has 5 bytes free, the disk of its directory has 5 bytes free",
        "./3.dat is truncated. Mount it, 3.dat is truncated. Mount it",
        "/d/123 and /x/d/1/y are unrelated, /d/123 and /x/d/1/y are unrelated",
        ", null"
    })
    void redactsDirectories(String reason, String expected) {
        assertThat(reasons.of(reason)).isEqualTo(expected);
    }
}
