package dev.kelpfs.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.files.CodingInfo;
import dev.kelpfs.storage.files.TierObject;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.files.VolumeInfoFile;
import dev.kelpfs.storage.files.VolumeInfoFile.CorruptVolumeInfoException;
import dev.kelpfs.storage.vacuum.CommitResult;
import dev.kelpfs.storage.vacuum.CompactOptions;
import dev.kelpfs.storage.vacuum.CompactResult;
import dev.kelpfs.storage.vacuum.Vacuum;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests volume info files in every format that SeaweedFS releases have written. */
class VolumeInfoFileTest {
    private static final VolumeInfo ALL_FIELDS =
            new VolumeInfo(null, 2, "012", 4, 123_456_789_012L, 1_700_000_000L, true, true, null);

    private final MemoryDisk disk = Volumes.disk();

    private static VolumeInfo parse(String json) throws IOException {
        return VolumeInfoFile.parse(json.getBytes(StandardCharsets.UTF_8), Volumes.FILES.vif());
    }

    @Test
    void roundTrips() throws IOException {
        assertThat(parse(VolumeInfoFile.format(ALL_FIELDS))).isEqualTo(ALL_FIELDS);
        VolumeInfo erasureCoded =
                ALL_FIELDS.withCoding(new CodingInfo(10, 4, 1_795_390_176_306_807_286L), 3, 882_080, 0);
        assertThat(parse(VolumeInfoFile.format(erasureCoded))).isEqualTo(erasureCoded);
    }

    @Test
    void acceptsCamelCaseAndSnakeCase() throws IOException {
        assertThat(parse("""
                {"files":[],"version":2,"replication":"012","bytesOffset":4,"datFileSize":"123456789012",
                 "expireAtSec":"1700000000","readOnly":true,"ecShardConfig":null,"readOnlyCanDelete":true}""")).isEqualTo(ALL_FIELDS);
        assertThat(parse("""
                {"version":2,"replication":"012","bytes_offset":4,"dat_file_size":"123456789012",
                 "expire_at_sec":"1700000000","read_only":true,"ec_shard_config":null,"read_only_can_delete":true}""")).isEqualTo(ALL_FIELDS);
        assertThat(parse("{\"ec_shard_config\":{\"data_shards\":10,\"parity_shards\":4,\"encode_ts_ns\":\"5\"}}")
                        .coding())
                .isEqualTo(new CodingInfo(10, 4, 5));
        assertThat(parse("{\"ecShardConfig\":{\"dataShards\":10,\"parityShards\":4}}")
                        .coding())
                .isEqualTo(new CodingInfo(10, 4, 0));
    }

    @Test
    void numbersAndStringsAreConverted() throws IOException {
        assertThat(parse("""
                {"version":"2","replication":"012","bytesOffset":"4","datFileSize":123456789012,
                 "expireAtSec":1700000000,"readOnly":true,"readOnlyCanDelete":true}""")).isEqualTo(ALL_FIELDS);
        assertThat(parse("{\"expireAtSec\":\"18446744073709551615\"}").expireAtEpochSeconds())
                .isEqualTo(-1);
    }

    @Test
    void acceptsLegacyFieldNames() throws IOException {
        assertThat(parse("""
                {"files":[],"version":2,"replication":"012","BytesOffset":4,"datFileSize":"123456789012",
                 "DestroyTime":"1700000000","readOnly":true,"readOnlyCanDelete":true}""")).isEqualTo(ALL_FIELDS);
        assertThat(parse("{\"destroyTime\":1700000000}").expireAtEpochSeconds()).isEqualTo(1_700_000_000L);
        assertThat(parse("{\"destroy_time\":1700000000}").expireAtEpochSeconds())
                .isEqualTo(1_700_000_000L);
    }

    @Test
    void toleratesWhitespaceAndMissingNullOrUnknownFields() throws IOException {
        assertThat(parse("{}")).isEqualTo(VolumeInfo.NONE);
        assertThat(
                        parse(
                                "{\"version\":null,\"replication\":null,\"bytesOffset\":null,\"files\":null,\"readOnly\":null}"))
                .isEqualTo(VolumeInfo.NONE);
        assertThat(parse("""
                \t{ "files" :[ ] ,"new":{"version":9,"readOnly":false,"list":[{"replication":"222"}]}, "version":  2,
                "replication":\r\n"012","newer":[[{}]],"bytesOffset":4  ,"datFileSize": "123456789012",
                 "expireAtSec":  "1700000000","readOnly"  : true,"ecShardConfig":null,
                "readOnlyCanDelete":true }\n""")).isEqualTo(ALL_FIELDS);
    }

    @Test
    void readsAndWritesTheFirstRemoteFile() throws IOException {
        VolumeInfo info = parse("""
                {"files":[{"backendType":"s3","backendId":"default","key":"k","offset":"0","fileSize":"8",
                 "modifiedTime":"1700000000","extension":".dat"},{"backend_type":"s3","parts":[1,[2]]}],"version":3}""");
        assertThat(info.tierObject()).isEqualTo(new TierObject("s3", "default", "k", 8, 1_700_000_000));
        assertThat(parse(VolumeInfoFile.format(info))).isEqualTo(info);
        assertThat(VolumeInfoFile.format(info)).startsWith("""
        {
          "files": [
            {
              "backendType": "s3",
              "backendId": "default",
              "key": "k",
              "offset": "0",
              "fileSize": "8",
              "modifiedTime": "1700000000",
              "extension": ".dat"
            }
          ],
        """);
        assertThat(info.version()).as("later fields are parsed too").isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "3",
                "{",
                "{\"version\":3",
                "{\"version\":three}",
                "{\"version\":\"three\"}",
                "{\"datFileSize\":1.5}",
                "{\"expireAtSec\":\"-1\"}",
                "\u0000\u0000\u0000\u0000"
            })
    void reportsInvalidContentWithFileName(String text) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(CorruptVolumeInfoException.class)
                .hasMessageContaining("/data/7.vif");
    }

    @Test
    void treatsEmptyFileAsAbsentAndRewritesIt() throws IOException {
        Volumes.create(disk).unmount(true);
        byte[] vif = Volumes.bytes(disk, Volumes.FILES.vif());
        for (boolean empty : new boolean[] {true, false}) {
            if (empty) Volumes.write(disk, Volumes.FILES.vif(), new byte[0]);
            else disk.delete(Volumes.FILES.vif());
            assertThat(VolumeInfoFile.read(disk, Volumes.FILES.vif())).isEmpty();
            Volume volume = Volumes.open(disk);
            assertThat(volume.readOnly().reasons()).isEmpty();
            volume.unmount(true);
            assertThat(Volumes.bytes(disk, Volumes.FILES.vif()))
                    .as("empty: %s", empty)
                    .isEqualTo(vif);
        }
    }

    @Test
    void replicationOverridesSuperblockAndIsCopiedByVacuum() throws IOException {
        Volume volume = Volumes.create(disk);
        Volumes.put(volume, 1, 1, new byte[] {1});
        volume.unmount(true);
        Volumes.write(
                disk,
                Volumes.FILES.vif(),
                "{\"version\":3,\"replication\":\"012\",\"bytesOffset\":4}".getBytes(StandardCharsets.UTF_8));
        volume = Volumes.open(disk);
        assertThat(volume.placement()).isEqualTo(ReplicaPlacement.parse("012"));
        assertThat(volume.readOnly().reasons()).isEmpty();
        assertThat(Volumes.bytes(disk, Volumes.FILES.dat())[1])
                .as("the superblock is unchanged")
                .isZero();
        Vacuum vacuum = new Vacuum(() -> 0, _ -> {});
        assertThat(vacuum.compact(volume, CompactOptions.DEFAULT, _ -> {})).isInstanceOf(CompactResult.Compacted.class);
        assertThat(vacuum.commit(volume)).isInstanceOf(CommitResult.Committed.class);
        assertThat(Volumes.bytes(disk, Volumes.FILES.dat())[1]).isEqualTo((byte) 12);
        volume.unmount(true);
    }

    @Test
    void invalidReplicationMakesVolumeReadOnly() throws IOException {
        Volumes.create(disk).unmount(true);
        Volumes.write(disk, Volumes.FILES.vif(), "{\"replication\":\"0x1\"}".getBytes(StandardCharsets.UTF_8));
        Volume volume = Volumes.open(disk);
        assertThat(volume.placement()).isEqualTo(ReplicaPlacement.SINGLE);
        assertThat(volume.readOnly().writeRejection().orElseThrow()).contains("/data/7.vif", "0x1");
        volume.unmount(true);
    }
}
