package dev.kelpfs.cluster;

import io.netty.channel.epoll.Epoll;
import io.netty.util.internal.PlatformDependent;
import java.util.HashMap;
import java.util.Map;

/**
 * Disables Netty's native code, which would trigger warnings in the host JVM, and its JFR events, which account for 10%
 * of startup time. Netty reads these system properties once, during class initialization. They are restored immediately
 * afterwards, because the host application may use its own Netty.
 */
final class NettySettings {
    private static final Map<String, String> SETTINGS =
            Map.of("io.netty.transport.noNative", "true", "io.netty.jfr.enabled", "false");

    private NettySettings() {}

    static void apply() {
        Map<String, String> before = new HashMap<>();
        SETTINGS.forEach((name, value) -> before.put(name, System.setProperty(name, value)));
        try {
            Epoll.isAvailable();
            PlatformDependent.isJfrEnabled();
        } finally {
            before.forEach((name, value) -> {
                if (value == null) System.clearProperty(name);
                else System.setProperty(name, value);
            });
        }
    }
}
