package dev.kelpfs.cli.server;

import dev.kelpfs.flags.Flag;
import java.util.List;

/** Console flags. Source: docs/protocol/command-line.md, weed admin. */
final class AdminFlags {
    private static final String ROLES = "read-only logins (create a user with the kelp:Read policy instead)";

    /** Flags shared by {@code weed admin} and the combined server, which prefixes them with {@code admin.}. */
    static final List<Flag> SHARED = List.of(
            Flag.integer("port", 23646, "console port"),
            Flag.text("ip.bind", "", "listen address; empty uses -ip.bind if given, otherwise localhost only"),
            Flag.integer("port.grpc", 0, "gRPC port for workers").ignored("workers"),
            Flag.text(
                    "dataDir",
                    "",
                    "directory for chart history; defaults to the admin subdirectory of the first data directory"),
            Flag.text(
                    "urlPrefix",
                    "",
                    "path prefix, such as /kelp, when a reverse proxy forwards requests without stripping it"),
            Flag.text("s3.url", "", "public URL of the S3 gateway for links, such as https://s3.example.com"),
            Flag.toggle("readOnly", false, "reject all changes"));

    /**
     * Flags for password logins, as opposed to logins with an S3 access key. Uses the flag names of {@code weed mini}.
     */
    static final List<Flag> LOGINS = List.of(
            Flag.text("user", "admin", "user name for a login in addition to S3 access keys"),
            Flag.text("password", "", "password for that login; empty disables it")
                    .secret(),
            Flag.text("readOnlyUser", "", "").rejected(ROLES),
            Flag.text("readOnlyPassword", "", "").secret().rejected(ROLES));

    private AdminFlags() {}
}
