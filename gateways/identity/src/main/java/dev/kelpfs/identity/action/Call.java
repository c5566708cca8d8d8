package dev.kelpfs.identity.action;

import dev.kelpfs.identity.AccountName;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.Principal;
import dev.kelpfs.identity.protocol.CallParameters;
import dev.kelpfs.identity.protocol.Service;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * An IAM or STS API call.
 *
 * @param signer the caller that signed the request
 * @param keys the condition keys of the HTTP request, looked up by lowercase name
 */
public record Call(
        Service service, String action, CallParameters form, Signer signer, Function<String, List<String>> keys) {
    private static final String REQUEST_TAG = "aws:requesttag/";

    /**
     * The caller that signed a request.
     *
     * @param identity the caller; an identity without permissions if the request is unsigned
     * @param accessKeyId empty if there is none
     * @param sessionToken empty if there is none
     */
    public record Signer(Identity identity, String accessKeyId, String sessionToken, boolean isAnonymous) {}

    Identity caller() {
        return signer.identity();
    }

    String accessKeyId() {
        return signer.accessKeyId();
    }

    String sessionToken() {
        return signer.sessionToken();
    }

    boolean isAnonymous() {
        return signer.isAnonymous();
    }

    /** Returns the calling user's name within its account. */
    String userName() {
        return AccountName.of(caller().name()).name();
    }

    /** Returns a copy of this call with one parameter replaced. */
    Call with(String parameter, String value) {
        Map<String, String> all = new HashMap<>(form.parameters());
        all.put(parameter, value);
        return new Call(service, action, new CallParameters(all), signer, keys);
    }

    /**
     * Returns the values of a condition key.
     *
     * @param key the key, in lowercase
     */
    List<String> values(String key) {
        Principal principal = caller().principal();
        List<String> callerValues = principal.keys().get(key);
        if (callerValues != null) return callerValues;
        return switch (key) {
            case "aws:username" -> List.of(caller().name());
            case "aws:userid" -> List.of(principal.id());
            case "aws:principalarn" -> List.of(principal.arn());
            case "aws:principalaccount" -> List.of(principal.account());
            case "aws:principaltype" -> List.of(principal.isRoot() ? "Account" : "User");
            case "sts:authentication" -> List.of("false");
            case "sts:externalid" -> parameter("ExternalId");
            case "sts:rolesessionname" -> parameter("RoleSessionName");
            case "sts:durationseconds" -> parameter("DurationSeconds");
            case "sts:sourceidentity" -> parameter("SourceIdentity");
            case "sts:transitivetagkeys" -> form.texts("TransitiveTagKeys");
            case "iam:policyarn" -> parameter("PolicyArn");
            case "aws:tagkeys" ->
                form.forms("Tags").stream().map(tag -> tag.text("Key")).toList();
            default -> key.startsWith(REQUEST_TAG) ? tag(key.substring(REQUEST_TAG.length())) : keys.apply(key);
        };
    }

    private List<String> parameter(String name) {
        return form.has(name) ? List.of(form.text(name)) : List.of();
    }

    private List<String> tag(String name) {
        return form.forms("Tags").stream()
                .filter(tag -> tag.text("Key").toLowerCase(Locale.ROOT).equals(name))
                .map(tag -> tag.text("Value"))
                .toList();
    }
}
