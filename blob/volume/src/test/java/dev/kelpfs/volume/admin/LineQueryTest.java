package dev.kelpfs.volume.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.wire.volume.QueryRequest.Filter;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineQueryTest {
    private static final String LINES = """
            {"name":"ann","score":12,"home":{"city":"Rome"},"on":true}
            no json
            {"name":"bob","score":7.5}
            {"name":"cyd","score":18,"home":{"city":"Riga"}}
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "score     | >  | 10   | {name:\"ann\"}{name:\"cyd\"}",
                "score     | <= | 7.50 | {name:\"bob\"}",
                "name      | != | bob  | {name:\"ann\"}{name:\"cyd\"}",
                "home.city | %  | R?m* | {name:\"ann\"}",
                "home.city | !% | R?m* | {name:\"cyd\"}",
                "home.city | '' | ''   | {name:\"ann\"}{name:\"cyd\"}",
                "on        | =  | true | {name:\"ann\"}",
                "missing   | =  | x    | ''"
            })
    void linesAreFiltered(String field, String operand, String value, String expected) {
        Filter filter = Filter.newBuilder()
                .setField(field)
                .setOperand(operand)
                .setValue(value)
                .build();
        assertThat(new LineQuery(List.of("name"), filter).run(LINES)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "home.city,score | {home.city:\"Rome\",score:12}{home.city:,score:7.5}{home.city:\"Riga\",score:18}",
                "''              | {}{}{}"
            })
    void valuesAreSelected(String selections, String expected) {
        List<String> names = selections.isEmpty() ? List.of() : List.of(selections.split(","));
        assertThat(new LineQuery(names, Filter.getDefaultInstance()).run(LINES)).isEqualTo(expected);
    }
}
