package dev.kelpfs.remote.clouds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.testkit.Seed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Contract for the object operations of every remote storage. */
final class StorageContract {
    private static final int LARGE = 9 << 20;

    private StorageContract() {}

    /**
     * Runs the contract against a storage.
     *
     * @param bucket a bucket that does not exist yet
     */
    static void check(RemoteStorage storage, String bucket) throws IOException {
        byte[] large = new Seed(7).bytes(LARGE);
        storage.createBucket(bucket);
        storage.createBucket(bucket);
        assertThat(storage.buckets()).contains(bucket);
        assertThat(storage.isEmpty(bucket)).isTrue();

        RemoteObject object = storage.put(
                bucket,
                "a b/ü.bin",
                (offset, length) -> new ByteArrayInputStream(large, (int) offset, (int) length),
                large.length,
                "");
        assertThat(object.bytes()).isEqualTo(large.length);
        storage.put(bucket, "empty", (offset, length) -> InputStream.nullInputStream(), 0, "text/plain");
        assertThat(storage.isEmpty(bucket)).isFalse();
        try (InputStream in = storage.open(bucket, "a b/ü.bin", object.etag(), 5_000_000, 1000)) {
            assertThat(in.readAllBytes()).isEqualTo(Arrays.copyOfRange(large, 5_000_000, 5_001_000));
        }
        assertThatThrownBy(() -> {
                    try (InputStream in = storage.open(bucket, "a b/ü.bin", "0x0", 0, 10)) {
                        in.readAllBytes();
                    }
                })
                .isInstanceOf(IOException.class);

        assertThat(storage.copy(bucket, "a b/ü.bin", "copy"))
                .hasValueSatisfying(copy -> assertThat(copy.bytes()).isEqualTo(large.length));
        assertThat(storage.copy(bucket, "missing", "copy")).isEmpty();
        List<String> keys = new ArrayList<>();
        storage.list(bucket, "", each -> keys.add(each.key()));
        assertThat(keys).containsExactly("a b/ü.bin", "copy", "empty");
        keys.clear();
        storage.listLevel(bucket, "", each -> keys.add(each.key()), keys::add);
        assertThat(keys).containsExactlyInAnyOrder("a b/", "copy", "empty");
        storage.delete(bucket, "copy");
        storage.delete(bucket, "copy");
        assertThat(storage.find(bucket, "copy")).isEmpty();
    }
}
