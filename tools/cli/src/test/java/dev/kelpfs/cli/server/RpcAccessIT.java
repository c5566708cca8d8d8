package dev.kelpfs.cli.server;

import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.filer.cluster.Member;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.serving.PermissionTables;
import dev.kelpfs.serving.RecoveryCallers;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.TokenSettings;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that every gRPC method on every server denies unauthenticated callers. */
@ExtendWith(TestDirectories.class)
class RpcAccessIT {
    private static final SecuritySettings FOREIGN_WHITE_LIST = SecuritySettings.OPEN.withWhiteList("10.1.2.3");
    private static final TokenSettings KEY = TokenSettings.of("secret", "");

    private final ClusterRuntime runtime = new ClusterRuntime(RealDisk.create());
    private final RpcRuntime rpc = runtime.rpc();
    private Cluster cluster = new Cluster();
    private List<Server> servers = List.of();

    @AfterEach
    void stop() {
        cluster.close();
        runtime.close();
    }

    private void start(TestDirectory directory) throws IOException {
        cluster = new ClusterBuilder(runtime::environment)
                .add(ClusterBuilder.master(directory.resolve("master"), identity()))
                .add(ClusterBuilder.volumeServer(Files.createDirectory(directory.resolve("data")), identity()))
                .add(ClusterBuilder.filer(directory.resolve("names"), identity())
                        .withoutLocalVolumes())
                .start();
        servers = cluster.members().stream().map(Member::server).toList();
    }

    /** Calls a method with an empty message and returns the status code. A denied call has no effect. */
    private static Code call(RpcChannels channels, Server server, String method, String... token) throws Exception {
        return call(channels, server, method, 0, token);
    }

    /** Calls a method with a message of the given number of zero bytes, which no server can parse. */
    private static Code call(RpcChannels channels, Server server, String method, int bytes, String... token)
            throws Exception {
        Metadata headers = new Metadata();
        for (String each : token)
            headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + each);
        CompletableFuture<Status> end = new CompletableFuture<>();
        ClientCall<byte[], byte[]> call = channels.to(server.address())
                .newCall(
                        MethodDescriptor.newBuilder(new Bytes(), new Bytes())
                                .setFullMethodName(method)
                                .setType(MethodType.BIDI_STREAMING)
                                .build(),
                        CallOptions.DEFAULT.withDeadlineAfter(60, TimeUnit.SECONDS));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        end.complete(status);
                    }
                },
                headers);
        call.request(2);
        call.sendMessage(new byte[bytes]);
        call.halfClose();
        return end.get().getCode();
    }

    private record Bytes() implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            return new byte[0];
        }
    }

    /** Returns the full names of a server's methods, obtained through server reflection. */
    private static List<String> methods(RpcChannels channels, Server server) throws Exception {
        List<String> methods = new ArrayList<>();
        for (var service : reflect(
                        channels, server, ServerReflectionRequest.newBuilder().setListServices(""))
                .getListServicesResponse()
                .getServiceList()) {
            var request = ServerReflectionRequest.newBuilder().setFileContainingSymbol(service.getName());
            for (ByteString file : reflect(channels, server, request)
                    .getFileDescriptorResponse()
                    .getFileDescriptorProtoList()) {
                FileDescriptorProto described = FileDescriptorProto.parseFrom(file);
                described.getServiceList().stream()
                        .filter(each -> service.getName().equals(described.getPackage() + "." + each.getName()))
                        .flatMap(each -> each.getMethodList().stream())
                        .forEach(method -> methods.add(service.getName() + "/" + method.getName()));
            }
        }
        return methods;
    }

    private static ServerReflectionResponse reflect(
            RpcChannels channels, Server server, ServerReflectionRequest.Builder request) throws Exception {
        CompletableFuture<ServerReflectionResponse> response = new CompletableFuture<>();
        StreamObserver<ServerReflectionRequest> call = ServerReflectionGrpc.newStub(channels.to(server.address()))
                .serverReflectionInfo(new StreamObserver<>() {
                    @Override
                    public void onNext(ServerReflectionResponse message) {
                        response.complete(message);
                    }

                    @Override
                    public void onError(Throwable failed) {
                        response.completeExceptionally(failed);
                    }

                    @Override
                    public void onCompleted() {
                        // The response has already arrived.
                    }
                });
        call.onNext(request.build());
        ServerReflectionResponse found = response.get(60, TimeUnit.SECONDS);
        call.onCompleted();
        return found;
    }

    private void guard(SecuritySettings settings) {
        servers.forEach(server -> server.updateSecurity(settings));
    }

    @Test
    void everyMethodDeniesUnauthenticatedCallers(TestDirectory directory) throws Exception {
        start(directory);
        Map<Server, List<String>> methods = new LinkedHashMap<>();
        try (RpcChannels anonymous = new RpcChannels(rpc);
                RpcChannels authenticated = new RpcChannels(rpc, ClientTls.NONE.withKey("secret"))) {
            for (Server server : servers) methods.put(server, methods(anonymous, server));
            assertThat(methods.values().stream().mapToInt(List::size).sum()).isGreaterThan(100);

            String forFile = new TokenKey("secret", 60, InstantSource.system()).sign("3,01637037d6");
            for (SecuritySettings settings : List.of(
                    FOREIGN_WHITE_LIST,
                    FOREIGN_WHITE_LIST.withVolumes(KEY),
                    SecuritySettings.OPEN.withVolumes(KEY),
                    SecuritySettings.OPEN.withVolumes(TokenSettings.of("", "secret")),
                    new SecuritySettings(TokenSettings.NONE, KEY, List.of()),
                    new SecuritySettings(TokenSettings.NONE, TokenSettings.of("", "secret"), List.of()))) {
                guard(settings);
                boolean isListOnly = !settings.whiteList().isEmpty();
                for (Server server : servers) {
                    for (String method : methods.get(server)) {
                        assertThat(call(anonymous, server, method))
                                .as("%s with %s", method, settings)
                                .isEqualTo(isListOnly ? Code.PERMISSION_DENIED : Code.UNAUTHENTICATED);
                        if (!isListOnly) {
                            assertThat(call(anonymous, server, method, forFile))
                                    .as("%s with a file token", method)
                                    .isEqualTo(Code.UNAUTHENTICATED);
                        }
                    }
                    Code ping = call(authenticated, server, ping(methods.get(server)));
                    assertThat(ping)
                            .as("caller with the key, with %s", settings)
                            .isEqualTo(isListOnly ? Code.PERMISSION_DENIED : Code.OK);
                }
            }

            guard(SecuritySettings.OPEN.withVolumes(KEY).withWhiteList("127.0.0.0/8"));
            for (Server server : servers) {
                assertThat(call(anonymous, server, ping(methods.get(server))))
                        .as("white-listed address")
                        .isEqualTo(Code.OK);
            }
            guard(new SecuritySettings(KEY, KEY, List.of("10.1.2.3"), true, List.of(), RecoveryCallers.ALL));
            for (Server server : servers) {
                assertThat(call(anonymous, server, ping(methods.get(server))))
                        .as("with a trusted network")
                        .isEqualTo(Code.OK);
            }
            for (String method : List.of("AllocateVolume", "VolumeDelete", "CopyFile", "ReadNeedleBlob")) {
                assertThat(call(anonymous, servers.get(1), "volume_server_pb.VolumeServer/" + method))
                        .as("as in SeaweedFS")
                        .isEqualTo(Code.PERMISSION_DENIED);
            }
            guard(new SecuritySettings(
                    KEY,
                    KEY,
                    List.of(),
                    false,
                    List.of(),
                    new RecoveryCallers(List.of("127.0.0.0/8"), List.of("ops", "10.1.2.3"))));
            assertThat(call(authenticated, servers.get(2), "kelp_pb.Recovery/Restore"))
                    .isNotIn(Code.UNAUTHENTICATED, Code.PERMISSION_DENIED);
            assertThat(call(anonymous, servers.get(2), "kelp_pb.Recovery/Restore"))
                    .isEqualTo(Code.UNAUTHENTICATED);
            for (String method : List.of("Purge", "DeleteSnapshot", "Configure"))
                assertThat(call(authenticated, servers.get(2), "kelp_pb.Recovery/" + method))
                        .as(method)
                        .isEqualTo(Code.PERMISSION_DENIED);
            for (List<String> whiteList : List.of(List.<String>of(), List.of("10.1.2.3"))) {
                guard(new SecuritySettings(KEY, KEY, whiteList, true, List.of(), RecoveryCallers.ALL));
                for (String method : List.of(
                        "kelp_pb.RaftTransport/Exchange", "kelp_pb.Masters/Introduce", "kelp_pb.Masters/Join")) {
                    assertThat(call(anonymous, servers.get(0), method))
                            .as("%s with a trusted network", method)
                            .isIn(Code.UNAUTHENTICATED, Code.PERMISSION_DENIED);
                    assertThat(call(authenticated, servers.get(0), method))
                            .as("%s with the key", method)
                            .isNotIn(Code.UNAUTHENTICATED, Code.PERMISSION_DENIED);
                }
            }
        }
    }

    @Test
    void everyRouteEnforcesItsPermissionTableEntry(TestDirectory directory) throws Exception {
        start(directory);
        List<String> kinds = List.of("master", "volume server", "filer");
        guard(new SecuritySettings(
                TokenSettings.of("write", "read"), TokenSettings.of("write", "read"), List.of("10.1.2.3")));
        for (int i = 0; i < kinds.size(); i++) {
            for (Map.Entry<String, String> row :
                    PermissionTables.routes().get(kinds.get(i)).entrySet()) {
                // Request a nonexistent file.
                String path = row.getKey().replace("*", row.getKey().startsWith("/") ? "none" : "/3,01637037d6");
                boolean isOpen = row.getValue().equals("anyone");
                HttpURLConnection request = (HttpURLConnection)
                        URI.create("http://" + servers.get(i).address().http() + path)
                                .toURL()
                                .openConnection();
                request.setInstanceFollowRedirects(false);
                if (path.startsWith("/.tus/")) {
                    request.setRequestMethod("POST");
                    request.setRequestProperty("Tus-Resumable", "1.0.0");
                    request.setRequestProperty("Upload-Length", "1");
                }
                int status = request.getResponseCode();
                assertThat(status == 401)
                        .as("%s on %s allows %s, got status %s", path, kinds.get(i), row.getValue(), status)
                        .isEqualTo(!isOpen);
            }
        }
    }

    @Test
    void limitsMessageSizePerMethod(TestDirectory directory) throws Exception {
        start(directory);
        int entries = 5 << 20;
        try (RpcChannels channels = new RpcChannels(rpc)) {
            assertThat(call(channels, servers.get(0), "master_pb.Seaweed/Assign", entries))
                    .isEqualTo(Code.RESOURCE_EXHAUSTED);
            assertThat(call(channels, servers.get(0), "master_pb.Seaweed/SendHeartbeat", entries))
                    .isNotEqualTo(Code.RESOURCE_EXHAUSTED);
            assertThat(call(channels, servers.get(2), "filer_pb.SeaweedFiler/Statistics", entries))
                    .isEqualTo(Code.RESOURCE_EXHAUSTED);
            assertThat(call(channels, servers.get(2), "filer_pb.SeaweedFiler/CreateEntry", entries))
                    .isNotEqualTo(Code.RESOURCE_EXHAUSTED);
            assertThat(call(channels, servers.get(0), "no.Such/Method", entries))
                    .isNotEqualTo(Code.OK);
            for (Server server : servers)
                assertThat(call(channels, server, ping(methods(channels, server))))
                        .isEqualTo(Code.OK);
        }
    }

    private static String ping(List<String> methods) {
        return methods.stream()
                .filter(method -> method.endsWith("/Ping"))
                .findFirst()
                .orElseThrow();
    }
}
