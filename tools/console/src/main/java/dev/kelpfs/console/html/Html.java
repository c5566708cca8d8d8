package dev.kelpfs.console.html;

import dev.kelpfs.serving.HtmlPage;
import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A piece of HTML. Text gets into it only escaped, so names of users and objects cannot become elements. */
public record Html(String text) {
    public static final Html NONE = new Html("");
    private static final String PLACE = "{}";

    /**
     * Fills a template.
     *
     * @param template written by a programmer, with {@code {}} for each value
     * @param values pieces of HTML, or anything else, whose text is escaped; also for attributes in double quotes
     */
    public static Html of(String template, Object... values) {
        StringBuilder out = new StringBuilder(template.length() + 16 * values.length);
        int from = 0;
        for (Object value : values) {
            int at = template.indexOf(PLACE, from);
            if (at < 0) throw new IllegalArgumentException("more values than placeholders in: " + template);
            out.append(template, from, at).append(value instanceof Html made ? made.text : HtmlPage.escaped(String.valueOf(value)));
            from = at + PLACE.length();
        }
        if (template.indexOf(PLACE, from) >= 0) throw new IllegalArgumentException("more placeholders than values in: " + template);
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

    /** This piece if the condition holds, else nothing. */
    public Html when(boolean condition) {
        return condition ? this : NONE;
    }

    @Override
    public String toString() {
        return text;
    }
}
