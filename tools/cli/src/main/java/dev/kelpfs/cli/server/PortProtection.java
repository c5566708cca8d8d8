package dev.kelpfs.cli.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.LocalKeys;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects buckets on every port of {@code weed mini} with generated signing keys. The servers always start protected.
 * On loopback they are opened once the S3 gateway finds that the user has not configured an access key, and protected
 * again when that changes. Thread-safe.
 *
 * <p>Source: docs/security.md, weed mini.
 */
final class PortProtection implements AutoCloseable {
    static final Flag FLAG = Flag.text(
            "protect",
            "auto",
            "require credentials on every port, not only on S3: on, off, or auto, which is on once an access key is"
                    + " configured or a port listens beyond localhost");

    private static final Logger LOG = LoggerFactory.getLogger(PortProtection.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
    private static final String PROTECTED = "every port requires credentials";

    private final Optional<Configuration> keys;
    private final boolean mayOpen;
    private volatile String summary;

    @GuardedBy("this")
    private Consumer<Boolean> setOpen = _ -> {};

    @GuardedBy("this")
    private Optional<PeriodicTask> watch = Optional.empty();

    private PortProtection(Optional<Configuration> keys, boolean mayOpen, String summary) {
        this.keys = keys;
        this.mayOpen = mayOpen;
        this.summary = summary;
    }

    /** Returns the instance for a process that is protected only as far as its configuration specifies. */
    static PortProtection none() {
        return new PortProtection(Optional.empty(), false, "");
    }

    /**
     * Decides on the protection of a process. Commands without the flag get {@link #none}.
     *
     * @param configured the user's own configuration
     */
    static PortProtection of(Invocation invocation, Configuration configured) throws ConfigurationException {
        if (!invocation.command().flags().flags().contains(FLAG)) return none();
        FlagValues flags = invocation.flags();
        String mode = flags.text(FLAG.name());
        if (!List.of("auto", "on", "off").contains(mode))
            throw new ConfigurationException("-protect must be auto, on or off, got \"" + mode + "\"");
        if (LocalKeys.hasAnyKey(configured)) return ofOwnKeys(configured, mode.equals("on"));
        // Only the S3 gateway can tell that no access key is configured.
        boolean mayOpen = mode.equals("auto") && isLoopback(flags) && flags.isOn("s3");
        if (mode.equals("off"))
            return new PortProtection(
                    Optional.empty(), false, "OPEN: the files port needs no key; -protect=on closes it");
        if (configured.flag("grpc.trustNetwork", false)) {
            if (mode.equals("on")) throw new ConfigurationException("-protect=on conflicts with grpc.trustNetwork");
            return new PortProtection(Optional.empty(), false, "OPEN: grpc.trustNetwork is set");
        }
        return new PortProtection(
                Optional.of(new LocalKeys(invocation.context()).readOrGenerate()), mayOpen, PROTECTED);
    }

    /** Generated keys are never mixed with the user's, because other machines share only the latter. */
    private static PortProtection ofOwnKeys(Configuration configured, boolean isRequired)
            throws ConfigurationException {
        String missing = String.join(
                ", ",
                Stream.concat(
                                LocalKeys.missingKeys(configured).stream(),
                                configured.flag("guard.require_token", false)
                                        ? Stream.empty()
                                        : Stream.of("guard.require_token"))
                        .toList());
        if (configured.flag("grpc.trustNetwork", false)) missing = "grpc.trustNetwork = false";
        if (missing.isEmpty()) return new PortProtection(Optional.empty(), false, PROTECTED);
        if (isRequired) throw new ConfigurationException("-protect=on, but security.toml lacks " + missing);
        return new PortProtection(Optional.empty(), false, "partly OPEN: security.toml lacks " + missing);
    }

    private static boolean isLoopback(FlagValues flags) {
        // An empty -ip, as from an unset shell variable, selects the machine's network address.
        if (flags.isExplicitlySet("ip")
                && flags.text("ip").isEmpty()
                && flags.text("ip.bind").isEmpty()) return false;
        try {
            for (String flag : List.of("ip", "ip.bind", "master.ip", "s3.ip.bind", "admin.ip.bind")) {
                String host = flags.text(flag);
                if (!host.isEmpty() && !InetAddress.getByName(host).isLoopbackAddress()) return false;
            }
            return true;
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** Returns the configuration with the generated keys, if they apply. */
    Configuration addKeys(Configuration configured) {
        return LocalKeys.hasAnyKey(configured)
                ? configured
                : configured.withDefaults(keys.orElse(Configuration.empty()));
    }

    /** Lets local tools find the generated keys for these ports, even while the ports are still open. */
    void announce(Invocation invocation, String... portFlags) {
        if (keys.isEmpty()) return;
        LocalKeys local = new LocalKeys(invocation.context());
        for (String flag : portFlags) local.useFor((int) invocation.flags().integer(flag));
    }

    /** Sets the action that opens (true) or protects (false) all running servers. */
    synchronized void onChange(Consumer<Boolean> action) {
        setOpen = action;
    }

    /**
     * Opens the ports, if that is allowed, until the user has configured an access key.
     *
     * @param hasConfiguredKey whether there is an identity other than the one that was generated on the first start
     */
    synchronized void openUntil(BooleanSupplier hasConfiguredKey, Ticker ticker) {
        if (!mayOpen || watch.isPresent() || hasConfiguredKey.getAsBoolean()) return;
        Consumer<Boolean> apply = setOpen;
        apply.accept(true);
        summary = "OPEN to all users of this machine until you add a user or key; -protect=on closes it now";
        LOG.info("no access key is configured yet, so local clients need no credentials on any port");
        ThreadFactory threads = Thread.ofVirtual().name("kelp-protection").factory();
        watch = Optional.of(new PeriodicTask("checking for access keys", threads, ticker, CHECK_INTERVAL, () -> {
                    if (summary.equals(PROTECTED) || !hasConfiguredKey.getAsBoolean()) return;
                    apply.accept(false);
                    summary = PROTECTED;
                    LOG.info("an access key was configured, so from now on {}", PROTECTED);
                })
                .start());
    }

    /** Describes the current state for the start summary; empty for commands without the flag. */
    String summary() {
        return summary;
    }

    @Override
    public synchronized void close() {
        watch.ifPresent(PeriodicTask::close);
    }
}
