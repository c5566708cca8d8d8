package dev.kelpfs.s3.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class XmlElementTest {
    private static XmlElement parse(String text) {
        return XmlElement.parse(text.getBytes(StandardCharsets.UTF_8), "Delete");
    }

    @Test
    void ignoresNamespacesAndPreservesText() {
        XmlElement document = parse("<d:Delete xmlns:d=\"http://s3.amazonaws.com/doc/2006-03-01/\">"
                + "<Object><Key> a &amp; b&#x20AC;</Key></Object><Quiet> true </Quiet></d:Delete>");
        assertThat(document.children("Object")
                        .getFirst()
                        .child("Key")
                        .orElseThrow()
                        .exactText())
                .isEqualTo(" a & b€");
        assertThat(document.text("Quiet")).isEqualTo("true");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<!DOCTYPE Delete [<!ENTITY x \"y\">]><Delete>&x;</Delete>",
                "<!DOCTYPE Delete><Delete/>",
                "<Delete>&x;</Delete>",
                "<Other/>",
                "<Delete>",
                "",
                "Delete",
                "<Delete><a><a><a><a><a><a><a><a><a><a><a><a><a><a><a><a/></a></a></a></a></a></a></a></a></a></a></a></a></a></a></a></Delete>"
            })
    void rejectsEntitiesAndMalformedDocuments(String text) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOfSatisfying(
                        S3Exception.class,
                        rejected -> assertThat(rejected.error()).isEqualTo(S3Error.MALFORMED_XML));
    }
}
