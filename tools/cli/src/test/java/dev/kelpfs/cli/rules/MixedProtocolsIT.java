package dev.kelpfs.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Applies random changes to the same few objects through all protocols and three replicated filers. After each change,
 * another protocol must immediately see what a model predicts.
 */
@ExtendWith(TestDirectories.class)
class MixedProtocolsIT {
    private static final int STEPS = Integer.getInteger("kelp.steps", 40);
    private static final List<String> DIRECTORIES = List.of("a", "b/c");
    private static final List<String> KEYS = List.of("a/x", "a/y", "a/z", "b/c/x", "b/c/y");

    /** Without links, because the model does not know that a change through one name affects another. */
    private static final List<Change> CHANGES =
            List.of(Change.OVERWRITE, Change.APPEND, Change.TRUNCATE, Change.RENAME, Change.COPY, Change.DELETE);

    /** Large enough that a third of a file is still recognizable, and that no size is mistaken for the last event's. */
    private static final int MIN_BYTES = 100;

    @Test
    void allProtocolsAgreeWithTheModel(TestDirectory directory) throws Exception {
        Seed seed = Seed.announced("MixedProtocolsIT");
        try (BucketCluster cluster = new BucketCluster(directory, 3)) {
            for (BucketKind kind :
                    List.of(BucketKind.PLAIN, BucketKind.SUSPENDED, BucketKind.SSE_S3, BucketKind.COMBINED))
                run(
                        cluster,
                        new ModelBucket(cluster, kind, kind.bucket()),
                        seed.derive(kind.ordinal()).random());
        }
    }

    private static void run(BucketCluster cluster, ModelBucket bucket, SplittableRandom random) throws Exception {
        DIRECTORIES.forEach(bucket::makeDirectory);
        bucket.store(KEYS.getFirst(), content(random));
        bucket.finishSetup();
        List<FileClient> readers = cluster.clients().stream()
                .filter(client -> !(client instanceof TusClient))
                .toList();
        List<String> history = new ArrayList<>();
        try {
            while (history.size() < STEPS) {
                FileClient writer = pick(random, cluster.clients());
                String key = pick(random, KEYS);
                String target = pick(
                        random,
                        KEYS.stream().filter(other -> !other.equals(key)).toList());
                Change change = bucket.content(key).isEmpty() ? Change.OVERWRITE : pick(random, CHANGES);
                if (change == Change.TRUNCATE && bucket.content(key).get().size() < MIN_BYTES) continue;
                history.add(writer.name() + " " + change + " " + key + " " + target);
                try {
                    change.apply(writer, bucket, key, target, content(random));
                } catch (UnsupportedOperationException e) {
                    history.removeLast();
                    continue;
                }
                for (String each : List.of(key, target)) bucket.verifyContent(pick(random, readers), each);
                bucket.verifyListing(pick(random, readers), pick(random, DIRECTORIES));
            }
            KEYS.forEach(bucket::verifyVersions);
            bucket.verifyEncrypted("");
            assertThat(bucket.wrongEvents(KEYS)).isEmpty();
        } catch (Exception | AssertionError e) {
            throw new AssertionError("in the bucket with " + bucket.kind.title + ", after " + history + ": " + e, e);
        }
    }

    private static <T> T pick(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns mostly small content, and sometimes several chunks. */
    private static byte[] content(SplittableRandom random) {
        return new Seed(random.nextLong()).bytes(MIN_BYTES + random.nextInt(1 << random.nextInt(8, 22)));
    }
}
