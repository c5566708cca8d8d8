package dev.kelpfs.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.Status;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorCodeTest {
    /** Directory names that look like error messages. */
    private static final List<String> PATHS = List.of(
            "/d",
            "/not found",
            "/a: entry already exists",
            "/a: filer: no entry is found in filer store",
            "/a: read only: b",
            "/a: volume 3 not found",
            "/a: already locked by b",
            "/<path> not found");

    private static ErrorCode ofSeaweedMessage(String message, String... paths) {
        return ErrorCode.of(Status.UNKNOWN.withDescription(message).asRuntimeException(), List.of(paths));
    }

    /** The messages were recorded from SeaweedFS servers; {@code $} stands for the path of the request. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ENTRY_NOT_FOUND  | filer: no entry is found in filer store
            ENTRY_NOT_FOUND  | not found $: filer: no entry is found in filer store
            ENTRY_EXISTS     | $: entry already exists
            IS_DIRECTORY     | update entry $: $: existing entry is a directory
            IS_FILE          | $: existing entry is a file
            NOT_EMPTY        | delete directory $: fail to delete non-empty folder: $
            NAME_TOO_LONG    | entry name too long
            READ_ONLY        | assign volume: read only
            VOLUME_NOT_FOUND | ec volume 99 not found
            VOLUME_NOT_FOUND | not found volume id 99
            VOLUME_NOT_FOUND | volume not found 99
            VOLUME_NOT_FOUND | delete volume 99 not found on disk
            LOCK_HELD        | already locked by a: moving volume 3 not found
            NO_SPACE         | failed to find writable volumes for collection: replication:002 ttl: error: No writable volumes
            OTHER            | assign volume: rpc error: code = DeadlineExceeded desc = context deadline exceeded
            """)
    void seaweedMessageIsClassifiedRegardlessOfPath(ErrorCode expected, String template) {
        for (String path : PATHS) {
            assertThat(ofSeaweedMessage(template.replace("$", path), path))
                    .as(path)
                    .isEqualTo(expected);
        }
    }

    @Test
    void pathThatIsNotInTheRequestNeverMatches() {
        for (String path : PATHS) {
            assertThat(ofSeaweedMessage("delete /top" + path + ": connection reset", "/top"))
                    .as(path)
                    .isEqualTo(ErrorCode.OTHER);
            assertThat(ofSeaweedMessage("list " + path + ": connection reset"))
                    .as(path)
                    .isEqualTo(ErrorCode.OTHER);
        }
    }

    @Test
    void masksTopLevelEntriesAndAncestors() {
        assertThat(ofSeaweedMessage("//a not found: filer: no entry is found in filer store", "/a", "/b"))
                .isEqualTo(ErrorCode.ENTRY_NOT_FOUND);
        assertThat(ofSeaweedMessage("mkdir /d/p: read only: x: connection reset", "/d/p", "/d/p: read only: x/f"))
                .isEqualTo(ErrorCode.OTHER);
    }

    @Test
    void trailerOverridesMessageAndIsFoundThroughCauses() {
        Status misleading = Status.UNKNOWN.withDescription("volume 3 not found");
        for (ErrorCode code : ErrorCode.values()) {
            assertThat(ErrorCode.of(new IOException("wrapped", code.asException(misleading))))
                    .isEqualTo(code);
        }
        assertThat(ErrorCode.of(new IOException("volume 3 not found"))).isEqualTo(ErrorCode.OTHER);
    }

    @Test
    void codeFromNewerServerIsOther() {
        Metadata trailers = new Metadata();
        trailers.put(Metadata.Key.of("kelp-error", Metadata.ASCII_STRING_MARSHALLER), "ADDED_LATER");

        assertThat(ErrorCode.of(trailers, "entry name too long", List.of())).isEqualTo(ErrorCode.OTHER);
    }

    @Test
    void lookupErrorDistinguishesUnknownFromUnavailableVolume() {
        assertThat(SeaweedErrors.isUnknownVolume("volume id 99 not found")).isTrue();
        assertThat(SeaweedErrors.isUnknownVolume("Unknown volume id x")).isTrue();
        assertThat(SeaweedErrors.isUnknownVolume("volume 99 is on host-not found:8080, which is down"))
                .isFalse();
    }
}
