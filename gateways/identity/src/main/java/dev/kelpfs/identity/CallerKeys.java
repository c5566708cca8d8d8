package dev.kelpfs.identity;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The policy condition keys that describe the caller. Stateless. */
public final class CallerKeys {
    private CallerKeys() {}

    /**
     * Returns the values of a condition key. Anonymous requests have no values, so conditions on the caller's name
     * never match them.
     *
     * @param key the key, in lowercase
     * @return empty if the key does not describe the caller
     */
    public static Optional<List<String>> of(Identity caller, boolean isAnonymous, String key) {
        List<String> own = isAnonymous ? null : caller.principal().keys().get(key);
        if (own != null) return Optional.of(own);
        Function<Identity, String> value = named(key);
        if (value == null) return Optional.empty();
        return Optional.of(isAnonymous ? List.of() : List.of(value.apply(caller)));
    }

    private static @Nullable Function<Identity, String> named(String key) {
        return switch (key) {
            case "aws:username" -> Identity::name;
            case "aws:userid", "aws:principalaccount" ->
                caller -> caller.account().id();
            case "aws:principalarn" -> CallerKeys::arn;
            // Ceph's key for whether the request came from a session. Sessions supply their own value.
            case "sts:authentication" -> caller -> "false";
            default -> null;
        };
    }

    static String arn(Identity caller) {
        return "arn:aws:iam::" + Principal.DEFAULT_ACCOUNT + ":user/" + caller.name();
    }
}
