package dev.kelpfs.master.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.consensus.state.ApplyResult;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.StateCommands;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.volumeserver.VolumeServerCalls;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.MasterCommand;
import dev.kelpfs.wire.kelp.RegisteredNode;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class EarlyPingsTest {
    private static final RegisteredNode NODE = RegisteredNode.newBuilder()
            .setId("n")
            .setAddress("10.0.0.1:8080")
            .setGrpcPort(18080)
            .setUp(true)
            .build();

    /** Without the retry, a dead server would be considered up for a minute. */
    @Test
    void retriesPingAfterLocalFailure() throws Exception {
        AtomicInteger pings = new AtomicInteger();
        RpcChannels channels = new RpcChannels(server -> {
            if (pings.incrementAndGet() == 1) throw new IllegalStateException("no memory for a channel");
            throw Status.UNAVAILABLE.asRuntimeException();
        });
        LeaderlessLog log = new LeaderlessLog();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            EarlyPings early = new EarlyPings(log, new VolumeServerCalls(channels), Ticker.system(), threads);
            early.start();
            log.loseLeader();
            assertThatThrownBy(() -> early.await(NODE)).isInstanceOf(StatusRuntimeException.class);
        }
        assertThat(pings).hasValue(2);
    }

    /** A log that follows a leader until the test removes it. */
    private static final class LeaderlessLog implements StateLog {
        private final MasterState state = new MasterState();
        private Consumer<Leadership> listener = _ -> {};

        LeaderlessLog() throws Exception {
            state.apply(
                    1,
                    StateCommands.splitRegistryChange(
                                    ChangeRegistry.newBuilder().addNodes(NODE).build())
                            .getFirst());
        }

        void loseLeader() {
            listener.accept(new Leadership.Following(1, Optional.empty()));
        }

        @Override
        public CompletableFuture<ApplyResult> propose(MasterCommand command) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <T> T read(Function<MasterState, T> reader) {
            return reader.apply(state);
        }

        @Override
        public Leadership leadership() {
            return new Leadership.Following(1, Optional.of(new ServerAddress("10.0.0.2", 9333, 19333)));
        }

        @Override
        public boolean holdsLease() {
            return false;
        }

        @Override
        public void onLeadership(Consumer<Leadership> added) {
            listener = added;
            added.accept(leadership());
        }

        @Override
        public void close() {}
    }
}
