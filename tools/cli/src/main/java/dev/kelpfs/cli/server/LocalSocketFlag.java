package dev.kelpfs.cli.server;

import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.LocalSocket;
import dev.kelpfs.serving.ServerSettings;
import java.nio.file.Path;

/**
 * The {@code -localSocket} flag. If it is not set, the socket uses SeaweedFS's default path, and a failure to bind that
 * path does not prevent startup.
 */
final class LocalSocketFlag {
    private LocalSocketFlag() {}

    /**
     * Returns a server's settings with its Unix socket added.
     *
     * @param name the server name used in the default path
     */
    static ServerSettings apply(SettingSource flags, ServerSettings server, String name) {
        Listeners listeners = server.listeners();
        String path = flags.text("localSocket");
        LocalSocket socket = path.isEmpty()
                ? new LocalSocket(Path.of("/tmp/seaweedfs-" + name + "-" + listeners.httpPort() + ".sock"), false)
                : new LocalSocket(LocalPath.of(path), true);
        return server.withListeners(listeners.withLocalSocket(socket));
    }
}
