package dev.kelpfs.s3.setting;

import dev.kelpfs.http.Response;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.operation.S3Handler;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import java.io.IOException;

/**
 * Stub handlers for bucket settings that cannot be changed yet. They return defaults because many tools read every
 * setting. Thread-safe.
 */
public final class FixedSettings {
    private final BucketSettings settings;

    public FixedSettings(BucketSettings settings) {
        this.settings = settings;
    }

    /**
     * Returns a handler that responds with an empty document.
     *
     * @param root the document's root element
     */
    public S3Handler empty(String root) {
        return call -> {
            settings.bucket(call.bucket());
            return XmlResponses.of(XmlWriter.document(root));
        };
    }

    /**
     * Returns a handler that reports a setting as absent.
     *
     * @param missing the error for a setting that was never configured
     */
    public S3Handler missing(S3Error missing) {
        return call -> {
            settings.bucket(call.bucket());
            throw missing.failure();
        };
    }

    /**
     * Returns a handler for a list-valued setting, such as inventory configurations, that always responds with an empty
     * list.
     *
     * @param root the root element of the list
     */
    public S3Handler emptyList(String root) {
        return call -> {
            settings.bucket(call.bucket());
            if (call.parameters().has("id")) throw S3Error.NO_SUCH_CONFIGURATION.failure();
            return XmlResponses.of(XmlWriter.document(root).text("IsTruncated", false));
        };
    }

    /** Deletes a setting that was never configured, which is a no-op. */
    public Response delete(S3Call call) throws IOException {
        settings.bucket(call.bucket());
        return Response.of(204);
    }

    public Response payer(S3Call call) throws IOException {
        settings.bucket(call.bucket());
        return XmlResponses.of(XmlWriter.document("RequestPaymentConfiguration").text("Payer", "BucketOwner"));
    }

    public Response putPayer(S3Call call) throws IOException {
        settings.bucket(call.bucket());
        String payer =
                XmlElement.parse(call.document(), "RequestPaymentConfiguration").text("Payer");
        if (payer.equals("BucketOwner")) return Response.of(200);
        if (payer.equals("Requester")) throw S3Error.NOT_IMPLEMENTED.failure("Requester Pays is not supported");
        throw S3Error.MALFORMED_XML.failure();
    }
}
