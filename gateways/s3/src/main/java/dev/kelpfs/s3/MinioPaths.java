package dev.kelpfs.s3;

import dev.kelpfs.http.BlockingHandler;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.protocol.BucketHosts;
import dev.kelpfs.s3.protocol.S3Error;

/**
 * Handles the paths under {@code /minio/} that MinIO clients and probes request: health checks, and the admin API,
 * which is not supported. If a bucket named {@code minio} exists, its objects are served instead. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Requests.
 *
 * @param readiness fails if objects cannot be served
 * @param gateway handles all other requests
 */
record MinioPaths(ObjectTree objects, BucketHosts hosts, BlockingHandler readiness, BlockingHandler gateway)
        implements BlockingHandler {
    private static final String BUCKET = "minio";
    private static final String HEALTH = "/minio/health/";
    private static final String ADMINISTRATION = "/minio/admin/";

    @Override
    public Response handle(Request request) throws Exception {
        String path = request.path();
        boolean isMinioPath = (path.startsWith(HEALTH) || path.startsWith(ADMINISTRATION))
                && hosts.target(request).bucket().equals(BUCKET)
                && objects.findBucket(BUCKET).isEmpty();
        if (!isMinioPath) return gateway.handle(request);
        if (path.startsWith(HEALTH)) return path.equals(HEALTH + "live") ? Response.of(200) : readiness.handle(request);
        throw S3Error.NOT_IMPLEMENTED.failure("the MinIO admin API (mc admin, mc quota) is not supported;"
                + " use aws iam for users and policies, and weed shell or the console for everything else");
    }
}
