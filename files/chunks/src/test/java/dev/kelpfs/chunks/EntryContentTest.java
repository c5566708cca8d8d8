package dev.kelpfs.chunks;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.RemoteEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that sizes and ETags match what SeaweedFS clients expect. */
class EntryContentTest {
    /** Base64-encoded MD5 digests of "one" and "two". */
    private static final String ONE = "+XxdKZQb+xsv2rCHSQargg==";

    private static final String TWO = "uKn3Fdu2T9XFbneDxoIKYQ==";

    @Test
    void sizeCoversLastChunk() {
        Entry entry = Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder().setFileSize(2))
                .addChunks(FileChunk.newBuilder().setOffset(4).setSize(3))
                .addChunks(FileChunk.newBuilder().setSize(1))
                .build();

        assertThat(EntryContent.size(entry)).isEqualTo(7);
        assertThat(EntryContent.size(Entry.getDefaultInstance())).isZero();
    }

    @Test
    void usesSizeOfNewerRemoteObject() {
        Entry.Builder entry = Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder().setMtime(5).setFileSize(2));

        assertThat(EntryContent.size(entry.setRemoteEntry(
                                RemoteEntry.newBuilder().setRemoteMtime(6).setRemoteSize(9))
                        .build()))
                .isEqualTo(9);
        assertThat(EntryContent.size(entry.setRemoteEntry(
                                RemoteEntry.newBuilder().setRemoteMtime(5).setRemoteSize(9))
                        .build()))
                .isEqualTo(2);
    }

    @Test
    void etagUsesBestAvailableSource() {
        FileChunk one = FileChunk.newBuilder().setSize(3).setETag(ONE).build();
        FileChunk two =
                FileChunk.newBuilder().setOffset(3).setSize(3).setETag(TWO).build();
        Entry.Builder entry = Entry.newBuilder();

        assertThat(EntryContent.etag(entry.build())).contains("d41d8cd98f00b204e9800998ecf8427e-0");
        assertThat(EntryContent.etag(entry.addChunks(one).build())).contains("f97c5d29941bfb1b2fdab0874906ab82");
        assertThat(EntryContent.etag(entry.addChunks(two).build())).contains("1397b7ee3222e3980d0d20f23a871b02-2");
        FuseAttributes whole = FuseAttributes.newBuilder()
                .setMd5(ByteString.copyFrom(new byte[] {1, (byte) 0xab}))
                .build();
        assertThat(EntryContent.etag(entry.setAttributes(whole).build())).contains("01ab");
        RemoteEntry remote =
                RemoteEntry.newBuilder().setRemoteSize(1).setRemoteETag("far").build();
        assertThat(EntryContent.etag(entry.clearChunks().setRemoteEntry(remote).build()))
                .contains("far");
    }

    @Test
    void encryptedFilesHaveDistinctEtags() {
        Entry.Builder entry = Entry.newBuilder()
                .addChunks(FileChunk.newBuilder().setFileId("3,01637037d6"))
                .addChunks(FileChunk.newBuilder().setFileId("4,02637037d6"));
        String first = EntryContent.etag(entry.build()).orElseThrow();
        String second = EntryContent.etag(
                        entry.setChunks(1, FileChunk.newBuilder().setFileId("4,03637037d6"))
                                .build())
                .orElseThrow();
        assertThat(second).isNotEqualTo(first).endsWith("-2");
    }

    @Test
    void singleChunkWithInvalidDigestHasNoEtag() {
        Entry.Builder entry =
                Entry.newBuilder().addChunks(FileChunk.newBuilder().setSize(3).setETag("\"not base64\""));
        assertThat(EntryContent.etag(entry.build())).isEmpty();
    }

    /** Regression test: the ETag of a truncated file stayed the same, or was the MD5 of other content. */
    @Test
    void resizedFilesGetDistinctEtagsThatAreNoMd5() {
        FileChunk whole = FileChunk.newBuilder()
                .setFileId("3,01637037d6")
                .setSize(3)
                .setETag("kAFQmDzST7DWlj99KOF/cg==")
                .build();
        FileChunk cut = whole.toBuilder().clearETag().setSize(2).build();
        assertThat(etag(3, whole)).isEqualTo("900150983cd24fb0d6963f7d28e17f72");
        assertThat(List.of(
                        etag(4, whole),
                        etag(5, whole),
                        etag(4, whole.toBuilder().setOffset(1).build()),
                        etag(2, cut),
                        etag(3, cut),
                        etag(1, cut.toBuilder().setSize(1).build()),
                        etag(0),
                        etag(7)))
                .doesNotHaveDuplicates()
                .allMatch(etag -> etag.matches("[0-9a-f]{32}-[01]"));
    }

    private static String etag(long size, FileChunk... chunks) {
        return EntryContent.etag(Entry.newBuilder()
                        .setAttributes(FuseAttributes.newBuilder().setFileSize(size))
                        .addAllChunks(List.of(chunks))
                        .build())
                .orElseThrow();
    }
}
