package dev.kelpfs.identity.action;

import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.protocol.CallParameters;
import dev.kelpfs.identity.protocol.IamError;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.function.Function;

/** Validates and encodes the policy documents in requests and responses. Stateless. */
final class PolicyText {
    static final String DOCUMENT = "PolicyDocument";

    private PolicyText() {}

    /**
     * Returns the validated policy document for a user, group, role or session.
     *
     * @throws dev.kelpfs.identity.protocol.IamException MalformedPolicyDocument
     */
    static String of(CallParameters form, String parameter) {
        return checked(form.required(parameter), Policy::ofIdentity);
    }

    /** Returns a role's validated trust policy. */
    static String trust(CallParameters form, String parameter) {
        return checked(form.required(parameter), Policy::ofRole);
    }

    private static String checked(String document, Function<String, Policy> parser) {
        parsed(document, parser);
        return document;
    }

    /**
     * Parses and validates a policy document.
     *
     * @throws dev.kelpfs.identity.protocol.IamException MalformedPolicyDocument
     */
    static Policy parsed(String document, Function<String, Policy> parser) {
        try {
            Policy policy = parser.apply(document);
            policy.requireValidConditions();
            policy.requireDistinctStatements();
            return policy;
        } catch (IllegalArgumentException e) {
            throw IamError.MALFORMED_POLICY.failure("invalid policy: " + e.getMessage());
        }
    }

    /**
     * Checks the combined size of the documents, ignoring whitespace.
     *
     * @throws dev.kelpfs.identity.protocol.IamException LimitExceeded
     */
    static void requireSize(Collection<String> documents, int maxLength) {
        long characters = documents.stream()
                .flatMapToInt(String::chars)
                .filter(character -> !Character.isWhitespace(character))
                .count();
        if (characters <= maxLength) return;
        throw IamError.LIMIT_EXCEEDED.failure(
                "policy size is limited to " + maxLength + " characters, got " + characters);
    }

    /** Percent-encodes a document for use in a response. */
    static String encoded(String document) {
        return URLEncoder.encode(document, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
