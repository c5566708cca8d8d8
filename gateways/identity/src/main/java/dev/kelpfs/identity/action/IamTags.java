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
    private static final int MOST = 50;
    private static final int MOST_KEY_CHARACTERS = 128;
    private static final int MOST_VALUE_CHARACTERS = 256;

    private IamTags() {}

    /** Parses and validates the tags in a request. */
    static List<UserTag> of(CallParameters form) {
        List<UserTag> tags = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        for (CallParameters each : form.forms("Tags")) {
            String key = each.required("Key");
            String value = each.text("Value");
            if (key.length() > MOST_KEY_CHARACTERS || value.length() > MOST_VALUE_CHARACTERS) {
                throw IamError.INVALID_INPUT.failure("tag keys are limited to " + MOST_KEY_CHARACTERS + " characters and values to " + MOST_VALUE_CHARACTERS + ", got " + key.length() + " and " + value.length());
            }
            if (!keys.add(key.toLowerCase(Locale.ROOT))) throw IamError.INVALID_INPUT.failure("duplicate tag key " + key);
            tags.add(UserTag.newBuilder().setKey(key).setValue(value).build());
        }
        return bounded(tags);
    }

    private static List<UserTag> bounded(List<UserTag> tags) {
        if (tags.size() <= MOST) return tags;
        throw IamError.LIMIT_EXCEEDED.failure("at most " + MOST + " tags are allowed, got " + tags.size());
    }

    /** Merges new tags into existing ones, replacing tags that have the same key. */
    static List<UserTag> with(List<UserTag> old, List<UserTag> more) {
        List<UserTag> all = new ArrayList<>(without(old, more.stream().map(UserTag::getKey).toList()));
        all.addAll(more);
        return bounded(all);
    }

    static List<UserTag> without(List<UserTag> old, List<String> keys) {
        return old.stream().filter(tag -> keys.stream().noneMatch(tag.getKey()::equalsIgnoreCase)).toList();
    }

    static void write(ResponseDocument answer, List<UserTag> tags) {
        answer.list("Tags", tags, (member, tag) -> member.text("Key", tag.getKey()).text("Value", tag.getValue()));
    }
}
