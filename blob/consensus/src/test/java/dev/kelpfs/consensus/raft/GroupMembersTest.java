package dev.kelpfs.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests membership changes. A member is written as its host and its incarnation, one character each. */
class GroupMembersTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a second member only learns       | a1       | '' | b2 | a1          | b2
            a third makes all vote            | a1       | b2 | c3 | a1 b2 c3    | ''
            a fourth votes                    | a1 b2 c3 | '' | d4 | a1 b2 c3 d4 | ''
            joining again changes nothing     | a1       | b2 | b2 | a1          | b2
            a wiped voter is replaced         | a1 b2 c3 | '' | b4 | a1 c3 b4    | ''
            a wiped learner stays a learner   | a1       | b2 | b3 | a1          | b3
            one of two voters keeps its vote  | a1 b2    | '' | b3 | a1 b3       | ''
            """)
    void memberJoins(String name, String voters, String learners, String joiner, String newVoters, String newLearners) {
        assertThat(group(voters, learners).with(member(joiner))).isEqualTo(group(newVoters, newLearners));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a voter                | a1 b2 c3 | '' | b2 | a1 c3    | ''
            a learner              | a1       | b2 | b2 | a1       | ''
            an earlier incarnation | a1 b4 c3 | '' | b2 | a1 b4 c3 | ''
            """)
    void memberLeaves(String name, String voters, String learners, String gone, String newVoters, String newLearners) {
        assertThat(group(voters, learners).without(member(gone))).isEqualTo(group(newVoters, newLearners));
    }

    private static GroupMembers group(String voters, String learners) {
        return new GroupMembers(members(voters), members(learners));
    }

    private static List<MemberId> members(String names) {
        return names.isEmpty()
                ? List.of()
                : Stream.of(names.split(" ")).map(GroupMembersTest::member).toList();
    }

    private static MemberId member(String name) {
        return new MemberId(ServerAddress.parse(name.charAt(0) + ":8888"), name.substring(1));
    }
}
