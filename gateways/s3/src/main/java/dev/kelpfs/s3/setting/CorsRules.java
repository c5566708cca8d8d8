package dev.kelpfs.s3.setting;

import dev.kelpfs.identity.policy.Wildcards;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlWriter;
import dev.kelpfs.wire.s3.CORSConfiguration;
import dev.kelpfs.wire.s3.CORSRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** A bucket's CORS rules, which define the web origins that may access it. Stateless. */
final class CorsRules {
    private static final int MAX_RULES = 100;
    private static final Set<String> METHODS = Set.of("GET", "PUT", "POST", "DELETE", "HEAD");

    private CorsRules() {}

    /**
     * Parses a {@code CORSConfiguration} document.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if a rule is invalid
     */
    static CORSConfiguration parse(byte[] document) {
        List<XmlElement> rules = XmlElement.parse(document, "CORSConfiguration").children("CORSRule");
        if (rules.isEmpty() || rules.size() > MAX_RULES) {
            throw S3Error.MALFORMED_XML.failure(
                    "a CORS configuration must have 1 to " + MAX_RULES + " rules, got " + rules.size());
        }
        CORSConfiguration.Builder configuration = CORSConfiguration.newBuilder();
        for (XmlElement rule : rules) configuration.addCorsRules(rule(rule));
        return configuration.build();
    }

    private static CORSRule rule(XmlElement element) {
        CORSRule.Builder rule = CORSRule.newBuilder()
                .addAllAllowedOrigins(texts(element, "AllowedOrigin"))
                .addAllAllowedMethods(texts(element, "AllowedMethod"))
                .addAllAllowedHeaders(texts(element, "AllowedHeader"))
                .addAllExposeHeaders(texts(element, "ExposeHeader"))
                .setId(element.text("ID"));
        if (rule.getAllowedOriginsCount() == 0 || rule.getAllowedMethodsCount() == 0) {
            throw S3Error.MALFORMED_XML.failure("a CORS rule requires an AllowedOrigin and an AllowedMethod");
        }
        for (String method : rule.getAllowedMethodsList()) {
            if (!METHODS.contains(method)) {
                throw S3Error.INVALID_REQUEST.failure(
                        "Found unsupported HTTP method in CORS config. Unsupported method is " + method);
            }
        }
        List<String> patterns = new ArrayList<>(rule.getAllowedOriginsList());
        patterns.addAll(rule.getAllowedHeadersList());
        for (String pattern : patterns) {
            if (pattern.indexOf('*') != pattern.lastIndexOf('*')) {
                throw S3Error.INVALID_REQUEST.failure("\"" + pattern + "\" can not have more than one wildcard.");
            }
        }
        String age = element.text("MaxAgeSeconds");
        if (!age.isEmpty()) {
            if (!age.matches("[0-9]{1,9}"))
                throw S3Error.MALFORMED_XML.failure("MaxAgeSeconds must be a number of seconds, got " + age);
            rule.setMaxAgeSeconds(Integer.parseInt(age));
        }
        return rule.build();
    }

    private static List<String> texts(XmlElement rule, String name) {
        return rule.children(name).stream().map(XmlElement::text).toList();
    }

    static XmlWriter document(CORSConfiguration configuration) {
        XmlWriter xml = XmlWriter.document("CORSConfiguration");
        for (CORSRule rule : configuration.getCorsRulesList()) {
            xml.open("CORSRule");
            if (!rule.getId().isEmpty()) xml.text("ID", rule.getId());
            rule.getAllowedOriginsList().forEach(each -> xml.text("AllowedOrigin", each));
            rule.getAllowedMethodsList().forEach(each -> xml.text("AllowedMethod", each));
            rule.getAllowedHeadersList().forEach(each -> xml.text("AllowedHeader", each));
            rule.getExposeHeadersList().forEach(each -> xml.text("ExposeHeader", each));
            if (rule.getMaxAgeSeconds() > 0) xml.text("MaxAgeSeconds", rule.getMaxAgeSeconds());
            xml.close();
        }
        return xml;
    }

    /**
     * Returns the first rule that allows an origin, a method and all of the headers.
     *
     * @param headers the names of the headers that the page intends to send
     */
    static Optional<CORSRule> find(
            CORSConfiguration configuration, String origin, String method, List<String> headers) {
        return configuration.getCorsRulesList().stream()
                .filter(rule ->
                        rule.getAllowedOriginsList().stream().anyMatch(pattern -> Wildcards.matches(pattern, origin)))
                .filter(rule -> rule.getAllowedMethodsList().contains(method))
                .filter(rule -> headers.stream().allMatch(header -> isAllowed(rule, header)))
                .findFirst();
    }

    private static boolean isAllowed(CORSRule rule, String header) {
        return rule.getAllowedHeadersList().stream()
                .anyMatch(pattern ->
                        Wildcards.matches(pattern.toLowerCase(Locale.ROOT), header.toLowerCase(Locale.ROOT)));
    }
}
