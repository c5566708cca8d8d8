package dev.kelpfs.migrate;

import dev.kelpfs.core.Md5;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/**
 * An unsigned request. Immutable.
 *
 * @param path the unencoded path
 * @param document the body, unless there is none or it is streamed
 */
record Call(
        String service,
        SdkHttpMethod method,
        String path,
        Map<String, String> parameters,
        Map<String, String> headers,
        Optional<byte[]> document) {
    /** The header that marks a request as an import. Source: docs/protocol/s3.md, Imported versions. */
    static final String IMPORT = "x-amz-kelp-import";

    static final String IMPORT_SOURCE = IMPORT + "-source";

    /**
     * Returns an S3 request.
     *
     * @param resource a bucket, or a bucket and key with a slash between them
     */
    static Call of(String method, String resource) {
        return new Call("s3", SdkHttpMethod.fromValue(method), "/" + resource, Map.of(), Map.of(), Optional.empty());
    }

    static Call iam(String action, Map<String, String> form) {
        String body = "Action=" + action + "&Version=2010-05-08&" + formOf(form);
        return new Call("iam", SdkHttpMethod.POST, "/", Map.of(), Map.of(), Optional.empty())
                .header("content-type", "application/x-www-form-urlencoded")
                .document(body);
    }

    static String formOf(Map<String, String> form) {
        return form.entrySet().stream()
                .map(field -> SdkHttpUtils.urlEncode(field.getKey()) + "=" + SdkHttpUtils.urlEncode(field.getValue()))
                .collect(Collectors.joining("&"));
    }

    Call subresource(String name) {
        return parameter(name, "");
    }

    Call parameter(String name, String value) {
        return new Call(service, method, path, merged(parameters, Map.of(name, value)), headers, document);
    }

    Call header(String name, String value) {
        return headers(Map.of(name, value));
    }

    Call headers(Map<String, String> added) {
        return new Call(service, method, path, parameters, merged(headers, added), document);
    }

    Call document(String text) {
        return document(text.getBytes(StandardCharsets.UTF_8));
    }

    Call document(byte[] bytes) {
        Map<String, String> described = Map.of(
                "content-length", Integer.toString(bytes.length),
                "content-md5", Base64.getEncoder().encodeToString(Md5.of(bytes)));
        return new Call(service, method, path, parameters, merged(headers, described), Optional.of(bytes));
    }

    private static Map<String, String> merged(Map<String, String> old, Map<String, String> added) {
        Map<String, String> all = new TreeMap<>(old);
        all.putAll(added);
        return all;
    }
}
