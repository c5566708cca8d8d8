package dev.kelpfs.consensus.bootstrap;

import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.consensus.raft.RaftLog;
import dev.kelpfs.consensus.state.CommitWaiter;
import dev.kelpfs.consensus.state.StateCommands;
import dev.kelpfs.core.Polling;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.RpcChannels;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Changes the membership and leader of a Raft cluster. */
public final class RaftMemberChanges implements MemberChanges {
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final Supplier<RaftLog> log;
    private final AutomaticAdmission admission;
    private final ServerAddress self;
    private final Ticker ticker;
    private final LeaderRemoval leaderRemoval;

    /**
     * Creates the handler.
     *
     * @param log supplies the log; throws if this master does not belong to a cluster yet
     */
    public RaftMemberChanges(
            Supplier<RaftLog> log,
            AutomaticAdmission admission,
            ServerAddress self,
            RpcChannels channels,
            Ticker ticker) {
        this.log = log;
        this.admission = admission;
        this.self = self;
        this.ticker = ticker;
        this.leaderRemoval = new LeaderRemoval(channels, ticker);
    }

    @Override
    public void add(ServerAddress address) throws IOException, InterruptedException {
        CommitWaiter.commit(log.get(), StateCommands.masterAdded(address), "failed to add " + address.http());
        admission.allow(address);
        try {
            if (!new Polling(ticker, JOIN_TIMEOUT, POLL_INTERVAL)
                    .until(() -> !find(address).isEmpty())) {
                throw new IOException(address.http() + " did not join within " + JOIN_TIMEOUT.toSeconds()
                        + " s; start it with -peers=" + self.http() + " and an empty directory, then add it again");
            }
        } finally {
            admission.disallow(address);
        }
    }

    @Override
    public void remove(ServerAddress address) throws IOException {
        List<MemberId> before = log.get().members();
        List<MemberId> removed = find(address);
        if (removed.isEmpty())
            throw new IOException(address.http() + " is not a member; members are " + addresses(before));
        if (before.size() == 1)
            throw new IOException(address.http() + " is the only member; removing it would lose all cluster state");
        if (address.isSameServer(self)) {
            leaderRemoval.request(transfer(), self);
            return;
        }
        // Record the removal before changing the Raft membership, so that the master cannot rejoin automatically. If
        // the membership change then fails, the master remains a member.
        CommitWaiter.commit(
                log.get(),
                StateCommands.masterRemoved(removed.getFirst().address()),
                "failed to remove " + address.http());
        List<MemberId> after = new ArrayList<>(before);
        after.removeAll(removed);
        log.get().changeMembers(before, after);
    }

    @Override
    public ServerAddress transferTo(ServerAddress address) throws IOException {
        List<MemberId> next = find(address);
        if (next.isEmpty()) {
            throw new IOException(address.http() + " is not a member; members are "
                    + addresses(log.get().members()));
        }
        if (address.isSameServer(self)) return self;
        log.get().membership().transferTo(log.get().idInLog(next.getFirst()), TRANSFER_TIMEOUT);
        return next.getFirst().address();
    }

    @Override
    public ServerAddress transfer() throws IOException {
        List<MemberId> others = log.get().others();
        if (others.isEmpty()) throw new IOException("no other member is responding, so none can become leader");
        return transferTo(others.getFirst().address());
    }

    private List<MemberId> find(ServerAddress address) {
        return log.get().members().stream()
                .filter(member -> member.address().isSameServer(address))
                .toList();
    }

    private static List<String> addresses(List<MemberId> members) {
        return members.stream().map(member -> member.address().http()).toList();
    }
}
