package dev.kelpfs.iceberg.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.tables.TableException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Random;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class HeldMemoryTest {
    private static void assertReads(HeldMemory body, int length) throws IOException {
        byte[] sent = new byte[length];
        new Random(length).nextBytes(sent);
        assertThat(body.read(new ByteArrayInputStream(sent), 4 << 20, "It")).isEqualTo(sent);
    }

    @Test
    void largeBodiesShareOneBudget() throws IOException {
        Semaphore budget = new Semaphore(100_000);
        try (HeldMemory first = new HeldMemory(budget);
                HeldMemory second = new HeldMemory(budget);
                HeldMemory small = new HeldMemory(budget)) {
            assertReads(first, 70_000);
            assertThatThrownBy(() -> assertReads(second, 70_000))
                    .isInstanceOfSatisfying(
                            TableException.class,
                            e -> assertThat(e.reason()).isEqualTo(TableException.Reason.THROTTLED));
            assertReads(small, 8000);
            small.add(8000);
            assertThatThrownBy(() -> small.add(70_000)).isInstanceOf(TableException.class);
        }
        assertThat(budget.availablePermits()).isEqualTo(100_000);
    }

    @Test
    void oneStreamIsLimited() throws IOException {
        try (HeldMemory largest = new HeldMemory(new Semaphore(Integer.MAX_VALUE));
                HeldMemory larger = new HeldMemory(new Semaphore(Integer.MAX_VALUE))) {
            assertReads(largest, 4 << 20);
            assertThatThrownBy(() -> assertReads(larger, (4 << 20) + 1)).hasMessageContaining("exceeds");
        }
    }
}
