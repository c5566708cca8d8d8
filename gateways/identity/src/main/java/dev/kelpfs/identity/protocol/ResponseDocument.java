package dev.kelpfs.identity.protocol;

import dev.kelpfs.core.XmlText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** An element of the response to a call. Gateways render the tree as XML, and in-process callers read it directly. Element names are not validated. Not thread-safe. */
public final class ResponseDocument {
    private final String name;
    private final String text;
    private final List<ResponseDocument> children = new ArrayList<>();

    private ResponseDocument(String name, String text) {
        this.name = name;
        this.text = text;
    }

    /** Returns the empty result of an action. */
    public static ResponseDocument result(String action) {
        return new ResponseDocument(action + "Result", "");
    }

    /**
     * Returns a success response.
     *
     * @param result writes the call's result
     */
    public static String of(Service service, String action, String requestId, Consumer<ResponseDocument> result) {
        ResponseDocument document = result(action);
        result.accept(document);
        return document.toXml(service, action, requestId);
    }

    /** Renders this result as a success response. */
    public String toXml(Service service, String action, String requestId) {
        ResponseDocument root = new ResponseDocument(action + "Response", "");
        root.children.add(this);
        return root.open("ResponseMetadata", metadata -> metadata.text("RequestId", requestId))
                .render(service);
    }

    /** Returns an error response. */
    public static String of(Service service, IamException rejection, String requestId) {
        return new ResponseDocument("ErrorResponse", "")
                .open(
                        "Error",
                        error -> error.text("Type", rejection.status() < 500 ? "Sender" : "Receiver")
                                .text("Code", rejection.code())
                                .text("Message", rejection.reason()))
                .text("RequestId", requestId)
                .render(service);
    }

    private String render(Service service) {
        return render(new StringBuilder(1024), " xmlns=\"" + service.namespace() + "\"")
                .toString();
    }

    private StringBuilder render(StringBuilder out, String attributes) {
        out.append('<').append(name).append(attributes).append('>').append(XmlText.escape(text));
        children.forEach(child -> child.render(out, ""));
        return out.append("</").append(name).append('>');
    }

    /** Returns this element's own text. */
    public String text() {
        return text;
    }

    /** Returns the text of the first descendant with this name, or an empty string if there is none. */
    public String text(String name) {
        return find(name).map(ResponseDocument::text).orElse("");
    }

    /** Returns the members of the first list with this name. */
    public List<ResponseDocument> members(String list) {
        return find(list).map(found -> List.copyOf(found.children)).orElse(List.of());
    }

    private Optional<ResponseDocument> find(String wanted) {
        return children.stream()
                .flatMap(child -> child.name.equals(wanted) ? Stream.of(child) : child.find(wanted).stream())
                .findFirst();
    }

    /**
     * Writes an element.
     *
     * @param content writes the element's content
     */
    public ResponseDocument open(String name, Consumer<ResponseDocument> content) {
        children.add(new ResponseDocument(name, ""));
        content.accept(children.getLast());
        return this;
    }

    public ResponseDocument text(String name, String value) {
        children.add(new ResponseDocument(name, value));
        return this;
    }

    /** Writes a text element unless the value is empty. */
    public ResponseDocument textIfAny(String name, String value) {
        return value.isEmpty() ? this : text(name, value);
    }

    public ResponseDocument text(String name, long value) {
        return text(name, Long.toString(value));
    }

    public ResponseDocument text(String name, boolean value) {
        return text(name, Boolean.toString(value));
    }

    /** Writes a timestamp in the format clients expect: UTC, truncated to seconds. */
    public ResponseDocument time(String name, Instant time) {
        return text(name, time.truncatedTo(ChronoUnit.SECONDS).toString());
    }

    /** Writes an element with one {@code member} for each value. */
    public <T> ResponseDocument list(String name, Collection<T> values, BiConsumer<ResponseDocument, T> content) {
        return open(
                name, list -> values.forEach(value -> list.open("member", member -> content.accept(member, value))));
    }

    /** Writes a list of strings. */
    public ResponseDocument texts(String name, Collection<String> values) {
        return open(name, list -> values.forEach(value -> list.text("member", value)));
    }
}
