package dev.kelpfs.master.simulation;

import dev.kelpfs.core.FileId;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.wire.kelp.FailedWrite;
import dev.kelpfs.wire.kelp.FailedWriteNoted;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.AssignResponse;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.LookupVolumeResponse;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.SeaweedGrpc.SeaweedBlockingStub;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A client that stores files through any master, looks them up and reads them back. */
final class ClientMachine {
    private static final Duration STORE_TIMEOUT = Duration.ofSeconds(3);
    private static final int ASSIGN_SECONDS = 11;
    private static final int LOOKUP_SECONDS = 4;
    private static final int REPORT_SECONDS = 2;
    private static final int MAX_FILE_SIZE = 12 << 20;
    private static final List<String> PLACEMENTS = List.of("000", "000", "000", "001", "010");

    final Machine machine;
    private final Simulation.World world;
    private final SplittableRandom random;
    private final boolean streams;
    private final boolean greedy;
    private final SimulatedProcess process;
    private final RpcChannels channels;
    private @Nullable StreamObserver<AssignRequest> stream;
    private boolean stopped;

    /**
     * Creates a client.
     *
     * @param streams whether to use the streaming assign RPC
     */
    ClientMachine(Machine machine, boolean streams, Simulation.World world, Seed seed) {
        this.machine = machine;
        this.streams = streams;
        this.world = world;
        this.random = seed.random();
        this.greedy = random.nextInt(4) == 0;
        this.process = new SimulatedProcess(machine, world.time(), world.history());
        this.channels = SimulatedChannel.of(process, world.network(), world.history());
        machine.boot(process);
    }

    void start() {
        process.start(this::work);
    }

    /** Stops issuing new operations. */
    void stop() {
        stopped = true;
    }

    private void work() {
        try {
            while (!stopped) {
                process.sleep(Duration.ofMillis(20 + random.nextInt(400)));
                if (random.nextInt(3) == 0 && world.files().count() > 0) lookUp();
                else if (streams) assignOverStream();
                else assign(anyMaster(), assignRequest()).ifPresent(this::store);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Machine anyMaster() {
        List<MasterMachine> masters = world.cluster().masters;
        return masters.get(random.nextInt(masters.size())).machine;
    }

    private AssignRequest assignRequest() {
        boolean many = greedy || random.nextInt(4) == 0;
        return AssignRequest.newBuilder()
                .setCount(many ? 1 + random.nextInt(10_000) : 1)
                .setReplication(PLACEMENTS.get(random.nextInt(PLACEMENTS.size())))
                .setCollection(random.nextInt(5) == 0 ? "pictures" : "")
                .build();
    }

    private SeaweedBlockingStub master(Machine master, int seconds) {
        return SeaweedGrpc.newBlockingStub(channels.to(master.address)).withDeadlineAfter(seconds, TimeUnit.SECONDS);
    }

    /** Requests a file id; returns empty if the master rejects the request. */
    Optional<AssignResponse> assign(Machine master, AssignRequest assignRequest) {
        try {
            AssignResponse response = master(master, ASSIGN_SECONDS).assign(assignRequest);
            return response.getError().isEmpty() ? Optional.of(response) : Optional.empty();
        } catch (StatusRuntimeException failure) {
            world.history().note(machine + " got no assignment from " + master + ": " + failure.getMessage());
            return Optional.empty();
        }
    }

    private void assignOverStream() {
        StreamObserver<AssignRequest> open = stream;
        if (open == null) {
            open = SeaweedGrpc.newStub(channels.to(anyMaster().address)).streamAssign(new Responses());
            stream = open;
        }
        open.onNext(assignRequest());
    }

    private final class Responses implements StreamObserver<AssignResponse> {
        @Override
        public void onNext(AssignResponse response) {
            if (response.getError().isEmpty()) process.start(() -> store(response));
            else stream = null;
        }

        @Override
        public void onError(Throwable ended) {
            stream = null;
        }

        @Override
        public void onCompleted() {
            stream = null;
        }
    }

    /** Writes to all replicas and records the file if all of them acknowledge it. */
    void store(AssignResponse assignment) {
        FileId first = FileId.parse(assignment.getFid());
        FileId id = new FileId(
                first.volume(),
                new dev.kelpfs.core.NeedleKey(first.key().bits() + random.nextLong(assignment.getCount())),
                first.cookie());
        long bytes = 1 + random.nextInt(MAX_FILE_SIZE);
        List<VolumeMachine> servers = new ArrayList<>();
        for (String url : Cluster.urls(assignment)) {
            VolumeMachine server = world.cluster().server(url);
            Optional<Boolean> stored = call(
                    server, store -> store.write(id.volume().bits(), id.key().bits(), bytes));
            if (stored.isEmpty()) {
                report(url);
                return;
            }
            if (!stored.get() && server.store.hasLost(id.volume().bits())) return;
            if (!stored.get()) {
                world.history().reportViolation("assigned file ids are writable", server + " rejected " + id);
                return;
            }
            servers.add(server);
        }
        world.files().acknowledged(id, servers);
    }

    /** Asynchronously reports an unresponsive server to a random master, as the real client does. */
    private void report(String url) {
        MastersGrpc.newStub(channels.to(anyMaster().address))
                .withDeadlineAfter(REPORT_SECONDS, TimeUnit.SECONDS)
                .reportFailedWrite(FailedWrite.newBuilder().setServer(url).build(), new StreamObserver<>() {
                    @Override
                    public void onNext(FailedWriteNoted noted) {}

                    @Override
                    public void onError(Throwable lost) {}

                    @Override
                    public void onCompleted() {}
                });
    }

    private void lookUp() {
        StoredFiles.File file = world.files().any(random);
        lookUp(anyMaster(), file.volume())
                .ifPresent(
                        urls -> urls.forEach(url -> read(file, world.cluster().server(url))));
    }

    /** Looks up a volume; returns empty if the master cannot tell. */
    Optional<List<String>> lookUp(Machine master, int volume) {
        Set<VolumeMachine> expected = world.files().required(master, volume);
        try {
            LookupVolumeResponse response = master(master, LOOKUP_SECONDS)
                    .lookupVolume(LookupVolumeRequest.newBuilder()
                            .addVolumeOrFileIds(Integer.toUnsignedString(volume))
                            .build());
            LookupVolumeResponse.VolumeIdLocation entry = response.getVolumeIdLocations(0);
            world.files().lookedUp(master, volume, entry, expected);
            return Optional.of(entry.getLocationsList().stream()
                    .map(location -> location.getUrl())
                    .toList());
        } catch (StatusRuntimeException failure) {
            return Optional.empty();
        }
    }

    private void read(StoredFiles.File file, VolumeMachine server) {
        call(server, store -> store.holds(file.volume(), file.key())).ifPresent(found -> {
            if (file.servers().contains(server)) world.files().read(file, server, found);
        });
    }

    /**
     * Sends a simulated HTTP request.
     *
     * @return the response, or empty on timeout
     */
    private <T> Optional<T> call(VolumeMachine server, Function<Store, T> request) {
        CompletableFuture<Optional<T>> response = new CompletableFuture<>();
        Network network = world.network();
        network.flow(machine, server.machine).send(() -> {
            SimulatedProcess serving = server.machine.process;
            if (serving == null) {
                if (!server.machine.poweredOff) response.complete(Optional.empty());
                return;
            }
            serving.start(() -> {
                T result = request.apply(server.store);
                network.flow(server.machine, machine).send(() -> response.complete(Optional.of(result)));
            });
        });
        VirtualTime.Timer limit = process.after(STORE_TIMEOUT, () -> response.complete(Optional.empty()));
        try {
            return response.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } finally {
            limit.cancel();
        }
    }

    SimulatedProcess process() {
        return process;
    }
}
