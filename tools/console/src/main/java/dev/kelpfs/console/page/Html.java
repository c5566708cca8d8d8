package dev.kelpfs.console.page;

import dev.kelpfs.serving.HtmlPage;
import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An HTML fragment. Text is always escaped on insertion, so user and object names cannot inject markup. */
public record Html(String text) {
    public static final Html NONE = new Html("");
    private static final String PLACEHOLDER = "{}";

    /**
     * Fills in a template.
     *
     * @param template trusted markup with a {@code {}} placeholder for each value
     * @param values HTML fragments, or any other objects, which are escaped; also safe in double-quoted attributes
     */
    public static Html of(String template, Object... values) {
        StringBuilder out = new StringBuilder(template.length() + 16 * values.length);
        int from = 0;
        for (Object value : values) {
            int at = template.indexOf(PLACEHOLDER, from);
            if (at < 0) throw new IllegalArgumentException("more values than placeholders in: " + template);
            out.append(template, from, at)
                    .append(value instanceof Html html ? html.text : HtmlPage.escaped(String.valueOf(value)));
            from = at + PLACEHOLDER.length();
        }
        if (template.indexOf(PLACEHOLDER, from) >= 0)
            throw new IllegalArgumentException("more placeholders than values in: " + template);
        return new Html(out.append(template, from, template.length()).toString());
    }

    public static Html join(Stream<Html> parts) {
        return new Html(parts.map(Html::text).collect(Collectors.joining("\n")));
    }

    public static Html join(Collection<Html> parts) {
        return join(parts.stream());
    }

    public Html plus(Html next) {
        return new Html(text + next.text);
    }

    /** Returns this fragment if the condition is true, otherwise an empty one. */
    public Html when(boolean condition) {
        return condition ? this : NONE;
    }

    @Override
    public String toString() {
        return text;
    }
}
