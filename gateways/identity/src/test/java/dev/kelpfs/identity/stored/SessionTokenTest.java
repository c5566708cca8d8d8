package dev.kelpfs.identity.stored;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.wire.kelp.IamSession;
import dev.kelpfs.wire.kelp.IamSessionKey;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

class SessionTokenTest {
    private static final IamSessionKey KEY = key("k1", "0123456789abcdef0123456789abcdef");
    private static final IamSession SESSION = IamSession.newBuilder()
            .setKeyId("k1")
            .setAccessKey("ASIAEXAMPLE")
            .setName("sync")
            .build();

    private static IamSessionKey key(String id, String secret) {
        return IamSessionKey.newBuilder()
                .setId(id)
                .setSecret(ByteString.copyFromUtf8(secret))
                .build();
    }

    /** Gateways running other releases must be able to read it. */
    @Test
    void formatIsStable() {
        String token = SessionToken.of(SESSION, KEY);
        assertThat(token).isEqualTo("RX-wbEJTmZAFoKcIDi3KH4n_Jz2mBKJPvTDwwQomXG0KAmsxEgtBU0lBRVhBTVBMRSoEc3luYw");
        assertThat(SessionToken.accessKey(SESSION, KEY).secret()).isEqualTo("+GWmywwIfUbl8B83qGsord1GIvbB8PHW4mhnmwLP");
        assertThat(SessionToken.read(token, List.of(key("k2", "another"), KEY))).contains(SESSION);
    }

    @Test
    void rejectsAnyModifiedByte() {
        byte[] token = Base64.getUrlDecoder().decode(SessionToken.of(SESSION, KEY));
        for (int i = 0; i < token.length; i++) {
            byte[] changed = token.clone();
            changed[i] ^= 1;
            assertThat(SessionToken.read(Base64.getUrlEncoder().encodeToString(changed), List.of(KEY)))
                    .as("byte " + i)
                    .isEmpty();
        }
        assertThat(SessionToken.read("", List.of(KEY))).isEmpty();
        assertThat(SessionToken.read("no Base64!", List.of(KEY))).isEmpty();
    }
}
