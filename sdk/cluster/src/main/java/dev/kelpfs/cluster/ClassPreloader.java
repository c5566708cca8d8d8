package dev.kelpfs.cluster;

import dev.kelpfs.wire.filer.FilerProto;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import dev.kelpfs.wire.remote.RemoteProto;
import dev.kelpfs.wire.volume.VolumeServerGrpc;

/**
 * Preloads the volume server and filer classes on a background thread while the master is starting. Each call below
 * loads several hundred classes; without this, the first cluster in a JVM takes 25% longer to start on two cores.
 */
final class ClassPreloader {
    private ClassPreloader() {}

    /**
     * Starts preloading and returns immediately. Failures need no handling here, because they resurface when the class
     * is first used.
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
