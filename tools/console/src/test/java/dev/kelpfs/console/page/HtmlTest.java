package dev.kelpfs.console.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class HtmlTest {
    @Test
    void textIsEscapedAndHtmlIsNot() {
        Html inner = Html.of("<b title=\"{}\">{}</b>", "a \"quote\"", "<script>");
        assertThat(Html.of("<p>{}{}</p>", inner, 1 < 2).text())
                .isEqualTo("<p><b title=\"a &quot;quote&quot;\">&lt;script&gt;</b>true</p>");
        assertThat(Html.of("{}", "{}").text())
                .as("values are not expanded as templates")
                .isEqualTo("{}");
        assertThatThrownBy(() -> Html.of("{}")).hasMessageContaining("more placeholders than values");
        assertThatThrownBy(() -> Html.of("", 1)).hasMessageContaining("more values than placeholders");
    }

    @Test
    void formatsAmountsCompactly() {
        assertThat(Amounts.bytes(1)).isEqualTo("1 byte");
        assertThat(Amounts.bytes(999)).isEqualTo("999 bytes");
        assertThat(Amounts.bytes(1_234_567)).isEqualTo("1.2 MB");
        assertThat(Amounts.bytes(456_000_000_000L)).isEqualTo("456 GB");
        assertThat(Amounts.size(12_345).text()).contains("12,345 bytes");
        assertThat(Amounts.span(Duration.ofSeconds(89))).isEqualTo("89 seconds");
        assertThat(Amounts.span(Duration.ofDays(40).plusHours(5))).isEqualTo("40 days");
    }
}
