package dev.kelpfs.core;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class HashesTest {
    @Test
    void digestsShareNoState() {
        Hashes.sha256().update(bytes("abandoned"));

        assertThat(HexFormat.of().formatHex(Hashes.sha256().digest(bytes("abc"))))
                .isEqualTo("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
    }

    /** RFC 4231, test case 2. */
    @Test
    void macCoversAllPartsAndOnlyTheGivenKey() {
        Hashes.hmacSha256(bytes("another key"), bytes("another text"));

        byte[] mac = Hashes.hmacSha256(bytes("Jefe"), bytes("what do ya want "), bytes("for nothing?"));

        assertThat(HexFormat.of().formatHex(mac))
                .isEqualTo("5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(US_ASCII);
    }
}
