package dev.kelpfs.identity.action;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LdapIdentitiesTest {
    @Test
    void differentUsersGetDifferentSessionNames() {
        String stem = "a".repeat(64);
        Stream<String> users =
                Stream.of("jörg", "jürg", "j-rg", LdapIdentities.sessionName("jörg"), stem, stem + "1", stem + "2");
        assertThat(users.map(LdapIdentities::sessionName))
                .doesNotHaveDuplicates()
                .allMatch(name -> name.matches("[\\w+=,.@-]{1,64}"))
                .contains("j-rg", stem);
    }
}
