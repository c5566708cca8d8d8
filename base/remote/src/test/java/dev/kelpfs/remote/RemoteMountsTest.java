package dev.kelpfs.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.remote.RemoteMounts.Location;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.RemoteEntry;
import dev.kelpfs.wire.remote.RemoteConf;
import dev.kelpfs.wire.remote.RemoteStorageLocation;
import dev.kelpfs.wire.remote.RemoteStorageMapping;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemoteMountsTest {
    private final RemoteMounts mounts = new RemoteMounts(RemoteStorageMapping.newBuilder()
            .putMappings(
                    "/buckets/x",
                    RemoteStorageLocation.newBuilder()
                            .setName("c1")
                            .setBucket("b")
                            .setPath("/")
                            .build())
            .putMappings(
                    "/buckets/x/deep",
                    RemoteStorageLocation.newBuilder()
                            .setName("c2")
                            .setBucket("d")
                            .setPath("/p/q/")
                            .build())
            .build());

    @Test
    void deepestMountWins() {
        assertThat(mounts.locate("/buckets/x/a/f")).contains(new Location("c1", "b", "a/f"));
        assertThat(mounts.locate("/buckets/x/deep/f")).contains(new Location("c2", "d", "p/q/f"));
        assertThat(mounts.locate("/buckets/xy/f")).isEmpty();
    }

    @Test
    void renamedFileKeepsRemoteObject() {
        Entry file = Entry.newBuilder()
                .setRemoteEntry(RemoteEntry.newBuilder().setStorageName("c1"))
                .putExtended(RemoteMounts.OBJECT_ATTRIBUTE, ByteString.copyFromUtf8("b/old/name"))
                .build();
        assertThat(mounts.locate("/elsewhere/f", file)).contains(new Location("c1", "b", "old/name"));
    }

    @Test
    void untrustedNetworksRequireOptIn() {
        for (String endpoint : List.of(
                "http://169.254.169.254/latest",
                "http://0.0.0.0",
                "http://192.0.0.8",
                "http://198.18.0.1",
                "http://240.0.0.1",
                "http://[fe80::1]",
                "http://[64:ff9b::a00:1]",
                "http://[2002:a00:1::1]",
                "http://[2001:db8::1]")) {
            assertThatThrownBy(() -> EndpointPolicy.CONFIGURED.check(URI.create(endpoint)))
                    .as(endpoint)
                    .hasMessageContaining("allowUntrustedRemoteEndpoints");
            assertThatCode(() -> EndpointPolicy.ANY.check(URI.create(endpoint))).doesNotThrowAnyException();
        }
        assertThatThrownBy(() -> EndpointPolicy.ANY.check(URI.create("file:///etc/passwd")))
                .hasMessageContaining("https://host:port");
        for (String endpoint : List.of(
                "http://localhost:8333",
                "http://127.0.0.1:9000",
                "https://10.1.2.3",
                "http://[::1]:80",
                "http://[fd00::1]",
                "http://192.168.1.2:9000",
                "https://93.184.216.34",
                "https://[2606:4700::1]",
                "https://[64:ff9b::5db8:d822]")) {
            assertThatCode(() -> EndpointPolicy.CONFIGURED.check(URI.create(endpoint)))
                    .as(endpoint)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void rejectsUnsupportedProvider() {
        assertThatThrownBy(() -> RemoteStorages.open(
                        RemoteConf.newBuilder().setName("g").setType("hdfs").build(), EndpointPolicy.ANY))
                .hasMessageContaining("hdfs");
    }
}
