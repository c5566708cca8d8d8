package dev.kelpfs.core.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class JsonTreeTest {
    @Test
    void rejectsAnythingButOneObject() {
        for (String text : List.of("", "null", "[]", "{} {}", "{a: 1}", "{\"a\":" + "[".repeat(10_000))) {
            assertThatThrownBy(() -> JsonTree.object(text))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith("invalid JSON");
        }
    }

    /** Callers rely on this to read optional members of untrusted documents without further checks. */
    @Test
    void membersOfAnotherTypeReadAsTheDefault() {
        JsonNode document = JsonTree.object("{\"null\": null, \"object\": {}, \"array\": [], \"boolean\": true}");

        for (String name : List.of("null", "object", "array", "boolean", "missing")) {
            assertThat(document.path(name).stringValue("default")).as(name).isEqualTo("default");
            assertThat(document.path(name).longValue(7)).as(name).isEqualTo(7);
            assertThat(document.path(name).intValue(7)).as(name).isEqualTo(7);
            assertThat(document.path(name).doubleValue(7)).as(name).isEqualTo(7);
            assertThat(document.path(name).values()).as(name).isEmpty();
            assertThat(document.path(name).valueStream()).as(name).isEmpty();
            assertThat(document.path(name).propertyNames()).as(name).isEmpty();
            document.path(name).forEachEntry((member, value) -> Assertions.fail(member));
        }
    }
}
