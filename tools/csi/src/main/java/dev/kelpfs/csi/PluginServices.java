package dev.kelpfs.csi;

import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.wire.csi.Empty;
import dev.kelpfs.wire.csi.IdentityGrpc;
import dev.kelpfs.wire.csi.NoFields;
import dev.kelpfs.wire.csi.PluginCapabilities;
import dev.kelpfs.wire.csi.PluginInfo;
import dev.kelpfs.wire.csi.RegistrationGrpc;
import dev.kelpfs.wire.csi.RegistrationInfo;
import dev.kelpfs.wire.csi.RegistrationStatus;
import io.grpc.BindableService;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The services through which the sidecars and kubelet identify the driver. */
final class PluginServices {
    private static final Logger LOG = LoggerFactory.getLogger(PluginServices.class);
    private static final int CONTROLLER_SERVICE = 1;
    private static final int ONLINE_EXPANSION = 1;

    private PluginServices() {}

    static BindableService identity(String name) {
        return new IdentityGrpc.IdentityImplBase() {
            @Override
            public void getPluginInfo(Empty request, StreamObserver<PluginInfo> out) {
                Calls.respond(
                        out,
                        () -> PluginInfo.newBuilder()
                                .setName(name)
                                .setVendorVersion(KelpVersion.full())
                                .build());
            }

            @Override
            public void getPluginCapabilities(Empty request, StreamObserver<PluginCapabilities> out) {
                PluginCapabilities.Builder all = PluginCapabilities.newBuilder();
                all.addCapabilitiesBuilder().getServiceBuilder().setType(CONTROLLER_SERVICE);
                all.addCapabilitiesBuilder().getVolumeExpansionBuilder().setType(ONLINE_EXPANSION);
                Calls.respond(out, all::build);
            }

            @Override
            public void probe(Empty request, StreamObserver<Empty> out) {
                Calls.respond(out, Empty::getDefaultInstance);
            }
        };
    }

    static BindableService registration(String name, Path endpoint) {
        return new RegistrationGrpc.RegistrationImplBase() {
            @Override
            public void getInfo(NoFields request, StreamObserver<RegistrationInfo> out) {
                Calls.respond(
                        out,
                        () -> RegistrationInfo.newBuilder()
                                .setType("CSIPlugin")
                                .setName(name)
                                .setEndpoint(endpoint.toString())
                                .addSupportedVersions("1.0.0")
                                .build());
            }

            @Override
            public void notifyRegistrationStatus(RegistrationStatus status, StreamObserver<NoFields> out) {
                if (status.getPluginRegistered()) LOG.info("registered with kubelet as {}", name);
                else LOG.error("kubelet rejected the driver: {}", status.getError());
                Calls.respond(out, NoFields::getDefaultInstance);
            }
        };
    }
}
