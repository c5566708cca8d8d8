package dev.kelpfs.iceberg.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.http.HttpException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Random;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class RequestBodyTest {
    private static void assertReads(RequestBody body, int length) throws IOException {
        byte[] sent = new byte[length];
        new Random(length).nextBytes(sent);
        assertThat(body.read(new ByteArrayInputStream(sent))).isEqualTo(sent);
    }

    @Test
    void largeBodiesShareOneBudget() throws IOException {
        Semaphore budget = new Semaphore(100_000);
        try (RequestBody first = new RequestBody(budget);
                RequestBody second = new RequestBody(budget);
                RequestBody small = new RequestBody(budget)) {
            assertReads(first, 70_000);
            assertThatThrownBy(() -> assertReads(second, 70_000))
                    .isInstanceOfSatisfying(
                            HttpException.class, e -> assertThat(e.status()).isEqualTo(503));
            assertReads(small, 8000);
        }
        assertThat(budget.availablePermits()).isEqualTo(100_000);
    }

    @Test
    void oneBodyIsLimitedToFourMebibytes() throws IOException {
        try (RequestBody largest = new RequestBody(new Semaphore(Integer.MAX_VALUE));
                RequestBody larger = new RequestBody(new Semaphore(Integer.MAX_VALUE))) {
            assertReads(largest, 4 << 20);
            assertThatThrownBy(() -> assertReads(larger, (4 << 20) + 1)).hasMessageContaining("exceeds");
        }
    }
}
