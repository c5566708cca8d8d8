import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.StringValue;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.client.Placement;
import dev.kelpfs.client.StoredFile;
import dev.kelpfs.junit.KelpServer;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.util.Version;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.ObjectMapper;

/** An application that uses Kelp alongside its own versions of Kelp's dependencies. */
class OtherLibrariesTest {
    @RegisterExtension static final KelpServer kelp = KelpServer.withBuckets("photos");

    @Test
    void theProgramKeepsItsLibraries(KelpClient ids, Path photos) throws Exception {
        assertEquals(System.getProperty("netty"), Version.identify().get("netty-common").artifactVersion());
        ManagedChannel channel = NettyChannelBuilder.forAddress("localhost", 1).usePlaintext().build();
        assertEquals("blue", StringValue.parseFrom(StringValue.of("blue").toByteString()).getValue());
        assertEquals(1, new ObjectMapper().readTree("{\"reefs\": 1}").get("reefs").asInt());

        StoredFile stored = ids.put(NewFile.of("blue".getBytes(StandardCharsets.UTF_8)), Placement.DEFAULT);
        Files.writeString(photos.resolve("reef.txt"), "green");

        assertEquals("blue", new String(ids.get(stored.id()).orElseThrow().readAll(), StandardCharsets.UTF_8));
        assertEquals("green", Files.readString(photos.resolve("reef.txt")));
        channel.shutdownNow();
    }
}
