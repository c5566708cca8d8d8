#!/bin/sh
# org.apache.ratis:ratis-server 3.3.0, gRPC transport: a server handles appendEntries requests that are addressed to a different peer id,
# and the leader counts its responses for that peer. A wiped server that returns under a new id at its old address therefore stands in for
# its predecessor before any membership change, and is part of the quorum that commits entries.
#
# Expected: with one of three members running, a write does not commit. Seen: it commits, because a server that is not a member listens at
# the address of one that is.
# Needs Maven and a JDK 17 or newer. Exits with 1 if the behaviour differs.
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat > "$work/pom.xml" <<'XML'
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>finding</groupId><artifactId>finding</artifactId><version>1</version><packaging>pom</packaging>
  <dependencies>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>3.3.0</version></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>3.3.0</version></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>3.3.0</version></dependency>
  </dependencies>
</project>
XML
mvn -B -ntp -q -f "$work/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies \
    -DincludeScope=runtime -DoutputDirectory="$work/lib"
cat > "$work/StandIn.java" <<'JAVA'
import java.io.File;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.*;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;

public class StandIn {
    static RaftPeer peer(String id) throws Exception {
        try (ServerSocket free = new ServerSocket(0)) {
            return RaftPeer.newBuilder().setId(id).setAddress("127.0.0.1:" + free.getLocalPort()).build();
        }
    }

    static RaftServer start(String work, String id, RaftPeer address, RaftGroup group) throws Exception {
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(new File(work, id)));
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.valueOf(3, TimeUnit.SECONDS));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.valueOf(6, TimeUnit.SECONDS));
        GrpcConfigKeys.Server.setPort(properties, Integer.parseInt(address.getAddress().split(":")[1]));
        RaftServer server = RaftServer.newBuilder().setServerId(RaftPeerId.valueOf(id)).setGroup(group).setProperties(properties)
                .setStateMachine(new BaseStateMachine()).build();
        server.start();
        return server;
    }

    public static void main(String[] arguments) throws Exception {
        RaftPeer a = peer("a"), b = peer("b"), c = peer("c");
        RaftGroupId id = RaftGroupId.randomId();
        RaftGroup group = RaftGroup.valueOf(id, a, b, c);
        RaftServer stranger = start(arguments[0], "stranger", c, RaftGroup.valueOf(id));
        List<RaftServer> members = List.of(start(arguments[0], "a", a, group), start(arguments[0], "b", b, group));
        int leader = 0;
        for (int i = 0; i < 1200 && !members.get(leader).getDivision(id).getInfo().isLeaderReady(); i++) {
            Thread.sleep(100);
            leader = 1 - leader;
        }
        members.get(1 - leader).close();
        RaftServer last = members.get(leader);
        boolean committed = last.submitClientRequestAsync(RaftClientRequest.newBuilder().setClientId(ClientId.randomId())
                        .setServerId(last.getId()).setGroupId(id).setCallId(1).setMessage(Message.valueOf("write"))
                        .setType(RaftClientRequest.writeRequestType()).build())
                .thenApply(RaftClientReply::isSuccess).completeOnTimeout(false, 60, TimeUnit.SECONDS).get();
        boolean isMember = last.getDivision(id).getRaftConf().getPeer(stranger.getId()) != null;
        System.out.println("committed with one of three members running: " + committed + "; the other server is a member: " + isMember);
        Runtime.getRuntime().halt(committed && !isMember ? 0 : 1);
    }
}
JAVA
java -cp "$work/lib/*" "$work/StandIn.java" "$work"
