package dev.kelpfs.cli.server;

import dev.kelpfs.flags.Flag;
import java.util.List;

/** S3 gateway flags. Source: docs/protocol/command-line.md, weed server. */
final class S3Flags {
    static final List<Flag> SHARED = List.of(
            Flag.integer("port", 8333, "S3 gateway port"),
            Flag.integer("port.grpc", 0, "gRPC port; 0 uses the HTTP port plus 10000"),
            Flag.text(
                    "config",
                    "",
                    "JSON file of identities and their access keys; if omitted, the identities stored in the filer"
                            + " apply"),
            Flag.integer(
                    "port.https",
                    0,
                    "additional TLS port; with 0, the main port uses TLS if a certificate is configured"),
            Flag.text("key.file", "", "TLS private key in PEM format; reloaded when it changes")
                    .notSecret(),
            Flag.text("cert.file", "", "TLS certificate in PEM format; reloaded when it changes"),
            Flag.text("cacert.file", "", "CA certificate for verifying clients, used with -tlsVerifyClientCert"),
            Flag.toggle("tlsVerifyClientCert", false, "require client certificates signed by the CA in -cacert.file"),
            Flag.text("iam.config", "", "configuration file for roles and identity providers")
                    .rejected("configuration file for roles and identity providers (use -s3.config)"),
            Flag.toggle(
                    "encryptVolumeData",
                    false,
                    "encrypt all data before sending it to volume servers; the keys are stored in the filer"),
            Flag.text(
                    "auditLogConfig",
                    "",
                    "JSON file that sets the audit log destination: file, or fluent_host and fluent_port"),
            Flag.text(
                    "domainName",
                    "",
                    "domains for virtual-hosted-style requests, such as s3.example.com for pictures.s3.example.com"),
            Flag.text(
                    "externalUrl",
                    "",
                    "URL that clients use, if a proxy does not forward it; defaults to S3_EXTERNAL_URL"),
            Flag.text(
                    "trustedProxies",
                    "",
                    "trusted remote proxies, such as 10.0.0.7,10.1.0.0/16; local proxies are always trusted"),
            Flag.text(
                    "allowedOrigins",
                    "",
                    "CORS origins allowed for buckets without CORS rules, such as https://a.example, or * for all"),
            Flag.toggle("iam", true, "serve IAM and STS on the S3 port"),
            Flag.toggle("iam.readOnly", false, "reject IAM changes to users, roles and policies"),
            Flag.toggle(
                    "allowDeleteBucketNotEmpty",
                    false,
                    "allow deleting non-empty buckets, unless they have Object Lock enabled"),
            Flag.toggle("autoCreateBucket", false, "create a missing bucket when an administrator uploads to it"),
            Flag.toggle("allowEmptyFolder", true, "accepted for compatibility")
                    .ignored("option for empty folder handling"),
            Flag.text("defaultFileMode", "", "octal file mode of new objects when accessed as files; defaults to 0660"),
            Flag.duration("lifecycleDay", "24h", "length of a day in lifecycle rules; shorten it for testing"),
            Flag.text(
                    "localSocket", "", "Unix socket for local HTTP access; defaults to /tmp/seaweedfs-s3-<port>.sock"),
            Flag.text(
                    "ip.bind",
                    "",
                    "host name or address for the gateway to listen on; defaults to that of the other servers"),
            Flag.integer("idleTimeout", 120, "seconds after which an idle connection is closed"),
            Flag.integer("cacheCapacityMB", 0, "read cache size").ignored("read cache"),
            Flag.integer(
                    "concurrentUploadLimitMB",
                    0,
                    "maximum total size of in-flight uploads before new ones wait; 0 for unlimited"),
            Flag.integer(
                    "concurrentFileUploadLimit",
                    0,
                    "maximum number of in-flight uploads before new ones wait; 0 for unlimited"),
            Flag.integer("port.iceberg", 8181, "Iceberg catalog port").ignored("table catalogs"),
            Flag.integer("port.lance", 9101, "Lance catalog port").ignored("table catalogs"),
            Flag.text("iceberg.credentialRole", "", "role for Iceberg catalog credentials")
                    .notSecret()
                    .ignored("table catalogs"),
            Flag.integer("iceberg.credentialDurationSeconds", 3600, "lifetime of Iceberg catalog credentials")
                    .notSecret()
                    .ignored("table catalogs"));

    /** Flags specific to {@code weed s3}, in addition to the common server flags. */
    static final List<Flag> STANDALONE = List.of(
            GatewayFilers.FLAG,
            Flag.text("dataCenter", "", "data center of this gateway").ignored("preferred data center"),
            Flag.text("localFilerSocket", "", "the filer's Unix socket")
                    .ignored("Unix socket connections to the filer"));

    private S3Flags() {}
}
