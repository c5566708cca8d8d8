package dev.kelpfs.identity.action;

import dev.kelpfs.identity.protocol.CallParameters;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.wire.iam.UserTag;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Tags on users, roles, policies and sessions. Keys are case-insensitive. Stateless. */
final class IamTags {
    private static final int MAX_TAGS = 50;
    private static final int MAX_KEY_LENGTH = 128;
    private static final int MAX_VALUE_LENGTH = 256;

    private IamTags() {}

    /** Parses and validates the tags in a request. */
    static List<UserTag> of(CallParameters form) {
        List<UserTag> tags = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        for (CallParameters each : form.forms("Tags")) {
            String key = each.required("Key");
            String value = each.text("Value");
            if (key.length() > MAX_KEY_LENGTH || value.length() > MAX_VALUE_LENGTH) {
                throw IamError.INVALID_INPUT.failure(
                        "tag keys are limited to " + MAX_KEY_LENGTH + " characters and values to " + MAX_VALUE_LENGTH
                                + ", got " + key.length() + " and " + value.length());
            }
            if (!keys.add(key.toLowerCase(Locale.ROOT)))
                throw IamError.INVALID_INPUT.failure("duplicate tag key " + key);
            tags.add(UserTag.newBuilder().setKey(key).setValue(value).build());
        }
        return bounded(tags);
    }

    private static List<UserTag> bounded(List<UserTag> tags) {
        if (tags.size() <= MAX_TAGS) return tags;
        throw IamError.LIMIT_EXCEEDED.failure("at most " + MAX_TAGS + " tags are allowed, got " + tags.size());
    }

    /** Merges new tags into existing ones, replacing tags that have the same key. */
    static List<UserTag> with(List<UserTag> old, List<UserTag> added) {
        List<UserTag> all =
                new ArrayList<>(without(old, added.stream().map(UserTag::getKey).toList()));
        all.addAll(added);
        return bounded(all);
    }

    static List<UserTag> without(List<UserTag> old, List<String> keys) {
        return old.stream()
                .filter(tag -> keys.stream().noneMatch(tag.getKey()::equalsIgnoreCase))
                .toList();
    }

    static void write(ResponseDocument response, List<UserTag> tags) {
        response.list(
                "Tags", tags, (member, tag) -> member.text("Key", tag.getKey()).text("Value", tag.getValue()));
    }
}
