package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.ServerConfig;
import dev.kelpfs.serving.ServerSettings;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** What all servers of a process are configured from. */
record ServerSetup(Invocation invocation, Configuration configuration, PortProtection protection) {
    ServerSetup(Invocation invocation, Configuration configuration) {
        this(invocation, configuration, PortProtection.none());
    }

    ProcessContext context() {
        return invocation.context();
    }

    /** Returns the command's own flags. */
    SettingSource flags() {
        return flags("");
    }

    /** Returns the flags that start with a prefix such as {@code master.}. */
    SettingSource flags(String prefix) {
        return new SettingSource(
                invocation.flags(),
                prefix,
                configuration,
                context().environment(),
                context().files());
    }

    /** Returns the configuration with every setting that has a flag or a key read from the source. */
    static <C extends ServerConfig<C>> C read(C config, SettingSource source) throws StartException {
        try {
            return config.read(source);
        } catch (ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the value of {@code -whiteList}, or the empty string for a command without that flag. */
    String whiteList() {
        return flags().isGiven("whiteList") ? flags().text("whiteList") : "";
    }

    SecuritySettings security() throws StartException {
        return ServerConfiguration.security(configuration, whiteList());
    }

    HostAddresses hosts() {
        return HostAddresses.of(invocation.flags(), context().detectedHost());
    }

    OptionalInt metricsPort() {
        return flags().optionalPort("metricsPort");
    }

    /** Returns the addresses and security of the command's main server, which serves the metrics. */
    ServerSettings server() throws StartException {
        return hosts().settings(flags(), metricsPort(), security());
    }

    DirectoryFlags directories() {
        return new DirectoryFlags(context());
    }

    List<ServerAddress> addresses(String flag) {
        return flags().parse(flag, ServerAddress::parseList);
    }

    /** Like {@link #addresses}, but requires at least one server of the given kind. */
    List<ServerAddress> requiredAddresses(String flag, String kind) {
        List<ServerAddress> addresses = addresses(flag);
        if (addresses.isEmpty())
            throw flags().invalid(flag, "is empty; expected the host:port of at least one " + kind);
        return addresses;
    }

    /** Returns {@code master}, or its legacy alias if only that is set. */
    String masterFlag(String alias) {
        return flags().text(alias).isEmpty() || flags().isGiven("master") ? "master" : alias;
    }

    static List<Flag> concat(List<Flag> first, Flag... more) {
        return Stream.concat(first.stream(), Stream.of(more)).toList();
    }

    static List<Flag> prefixed(String prefix, List<Flag> flags) {
        return flags.stream().map(flag -> flag.named(prefix + flag.name())).toList();
    }

    static List<Flag> without(String name, List<Flag> flags) {
        return flags.stream().filter(flag -> !flag.name().equals(name)).toList();
    }
}
