package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.console.ConsoleConfig;
import dev.kelpfs.console.ConsoleServer;
import dev.kelpfs.console.provider.ProviderLogin;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerSettings;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Console settings. Source: docs/protocol/command-line.md, weed admin. */
final class AdminSettings {
    static final String KIND = "console";
    static final String ROLE = "admin";
    private static final String LOCALHOST = "localhost";

    private AdminSettings() {}

    /**
     * Returns the listener settings. The ports are bound to localhost unless the flags specify otherwise.
     *
     * @param processBindAddress the process-wide listen address; empty if none was given
     * @param advertised this machine's advertised host name
     */
    static ServerSettings server(
            ScopedFlags flags,
            String processBindAddress,
            String advertised,
            OptionalInt metrics,
            SecuritySettings security)
            throws StartException {
        String bind = flags.text("ip.bind").isEmpty() ? processBindAddress : flags.text("ip.bind");
        Listeners listeners = new Listeners(bind.isEmpty() ? LOCALHOST : bind, flags.port("port"), 0, "", metrics);
        return new ServerSettings(bind.isEmpty() ? LOCALHOST : advertised, listeners, security);
    }

    static ConsoleConfig.Options options(
            ScopedFlags flags, Optional<ConsoleConfig.Login> login, Configuration configuration, TextFileReader files)
            throws StartException {
        String prefix = flags.text("urlPrefix").replaceFirst("/+$", "");
        if (!prefix.matches("(/[A-Za-z0-9._~-]+)*")) {
            throw new StartException(
                    "-" + flags.name("urlPrefix") + " must be a path such as /kelp, got " + flags.text("urlPrefix"));
        }
        try {
            return new ConsoleConfig.Options(
                    prefix, flags.isOn("readOnly"), login, ProviderLogin.all(configuration, files));
        } catch (ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the login configured by flags, or empty if there is no password. */
    static Optional<ConsoleConfig.Login> login(String user, String password) {
        return user.isEmpty() || password.isEmpty()
                ? Optional.empty()
                : Optional.of(new ConsoleConfig.Login(user, password));
    }

    /**
     * Returns an S3 gateway URL from a flag, or empty if the flag has no value.
     *
     * @param flag the flag name
     */
    static Optional<URI> gateway(ScopedFlags flags, String flag) throws StartException {
        String url = flags.text(flag);
        if (url.isEmpty()) return Optional.empty();
        if (url.matches("https?://[^/?#@\\s]+/?")) return Optional.of(URI.create(url.replaceFirst("/$", "")));
        throw new StartException("-" + flags.name(flag) + " must be a URL such as https://s3.example.com, got " + url);
    }

    /**
     * Creates a console that uses the in-process filer, which must be started first.
     *
     * @param link receives the one-time login link
     */
    static Component component(ConsoleConfig config, StandbyFiler filer, Consumer<String> link) {
        Component local = new Component(
                KIND,
                ROLE,
                context -> started(ConsoleServer.start(config, context.files(), context.environment()), link));
        return filer.gateway(local, filers -> component(config, filers, link));
    }

    /**
     * Creates a console that connects to remote filers.
     *
     * @param filers the filer addresses; if empty, they are discovered through the masters
     */
    static Component component(ConsoleConfig config, List<ServerAddress> filers, Consumer<String> link) {
        return new Component(
                KIND, ROLE, context -> started(ConsoleServer.start(config, filers, context.environment()), link));
    }

    private static Server started(ConsoleServer console, Consumer<String> link) {
        console.loginLink().ifPresent(link);
        return console.server();
    }
}
