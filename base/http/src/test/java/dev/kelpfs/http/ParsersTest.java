package dev.kelpfs.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the HTTP parsers for dates, queries, paths and request ids. */
class ParsersTest {
    @Test
    void roundTripsDates() {
        Instant time = Instant.parse("1994-11-06T08:49:37Z");
        assertThat(HttpDates.format(time)).isEqualTo("Sun, 06 Nov 1994 08:49:37 GMT");
        assertThat(HttpDates.parse("Sun, 06 Nov 1994 08:49:37 GMT")).contains(time);
        assertThat(HttpDates.parse("Mon, 06 Nov 1994 08:49:37 GMT"))
                .as("wrong weekday")
                .contains(time);
        for (LocalDateTime day = LocalDateTime.of(1999, 12, 30, 23, 59, 59);
                day.getYear() < 2002;
                day = day.plusHours(19)) {
            Instant each = day.toInstant(ZoneOffset.UTC);
            assertThat(HttpDates.parse(HttpDates.format(each))).contains(each);
        }
        assertThatThrownBy(() -> HttpDates.format(Instant.MAX)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "Sun, 06 Nov 1994 08:49:37 UTC",
                "Sun, 06 Nov 1994 08:49:37",
                "Sunday, 06-Nov-94 08:49:37 GMT",
                "Sun Nov  6 08:49:37 1994",
                "Xxx, 06 Nov 1994 08:49:37 GMT",
                "Sun, 06 Xxx 1994 08:49:37 GMT",
                "Sun, 31 Feb 1994 08:49:37 GMT",
                "Sun, 06 Nov 1994 24:49:37 GMT",
                "Sun, 06 Nov 1994 08:4a:37 GMT",
                "sun, 06 nov 1994 08:49:37 gmt"
            })
    void ignoresOtherDateFormats(String text) {
        assertThat(HttpDates.parse(text)).isEmpty();
    }

    @Test
    void parsesQueries() {
        Query query = Query.parse("a=1&b=%C3%A4+x&a=2&c&=d&&e=%3D%26");
        assertThat(query.first("a")).contains("1");
        assertThat(query.all("a")).containsExactly("1", "2");
        assertThat(query.first("b")).contains("\u00e4 x");
        assertThat(query.first("c")).contains("");
        assertThat(query.first("")).contains("d");
        assertThat(query.first("e")).contains("=&");
        assertThat(query.first("f")).isEmpty();
        assertThat(query.fault()).isEmpty();
        assertThat(query.asMap()).containsOnlyKeys("a", "b", "c", "", "e");
        assertThat(Query.parse("").isEmpty()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a=1&b=%", "a=1&b=%2", "a=1&b=%zz", "a=1&%g0=b", "a=1&b=2;c=3", "x;y&a=1"})
    void skipsAndReportsMalformedParameters(String raw) {
        Query query = Query.parse(raw);
        assertThat(query.first("a")).contains("1");
        assertThat(query.asMap()).containsOnlyKeys("a");
        assertThat(query.fault()).isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "/,/,true",
        "/a/b,/a/b,true",
        "/a/b/,/a/b/,true",
        "//,/,false",
        "/a//b,/a/b,false",
        "/a/./b,/a/b,false",
        "/a/../b,/b,false",
        "/../..,/,false",
        "/a/.,/a,false",
        "/a/..,/,false",
        "/a/../,/,false",
        "/...,/...,true",
        "/a/.b,/a/.b,true",
        "/a/..b/,/a/..b/,true",
        "/./,/,false",
        "*,/*,true"
    })
    void normalizesPaths(String path, String clean, boolean isClean) {
        assertThat(PathNormalizer.clean(path)).isEqualTo(clean);
        assertThat(PathNormalizer.isClean(path)).isEqualTo(isClean);
    }

    @Test
    void roundTripsPercentEncodedPaths() {
        String path = "/a b/%/\u00e4\u20ac?#[]\"<>;=:@&$+,/3,01637037d6";
        assertThat(PercentCoding.decodePath(PercentCoding.encodePath(path))).contains(path);
        assertThat(PercentCoding.encodePath("/3,01.txt")).isEqualTo("/3,01.txt");
        assertThat(PercentCoding.decodePath("/%2f%2C+")).contains("/" + "/,+");
        assertThat(PercentCoding.decodePath("/%")).isEmpty();
        assertThat(PercentCoding.decodePath("/%a")).isEmpty();
        assertThat(PercentCoding.decodePath("/%+1")).isEmpty();
    }

    @Test
    void requestIdsCombineTimeAndRandomness() {
        Instant now = Instant.parse("2026-11-01T00:00:00.000000255Z");
        RequestIds ids = new RequestIds(InstantSource.fixed(now), new SplittableRandom(1));
        String clock = String.format("%X", now.getEpochSecond() * 1_000_000_000L + 255);
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < 10_000; i++) {
            String id = ids.next().toString();
            assertThat(id).hasSize(24).startsWith(clock).matches("[0-9A-F]+");
            seen.add(id);
        }
        assertThat(seen).hasSizeGreaterThan(9_990);
        assertThat(new RequestIds(InstantSource.fixed(now), new SplittableRandom(2))
                        .next()
                        .toString())
                .isNotIn(seen);
    }
}
