package dev.kelpfs.master.simulation;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeShortInformationMessage;
import dev.kelpfs.wire.volume.AllocateVolumeRequest;
import dev.kelpfs.wire.volume.AllocateVolumeResponse;
import dev.kelpfs.wire.volume.PingRequest;
import dev.kelpfs.wire.volume.PingResponse;
import dev.kelpfs.wire.volume.VolumeDeleteRequest;
import dev.kelpfs.wire.volume.VolumeDeleteResponse;
import dev.kelpfs.wire.volume.VolumeServerGrpc.VolumeServerImplBase;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A simulated volume server: stores files, creates volumes, and sends heartbeats. */
final class VolumeMachine {
    final Machine machine;
    final Store store = new Store();
    final String rack;
    /** True if it behaves like a Kelp server, false if like a SeaweedFS server. */
    final boolean isKelp;

    private final Simulation.World world;
    private final List<Machine> masters;
    private final SplittableRandom random;
    private @Nullable SimulatedHeartbeat heartbeat;

    VolumeMachine(
            Machine machine, String rack, boolean isKelp, List<Machine> masters, Simulation.World world, Seed seed) {
        this.machine = machine;
        this.rack = rack;
        this.isKelp = isKelp;
        this.masters = masters;
        this.world = world;
        this.random = seed.random();
    }

    void start() {
        world.history().note(machine + " starts with " + store.list().size() + " volumes");
        SimulatedProcess process = new SimulatedProcess(machine, world.time(), world.history());
        machine.boot(process);
        machine.recordFault(world.time().nanos());
        process.start(() -> {
            process.serve(new Service().bindService());
            SimulatedHeartbeat started = new SimulatedHeartbeat(this, process, masters, world, random.split());
            heartbeat = started;
            started.start();
        });
    }

    /** Deregisters from the master; the process exits shortly afterwards. */
    void stop() {
        SimulatedProcess process = machine.process;
        SimulatedHeartbeat known = heartbeat;
        if (process == null || known == null) return;
        world.history().note(machine + " deregisters");
        machine.recordFault(world.time().nanos());
        process.start(known::deregister);
    }

    /** Removes an empty volume while the server is down. */
    void loseEmptyVolume() {
        List<Integer> empty = store.list().stream()
                .map(VolumeInformationMessage::getId)
                .filter(store::isEmpty)
                .toList();
        if (empty.isEmpty()) return;
        int volume = empty.get(random.nextInt(empty.size()));
        world.history().note(machine + " loses volume " + volume);
        store.lose(volume);
    }

    /** Breaks all of the server's connections, including the heartbeat stream. */
    void cutConnections() {
        SimulatedProcess process = machine.process;
        if (process == null) return;
        world.history().note(machine + " loses its connections");
        machine.recordFault(world.time().nanos());
        process.openCalls().forEach(SimulatedCall::cut);
    }

    private static VolumeShortInformationMessage brief(VolumeInformationMessage info) {
        return VolumeShortInformationMessage.newBuilder()
                .setId(info.getId())
                .setCollection(info.getCollection())
                .setReplicaPlacement(info.getReplicaPlacement())
                .setVersion(info.getVersion())
                .setTtl(info.getTtl())
                .setDiskType(info.getDiskType())
                .build();
    }

    private final class Service extends VolumeServerImplBase {
        @Override
        public void ping(PingRequest request, StreamObserver<PingResponse> response) {
            response.onNext(PingResponse.getDefaultInstance());
            response.onCompleted();
        }

        @Override
        public void allocateVolume(AllocateVolumeRequest request, StreamObserver<AllocateVolumeResponse> response) {
            world.files().allocated(VolumeMachine.this, request);
            if (random.nextInt(50) == 0) {
                world.history().note(machine + " has no space for volume " + request.getVolumeId());
                response.onError(Status.UNKNOWN
                        .withDescription("no space left on device")
                        .asRuntimeException());
                return;
            }
            VolumeInformationMessage info = VolumeInformationMessage.newBuilder()
                    .setId(request.getVolumeId())
                    .setCollection(request.getCollection())
                    .setVersion(request.getVersion())
                    .setReplicaPlacement(
                            ReplicaPlacement.parse(request.getReplication()).toByte())
                    .setDiskType(request.getDiskType())
                    .build();
            store.create(info);
            SimulatedHeartbeat known = heartbeat;
            if (known != null) known.report(beat -> beat.addNewVolumes(brief(info)));
            response.onNext(AllocateVolumeResponse.getDefaultInstance());
            response.onCompleted();
        }

        @Override
        public void volumeDelete(VolumeDeleteRequest request, StreamObserver<VolumeDeleteResponse> response) {
            if (!store.isEmpty(request.getVolumeId())) {
                response.onError(Status.FAILED_PRECONDITION
                        .withDescription("volume not empty")
                        .asRuntimeException());
                return;
            }
            if (store.has(request.getVolumeId())) {
                world.history().note(machine + " removes volume " + request.getVolumeId());
                VolumeInformationMessage info = store.info(request.getVolumeId());
                store.remove(request.getVolumeId());
                SimulatedHeartbeat known = heartbeat;
                if (known != null) known.report(beat -> beat.addDeletedVolumes(brief(info)));
            }
            response.onNext(VolumeDeleteResponse.getDefaultInstance());
            response.onCompleted();
        }
    }

    @Override
    public String toString() {
        return machine.name;
    }
}
