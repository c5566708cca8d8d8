package dev.kelpfs.identity.protocol;

import dev.kelpfs.core.XmlText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Builds the XML response to a call. Element names are not validated; text is escaped. Not thread-safe. */
public final class ResponseDocument {
    private final StringBuilder out = new StringBuilder(1024);

    private ResponseDocument() {}

    /**
     * Returns a success response.
     *
     * @param result writes the call's result
     */
    public static String of(Service service, String action, String requestId, Consumer<ResponseDocument> result) {
        return new ResponseDocument()
                .root(
                        service,
                        action + "Response",
                        response -> response.open(action + "Result", result)
                                .open("ResponseMetadata", metadata -> metadata.text("RequestId", requestId)));
    }

    /** Returns an error response. */
    public static String of(Service service, IamException rejection, String requestId) {
        return new ResponseDocument()
                .root(
                        service,
                        "ErrorResponse",
                        response -> response.open(
                                        "Error",
                                        error -> error.text("Type", rejection.status() < 500 ? "Sender" : "Receiver")
                                                .text("Code", rejection.code())
                                                .text("Message", rejection.reason()))
                                .text("RequestId", requestId));
    }

    private String root(Service service, String name, Consumer<ResponseDocument> content) {
        out.append('<')
                .append(name)
                .append(" xmlns=\"")
                .append(service.namespace())
                .append("\">");
        content.accept(this);
        return end(name).out.toString();
    }

    private ResponseDocument begin(String name) {
        out.append('<').append(name).append('>');
        return this;
    }

    private ResponseDocument end(String name) {
        out.append("</").append(name).append('>');
        return this;
    }

    /**
     * Writes an element.
     *
     * @param content writes the element's content
     */
    public ResponseDocument open(String name, Consumer<ResponseDocument> content) {
        content.accept(begin(name));
        return end(name);
    }

    public ResponseDocument text(String name, String value) {
        begin(name).out.append(XmlText.escape(value));
        return end(name);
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
