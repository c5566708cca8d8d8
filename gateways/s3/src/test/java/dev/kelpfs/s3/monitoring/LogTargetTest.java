package dev.kelpfs.s3.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.s3.monitoring.LogDelivery.LogSource;
import dev.kelpfs.s3.protocol.S3Exception;
import java.time.Instant;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogTargetTest {
    private static byte[] document(String more) {
        return ("<BucketLoggingStatus><LoggingEnabled><TargetBucket>logs</TargetBucket><TargetPrefix>web </TargetPrefix>"
                        + more + "</LoggingEnabled></BucketLoggingStatus>")
                .getBytes(UTF_8);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "|web 2026-03-02-00-00-04-AB",
                "<SimplePrefix/>|web 2026-03-02-00-00-04-AB",
                "<PartitionedPrefix><PartitionDateSource>EventTime</PartitionDateSource></PartitionedPrefix>"
                        + "|web 000000000000/eu-north-1/shop/2026/03/01/2026-03-01-00-00-00-AB",
                "<PartitionedPrefix><PartitionDateSource>DeliveryTime</PartitionDateSource></PartitionedPrefix>"
                        + "|web 000000000000/eu-north-1/shop/2026/03/02/2026-03-02-00-00-04-AB"
            })
    void buildsKeysInConfiguredFormat(String format, String key) {
        byte[] document =
                document(format == null ? "" : "<TargetObjectKeyFormat>" + format + "</TargetObjectKeyFormat>");
        LogTarget target = LogTarget.parse(document).orElseThrow();
        LogSource source = new LogSource("shop", "anna", "eu-north-1", ByteString.EMPTY, LocalDate.of(2026, 3, 1));
        assertThat(target.key(source, Instant.parse("2026-03-02T00:00:04Z"), "AB"))
                .isEqualTo(key);
        assertThat(LogTarget.parse(target.document().getBytes(UTF_8))).contains(target);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<LoggingType>Journal</LoggingType>",
                "<TargetObjectKeyFormat/>",
                "<TargetObjectKeyFormat><PartitionedPrefix><PartitionDateSource>never</PartitionDateSource></PartitionedPrefix>"
                        + "</TargetObjectKeyFormat>",
                "<TargetGrants><Grant/></TargetGrants>"
            })
    void rejectsUnsupportedSettings(String more) {
        assertThatThrownBy(() -> LogTarget.parse(document(more))).isInstanceOf(S3Exception.class);
    }

    @Test
    void emptyDocumentDisablesLogging() {
        assertThat(LogTarget.parse("<BucketLoggingStatus/>".getBytes(UTF_8))).isEmpty();
    }
}
