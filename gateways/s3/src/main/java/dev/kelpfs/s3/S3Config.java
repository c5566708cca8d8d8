package dev.kelpfs.s3;

import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.action.IamApi;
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
 * S3 gateway configuration.
 *
 * @param identities the configured identities; if empty, those stored in the filer are used, and if there are none, an
 *     initial key is created
 * @param hosts the domains for virtual-hosted-style bucket names
 * @param https the gateway's own certificate and port; empty to use the settings shared by all servers
 * @param encryption the key source for server-side encryption
 * @param buckets buckets to create at startup if missing
 * @param audit the audit log destination; empty to disable it
 * @param events the targets for bucket events
 * @param options operator-tunable behavior
 */
public record S3Config(
        ServerSettings server,
        Identities identities,
        BucketHosts hosts,
        Optional<Https> https,
        KeySource encryption,
        List<String> buckets,
        Optional<AuditSettings> audit,
        EventTargets events,
        Options options) {
    /**
     * Client-facing TLS. The files are reloaded when they change.
     *
     * @param settings the settings of the {@code s3} component
     * @param port the HTTPS port, or 0 to use only the port in {@link ServerSettings}
     */
    public record Https(TlsSettings settings, int port) {}

    /**
     * Operator-tunable behavior.
     *
     * @param signedHost the host name that clients use in signatures, for proxies that do not forward it; empty if
     *     unset
     * @param allowedOrigins origins allowed to access buckets that have no CORS rules; may contain {@code *}
     * @param deletesFullBuckets whether DeleteBucket also deletes the objects, unless they are locked
     * @param createsBuckets whether an administrator's upload creates a missing bucket
     * @param encryptsData whether all data is encrypted before it is sent to volume servers, even if the filer does not
     *     require it
     * @param fileMode the permissions of new objects when accessed as files
     * @param iam the IAM and STS operations to expose
     * @param proxies the proxies whose forwarding headers are trusted
     * @param lifecycleDay the length of a day for lifecycle rules, in whole seconds; can be shortened to test rules
     */
    public record Options(
            String signedHost,
            List<String> allowedOrigins,
            boolean deletesFullBuckets,
            boolean createsBuckets,
            boolean encryptsData,
            int fileMode,
            Duration lifecycleDay,
            Transfers transfers,
            IamApi.Access iam,
            TrustedProxies proxies) {
        public static final Options DEFAULT = new Options(
                "", List.of(), false, false, false, FileModeTree.DEFAULT_MODE, LifecycleRun.DAY, Transfers.UNLIMITED);

        public Options {
            allowedOrigins = List.copyOf(allowedOrigins);
        }

        /** Creates options with the full IAM API enabled. */
        public Options(
                String signedHost,
                List<String> allowedOrigins,
                boolean deletesFullBuckets,
                boolean createsBuckets,
                boolean encryptsData,
                int fileMode,
                Duration lifecycleDay,
                Transfers transfers) {
            this(
                    signedHost,
                    allowedOrigins,
                    deletesFullBuckets,
                    createsBuckets,
                    encryptsData,
                    fileMode,
                    lifecycleDay,
                    transfers,
                    IamApi.Access.CHANGES,
                    TrustedProxies.of(""));
        }
    }

    /**
     * Connection limits.
     *
     * @param uploadBytes the maximum total bytes of in-flight uploads; 0 for no limit
     * @param uploads the maximum number of in-flight uploads; 0 for no limit
     * @param idle the timeout after which an idle connection is closed
     * @param keepAliveInterval the maximum time between bytes sent to a client during a copy or multipart completion;
     *     the first byte may take twice as long
     */
    public record Transfers(long uploadBytes, int uploads, Duration idle, Duration keepAliveInterval) {
        public static final Transfers UNLIMITED = new Transfers(0, 0, Duration.ofMinutes(2));

        public Transfers(long uploadBytes, int uploads, Duration idle) {
            this(uploadBytes, uploads, idle, Duration.ofSeconds(10));
        }
    }

    public S3Config {
        buckets = List.copyOf(buckets);
    }

    public S3Config(ServerSettings server, Identities identities) {
        this(
                server,
                identities,
                BucketHosts.NONE,
                Optional.empty(),
                KeySource.FILER,
                List.of(),
                Optional.empty(),
                EventTargets.NONE,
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
