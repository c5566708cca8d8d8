package dev.kelpfs.s3.signature;

import dev.kelpfs.http.Request;
import java.util.List;

/** Builds the canonical request, which both client and server sign. Source: docs/protocol/s3.md, Signatures. */
final class CanonicalRequest {
    private final Request request;
    private final List<String> signedHeaders;
    private final String query;
    private final String payloadHash;

    /**
     * Creates a builder.
     *
     * @param query the query as the client may have signed it
     * @param signedHeaders lowercase header names, in the client's order
     * @param payloadHash the payload hash or its placeholder
     */
    CanonicalRequest(Request request, String query, List<String> signedHeaders, String payloadHash) {
        this.request = request;
        this.signedHeaders = signedHeaders;
        this.query = query;
        this.payloadHash = payloadHash;
    }

    /**
     * Returns the canonical request for a path and host.
     *
     * @param path the path, in an encoding that the client may have used
     */
    String text(String path, String host) {
        StringBuilder out = new StringBuilder(512);
        out.append(request.method().name())
                .append('\n')
                .append(path)
                .append('\n')
                .append(query)
                .append('\n');
        for (String name : signedHeaders) {
            out.append(name).append(':');
            if (name.equals("host")) out.append(host);
            else appendValues(out, request.headers().getAll(name));
            out.append('\n');
        }
        return out.append('\n')
                .append(String.join(";", signedHeaders))
                .append('\n')
                .append(payloadHash)
                .toString();
    }

    /** Appends the values, trimmed and with whitespace collapsed. */
    private static void appendValues(StringBuilder out, List<String> values) {
        for (int i = 0; i < values.size(); i++) {
            if (i > 0) out.append(',');
            int start = out.length();
            String value = values.get(i);
            for (int at = 0; at < value.length(); at++) {
                char c = value.charAt(at);
                boolean blank = c == ' ' || c == '\t';
                if (!blank) out.append(c);
                else if (out.length() > start && out.charAt(out.length() - 1) != ' ') out.append(' ');
            }
            if (out.length() > start && out.charAt(out.length() - 1) == ' ') out.setLength(out.length() - 1);
        }
    }
}
