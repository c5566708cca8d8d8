package dev.kelpfs.serving;

import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.flags.Setting;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.flags.Settings;
import java.util.function.BiFunction;

/**
 * A server's addresses, security and settings. Each subclass declares its settings as {@link Setting} constants.
 * Immutable.
 *
 * @param <C> the subclass
 */
public abstract class ServerConfig<C extends ServerConfig<C>> {
    private final ServerSettings server;
    private final Settings settings;
    private final BiFunction<ServerSettings, Settings, C> constructor;

    protected ServerConfig(
            ServerSettings server, Settings settings, BiFunction<ServerSettings, Settings, C> constructor) {
        this.server = server;
        this.settings = settings;
        this.constructor = constructor;
    }

    public final ServerSettings server() {
        return server;
    }

    public final Settings settings() {
        return settings;
    }

    /** See {@link Settings#get}. */
    public final <T> T get(Setting<T> setting) {
        return settings.get(setting);
    }

    /** See {@link Settings#with}. */
    public final <T> C with(Setting<T> setting, T value) {
        return constructor.apply(server, settings.with(setting, value));
    }

    /** See {@link Settings#read}. */
    public final C read(SettingSource source) throws ConfigurationException {
        return constructor.apply(server, settings.read(source));
    }

    public final C withServer(ServerSettings value) {
        return constructor.apply(value, settings);
    }

    public final C withListeners(Listeners value) {
        return withServer(server.withListeners(value));
    }

    public final C withSecurity(SecuritySettings value) {
        return withServer(server.withSecurity(value));
    }
}
