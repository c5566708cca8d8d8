package dev.kelpfs.volume;

import dev.kelpfs.core.PublicUrl;

/**
 * The identity that a volume server presents to masters and clients, in addition to its address.
 *
 * @param nodeId a stable node name; defaults to {@code ip:port} if empty
 * @param publicUrl the address for clients (see {@link PublicUrl}); defaults to {@code ip:publicPort} if empty
 */
public record ServerIdentity(String nodeId, String publicUrl, String dataCenter, String rack) {
    /** The default identity: the server's address, in the default data center and rack. */
    public static final ServerIdentity NONE = new ServerIdentity("", "", "", "");

    public ServerIdentity {
        nodeId = nodeId.strip();
        publicUrl = publicUrl.strip();
        if (!publicUrl.isEmpty()) PublicUrl.check(publicUrl);
    }

    public ServerIdentity in(String newDataCenter, String newRack) {
        return new ServerIdentity(nodeId, publicUrl, newDataCenter, newRack);
    }
}
