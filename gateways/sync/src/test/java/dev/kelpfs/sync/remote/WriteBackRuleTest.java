package dev.kelpfs.sync.remote;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.remote.RemoteMounts.Location;
import dev.kelpfs.sync.remote.WriteBackRule.Action;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.RemoteEntry;
import org.junit.jupiter.api.Test;

class WriteBackRuleTest {
    private static final Location HERE = new Location("c1", "bucket", "a/f");
    private static final Entry LOCAL = Entry.newBuilder()
            .addChunks(FileChunk.newBuilder().setFileId("3,01637037d6"))
            .build();

    @Test
    void uploadsOnlyFilesNewerThanRemoteObject() {
        assertThat(WriteBackRule.decide(LOCAL, HERE))
                .as("a locally created file")
                .isEqualTo(Action.UPLOAD);
        assertThat(WriteBackRule.decide(mounted(LOCAL, 100, 100, "bucket/a/f"), HERE))
                .isEqualTo(Action.NOTHING);
        assertThat(WriteBackRule.decide(mounted(LOCAL, 101, 100, "bucket/a/f"), HERE))
                .isEqualTo(Action.UPLOAD);
    }

    /** Uploading it would overwrite the object with an empty one. */
    @Test
    void neverUploadsUncachedFile() {
        Entry elsewhere = LOCAL.toBuilder().clearChunks().build();
        assertThat(WriteBackRule.decide(mounted(elsewhere, 101, 100, "bucket/a/f"), HERE))
                .isEqualTo(Action.NOTHING);
        assertThat(WriteBackRule.decide(mounted(elsewhere, 100, 100, "bucket/old"), HERE))
                .isEqualTo(Action.MOVE);
    }

    @Test
    void assumesSeaweedMountedFilesAreInPlace() {
        assertThat(WriteBackRule.decide(mounted(LOCAL, 100, 100, ""), HERE)).isEqualTo(Action.NOTHING);
    }

    private static Entry mounted(Entry file, long modified, long remoteModified, String object) {
        Entry.Builder entry = file.toBuilder()
                .setAttributes(FuseAttributes.newBuilder().setMtime(modified))
                .setRemoteEntry(RemoteEntry.newBuilder()
                        .setStorageName("c1")
                        .setRemoteMtime(remoteModified)
                        .setRemoteSize(5));
        if (!object.isEmpty()) entry.putExtended(RemoteMounts.OBJECT_ATTRIBUTE, ByteString.copyFromUtf8(object));
        return entry.build();
    }
}
