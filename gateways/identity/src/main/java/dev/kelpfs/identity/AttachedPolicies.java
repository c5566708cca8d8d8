package dev.kelpfs.identity;

import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.wire.iam.Group;
import dev.kelpfs.wire.iam.S3ApiConfiguration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Resolves the policies attached to users, directly or through their groups. Thread-safe. */
final class AttachedPolicies {
    private final S3ApiConfiguration stored;
    private final Map<String, String> documents = new ConcurrentHashMap<>();
    private final Map<String, Policy> parsed = new ConcurrentHashMap<>();

    AttachedPolicies(S3ApiConfiguration stored) {
        this.stored = stored;
        documents.putAll(BuiltInPolicies.ALL);
        stored.getPoliciesList().forEach(policy -> documents.put(policy.getName(), policy.getContent()));
    }

    List<Policy> of(dev.kelpfs.wire.iam.Identity user) {
        Set<String> names = new LinkedHashSet<>(user.getPolicyNamesList());
        for (Group group : stored.getGroupsList()) {
            if (!group.getDisabled() && group.getMembersList().contains(user.getName()))
                names.addAll(group.getPolicyNamesList());
        }
        return named(names);
    }

    /** Returns the named policies that exist. A missing policy grants nothing. */
    List<Policy> named(Collection<String> names) {
        return names.stream().flatMap(name -> named(name).stream()).toList();
    }

    Optional<Policy> named(String name) {
        String document = documents.get(name);
        return document == null
                ? Optional.empty()
                : Optional.of(parsed.computeIfAbsent(
                        name,
                        _ -> Policy.storedForIdentity(document, reportedByReader -> {})
                                .named(name)));
    }
}
