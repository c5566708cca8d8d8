package dev.kelpfs.s3.signature;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.s3.protocol.QueryParameters;
import dev.kelpfs.testkit.Seed;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class CanonicalQueryTest {
    /**
     * Query fragments, chosen so that random combinations are often sorted, contain duplicates, or use different
     * encodings.
     */
    private static final String[] PIECES = {
        "a",
        "b",
        "=",
        "=",
        "&",
        "&",
        "X-Amz-Signature",
        "X-Amz-Date",
        "%2F",
        "%2f",
        "/",
        "+",
        "%20",
        "%41",
        "%7E",
        "~",
        "%C3%A9",
        "%FF",
        "%00",
        ";",
        "-",
        "é"
    };

    private static final int ROUNDS = 200_000;

    @Test
    void fastPathMatchesBuiltQuery() {
        RandomGenerator random = Seed.announced("queries").random();
        int taken = 0;
        for (int round = 0; round < ROUNDS; round++) {
            StringBuilder query = new StringBuilder();
            for (int i = random.nextInt(10); i > 0; i--) query.append(PIECES[random.nextInt(PIECES.length)]);
            String sent = CanonicalQuery.asSent(query.toString());
            if (sent == null) continue;
            taken++;
            assertThat(sent)
                    .as("query %s", query)
                    .isEqualTo(CanonicalQuery.build(QueryParameters.parse(query.toString())));
        }
        assertThat(taken).isGreaterThan(ROUNDS / 100);
    }

    @Test
    void presignedQueryUsesFastPath() {
        String signed =
                "X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential=AKID%2F20261222%2Fus-east-1%2Fs3%2Faws4_request"
                        + "&X-Amz-Date=20261222T000000Z&X-Amz-Expires=60&X-Amz-SignedHeaders=host";
        assertThat(CanonicalQuery.asSent(signed + "&X-Amz-Signature=0a")).isEqualTo(signed);
        assertThat(CanonicalQuery.asSent("X-Amz-Signature=0a&" + signed)).isEqualTo(signed);
        assertThat(CanonicalQuery.asSent("X-Amz-Signature=0a")).isEmpty();
    }

    /** MinIO clients sign this way when they listen for bucket events. */
    @Test
    void canPreserveOrderOfRepeatedValues() {
        QueryParameters sent = QueryParameters.parse("ping=10&events=b&events=a");
        assertThat(CanonicalQuery.build(sent)).isEqualTo("events=a&events=b&ping=10");
        assertThat(CanonicalQuery.withValuesInOrder(sent)).isEqualTo("events=b&events=a&ping=10");
    }
}
