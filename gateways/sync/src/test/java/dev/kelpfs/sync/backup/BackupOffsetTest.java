package dev.kelpfs.sync.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.RemoteStorages;
import dev.kelpfs.wire.remote.RemoteConf;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupOffsetTest {
    /** Otherwise a second backup would start at the first one's offset and miss all older files. */
    @Test
    void eachBackupHasSeparateOffset() throws IOException {
        RemoteConf cloud = RemoteConf.newBuilder()
                .setName("c")
                .setType("s3")
                .setS3Endpoint("http://127.0.0.1:1")
                .build();
        try (RemoteStorage storage = RemoteStorages.open(cloud, EndpointPolicy.ANY);
                Sink local = new LocalSink(new MemoryDisk(), Path.of("/backup"))) {
            List<ByteString> keys = List.of(
                    Backup.offsetKey("/", local),
                    Backup.offsetKey("/photos", local),
                    Backup.offsetKey("/", new BucketSink("s3", storage, "one", "/backup")),
                    Backup.offsetKey("/", new BucketSink("s3", storage, "two", "/backup")));
            assertThat(keys).doesNotHaveDuplicates();
        }
    }
}
