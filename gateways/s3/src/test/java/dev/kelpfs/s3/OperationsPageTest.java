package dev.kelpfs.s3;

import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.testkit.GeneratedPage;
import java.io.IOException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Request;

/**
 * Checks that {@code docs/s3-operations.md} lists every operation of the AWS SDK with its status in the gateway. Set {@code
 * KELP_WRITE_DOCS=1} to regenerate it.
 */
class OperationsPageTest {
    private static final String HEADER = """
            # S3 operations

            Every operation of the Amazon S3 API, and its status in Kelp. Generated from the AWS SDK for Java and the gateway's
            operation table, and verified by `OperationsPageTest`. [The S3 guide](s3.md) describes the features and the tested
            clients, and [the protocol notes](protocol/s3.md) the details.

            - *Supported*: implemented, with any limit in the notes.
            - *Always empty*: the setting cannot be configured, so reading it reports none and deleting it does nothing.
            - *Not supported*: the request fails, usually with `501 NotImplemented`, and changes nothing.

            | Operation | Status | Permission | Notes |
            |---|---|---|---|
            """;

    /** API operations whose constants are named differently, apart from a missing "Configuration". */
    private static final Map<String, S3Operation> ALIASES = Map.ofEntries(
            Map.entry("HeadObject", S3Operation.GET_OBJECT),
            Map.entry("GetObjectLockConfiguration", S3Operation.GET_BUCKET_OBJECT_LOCK),
            Map.entry("PutObjectLockConfiguration", S3Operation.PUT_BUCKET_OBJECT_LOCK),
            Map.entry("GetBucketOwnershipControls", S3Operation.GET_BUCKET_OWNERSHIP),
            Map.entry("PutBucketOwnershipControls", S3Operation.PUT_BUCKET_OWNERSHIP),
            Map.entry("DeleteBucketOwnershipControls", S3Operation.DELETE_BUCKET_OWNERSHIP),
            Map.entry("GetBucketRequestPayment", S3Operation.GET_REQUEST_PAYMENT),
            Map.entry("PutBucketRequestPayment", S3Operation.PUT_REQUEST_PAYMENT),
            Map.entry("ListBucketAnalyticsConfigurations", S3Operation.GET_BUCKET_ANALYTICS),
            Map.entry("ListBucketInventoryConfigurations", S3Operation.GET_BUCKET_INVENTORY),
            Map.entry("ListBucketMetricsConfigurations", S3Operation.GET_BUCKET_METRICS),
            Map.entry("ListBucketIntelligentTieringConfigurations", S3Operation.GET_BUCKET_INTELLIGENT_TIERING));

    /** Bucket properties that are derived, and so have no operation that sets them. */
    private static final Set<S3Operation> DERIVED =
            Set.of(S3Operation.GET_BUCKET_LOCATION, S3Operation.GET_BUCKET_POLICY_STATUS);

    private static final Map<S3Operation, String> NOTES = Map.of(
            S3Operation.PUT_REQUEST_PAYMENT, "only `BucketOwner`",
            S3Operation.RESTORE_OBJECT, "never necessary, because storage classes are only labels",
            S3Operation.RENAME_OBJECT, "in general purpose buckets; AWS has it only in directory buckets",
            S3Operation.PUT_BUCKET_LIFECYCLE, "transitions change only the storage class label",
            S3Operation.PUT_BUCKET_NOTIFICATION, "to [webhooks, Kafka, NATS and RabbitMQ](events.md)",
            S3Operation.PUT_BUCKET_ENCRYPTION, "SSE-S3 and [SSE-KMS](kms.md)",
            S3Operation.GET_BUCKET_REPLICATION, "use [cross-cluster sync](sync.md)",
            S3Operation.POST_OBJECT, "browser uploads, as in AWS",
            S3Operation.LISTEN_BUCKET_NOTIFICATION, "a MinIO extension, for `mc watch`",
            S3Operation.PUT_BUCKET_QUOTA, "a [SeaweedFS extension](s3.md#quota-api)");

    @Test
    void pageMatchesOperations() throws IOException {
        StringBuilder page = new StringBuilder(HEADER);
        Set<S3Operation> others = EnumSet.allOf(S3Operation.class);
        for (String name : sdkOperations()) {
            Optional<S3Operation> operation = find(name);
            operation.ifPresent(others::remove);
            page.append(operation.map(found -> row(name, found)).orElse("| " + name + " | not supported | | |\n"));
        }
        page.append(
                "\n## Operations outside the SDK\n\n| Operation | Status | Permission | Notes |\n|---|---|---|---|\n");
        others.stream()
                .filter(S3Operation::isRequest)
                .forEach(operation -> page.append(row(name(operation), operation)));
        GeneratedPage.check("s3-operations.md", page.toString());
    }

    private static SortedSet<String> sdkOperations() {
        // The synchronous client lacks this streaming operation.
        SortedSet<String> names = new TreeSet<>(Set.of("SelectObjectContent"));
        Arrays.stream(S3Client.class.getMethods())
                .flatMap(method -> Arrays.stream(method.getParameterTypes()))
                .filter(S3Request.class::isAssignableFrom)
                .forEach(request -> names.add(request.getSimpleName().replaceAll("Request$", "")));
        return names;
    }

    private static Optional<S3Operation> find(String name) {
        return Optional.ofNullable(ALIASES.get(name))
                .or(() -> Arrays.stream(S3Operation.values())
                        .filter(operation ->
                                operation.isRequest() && name(operation).equals(name.replaceAll("Configuration$", "")))
                        .findFirst());
    }

    private static String row(String name, S3Operation operation) {
        String setter = name(operation).replaceAll("^(Get|Delete)(?=Bucket.)", "Put");
        boolean isEmpty = find(setter).isEmpty() && !DERIVED.contains(operation);
        return "| %s | %s | `%s` | %s |\n"
                .formatted(
                        name,
                        isEmpty ? "always empty" : "**supported**",
                        operation.policyAction(),
                        NOTES.getOrDefault(operation, ""));
    }

    private static String name(S3Operation operation) {
        StringBuilder name = new StringBuilder();
        for (String word : operation.name().split("_"))
            name.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
        return name.toString();
    }
}
