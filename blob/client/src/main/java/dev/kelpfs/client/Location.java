package dev.kelpfs.client;

/**
 * A volume server that holds a volume.
 *
 * @param url the {@code host:port} used by other servers
 * @param publicUrl the {@code host:port} used by external clients; defaults to {@code url}
 * @param grpcPort the gRPC port on the host of {@code url}
 * @param dataCenter the data center, or empty if unknown
 */
public record Location(String url, String publicUrl, int grpcPort, String dataCenter) {
    static Location of(dev.kelpfs.wire.master.Location wire) {
        String publicUrl = wire.getPublicUrl().isEmpty() ? wire.getUrl() : wire.getPublicUrl();
        return new Location(wire.getUrl(), publicUrl, wire.getGrpcPort(), wire.getDataCenter());
    }
}
