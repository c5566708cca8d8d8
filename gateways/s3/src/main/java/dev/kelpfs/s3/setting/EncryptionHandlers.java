package dev.kelpfs.s3.setting;

import static java.util.Map.entry;

import dev.kelpfs.http.Response;
import dev.kelpfs.s3.encryption.Encryption;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.operation.S3Handler;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import dev.kelpfs.wire.s3.BucketMetadata;
import dev.kelpfs.wire.s3.EncryptionConfiguration;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Handlers for a bucket's default encryption. Thread-safe. */
public final class EncryptionHandlers {
    private static final String ROOT = "ServerSideEncryptionConfiguration";
    private static final String DEFAULT = "ApplyServerSideEncryptionByDefault";

    private final BucketSettings settings;
    private final Encryption encryption;

    public EncryptionHandlers(BucketSettings settings, Encryption encryption) {
        this.settings = settings;
        this.encryption = encryption;
    }

    public Map<S3Operation, S3Handler> all() {
        return Map.ofEntries(
                entry(S3Operation.GET_BUCKET_ENCRYPTION, this::get),
                entry(S3Operation.PUT_BUCKET_ENCRYPTION, this::put),
                entry(S3Operation.DELETE_BUCKET_ENCRYPTION, this::delete));
    }

    private Response get(S3Call call) throws IOException {
        EncryptionConfiguration stored =
                BucketSettings.metadata(settings.bucket(call.bucket())).getEncryption();
        if (stored.getSseAlgorithm().isEmpty()) throw S3Error.NO_ENCRYPTION_CONFIGURATION.failure();
        XmlWriter xml =
                XmlWriter.document(ROOT).open("Rule").open(DEFAULT).text("SSEAlgorithm", stored.getSseAlgorithm());
        if (!stored.getKmsKeyId().isEmpty()) xml.text("KMSMasterKeyID", stored.getKmsKeyId());
        return XmlResponses.of(xml.close()
                .text("BucketKeyEnabled", Boolean.toString(stored.getBucketKeyEnabled()))
                .close());
    }

    private Response put(S3Call call) throws IOException {
        settings.bucket(call.bucket());
        List<XmlElement> rules = XmlElement.parse(call.document(), ROOT).children("Rule");
        if (rules.size() != 1)
            throw S3Error.MALFORMED_XML.failure(
                    "a default encryption configuration must have exactly one Rule, got " + rules.size());
        XmlElement requested = rules.getFirst().child(DEFAULT).orElseThrow(S3Error.MALFORMED_XML::failure);
        String algorithm = requested.text("SSEAlgorithm");
        if (algorithm.isEmpty()) throw S3Error.MALFORMED_XML.failure("SSEAlgorithm is missing");
        if (!Encryption.isSupported(algorithm))
            throw S3Error.MALFORMED_XML.failure("SSEAlgorithm must be AES256 or aws:kms, got " + algorithm);
        String key = requested.text("KMSMasterKeyID");
        if (algorithm.equals("aws:kms")) {
            encryption.requireKey(key, call.bucket());
        } else if (!key.isEmpty()) {
            throw S3Error.INVALID_ARGUMENT.failure(
                    "a KMSMasterKeyID is not applicable if the default sse algorithm is not aws:kms");
        }
        List<XmlElement> blocked = rules.getFirst()
                .child("BlockedEncryptionTypes")
                .map(XmlElement::children)
                .orElse(List.of());
        if (blocked.stream().anyMatch(type -> !type.text().equals("NONE"))) {
            throw S3Error.NOT_IMPLEMENTED.failure(
                    "blocking SSE-C on a bucket is not supported yet; nothing was changed");
        }
        encryption.announceKeys();
        boolean hasBucketKey = rules.getFirst().text("BucketKeyEnabled").equals("true");
        settings.changeMetadata(
                call.bucket(),
                metadata -> metadata.setEncryption(EncryptionConfiguration.newBuilder()
                        .setSseAlgorithm(algorithm)
                        .setKmsKeyId(key)
                        .setBucketKeyEnabled(hasBucketKey)));
        return Response.of(200);
    }

    /** Removes the default encryption. Existing objects stay encrypted. */
    private Response delete(S3Call call) throws IOException {
        settings.changeMetadata(call.bucket(), BucketMetadata.Builder::clearEncryption);
        return Response.of(204);
    }
}
