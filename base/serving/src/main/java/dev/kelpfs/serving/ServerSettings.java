package dev.kelpfs.serving;

/**
 * Settings common to all servers.
 *
 * @param ip the advertised host name or address; together with the port, it identifies the server
 */
public record ServerSettings(String ip, Listeners listeners, SecuritySettings security) {
    public ServerSettings {
        if (ip.isEmpty()) throw new IllegalArgumentException("an advertised host is required; set one with -ip");
    }

    /** Creates settings with no token keys or white list. */
    public ServerSettings(String ip, Listeners listeners) {
        this(ip, listeners, SecuritySettings.OPEN);
    }

    public ServerSettings withListeners(Listeners value) {
        return new ServerSettings(ip, value, security);
    }

    public ServerSettings withSecurity(SecuritySettings value) {
        return new ServerSettings(ip, listeners, value);
    }
}
