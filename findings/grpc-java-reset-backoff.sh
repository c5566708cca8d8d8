#!/bin/sh
# io.grpc:grpc-netty-shaded 1.85.1: ManagedChannel.resetConnectBackoff reconnects immediately, but subsequent calls do not wait for it. They
# fail with the last attempt's error until the new connection is established, even though the server is back and a call on a channel that
# never failed would wait. Resetting before each call therefore does not help the first call; a new channel or withWaitForReady does.
#
# Expected: the call after the reset waits for the connection. Seen: of 20 first calls after a reset 17 to 19 fail with UNAVAILABLE, as
# they are faster than the connection; of 20 on a new channel all succeed.
# Needs Maven and a JDK 17 or newer. Exits with 1 if the behaviour differs.
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat > "$work/pom.xml" <<'XML'
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>finding</groupId><artifactId>finding</artifactId><version>1</version><packaging>pom</packaging>
  <dependencies>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId><version>1.85.1</version></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-services</artifactId><version>1.85.1</version></dependency>
  </dependencies>
</project>
XML
mvn -B -ntp -q -f "$work/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies \
    -DincludeScope=runtime -DoutputDirectory="$work/lib"
cat > "$work/Calls.java" <<'JAVA'
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.protobuf.services.HealthStatusManager;

public class Calls {
    static Server serve(int port) throws Exception {
        return ServerBuilder.forPort(port).addService(new HealthStatusManager().getHealthService()).build().start();
    }

    static String call(ManagedChannel channel) {
        try {
            HealthGrpc.newBlockingStub(channel).check(HealthCheckRequest.getDefaultInstance());
            return "OK";
        } catch (StatusRuntimeException failed) {
            return failed.getStatus().getCode().toString();
        }
    }

    public static void main(String[] none) throws Exception {
        int afterReset = 0;
        int onNewChannel = 0;
        for (int round = 0; round < 20; round++) {
            Server server = serve(0);
            int port = server.getPort();
            ManagedChannel channel = ManagedChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
            call(channel);
            server.shutdownNow().awaitTermination();
            while (!call(channel).equals("UNAVAILABLE")) Thread.onSpinWait();
            while (channel.getState(false) != io.grpc.ConnectivityState.TRANSIENT_FAILURE) call(channel);
            server = serve(port);
            channel.resetConnectBackoff();
            if (call(channel).equals("UNAVAILABLE")) afterReset++;
            ManagedChannel fresh = ManagedChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
            if (call(fresh).equals("OK")) onNewChannel++;
            channel.shutdownNow();
            fresh.shutdownNow();
            server.shutdownNow().awaitTermination();
        }
        System.out.println(afterReset + " of 20 first calls failed after a reset, " + onNewChannel + " of 20 succeeded on a new channel");
        System.exit(afterReset > 10 && onNewChannel == 20 ? 0 : 1);
    }
}
JAVA
java -cp "$work/lib/*" "$work/Calls.java" 2> /dev/null
