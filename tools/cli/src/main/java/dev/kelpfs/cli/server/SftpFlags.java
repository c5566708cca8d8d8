package dev.kelpfs.cli.server;

import dev.kelpfs.flags.Flag;
import java.util.List;

/** SFTP server flags. Source: docs/protocol/command-line.md, weed sftp. */
final class SftpFlags {
    static final List<Flag> SHARED = List.of(
            Flag.integer("port", 2022, "SFTP server port"),
            Flag.text(
                    "userStoreFile",
                    "",
                    "JSON user file, reloaded on SIGHUP; users with an S3 access key can also log in"),
            Flag.text("sshPrivateKey", "", "private host key; if omitted, all servers share a key stored in the filer")
                    .secret(),
            Flag.text("hostKeysFolder", "", "directory of additional private host keys")
                    .notSecret(),
            Flag.text("authMethods", "password,publickey", "allowed authentication methods: password, publickey")
                    .notSecret(),
            Flag.text("trustedUserCAKeysFile", "", "public keys of the CAs that are trusted to sign user certificates")
                    .notSecret(),
            Flag.integer("maxAuthTries", 6, "maximum number of authentication attempts per connection")
                    .notSecret(),
            Flag.text("bannerMessage", "", "banner to show before login"),
            Flag.duration("loginGraceTime", "2m", "time allowed for login").notSecret(),
            Flag.duration("clientAliveInterval", "5s", "keepalive interval for idle clients; 0 disables keepalives"),
            Flag.integer("clientAliveCountMax", 3, "missed keepalives before a client is disconnected")
                    .ignored("keepalive count; the operating system detects broken connections"),
            Flag.text("localSocket", "", "Unix socket for SSH").ignored("Unix sockets for SSH"));

    /** Flags specific to {@code weed sftp}, in addition to the common server flags. */
    static final List<Flag> STANDALONE = List.of(
            GatewayFilers.FLAG,
            Flag.text("dataCenter", "", "data center of this server").ignored("preferred data center"));

    private SftpFlags() {}
}
