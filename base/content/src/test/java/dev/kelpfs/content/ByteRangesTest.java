package dev.kelpfs.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.content.ByteRanges.BodyRange;
import dev.kelpfs.content.ByteRanges.Requested;
import dev.kelpfs.content.RangeResponses.RangeRules;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ByteRangesTest {
    @ParameterizedTest
    @CsvSource({
        "bytes=0-4,0,5",
        "bytes=5-,5,11",
        "bytes=-3,13,3",
        "bytes=-99,0,16",
        "bytes=3-99,3,13",
        "bytes=15-15,15,1",
        "'bytes= 1 - 2 ,',1,2",
        "'bytes=,,7-7',7,1",
        "bytes=00-01,0,2",
        "bytes=0-99999999999999999999,0,16"
    })
    void parsesSingleRangeUnderAllRules(String header, long start, long length) {
        for (RangeRules rules : RangeRules.values()) {
            assertThat(ByteRanges.parse(header, 16, rules))
                    .as(rules.name())
                    .isEqualTo(new Requested.Single(new BodyRange(start, length)));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bytes=1",
                "bytes=a-b",
                "bytes=17-",
                "bytes=16-",
                "bytes=4-3",
                "bytes=-",
                "bytes=+1-3",
                "bytes=--1",
                "bytes=-0",
                "bytes=0-1,x",
                "bytes=0-1-2",
                "bytes=1 2-3",
                "bytes=99999999999999999999-"
            })
    void rejectsMalformedOrOutOfBoundsRange(String header) {
        assertThat(ByteRanges.parse(header, 16, RangeRules.STANDARD)).isInstanceOf(Requested.Unsatisfiable.class);
    }

    /** A client that receives a 200 with an empty body would assume that the file is empty. */
    @ParameterizedTest
    @ValueSource(
            strings = {"bytes", "bytes:0-1", "items=0-1", "bytes=0-10,5-15", "bytes=", "bytes= , ", "bytes=0-,0-,0-"})
    void fallsBackToWholeFile(String header) {
        assertThat(ByteRanges.parse(header, 16, RangeRules.STANDARD)).isInstanceOf(Requested.Whole.class);
        assertThat(ByteRanges.parse(header, Long.MAX_VALUE - 1, RangeRules.STANDARD))
                .isNotInstanceOf(Requested.Unsatisfiable.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bytes=2-4         | Single        | Single",
                "BYTES=2-4         | Single        | Single",
                "bytes=11-         | Unsatisfiable | Unsatisfiable",
                "bytes=10-         | Unsatisfiable | Unsatisfiable",
                "bytes=-0          | Unsatisfiable | Unsatisfiable",
                "bytes=5-2         | Unsatisfiable | Whole",
                "bytes=a-b         | Unsatisfiable | Whole",
                "items=0-1         | Whole         | Whole",
                "bytes=            | Whole         | Whole",
                "bytes=0-1,100-200 | Single        | Whole",
                "bytes=0-1,4-5     | Multiple      | Whole",
                "bytes=0-8,1-9     | Whole         | Whole",
            })
    void handlesEdgeCasesPerRfcAndS3(String header, String standard, String single) {
        assertThat(ByteRanges.parse(header, 10, RangeRules.STANDARD).getClass().getSimpleName())
                .isEqualTo(standard);
        assertThat(ByteRanges.parse(header, 10, RangeRules.SINGLE).getClass().getSimpleName())
                .isEqualTo(single);
    }

    /** A suffix range of an empty file returns the whole file, not an error. */
    @Test
    void suffixRangeOfEmptyFileIsWholeFile() {
        for (RangeRules rules : List.of(RangeRules.STANDARD, RangeRules.SINGLE)) {
            assertThat(ByteRanges.parse("bytes=-13", 0, rules)).isInstanceOf(Requested.Whole.class);
            assertThat(ByteRanges.parse("bytes=0-", 0, rules)).isInstanceOf(Requested.Unsatisfiable.class);
        }
    }

    @Test
    void preservesOrderAndLimitsRangeCount() {
        RangeRules rules = RangeRules.STANDARD;
        assertThat(ByteRanges.parse("bytes=0-1,4-5,-1", 16, rules))
                .isEqualTo(new Requested.Multiple(
                        List.of(new BodyRange(0, 2), new BodyRange(4, 2), new BodyRange(15, 1))));
        assertThat(ByteRanges.parse("bytes=" + "0-0,".repeat(ByteRanges.MAX_RANGES), 1 << 20, rules))
                .isInstanceOf(Requested.Multiple.class);
        assertThat(ByteRanges.parse("bytes=" + "0-0,".repeat(10_000), 1 << 20, rules))
                .isInstanceOf(Requested.Unsatisfiable.class);
        assertThat(new BodyRange(4, 2).contentRange(16)).isEqualTo("bytes 4-5/16");
    }
}
