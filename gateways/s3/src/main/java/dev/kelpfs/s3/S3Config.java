package dev.kelpfs.s3;

import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.identity.action.IamApi;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.s3.encryption.KeySource;
import dev.kelpfs.s3.lifecycle.LifecycleRun;
import dev.kelpfs.s3.monitoring.AuditSettings;
import dev.kelpfs.s3.notification.EventTargets;
import dev.kelpfs.s3.protocol.BucketHosts;
import dev.kelpfs.s3.store.FileModeTree;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.serving.TrustedProxies;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings of an S3 gateway.
 *
 * @param identities configured identities; if empty, those stored in the filer are used, and if there are none, a first
 *     key is created
 * @param hosts names below which buckets have host names of their own
 * @param https certificate and port of the gateway itself; empty for those of all servers
 * @param encryption where the key of server-side encryption comes from
 * @param buckets are created at the start if they are missing
 * @param audit where the audit log goes; empty for none
 * @param events sends the events of buckets
 * @param options what operators decide
 */
public record S3Config(
        ServerSettings server, Identities identities, BucketHosts hosts, Optional<Https> https, KeySource encryption,
        List<String> buckets, Optional<AuditSettings> audit, EventTargets events, Options options) {
    /**
     * TLS for clients. The files are read again when they change.
     *
     * @param settings for the component {@code s3}
     * @param port 0 if the only port is that of {@link ServerSettings}
     */
    public record Https(TlsSettings settings, int port) {}

    /**
     * What operators decide.
     *
     * @param signedHost the host that clients sign, if proxies do not tell it; empty for none
     * @param allowedOrigins sites whose pages may use buckets without rules for that; may have {@code *}
     * @param deletesFullBuckets whether DeleteBucket deletes the objects, too, unless they are locked
     * @param createsBuckets whether an upload of an administrator creates its bucket if that is missing
     * @param encryptsData whether all data is encrypted before it is sent to volume servers, also if the filer does not ask for it
     * @param fileMode permissions of new objects for those who read them as files
     * @param iam what is offered of IAM and STS
     * @param proxies who may say what a request was before it came through a proxy
     * @param lifecycleDay how long a day is for lifecycle rules, in whole seconds; shorter while operators try what the rules do
     */
    public record Options(
            String signedHost, List<String> allowedOrigins, boolean deletesFullBuckets, boolean createsBuckets, boolean encryptsData,
            int fileMode, Duration lifecycleDay, Transfers transfers, IamApi.Access iam,
            TrustedProxies proxies) {
        public static final Options DEFAULT = new Options(
                "", List.of(), false, false, false, FileModeTree.USUAL, LifecycleRun.DAY, Transfers.UNLIMITED);

        public Options {
            allowedOrigins = List.copyOf(allowedOrigins);
        }

        /** With everything of IAM. */
        public Options(
                String signedHost, List<String> allowedOrigins, boolean deletesFullBuckets, boolean createsBuckets, boolean encryptsData,
                int fileMode, Duration lifecycleDay, Transfers transfers) {
            this(signedHost, allowedOrigins, deletesFullBuckets, createsBuckets, encryptsData, fileMode, lifecycleDay, transfers,
                    IamApi.Access.CHANGES, TrustedProxies.of(""));
        }
    }

    /**
     * Limits of connections.
     *
     * @param uploadBytes of all uploads in flight; 0 for no limit
     * @param uploads in flight; 0 for no limit
     * @param idle time after which a connection without a request is closed
     * @param silence longest time without a byte to a client whose copy, or completion of an upload, is under way; the first may take
     *     twice as long
     */
    public record Transfers(long uploadBytes, int uploads, Duration idle, Duration silence) {
        public static final Transfers UNLIMITED = new Transfers(0, 0, Duration.ofMinutes(2));

        public Transfers(long uploadBytes, int uploads, Duration idle) {
            this(uploadBytes, uploads, idle, Duration.ofSeconds(10));
        }
    }

    public S3Config {
        buckets = List.copyOf(buckets);
    }

    public S3Config(ServerSettings server, Identities identities) {
        this(server, identities, BucketHosts.NONE, Optional.empty(), KeySource.FILER, List.of(), Optional.empty(), EventTargets.NONE,
                Options.DEFAULT);
    }

    public S3Config withHosts(BucketHosts changed) {
        return new S3Config(server, identities, changed, https, encryption, buckets, audit, events, options);
    }

    public S3Config withHttps(Optional<Https> changed) {
        return new S3Config(server, identities, hosts, changed, encryption, buckets, audit, events, options);
    }

    public S3Config withEncryption(KeySource changed) {
        return new S3Config(server, identities, hosts, https, changed, buckets, audit, events, options);
    }

    public S3Config withBuckets(List<String> changed) {
        return new S3Config(server, identities, hosts, https, encryption, changed, audit, events, options);
    }

    public S3Config withAudit(Optional<AuditSettings> changed) {
        return new S3Config(server, identities, hosts, https, encryption, buckets, changed, events, options);
    }

    public S3Config withEvents(EventTargets changed) {
        return new S3Config(server, identities, hosts, https, encryption, buckets, audit, changed, options);
    }

    public S3Config withOptions(Options changed) {
        return new S3Config(server, identities, hosts, https, encryption, buckets, audit, events, changed);
    }
}
