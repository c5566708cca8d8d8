package dev.kelpfs.s3.website;

import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.UriEncoding;
import dev.kelpfs.s3.protocol.XmlElement;
import java.util.List;
import java.util.Optional;

/**
 * A bucket's website configuration. Immutable.
 *
 * <p>Source: https://docs.aws.amazon.com/AmazonS3/latest/API/API_PutBucketWebsite.html.
 *
 * @param index the name that is appended to a path that ends with a slash
 * @param error the key of the page for errors; empty for the default page
 * @param rules the redirects, of which the first match applies
 */
record Website(String index, String error, List<Rule> rules) {
    private static final int MAX_RULES = 50;
    private static final int MOVED_PERMANENTLY = 301;

    /**
     * A redirect.
     *
     * @param errorStatus the error to which the rule applies; 0 to apply it before the object is read
     * @param protocol empty to keep the request's
     * @param host empty to keep the request's
     * @param newPrefix replaces the prefix
     * @param newKey replaces the whole key
     */
    record Rule(
            String prefix,
            int errorStatus,
            String protocol,
            String host,
            Optional<String> newPrefix,
            Optional<String> newKey,
            int status) {
        /** Returns the URL to redirect a key to. */
        String location(String key, boolean isSecure, String requestHost) {
            String target = newKey.or(() -> newPrefix.map(text -> text + key.substring(prefix.length())))
                    .orElse(key);
            return (protocol.isEmpty() ? (isSecure ? "https" : "http") : protocol) + "://"
                    + (host.isEmpty() ? requestHost : host) + "/" + UriEncoding.encode(target, true);
        }
    }

    /**
     * Parses a {@code WebsiteConfiguration}.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception MalformedXML, InvalidArgument, or the error for an invalid key
     */
    static Website parse(byte[] document) {
        XmlElement root = XmlElement.parse(document, "WebsiteConfiguration");
        Optional<XmlElement> all = root.child("RedirectAllRequestsTo");
        if (all.isPresent()) {
            require(root.children().size() == 1, "RedirectAllRequestsTo cannot be combined with other elements");
            require(!all.get().text("HostName").isEmpty(), "RedirectAllRequestsTo requires a HostName");
            return new Website("", "", List.of(rule(Optional.empty(), all.get())));
        }
        String index = text(root.child("IndexDocument"), "Suffix");
        require(!index.isEmpty() && !index.contains("/"), "IndexDocument requires a Suffix without a slash");
        String error = ObjectAddress.key(text(root.child("ErrorDocument"), "Key"));
        require(root.child("ErrorDocument").isEmpty() || !error.isEmpty(), "ErrorDocument requires a Key");
        List<XmlElement> rules =
                root.child("RoutingRules").map(XmlElement::children).orElse(List.of());
        require(
                rules.size() <= MAX_RULES,
                "a website has at most " + MAX_RULES + " routing rules, got " + rules.size());
        return new Website(
                ObjectAddress.key(index),
                error,
                rules.stream()
                        .map(each -> rule(
                                each.child("Condition"),
                                each.child("Redirect")
                                        .orElseThrow(() ->
                                                S3Error.MALFORMED_XML.failure("a RoutingRule requires a Redirect"))))
                        .toList());
    }

    private static Rule rule(Optional<XmlElement> condition, XmlElement redirect) {
        String error = text(condition, "HttpErrorCodeReturnedEquals");
        String status = redirect.text("HttpRedirectCode");
        Optional<String> newPrefix = redirect.child("ReplaceKeyPrefixWith").map(XmlElement::text);
        Optional<String> newKey = redirect.child("ReplaceKeyWith").map(XmlElement::text);
        require(error.matches("([45][0-9]{2})?"), "HttpErrorCodeReturnedEquals must be 4xx or 5xx, got " + error);
        require(status.matches("(30[12378])?"), "HttpRedirectCode must be 301, 302, 303, 307 or 308, got " + status);
        require(redirect.text("Protocol").matches("(https?)?"), "Protocol must be http or https");
        require(redirect.text("HostName").matches("[!-~]*"), "HostName must be printable ASCII without spaces");
        require(newPrefix.isEmpty() || newKey.isEmpty(), "ReplaceKeyPrefixWith and ReplaceKeyWith exclude each other");
        require(!redirect.children().isEmpty(), "a Redirect cannot be empty");
        return new Rule(
                text(condition, "KeyPrefixEquals"),
                error.isEmpty() ? 0 : Integer.parseInt(error),
                redirect.text("Protocol"),
                redirect.text("HostName"),
                newPrefix,
                newKey,
                status.isEmpty() ? MOVED_PERMANENTLY : Integer.parseInt(status));
    }

    private static String text(Optional<XmlElement> parent, String name) {
        return parent.map(element -> element.text(name)).orElse("");
    }

    private static void require(boolean holds, String problem) {
        if (!holds) throw S3Error.INVALID_ARGUMENT.failure(problem);
    }

    /**
     * Returns the rule for a key.
     *
     * @param errorStatus the status with which reading the key failed; 0 if it has not been read
     */
    Optional<Rule> rule(String key, int errorStatus) {
        return rules.stream()
                .filter(rule -> rule.errorStatus == errorStatus && key.startsWith(rule.prefix))
                .findFirst();
    }
}
