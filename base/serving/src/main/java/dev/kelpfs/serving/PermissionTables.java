package dev.kelpfs.serving;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Exposes the servers' access policy tables for generating documentation. */
public final class PermissionTables {
    private PermissionTables() {}

    /** Returns the access policy of each HTTP route, by server type and path. */
    public static Map<String, Map<String, String>> routes() {
        Map<String, Map<String, String>> servers = new LinkedHashMap<>();
        HttpPermissions.table().forEach((kind, routes) -> {
            Map<String, String> texts = new LinkedHashMap<>();
            routes.forEach((route, permissions) -> texts.put(route, permissions.toString()));
            servers.put(kind, texts);
        });
        return servers;
    }

    /**
     * The access policy of a gRPC method.
     *
     * @param requiresWhiteList whether only white-listed addresses may call the method under {@code grpc.trustNetwork}
     * @param alwaysRequiresAuthentication whether callers must authenticate even under {@code grpc.trustNetwork}
     */
    public record Rpc(
            String name, boolean requiresWhiteList, boolean alwaysRequiresAuthentication, int maxMessageBytes) {}

    /** Returns all gRPC methods, grouped by service. */
    public static Map<String, List<Rpc>> methods() {
        Map<String, List<Rpc>> services = new LinkedHashMap<>();
        RpcPermissions.table().forEach((name, row) -> {
            int slash = name.indexOf('/');
            services.computeIfAbsent(name.substring(0, slash), first -> new ArrayList<>())
                    .add(new Rpc(
                            name.substring(slash + 1),
                            row.callers() == RpcPermissions.LISTED,
                            row.callers() == RpcPermissions.ALWAYS_KNOWN,
                            row.maxMessageBytes()));
        });
        return services;
    }
}
