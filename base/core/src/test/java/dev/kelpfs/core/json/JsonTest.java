package dev.kelpfs.core.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class JsonTest {
    @Test
    void escapesStringsAsGoDoes() {
        assertThat(JsonText.quote("a\"\\\n<&>\u0001\u2028\u00e4"))
                .isEqualTo("\"a\\\"\\\\\\n\\u003c\\u0026\\u003e\\u0001\\u2028\u00e4\"");
        assertThat(JsonText.quote("")).isEqualTo("\"\"");
    }

    @Test
    void preservesFieldOrder() {
        String json = JsonObject.of(object -> object.put("b", "<a>")
                .put("a", 1)
                .putIfPresent("c", "")
                .putIfPresent("d", 0)
                .put("e", true)
                .raw("f", JsonText.array(List.of("1", "2"))));
        assertThat(json).isEqualTo("{\"b\":\"\\u003ca\\u003e\",\"a\":1,\"e\":true,\"f\":[1,2]}");
        JsonObject growing = new JsonObject();
        assertThat(growing.toString()).isEqualTo("{}");
        assertThat(growing.put("a", 1).toString()).isEqualTo("{\"a\":1}");
        assertThat(JsonText.arrayOrNull(List.of())).isEqualTo("null");
    }

    @Test
    void indentsByTwoSpacesOutsideStrings() {
        assertThat(JsonText.indented("{\"a\":[1,2],\"b\":{},\"c\":\"x,{\\\"}\"}"))
                .isEqualTo("{\n  \"a\": [\n    1,\n    2\n  ],\n  \"b\": {},\n  \"c\": \"x,{\\\"}\"\n}");
    }
}
