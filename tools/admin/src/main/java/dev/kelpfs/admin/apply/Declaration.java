package dev.kelpfs.admin.apply;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.Buckets;
import dev.kelpfs.admin.iam.IdentityChanges;
import dev.kelpfs.admin.iam.IdentityFiles;
import dev.kelpfs.wire.iam.Credential;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLParser;

/**
 * The desired state of some buckets, policies and users. A setting that is empty is left as it is.
 *
 * <p>Source: docs/apply.md, The file.
 */
public record Declaration(List<Bucket> buckets, List<Policy> policies, List<User> users) {
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,6}) ?([KMGTP])iB?");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");

    /**
     * A bucket.
     *
     * @param quota in bytes; 0 for none
     */
    public record Bucket(
            String name,
            Optional<String> owner,
            Optional<Boolean> versioning,
            Optional<Boolean> objectLock,
            Optional<Boolean> anonymousRead,
            Optional<Long> quota) {}

    /**
     * An identity-based policy.
     *
     * @param document JSON
     */
    public record Policy(String name, String document) {}

    /** A user. Each list that is present replaces the stored one. */
    public record User(
            String name,
            Optional<List<Credential>> keys,
            Optional<List<String>> actions,
            Optional<List<String>> policies,
            Optional<Boolean> disabled) {}

    /**
     * Parses YAML or JSON.
     *
     * @param environment the values for access keys and secret keys of the form <code>${NAME}</code>
     * @throws CommandException if anything is invalid or unknown; the message has its position and never a secret key
     */
    public static Declaration parse(String text, Map<String, String> environment) throws CommandException {
        Fields root;
        try {
            YAMLMapper mapper = YAMLMapper.builder()
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .build();
            requireNoAliases(mapper, text);
            root = Fields.of("the file", mapper.readTree(text), "buckets", "policies", "users");
        } catch (JacksonException e) {
            // The parser's message quotes the line, which may hold a secret.
            TokenStreamLocation at = e.getLocation();
            throw new CommandException("expected one YAML document without duplicate keys"
                    + (at == null ? "" : "; the error is near line " + at.getLineNr()));
        }
        List<Bucket> buckets = new ArrayList<>();
        for (Fields bucket :
                root.objects("buckets", "name", "owner", "versioning", "objectLock", "anonymousRead", "quota"))
            buckets.add(bucket(bucket));
        List<Policy> policies = new ArrayList<>();
        for (Fields policy : root.objects("policies", "name", "document")) {
            String document = policy.json("document");
            policy.check(() -> IdentityChanges.requireValidPolicy(document));
            policies.add(new Policy(policy.requiredText("name"), document));
        }
        List<User> users = new ArrayList<>();
        for (Fields user : root.objects("users", "name", "keys", "actions", "policies", "disabled"))
            users.add(user(user, environment));
        requireDistinct("bucket", buckets.stream().map(Bucket::name).toList());
        requireDistinct("policy", policies.stream().map(Policy::name).toList());
        requireDistinct("user", users.stream().map(User::name).toList());
        requireDistinct(
                "access key",
                users.stream()
                        .flatMap(user -> user.keys.orElse(List.of()).stream())
                        .map(Credential::getAccessKey)
                        .toList());
        return new Declaration(List.copyOf(buckets), List.copyOf(policies), List.copyOf(users));
    }

    /** The parser would return an alias's name as the value, which could then become a secret key. */
    private static void requireNoAliases(YAMLMapper mapper, String text) throws CommandException {
        try (YAMLParser parser = (YAMLParser) mapper.createParser(text)) {
            while (parser.nextToken() != null) {
                if (parser.isCurrentAlias())
                    throw new CommandException("expected a value instead of the YAML alias in line "
                            + parser.currentTokenLocation().getLineNr());
            }
        }
    }

    private static Bucket bucket(Fields fields) throws CommandException {
        String name = fields.requiredText("name");
        fields.check(() -> Buckets.requireValidName(name));
        Optional<String> quota = fields.text("quota");
        return new Bucket(
                name,
                fields.text("owner"),
                fields.toggle("versioning"),
                fields.toggle("objectLock"),
                fields.toggle("anonymousRead"),
                quota.isEmpty() ? Optional.empty() : Optional.of(bytes(fields, quota.get())));
    }

    private static long bytes(Fields fields, String size) throws CommandException {
        if (size.equals("0")) return 0;
        Matcher parts = SIZE.matcher(size);
        if (parts.matches()) {
            int shift = 10 * ("KMGTP".indexOf(parts.group(2)) + 1);
            long number = Long.parseLong(parts.group(1));
            if (number <= Long.MAX_VALUE >> shift) return number << shift;
        }
        throw fields.invalid("quota must be a size such as 100GiB, or \"0\" for none, got " + size);
    }

    private static User user(Fields fields, Map<String, String> environment) throws CommandException {
        for (String list : List.of("keys", "actions", "policies")) {
            // This is what remains when the last item is deleted, which must not leave the permission in place.
            if (fields.node().path(list).isNull()) throw fields.invalid(list + " must be a list; write [] for none");
        }
        List<Credential> keys = new ArrayList<>();
        for (Fields key : fields.objects("keys", "accessKey", "secretKey")) {
            keys.add(Credential.newBuilder()
                    .setAccessKey(expanded(key, "accessKey", environment))
                    .setSecretKey(expanded(key, "secretKey", environment))
                    .build());
        }
        Optional<List<String>> actions = fields.texts("actions");
        for (String action : actions.orElse(List.of())) fields.check(() -> IdentityFiles.requireKnownAction(action));
        return new User(
                fields.requiredText("name"),
                fields.has("keys") ? Optional.of(List.copyOf(keys)) : Optional.empty(),
                actions,
                fields.texts("policies"),
                fields.toggle("disabled"));
    }

    private static String expanded(Fields fields, String name, Map<String, String> environment)
            throws CommandException {
        String text = fields.requiredText(name);
        Matcher variable = VARIABLE.matcher(text);
        if (!variable.matches()) {
            if (!text.contains("${")) return text;
            throw fields.invalid(name + " must be either plain text or one ${NAME} of letters, digits and underscores");
        }
        // Secrets that were created from files often end with a line break.
        String value = environment.getOrDefault(variable.group(1), "").strip();
        if (value.isEmpty()) throw fields.invalid("the environment variable " + variable.group(1) + " is not set");
        return value;
    }

    private static void requireDistinct(String kind, List<String> names) throws CommandException {
        Set<String> seen = new HashSet<>();
        for (String name : names) {
            if (!seen.add(name)) throw new CommandException(kind + " " + name + " is declared twice");
        }
    }
}
