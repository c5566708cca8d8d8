package dev.kelpfs.serving;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * Names the ports that ask nobody who they are, for the start log: what whoever reaches them can do, and which setting closes them. The S3
 * port is never among them, as it asks for signatures. Source: docs/protocol/configuration.md, White list.
 */
final class OpenPorts {
    private static final String LIST = "-whiteList, or guard.white_list in security.toml";

    private OpenPorts() {}

    /**
     * One sentence for each port; none if only this machine reaches the server.
     *
     * @param kind as in {@link Server#start}
     * @param listening the addresses on which the server listens
     * @param httpPort as bound
     * @param grpcPort as bound
     * @param isGrpcClosed whether gRPC clients must show a certificate, or there is no gRPC port
     */
    static List<String> of(String kind, List<InetSocketAddress> listening, int httpPort, int grpcPort, SecuritySettings security,
            boolean isGrpcClosed) {
        if (listening.stream().allMatch(each -> each.getAddress().isLoopbackAddress())) return List.of();
        List<String> open = new ArrayList<>();
        boolean hasList = !security.whiteList().isEmpty();
        switch (kind) {
            case "master" -> {
                if (!hasList) open.add(line(httpPort, "can store files and delete collections", LIST));
            }
            case "volume server" -> {
                if (!hasList && security.volumes().writeKey().isEmpty()) {
                    open.add(line(httpPort, "can replace and delete files", "jwt.signing.key in security.toml, or " + LIST));
                }
            }
            case "filer" -> {
                boolean writable = security.filers().writeKey().isEmpty();
                if (writable || security.filers().readKey().isEmpty()) {
                    open.add(line(httpPort, "can read " + (writable ? "and modify " : "") + "all files, including those in buckets",
                            "jwt.filer_signing.key and jwt.filer_signing.read.key in security.toml"));
                }
            }
            default -> { }
        }
        // What grpc.trustNetwork leaves open has a warning of its own.
        boolean asksCallers = hasList || !security.clusterKey().isEmpty() || security.trustsNetwork();
        if (!isGrpcClosed && !asksCallers) {
            open.add(line(grpcPort, "can administer this " + kind,
                    "certificates or any JWT key in security.toml, or " + LIST));
        }
        return open;
    }

    private static String line(int port, String what, String remedy) {
        return "port " + port + " is open: any client that reaches it " + what + ". To secure it, set " + remedy;
    }
}
