package dev.kelpfs.cluster;

import dev.kelpfs.wire.filer.FilerProto;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import dev.kelpfs.wire.remote.RemoteProto;
import dev.kelpfs.wire.volume.VolumeServerGrpc;

/**
 * Preloads, on a background thread, the classes that later servers need while the first server is starting. Each call
 * below loads several hundred classes; without this, the first cluster in a JVM takes 25% longer to start on two cores.
 */
final class ClassPreloader {
    private ClassPreloader() {}

    /**
     * Starts preloading and returns immediately. Any failure recurs, and is reported, where the class is actually used.
     */
    static void load() {
        Thread.ofPlatform().name("kelp-early-classes").daemon().start(() -> {
            VolumeServerGrpc.getServiceDescriptor();
            RemoteProto.getDescriptor();
            FilerProto.getDescriptor();
            SeaweedFilerGrpc.getServiceDescriptor();
        });
    }
}
