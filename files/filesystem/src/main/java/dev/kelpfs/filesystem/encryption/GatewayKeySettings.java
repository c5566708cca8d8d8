package dev.kelpfs.filesystem.encryption;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.SecretDirectories;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.object.ObjectError;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.io.StringReader;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * The file in which S3 gateways tell the filers which keys they use, since both encrypt objects but each has its own configuration. It holds no key. Thread-safe.
 *
 * <pre>
 * key=stored   or stored-protected:CHECK with a passphrase, or the fingerprint of a configured server key
 * kms=false    whether a KMS is configured
 * </pre>
 *
 * <p>Source: docs/design/buckets.md, Encryption.
 */
final class GatewayKeySettings {
    private static final EntryPath FILE = EntryPath.parse(SecretDirectories.KEY_SETTINGS);
    private static final int FILE_MODE = 0600;

    private final FileTree files;
    private final ServerKeys keys;
    private final boolean hasKms;
    private final InstantSource clock;
    private volatile boolean isAnnounced;

    GatewayKeySettings(FileTree files, ServerKeys keys, boolean hasKms, InstantSource clock) {
        this.files = files;
        this.keys = keys;
        this.hasKms = hasKms;
        this.clock = clock;
    }

    /** Records this gateway's settings, once. */
    void announce() throws IOException {
        if (isAnnounced) return;
        ByteString text = ByteString.copyFromUtf8("key=" + keys.describe() + "\nkms=" + hasKms + "\n");
        long now = clock.instant().getEpochSecond();
        Entry file = Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder()
                        .setMtime(now)
                        .setCrtime(now)
                        .setFileMode(FILE_MODE)
                        .setFileSize(text.size()))
                .setContent(text)
                .build();
        isAnnounced = files.change(List.of(FILE), changes -> {
            if (!changes.find(FILE).map(Entry::getContent).equals(Optional.of(text))) changes.put(FILE, file);
            return true;
        });
    }

    /** Checks this filer's settings against the recorded ones, if there are any. */
    void require(boolean isKms) throws IOException {
        Optional<Entry> file = files.find(FILE);
        if (file.isEmpty()) return;
        Properties gateway = new Properties();
        gateway.load(new StringReader(files.text(file.get())));
        if (isKms && Boolean.parseBoolean(gateway.getProperty("kms")) != hasKms)
            throw mismatch(
                    hasKms
                            ? "the filer has a KMS, but the S3 gateway has none"
                            : "the S3 gateway has a KMS, but the filer has none");
        if (isKms && hasKms) return;
        try {
            if (!keys.matches(gateway.getProperty("key", "")))
                throw mismatch("the filer and the S3 gateway have different server keys");
        } catch (IOException e) {
            throw mismatch(String.valueOf(e.getMessage()));
        }
    }

    private static RuntimeException mismatch(String difference) {
        return ObjectError.ACCESS_DENIED.failure("cannot encrypt the file: " + difference
                + "; give both the same s3.sse and kms settings, or delete " + FILE + " if it is outdated");
    }
}
