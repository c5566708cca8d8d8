package dev.kelpfs.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class XmlTextTest {
    @Test
    void escapesSpecialCharacters() {
        assertThat(XmlText.escape("a <b> & \"c\"\n")).isEqualTo("a &lt;b&gt; &amp; &quot;c&quot;&#10;");
        assertThat(XmlText.escape("plain ü")).isEqualTo("plain ü");
        assertThat(XmlText.escape("no\u0001XML\uFFFF")).isEqualTo("no\uFFFDXML\uFFFD");
    }
}
