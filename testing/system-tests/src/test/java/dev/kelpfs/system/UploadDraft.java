package dev.kelpfs.system;

import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** A builder for an upload request. Not thread-safe. */
final class UploadDraft {
    private static final String BOUNDARY = "----kelp-effects";

    /** The unencoded file content. */
    final byte[] content;
    /** The bytes to send: the content, possibly encoded. */
    byte[] sent;

    final Map<String, String> query = new LinkedHashMap<>();
    /** Request headers. */
    final Map<String, String> headers = new LinkedHashMap<>();
    /** Headers that describe the file: part headers in a form, request headers otherwise. */
    final Map<String, String> fileHeaders = new LinkedHashMap<>();

    String fileName = "";

    UploadDraft(byte[] content) {
        this.content = content;
        this.sent = content;
    }

    String query() {
        return query.entrySet().stream()
                .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&", query.isEmpty() ? "" : "?", ""));
    }

    /** Sends the file in a multipart form, as browsers and {@code curl -F} do. */
    HttpRequest.Builder asForm(HttpRequest.Builder request, String method) {
        StringBuilder head = new StringBuilder("--" + BOUNDARY + "\r\nContent-Disposition: form-data; name=\"file\"");
        if (!fileName.isEmpty()) head.append("; filename=\"").append(fileName).append('"');
        fileHeaders.forEach(
                (name, value) -> head.append("\r\n").append(name).append(": ").append(value));
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(head.append("\r\n\r\n").toString().getBytes(StandardCharsets.UTF_8));
        body.writeBytes(sent);
        body.writeBytes(("\r\n--" + BOUNDARY + "--\r\n").getBytes(StandardCharsets.US_ASCII));
        headers.forEach(request::header);
        return request.header("Content-Type", "multipart/form-data; boundary=" + BOUNDARY)
                .method(method, BodyPublishers.ofByteArray(body.toByteArray()));
    }

    /** Sends the file as the request body, as {@code curl -T} and {@code curl --data-binary} do. */
    HttpRequest.Builder asBody(HttpRequest.Builder request, String method) {
        headers.forEach(request::header);
        fileHeaders.forEach(request::header);
        if (!fileName.isEmpty()) request.header("Content-Disposition", "attachment; filename=\"" + fileName + "\"");
        if (!fileHeaders.containsKey("Content-Type"))
            request.header("Content-Type", "application/x-www-form-urlencoded");
        return request.method(method, BodyPublishers.ofByteArray(sent));
    }
}
