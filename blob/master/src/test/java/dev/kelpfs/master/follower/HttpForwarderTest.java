package dev.kelpfs.master.follower;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpForwarderTest {
    /**
     * A leader that crashes may already have handled the request: {@code curl /vol/grow?count=3} must not create six
     * volumes.
     */
    @ParameterizedTest
    @CsvSource({
        "true,/dir/lookup,true",
        "true,/dir/assign,true",
        "false,/dir/assign,true",
        "true,/3%2C01637037d6,true",
        "true,/vol/grow,false",
        "true,/vol/vacuum,false",
        "true,/col/delete,false",
        "false,/submit,false",
    })
    void onlyIdempotentRequestsAreRetried(boolean read, String path, boolean repeatable) {
        assertThat(HttpForwarder.isIdempotent(read, path)).isEqualTo(repeatable);
    }
}
