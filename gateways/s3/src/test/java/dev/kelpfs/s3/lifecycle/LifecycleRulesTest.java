package dev.kelpfs.s3.lifecycle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LifecycleRulesTest {
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");

    private static List<LifecycleRule> rules(String rule) {
        return LifecycleRules.parse(
                ("<LifecycleConfiguration><Rule>" + rule + "</Rule></LifecycleConfiguration>").getBytes(UTF_8));
    }

    private static StoredObject object(String key, long bytes, String tag) {
        return new StoredObject(
                key,
                Entry.newBuilder()
                        .setAttributes(FuseAttributes.newBuilder()
                                .setMtime(NOON.getEpochSecond())
                                .setFileSize(bytes))
                        .putExtended("X-Amz-Tagging-kind", ByteString.copyFromUtf8(tag))
                        .build());
    }

    @Test
    void roundsExpirationUpToMidnight() {
        LifecycleRule rule = rules("<Status>Enabled</Status><Filter><Prefix>logs/</Prefix></Filter>"
                        + "<Expiration><Days>2</Days></Expiration>")
                .getFirst();
        StoredObject log = object("logs/1", 5, "x");
        assertThat(rule.expires(log, Instant.parse("2026-03-03T23:59:59Z"))).isFalse();
        assertThat(rule.expires(log, Instant.parse("2026-03-04T00:00:00Z"))).isTrue();
        assertThat(rule.expires(object("photos/1", 5, "x"), Instant.parse("2027-01-01T00:00:00Z")))
                .isFalse();
    }

    @Test
    void ageCountsFromArrivalOfFileWithOldModificationTime() {
        LifecycleRule rule = rules("<Status>Enabled</Status><Filter/><Expiration><Days>2</Days></Expiration>")
                .getFirst();
        Entry copied = Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder()
                        .setMtime(1000)
                        .setCrtime(2000)
                        .setCtime(NOON.getEpochSecond()))
                .build();
        assertThat(rule.expiry(new StoredObject("k", copied))).contains(Instant.parse("2026-03-04T00:00:00Z"));
    }

    @Test
    void roundsExpirationToCustomDayLength() {
        LifecycleRule rule = rules("<Status>Enabled</Status><Filter/><Expiration><Days>2</Days></Expiration>")
                .getFirst()
                .withDay(Duration.ofSeconds(10));
        assertThat(rule.expires(object("k", 5, "x"), NOON.plusSeconds(19))).isFalse();
        assertThat(rule.expires(object("k", 5, "x"), NOON.plusSeconds(20))).isTrue();
        StoredObject later = new StoredObject(
                "k",
                object("k", 5, "x").entry().toBuilder()
                        .setAttributes(FuseAttributes.newBuilder().setMtime(NOON.getEpochSecond() + 1))
                        .build());
        assertThat(rule.expires(later, NOON.plusSeconds(29))).isFalse();
        assertThat(rule.expires(later, NOON.plusSeconds(30))).isTrue();
    }

    /** Clients must send a filter, but SeaweedFS accepted rules without one. */
    @Test
    void storedRuleWithoutFilterMatchesAllObjects() {
        byte[] stored =
                ("<LifecycleConfiguration><Rule><Status>Enabled</Status><Expiration><Days>1</Days></Expiration></Rule>"
                                + "</LifecycleConfiguration>")
                        .getBytes(UTF_8);
        assertThat(LifecycleRules.ofStored(stored)
                        .getFirst()
                        .expires(object("k", 5, "x"), NOON.plus(Duration.ofDays(2))))
                .isTrue();
    }

    @Test
    void requiresAllFilterConditions() {
        LifecycleRule rule = rules("<ID>a</ID><Status>Enabled</Status><Filter><And><Prefix>l</Prefix>"
                        + "<Tag><Key>kind</Key><Value>old</Value></Tag>"
                        + "<ObjectSizeGreaterThan>4</ObjectSizeGreaterThan></And></Filter>"
                        + "<Expiration><Date>2026-01-01</Date></Expiration>")
                .getFirst();
        assertThat(rule.expires(object("l", 5, "old"), NOON)).isTrue();
        assertThat(rule.expires(object("l", 4, "old"), NOON)).isFalse();
        assertThat(rule.expires(object("l", 5, "new"), NOON)).isFalse();
        assertThat(LifecycleRules.parse(
                        LifecycleRules.document(List.of(rule)).end().getBytes(UTF_8)))
                .containsExactly(rule);
    }

    @Test
    void transitionsToColdestDueClass() {
        LifecycleRule rule = rules("<ID>a</ID><Status>Enabled</Status><Filter/>"
                        + "<Transition><Days>30</Days><StorageClass>GLACIER</StorageClass></Transition>"
                        + "<Transition><Days>2</Days><StorageClass>STANDARD_IA</StorageClass></Transition>"
                        + "<NoncurrentVersionTransition><NoncurrentDays>0</NoncurrentDays><StorageClass>DEEP_ARCHIVE</StorageClass>"
                        + "</NoncurrentVersionTransition>")
                .getFirst();
        StoredObject large = object("k", 1 << 20, "x");
        assertThat(rule.storageClass(large, true, NOON, 0, NOON.plus(Duration.ofDays(1))))
                .isEmpty();
        assertThat(rule.storageClass(large, true, NOON, 0, NOON.plus(Duration.ofDays(3))))
                .contains("STANDARD_IA");
        assertThat(rule.storageClass(large, true, NOON, 0, NOON.plus(Duration.ofDays(31))))
                .contains("GLACIER");
        assertThat(rule.storageClass(large, false, NOON, 0, NOON.plus(Duration.ofDays(1))))
                .contains("DEEP_ARCHIVE");
        assertThat(rule.storageClass(object("k", 10, "x"), true, NOON, 0, NOON.plus(Duration.ofDays(31))))
                .isEmpty();
        assertThat(LifecycleRules.parse(
                        LifecycleRules.document(List.of(rule)).end().getBytes(UTF_8)))
                .containsExactly(rule);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<Status>Enabled</Status><Filter/>",
                "<Status>Enabled</Status><Expiration><Days>1</Days></Expiration>",
                "<Status>Enabled</Status><Filter><prefix>a</prefix></Filter><Expiration><Days>1</Days></Expiration>",
                "<Status>Enabled</Status><Filter><Prefix>a</Prefix><Prefix>b</Prefix></Filter><Expiration><Days>1</Days></Expiration>",
                "<Status>Enabled</Status><Filter/><Expiration><ExpiredObjectDeleteMarker>TRUE</ExpiredObjectDeleteMarker></Expiration>",
                "<Status>Enabled</Status><Filter/><AbortIncompleteMultipartUpload/>",
                "<Status>enabled</Status><Filter/><Expiration><Days>1</Days></Expiration>",
                "<Status>Enabled</Status><Filter/><Expiration><Days>0</Days></Expiration>",
                "<Status>Enabled</Status><Filter/><Expiration><Days>2147483648</Days></Expiration>",
                "<Status>Enabled</Status><Filter/><Transition><Days>2147483648</Days><StorageClass>GLACIER</StorageClass></Transition>",
                "<Status>Enabled</Status><Filter/><Expiration><Date>soon</Date></Expiration>",
                "<Status>Enabled</Status><Filter/><Expiration><Date>2026-01-01T10:00:00Z</Date></Expiration>",
                "<Status>Enabled</Status><Filter/><Transition><Days>1</Days><StorageClass>STANDARD</StorageClass></Transition>",
                "<Status>Enabled</Status><Filter/><Transition><StorageClass>GLACIER</StorageClass></Transition>",
                "<Status>Enabled</Status><Filter/><Transition><Days>3</Days><StorageClass>GLACIER</StorageClass></Transition>"
                        + "<Expiration><Days>3</Days></Expiration>"
            })
    void rejectsInvalidRules(String rule) {
        assertThatThrownBy(() -> rules(rule)).isInstanceOf(S3Exception.class);
    }
}
