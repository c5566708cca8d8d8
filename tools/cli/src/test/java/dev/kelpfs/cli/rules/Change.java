package dev.kelpfs.cli.rules;

import com.google.protobuf.ByteString;
import java.util.function.UnaryOperator;

/** The changes to an object that every protocol must apply as S3 would. */
enum Change {
    CREATE,
    OVERWRITE,
    APPEND,
    /** Cuts a file in half. */
    TRUNCATE,
    RENAME,
    LINK,
    COPY,
    DELETE;

    /**
     * Applies the change through a client and, if that succeeds, to the model.
     *
     * @param key an existing object, which {@link #CREATE} does not use
     * @param target the key that the change creates, if any
     * @param content the bytes to write, if any
     */
    void apply(FileClient client, ModelBucket bucket, String key, String target, byte[] content) throws Exception {
        ByteString bytes = ByteString.copyFrom(content);
        switch (this) {
            case CREATE, OVERWRITE -> {
                String written = this == CREATE ? target : key;
                client.write(bucket.path(written), content);
                bucket.written(written, bytes);
            }
            case APPEND -> {
                client.append(bucket.path(key), content);
                bucket.derived(key, key, old -> old.concat(bytes));
            }
            case TRUNCATE -> {
                int size = bucket.content(key).orElseThrow().size() / 2;
                client.truncate(bucket.path(key), size);
                bucket.derived(key, key, old -> old.substring(0, size));
            }
            case RENAME -> {
                client.rename(bucket.path(key), bucket.path(target));
                bucket.derived(key, target, UnaryOperator.identity());
                bucket.deleted(key);
            }
            case LINK, COPY -> {
                if (this == LINK) client.link(bucket.path(key), bucket.path(target));
                else client.copy(bucket.path(key), bucket.path(target));
                bucket.derived(key, target, UnaryOperator.identity());
            }
            case DELETE -> {
                client.delete(bucket.path(key));
                bucket.deleted(key);
            }
        }
    }
}
