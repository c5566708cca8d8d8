package dev.kelpfs.consensus.raft;

import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.SnapshotFile;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.wire.kelp.MasterCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.SizeInBytes;

/** Reads a member's Raft log while it is not open. Never modifies it. Not thread-safe. */
public final class StoredRaftLog {
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.[0-9]+_([0-9]+)");
    private static final SizeInBytes MAX_ENTRY = SizeInBytes.valueOf(2L * ReplicatedLog.MAX_COMMAND_BYTES);

    private final Disk disk;
    private final Path directory;
    private final NavigableMap<Long, LogEntryProto> entries = new TreeMap<>();

    private StoredRaftLog(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /**
     * Reads the entries, including uncommitted ones. A segment is read up to its first torn or corrupt entry.
     *
     * @param directory as in {@link RaftSettings}; if it does not exist, the log is empty
     */
    public static StoredRaftLog read(Disk disk, Path directory, UUID group) throws IOException {
        StoredRaftLog log = new StoredRaftLog(disk, directory.resolve(group.toString()));
        for (Path file : log.files("current")) {
            LogSegmentPath segment = LogSegmentPath.matchLogSegment(file);
            if (segment == null) continue;
            LogSegment.readSegmentFile(
                    file.toFile(),
                    segment.getStartEnd(),
                    MAX_ENTRY,
                    CorruptionPolicy.WARN_AND_RETURN,
                    null,
                    entry -> log.entries.put(entry.getIndex(), entry));
        }
        return log;
    }

    private List<Path> files(String subdirectory) throws IOException {
        Path parent = directory.resolve(subdirectory);
        if (!disk.isDirectory(parent)) return List.of();
        return disk.list(parent).stream().map(parent::resolve).toList();
    }

    /** Returns the members of all stored configurations, newest first, with the addresses that they joined with. */
    public List<MemberId> members() throws IOException {
        List<LogEntryProto> candidates = new ArrayList<>(entries.values());
        // The library keeps a copy of the last applied configuration, whose entry may have been purged.
        Path applied = directory.resolve("current").resolve("raft-meta.conf");
        if (disk.exists(applied)) candidates.add(LogEntryProto.parseFrom(disk.read(applied, MAX_ENTRY.getSizeInt())));
        return candidates.stream()
                .filter(LogEntryProto::hasConfigurationEntry)
                .sorted(Comparator.comparingLong(LogEntryProto::getIndex).reversed())
                .map(LogEntryProto::getConfigurationEntry)
                .flatMap(StoredRaftLog::members)
                .distinct()
                .toList();
    }

    private static Stream<MemberId> members(RaftConfigurationProto configuration) {
        return Stream.concat(configuration.getPeersList().stream(), configuration.getOldPeersList().stream())
                .map(peer -> MemberId.of(RaftPeerId.valueOf(peer.getId())));
    }

    /** Applies the entries that a state lacks, committed or not, up to the first missing one. */
    public void replay(DurableState state) throws IOException {
        for (long index = state.appliedIndex() + 1; entries.containsKey(index); index++)
            CheckpointStateMachine.apply(entries.get(index), state);
    }

    /**
     * Returns the latest snapshot with the following entries applied, up to the first missing one.
     *
     * @throws IOException if the snapshot is corrupt or a newer release wrote the log
     */
    public MasterState state() throws IOException {
        NavigableMap<Long, Path> snapshots = new TreeMap<>();
        for (Path file : files("sm")) {
            Matcher name = SNAPSHOT.matcher(String.valueOf(file.getFileName()));
            if (name.matches()) snapshots.put(Long.parseLong(name.group(1)), file);
        }
        MasterState state = snapshots.isEmpty()
                ? new MasterState()
                : MasterState.restore(
                        SnapshotFile.read(disk, snapshots.lastEntry().getValue()));
        long next = snapshots.isEmpty() ? 0 : snapshots.lastKey() + 1;
        for (LogEntryProto entry : entries.tailMap(next, true).values()) {
            if (entry.getIndex() != next++) break;
            if (!entry.hasStateMachineLogEntry()) continue;
            state.apply(
                    state.appliedIndex() + 1,
                    MasterCommand.parseFrom(
                            entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer()));
        }
        return state;
    }
}
