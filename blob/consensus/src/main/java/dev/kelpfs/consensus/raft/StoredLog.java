package dev.kelpfs.consensus.raft;

import dev.kelpfs.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.SizeInBytes;

/** Reads the files of a {@link ReplicatedLog} that is not open. */
public final class StoredLog {
    private static final SizeInBytes MAX_ENTRY = SizeInBytes.valueOf(2L * ReplicatedLog.MAX_COMMAND_BYTES);

    private StoredLog() {}

    /**
     * Applies the entries that the state lacks, whether or not they were committed. Only for a forced recovery, after
     * which this log is the whole history.
     *
     * @param directory the directory of the log's {@link RaftSettings}
     * @throws IOException also if the log starts after the state's last entry
     */
    public static void replay(Path directory, DurableState state, Disk disk) throws IOException {
        List<LogSegmentPath> segments = new ArrayList<>();
        for (String group : disk.isDirectory(directory) ? disk.list(directory) : List.<String>of()) {
            Path current = directory.resolve(group).resolve("current");
            if (!disk.isDirectory(current)) continue;
            for (String name : disk.list(current)) {
                LogSegmentPath segment = LogSegmentPath.matchLogSegment(current.resolve(name));
                if (segment != null) segments.add(segment);
            }
        }
        segments.sort(Comparator.comparing(LogSegmentPath::getStartEnd));
        long next = state.appliedIndex() + 1;
        for (LogSegmentPath segment : segments) {
            List<LogEntryProto> entries = new ArrayList<>();
            LogSegment.readSegmentFile(
                    segment.getPath().toFile(),
                    segment.getStartEnd(),
                    MAX_ENTRY,
                    CorruptionPolicy.EXCEPTION,
                    null,
                    entries::add);
            for (LogEntryProto entry : entries) {
                if (entry.getIndex() > next)
                    throw new IOException("the Raft log in " + directory + " lacks entry " + next);
                CheckpointStateMachine.apply(entry, state);
                next = Math.max(next, entry.getIndex() + 1);
            }
        }
    }
}
