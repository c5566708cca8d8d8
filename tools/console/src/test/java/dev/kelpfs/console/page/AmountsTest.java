package dev.kelpfs.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class AmountsTest {

    @Test
    void formatsAmountsCompactly() {
        assertThat(Amounts.bytes(1)).isEqualTo("1 byte");
        assertThat(Amounts.bytes(999)).isEqualTo("999 bytes");
        assertThat(Amounts.bytes(1_234_567)).isEqualTo("1.2 MB");
        assertThat(Amounts.bytes(456_000_000_000L)).isEqualTo("456 GB");
        assertThat(Amounts.grouped(12_345)).isEqualTo("12,345");
        assertThat(Amounts.span(Duration.ofSeconds(89))).isEqualTo("89 seconds");
        assertThat(Amounts.span(Duration.ofDays(40).plusHours(5))).isEqualTo("40 days");
    }
}
