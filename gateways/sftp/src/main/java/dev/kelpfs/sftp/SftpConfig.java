package dev.kelpfs.sftp;

import static dev.kelpfs.flags.Setting.between;

import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.Setting;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.flags.SettingTable;
import dev.kelpfs.flags.Settings;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.serving.ServerConfig;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.sftp.SftpConfig.HostKeyFile;
import dev.kelpfs.sftp.user.SftpUsers;
import dev.kelpfs.sftp.user.UsersFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** An SFTP server's settings; its port is the SSH port. Immutable. Source: docs/protocol/command-line.md, weed sftp. */
public final class SftpConfig extends ServerConfig<SftpConfig> {
    private static final SettingTable TABLE = new SettingTable();

    /** The identities from files and the environment; others are stored in the filer. */
    public static final Setting<Identities> IDENTITIES = TABLE.required();

    /** Private keys in PEM or OpenSSH format; if there are none, a key is kept in the filer. */
    public static final Setting<List<HostKeyFile>> HOST_KEYS = TABLE.value(List.of());

    public static final Setting<SftpUsers.Source> USERS = TABLE.flag(
            Flag.text(
                    "userStoreFile",
                    "",
                    "JSON user file, reloaded on SIGHUP; users with an S3 access key can also log in"),
            SftpConfig::users);

    public static final Setting<List<String>> AUTHORITIES = TABLE.flag(
            Flag.text("trustedUserCAKeysFile", "", "public keys of the CAs that are trusted to sign user certificates")
                    .notSecret(),
            (source, flag) -> source.file(flag, SftpConfig::keyLines).orElse(List.of()));

    public static final Setting<Set<String>> LOGIN_METHODS = TABLE.flag(
            Flag.text("authMethods", "password,publickey", "allowed authentication methods: password, publickey")
                    .notSecret(),
            SftpConfig::methods);

    public static final Setting<Integer> LOGIN_ATTEMPTS = TABLE.flag(
            Flag.integer("maxAuthTries", 6, "maximum number of authentication attempts per connection")
                    .notSecret(),
            between(1, 100));

    public static final Setting<Duration> LOGIN_TIMEOUT = TABLE.flag(
            Flag.duration("loginGraceTime", "2m", "time allowed for login").notSecret(), SettingSource::duration);

    public static final Setting<String> BANNER =
            TABLE.flag(Flag.text("bannerMessage", "", "banner to show before login"), SettingSource::text);

    public static final Setting<Duration> ALIVE_INTERVAL = TABLE.flag(
            Flag.duration("clientAliveInterval", "5s", "keepalive interval for idle clients; 0 disables keepalives"),
            SettingSource::duration);

    /** A private host key. */
    public record HostKeyFile(String name, String text) {}

    private SftpConfig(ServerSettings server, Settings settings) {
        super(server, settings, SftpConfig::new);
    }

    /** Creates the default settings with the given {@link #IDENTITIES}. */
    public SftpConfig(ServerSettings server, Identities identities) {
        this(server, TABLE.defaults().with(IDENTITIES, identities));
    }

    /** Returns the flags that the settings are read from. */
    public static List<Flag> flags() {
        return TABLE.flags();
    }

    private static SftpUsers.Source users(SettingSource source, String flag) {
        if (source.text(flag).isEmpty()) return () -> UsersFile.parse("[]");
        Path file = LocalPath.of(source.text(flag));
        return () ->
                UsersFile.parse(source.files().read(file).orElseThrow(() -> new IOException(file + " does not exist")));
    }

    private static List<String> keyLines(String text) {
        return text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    private static Set<String> methods(SettingSource source, String flag) {
        Set<String> methods = Set.copyOf(source.items(flag));
        if (!methods.isEmpty() && Set.of("password", "publickey").containsAll(methods)) return methods;
        throw source.invalid(flag, "must be password, publickey or both, got " + source.text(flag));
    }
}
