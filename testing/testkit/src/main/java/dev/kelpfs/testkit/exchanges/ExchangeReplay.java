package dev.kelpfs.testkit.exchanges;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.exchanges.RawHttpClient.RawResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

/**
 * Replays one recorded case: HTTP requests and gRPC calls with their expected responses. Placeholders such as
 * <code>${name}</code> expand to values saved by earlier steps; <code>${run}</code> is unique to each run.
 */
public final class ExchangeReplay {
    private static final Pattern NAME = Pattern.compile("\\$\\{(\\w+)}");
    private static final String BOUNDARY = "replayed-form";
    private static final long RETRY_DELAY_MILLIS = 50;

    private final Map<String, Endpoint> servers;
    private final Map<String, String> variables = new HashMap<>();

    /** Invokes methods of one gRPC service. */
    @FunctionalInterface
    public interface RpcCalls {
        /**
         * Calls a method with a JSON request and returns the response as JSON. Streams are represented as arrays.
         *
         * @param take maximum number of responses to read from a stream
         * @throws CallFailedException if the call returned an error
         */
        JsonElement call(String method, JsonElement message, int take) throws Exception;
    }

    /** An error status returned by a call. The message has the form {@code NOT_FOUND: description}. */
    public static final class CallFailedException extends Exception {
        private static final long serialVersionUID = 1;

        public CallFailedException(String codeAndDescription, Throwable cause) {
            super(codeAndDescription, cause);
        }
    }

    /**
     * A server under test.
     *
     * @param http {@code host:port}
     */
    public record Endpoint(String http, RpcCalls rpc) {
        /** Returns an endpoint without gRPC. */
        public static Endpoint ofHttp(String address) {
            return new Endpoint(address, (method, message, take) -> {
                throw new IllegalArgumentException("cannot call " + method + ": " + address + " has no gRPC endpoint");
            });
        }
    }

    ExchangeReplay(Map<String, Endpoint> servers, String run) {
        this.servers = servers;
        variables.put("run", run);
    }

    /**
     * Replays a case.
     *
     * @throws AssertionError if a response differs from the recording
     */
    void play(JsonObject recorded) throws Exception {
        int number = 0;
        for (JsonElement step : recorded.getAsJsonArray("steps")) {
            number++;
            try {
                play(JsonParser.parseString(fill(step.toString())).getAsJsonObject(), Ticker.system());
            } catch (AssertionError | IOException e) {
                throw new AssertionError("step " + number + ", " + e.getMessage(), e);
            }
        }
    }

    private void play(JsonObject step, Ticker ticker, long startNanos) throws Exception {
        long limitMillis = step.has("retry") ? (long) (1000 * step.get("retry").getAsDouble()) : 0;
        while (true) {
            try {
                playOnce(step);
                return;
            } catch (AssertionError | IOException e) {
                if (ticker.since(startNanos).toMillis() >= limitMillis) throw e;
                Thread.sleep(RETRY_DELAY_MILLIS);
            }
        }
    }

    private void play(JsonObject step, Ticker ticker) throws Exception {
        // Some cases sleep first, to check that an event has still not happened after a delay.
        if (step.has("sleep")) Thread.sleep((long) (1000 * step.get("sleep").getAsDouble()));
        play(step, ticker, ticker.nanos());
    }

    private void playOnce(JsonObject step) throws Exception {
        Endpoint server = requireNonNull(servers.get(step.get("to").getAsString()));
        JsonObject expected = step.has("expect") ? step.getAsJsonObject("expect") : new JsonObject();
        if (step.has("rpc")) call(server, step, expected);
        else request(server, step, expected);
    }

    private void call(Endpoint server, JsonObject step, JsonObject expected) throws Exception {
        String method = step.get("rpc").getAsString();
        JsonElement message = step.has("message") ? step.get("message") : new JsonObject();
        JsonElement response;
        try {
            int take = step.has("take") ? step.get("take").getAsInt() : Integer.MAX_VALUE;
            response = server.rpc.call(method.substring(method.indexOf('/') + 1), message, take);
        } catch (CallFailedException e) {
            String text = String.valueOf(e.getMessage());
            if (!expected.has("error")) throw new AssertionError(method + ": " + text);
            if (expected.get("error") instanceof JsonObject rule)
                JsonExpectation.matches(rule.get("matches").getAsString(), text, method);
            else if (!text.startsWith(expected.get("error").getAsString() + ":"))
                throw new AssertionError(method + ": " + text);
            return;
        }
        if (expected.has("error")) throw new AssertionError(method + ": expected an error, got " + response);
        if (expected.has("json")) JsonExpectation.check(expected.get("json"), response, method);
        save(step, response, Map.of());
    }

    private void request(Endpoint server, JsonObject step, JsonObject expected) throws IOException {
        String[] line = step.get("request").getAsString().split(" ", 2);
        Map<String, String> headers = new LinkedHashMap<>();
        if (step.has("headers")) {
            step.getAsJsonObject("headers")
                    .entrySet()
                    .forEach(header ->
                            headers.put(header.getKey(), header.getValue().getAsString()));
        }
        if (step.has("form")) headers.putIfAbsent("Content-Type", "multipart/form-data; boundary=" + BOUNDARY);
        byte[] body = step.has("form") ? form(step.getAsJsonObject("form")) : body(step);
        RawResponse response = RawHttpClient.send(server.http, line[0], line[1], headers, body);
        String text = response.text();
        String context = line[0] + " " + line[1];
        if (expected.has("status")) checkStatus(expected.get("status"), response, context + ": " + text);
        if (expected.has("headers")) checkHeaders(expected.getAsJsonObject("headers"), response, context);
        checkBody(expected, response, context);
        if (expected.has("json")) JsonExpectation.check(expected.get("json"), JsonParser.parseString(text), context);
        if (step.has("save"))
            save(step, text.startsWith("{") ? JsonParser.parseString(text) : elements(text), response.headers());
    }

    private static void checkBody(JsonObject expected, RawResponse response, String context) {
        boolean isMatch = (!expected.has("text")
                        || response.text().equals(expected.get("text").getAsString()))
                && (!expected.has("base64") || Arrays.equals(response.body(), bytes(expected)))
                && (!expected.has("length")
                        || response.body().length == expected.get("length").getAsInt());
        if (!isMatch)
            throw new AssertionError(
                    context + ": unexpected body of " + response.body().length + " bytes: " + response.text());
        if (expected.has("matches"))
            JsonExpectation.matches(expected.get("matches").getAsString(), response.text(), context);
    }

    private static void checkStatus(JsonElement expected, RawResponse response, String context) {
        boolean isMatch = expected.isJsonArray()
                ? StreamSupport.stream(expected.getAsJsonArray().spliterator(), false)
                        .anyMatch(one -> one.getAsInt() == response.status())
                : expected.getAsInt() == response.status();
        if (!isMatch)
            throw new AssertionError("status " + response.status() + ", expected " + expected + "; " + context);
    }

    private static void checkHeaders(JsonObject expected, RawResponse response, String context) {
        for (Map.Entry<String, JsonElement> header : expected.entrySet()) {
            String found = response.headers().get(header.getKey().toLowerCase(Locale.ROOT));
            String label = context + ": header " + header.getKey();
            if (header.getValue().isJsonNull()) {
                if (found != null) throw new AssertionError(label + " should be absent, got " + found);
            } else if (found == null) {
                throw new AssertionError(label + " is missing");
            } else {
                JsonExpectation.check(header.getValue(), new JsonPrimitive(found), label);
            }
        }
    }

    private static byte[] body(JsonObject content) {
        if (content.has("text")) return content.get("text").getAsString().getBytes(UTF_8);
        if (content.has("base64")) return bytes(content);
        if (content.has("zeros")) return new byte[content.get("zeros").getAsInt()];
        return content.has("json") ? content.get("json").toString().getBytes(UTF_8) : new byte[0];
    }

    private static byte[] bytes(JsonObject content) {
        return Base64.getDecoder().decode(content.get("base64").getAsString());
    }

    private static byte[] form(JsonObject form) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        String field = form.has("field") ? form.get("field").getAsString() : "file";
        String head = "--" + BOUNDARY + "\r\nContent-Disposition: form-data; name=\"" + field + "\"; filename=\""
                + (form.has("filename") ? form.get("filename").getAsString() : "") + "\"\r\n"
                + (form.has("type") ? "Content-Type: " + form.get("type").getAsString() + "\r\n" : "") + "\r\n";
        body.write(head.getBytes(UTF_8));
        body.write(body(form));
        body.write(("\r\n--" + BOUNDARY + "--\r\n").getBytes(UTF_8));
        return body.toByteArray();
    }

    private void save(JsonObject step, JsonElement json, Map<String, String> headers) {
        if (!step.has("save")) return;
        step.getAsJsonObject("save").entrySet().forEach(variable -> {
            String path = variable.getValue().getAsString();
            variables.put(
                    variable.getKey(),
                    path.startsWith("header:")
                            ? headers.getOrDefault(
                                    path.substring("header:".length()).toLowerCase(Locale.ROOT), "")
                            : pick(json, path));
        });
    }

    /** Returns the text of an XML document's leaf elements by name. */
    private static JsonObject elements(String xml) {
        JsonObject elements = new JsonObject();
        Pattern.compile("<(\\w+)>([^<]*)</")
                .matcher(xml)
                .results()
                .forEach(element -> elements.addProperty(element.group(1), element.group(2)));
        return elements;
    }

    private static String pick(JsonElement json, String path) {
        JsonElement found = json;
        for (String part : path.split("\\.")) {
            found = found.isJsonArray()
                    ? found.getAsJsonArray().get(Integer.parseInt(part))
                    : found.getAsJsonObject().get(part);
            if (found == null) throw new AssertionError("no " + path + " in " + json);
        }
        return found.getAsString();
    }

    /** Substitutes saved values into the step's JSON, including its expectations. */
    private String fill(String step) {
        return NAME.matcher(step).replaceAll(name -> {
            String json = new JsonPrimitive(variables.getOrDefault(name.group(1), name.group())).toString();
            return Matcher.quoteReplacement(json.substring(1, json.length() - 1));
        });
    }
}
