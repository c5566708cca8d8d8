package dev.kelpfs.storage.ec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares a volume erasure-coded by SeaweedFS with the same volume erasure-coded by Kelp. */
class SeaweedShardsTest {
    private static final String ROOT = "/fixtures/storage/";
    private static final String BASE = "coded_29";
    private static final VolumeName NAME = VolumeName.parse(BASE).orElseThrow();
    private static final Path DATA = Path.of("/data");

    private final EcFixture volumes = new EcFixture(StripeLayout.BlockSizes.FORMAT, "/data");
    private EcStore store;

    SeaweedShardsTest() throws IOException {}

    @BeforeEach
    void encode() throws IOException {
        for (String suffix : List.of(".dat", ".idx")) {
            volumes.write(DATA.resolve(BASE + suffix), resource("before-coding/" + BASE + suffix));
        }
        Volume volume = volumes.open(BASE);
        volume.markReadOnly(false, true);
        store = volumes.store();
        store.encode(volume, ShardRatio.DEFAULT, () -> false);
    }

    @Test
    void shardsAndIndexMatchSeaweed() throws Exception {
        List<String> sums = new String(resource("coded/shards.sha256"), StandardCharsets.US_ASCII)
                .lines()
                .toList();
        assertThat(sums).hasSize(14);
        for (String line : sums) {
            String[] parts = line.split(" +");
            byte[] shard = volumes.bytes(DATA.resolve(parts[1]));
            assertThat(HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(shard)))
                    .as(parts[1])
                    .isEqualTo(parts[0]);
        }
        assertThat(volumes.bytes(DATA.resolve(BASE + ".ecx"))).isEqualTo(resource("coded/" + BASE + ".ecx"));
    }

    @Test
    void checksumsMatchSeaweedExceptForRunId() throws Exception {
        byte[] file = resource("coded/" + BASE + ".ecsum");
        ShardChecksums theirs = ShardChecksums.decode(ByteBuffer.wrap(file), Path.of("theirs"));
        ShardChecksums ours = ShardChecksums.read(volumes.disk, DATA.resolve(BASE + ".ecsum"), ShardRatio.DEFAULT)
                .orElseThrow();
        assertThat(new ShardChecksums(ours.ratio(), ours.blockBytes(), ours.shardBytes(), ours.shards(), theirs.run())
                        .encode()
                        .array())
                .isEqualTo(file);
        assertThat(ours.run().size()).isEqualTo(16);
    }

    @Test
    void mountsSeaweedShardsWithDeletions() throws Exception {
        store.close();
        volumes.disk.delete(DATA.resolve(BASE + ".dat"));
        volumes.disk.delete(DATA.resolve(BASE + ".idx"));
        for (String suffix : List.of(".ecx", ".ecj", ".vif", ".ecsum")) {
            volumes.write(DATA.resolve(BASE + suffix), resource("coded/" + BASE + suffix));
        }
        EcStore opened = volumes.store();
        assertThat(opened.load()).isEmpty();
        EcVolume volume = opened.volume(NAME.id()).orElseThrow();
        assertThat(volume.parameters().encodeEpochNanos()).isEqualTo(1_795_390_176_306_807_286L);
        assertThat(volume.parameters().datBytes()).isEqualTo(882_080);
        assertThat(volume.shardBits()).isEqualTo(0x3fff);
        assertThat(volume.files()).isEqualTo(39);
        assertThat(volume.deletedKeys()).containsExactlyInAnyOrder(0x212, 0x21c, 0x233);
        assertThat(volume.isDeleted(0x212)).isTrue();
        assertThat(volume.isDeleted(0x213)).isFalse();
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream in = SeaweedShardsTest.class.getResourceAsStream(ROOT + name)) {
            if (in == null) throw new IOException("no resource " + name);
            return in.readAllBytes();
        }
    }
}
