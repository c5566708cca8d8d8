package dev.kelpfs.serving;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds startup warnings for unauthenticated ports: what a client that reaches them can do, and which setting secures
 * them. The S3 port is never listed, because it requires signatures. Source: docs/protocol/configuration.md, Whitelist.
 */
final class OpenPorts {
    private static final String LIST = "-whiteList, or guard.white_list in security.toml";

    private OpenPorts() {}

    /**
     * Returns one warning per unauthenticated port, or none if the server only listens on loopback.
     *
     * @param kind the server type, as in {@link Server#start}
     * @param listening the addresses that the server listens on
     * @param httpPort the bound HTTP port
     * @param grpcPort the bound gRPC port
     * @param isGrpcClosed whether gRPC requires client certificates, or there is no gRPC port
     */
    static List<String> of(
            String kind,
            List<InetSocketAddress> listening,
            int httpPort,
            int grpcPort,
            SecuritySettings security,
            boolean isGrpcClosed) {
        if (listening.stream().allMatch(each -> each.getAddress().isLoopbackAddress())) return List.of();
        List<String> open = new ArrayList<>();
        boolean hasList = !security.whiteList().isEmpty();
        switch (kind) {
            case "master" -> {
                if (!hasList && !security.requiresToken())
                    open.add(line(httpPort, "can store files and delete collections", LIST));
            }
            case "volume server" -> {
                if (!hasList && security.volumes().writeKey().isEmpty()) {
                    open.add(line(
                            httpPort, "can replace and delete files", "jwt.signing.key in security.toml, or " + LIST));
                }
            }
            case "filer" -> {
                boolean writable = security.filers().writeKey().isEmpty();
                if (writable || security.filers().readKey().isEmpty()) {
                    open.add(line(
                            httpPort,
                            "can read " + (writable ? "and modify " : "") + "all files, including those in buckets",
                            "jwt.filer_signing.key and jwt.filer_signing.read.key in security.toml"));
                }
            }
            default -> {}
        }
        // Ports left open by grpc.trustNetwork get a separate warning.
        boolean checksCallers = hasList || !security.clusterKey().isEmpty() || security.trustsNetwork();
        if (!isGrpcClosed && !checksCallers) {
            open.add(line(
                    grpcPort,
                    "can administer this " + kind,
                    "certificates or any JWT key in security.toml, or " + LIST));
        }
        return open;
    }

    private static String line(int port, String what, String remedy) {
        return "port " + port + " is open: any client that reaches it " + what + ". To secure it, set " + remedy;
    }
}
