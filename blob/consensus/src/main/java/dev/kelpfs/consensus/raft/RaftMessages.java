package dev.kelpfs.consensus.raft;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.kelpfs.wire.kelp.RaftMessage;
import dev.kelpfs.wire.kelp.RaftMessageKind;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/**
 * Wraps the Raft library's messages in Kelp messages. They are sent as opaque bytes, because the library uses a shaded
 * copy of protobuf.
 */
final class RaftMessages {
    private RaftMessages() {}

    static RaftMessage of(RaftMessageKind kind, MessageLite message) {
        return RaftMessage.newBuilder()
                .setKind(kind)
                .setBody(UnsafeByteOperations.unsafeWrap(message.toByteArray()))
                .build();
    }

    /** Dispatches a request to this master's Raft server and returns the response. */
    static RaftMessage serve(RaftServerProtocol server, RaftMessage request) throws IOException {
        ByteString body = request.getBody();
        MessageLite reply = switch (request.getKind()) {
            case REQUEST_VOTE -> server.requestVote(RequestVoteRequestProto.parseFrom(body.toByteArray()));
            case APPEND_ENTRIES -> server.appendEntries(AppendEntriesRequestProto.parseFrom(body.toByteArray()));
            case INSTALL_SNAPSHOT -> {
                InstallSnapshotRequestProto snapshot = InstallSnapshotRequestProto.parseFrom(body.toByteArray());
                requireSafeNames(snapshot.getSnapshotChunk());
                yield server.installSnapshot(snapshot);
            }
            case START_LEADER_ELECTION ->
                server.startLeaderElection(StartLeaderElectionRequestProto.parseFrom(body.toByteArray()));
            case RAFT_MESSAGE_UNKNOWN, UNRECOGNIZED ->
                throw new IOException(
                        "Raft message kind " + request.getKindValue() + " is not supported by this release");
        };
        return of(request.getKind(), reply);
    }

    /** Rejects path traversal, because these names are used for files in this master's directory. */
    private static void requireSafeNames(SnapshotChunkProto part) throws IOException {
        boolean isPlain = part.getRequestId().indexOf('/') < 0
                && part.getFileChunksList().stream()
                        .flatMap(file -> Arrays.stream(file.getFilename().split("/", -1)))
                        .noneMatch(name -> List.of("", ".", "..").contains(name));
        if (!isPlain) throw new IOException("snapshot chunk has an invalid file name");
    }
}
