package dev.kelpfs.serving;

/**
 * The settings that all servers have.
 *
 * @param ip name or address by which others reach this server; with the port it is the server's name
 */
public record ServerSettings(String ip, Listeners listeners, SecuritySettings security) {
    public ServerSettings {
        if (ip.isEmpty()) throw new IllegalArgumentException("an advertised host is required; set one with -ip");
    }

    /** Settings without token keys and white list. */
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
