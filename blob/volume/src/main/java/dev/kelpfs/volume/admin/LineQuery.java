package dev.kelpfs.volume.admin;

import dev.kelpfs.core.WildcardPattern;
import dev.kelpfs.wire.volume.QueryRequest;
import java.math.BigDecimal;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Selects values from files that contain one JSON object per line. Has no side effects.
 *
 * <p>Source: docs/protocol/volume-server.md, Bulk reads.
 */
final class LineQuery {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<String> selections;
    private final QueryRequest.Filter filter;

    /**
     * Creates a query.
     *
     * @param selections the fields to select, using dot notation for nested fields
     * @param filter a field and a condition on it; an empty field name matches every line
     */
    LineQuery(List<String> selections, QueryRequest.Filter filter) {
        this.selections = List.copyOf(selections);
        this.filter = filter;
    }

    /**
     * Returns the selected values of every matching line, each formatted like <code>{name:"a",size:3}</code>. Other
     * lines are skipped.
     */
    String run(String lines) {
        StringBuilder result = new StringBuilder();
        lines.lines().forEach(line -> {
            JsonNode object;
            try {
                object = JSON.readTree(line);
            } catch (JacksonException e) {
                return;
            }
            if (object.isObject() && matches(object)) append(object, result);
        });
        return result.toString();
    }

    private void append(JsonNode object, StringBuilder result) {
        result.append('{');
        for (int i = 0; i < selections.size(); i++) {
            JsonNode value = find(object, selections.get(i));
            result.append(i == 0 ? "" : ",")
                    .append(selections.get(i))
                    .append(':')
                    .append(value.isMissingNode() ? "" : value);
        }
        result.append('}');
    }

    private static JsonNode find(JsonNode object, String path) {
        JsonNode found = object;
        for (String name : path.split("\\.", -1)) found = found.path(name);
        return found;
    }

    private boolean matches(JsonNode object) {
        if (filter.getField().isEmpty()) return true;
        JsonNode value = find(object, filter.getField());
        if (value.isMissingNode()) return false;
        String operand = filter.getOperand();
        if (operand.isEmpty()) return true;
        if (value.isNumber()) {
            try {
                return compare(operand, value.decimalValue().compareTo(new BigDecimal(filter.getValue())));
            } catch (NumberFormatException e) {
                return false;
            }
        }
        String text = value.isString() ? value.stringValue() : value.toString();
        return switch (operand) {
            case "%" -> new WildcardPattern(filter.getValue()).matches(text);
            case "!%" -> !new WildcardPattern(filter.getValue()).matches(text);
            default -> compare(operand, text.compareTo(filter.getValue()));
        };
    }

    private static boolean compare(String operand, int order) {
        return switch (operand) {
            case "=" -> order == 0;
            case "!=" -> order != 0;
            case "<" -> order < 0;
            case "<=" -> order <= 0;
            case ">" -> order > 0;
            case ">=" -> order >= 0;
            default -> false;
        };
    }
}
