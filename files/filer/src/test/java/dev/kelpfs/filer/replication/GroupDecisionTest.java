package dev.kelpfs.filer.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.wire.kelp.FilerGroupRecord;
import dev.kelpfs.wire.kelp.RegisteredFiler;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the filer at host {@code me}, whose store has the signature 1, decides. Store 0 means no record. */
class GroupDecisionTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                                  | empty | store | Raft | members | registered | rivals | decision
            first filer                             | true  | 0 | false | ''     | '' | '' | own    | me
            restart of an empty owner               | true  | 1 | false | old    | '' | '' | own    | me
            second filer                            | true  | 2 | false | a      | '' | a  | join   | a
            the owner is down                       | true  | 2 | false | a      | '' | '' | join   | a
            a store from before records is down     | true  | 0 | false | ''     | a  | '' | join   | a
            the record supersedes registrations     | true  | 1 | false | me     | a  | '' | own    | me
            wiped standalone filer                  | true  | 2 | false | me     | '' | '' | own    | me
            wiped member                            | true  | 2 | true  | a me b | '' | '' | join   | a b
            wiped last member                       | true  | 2 | true  | me     | '' | '' | join   | ''
            upgraded filer                          | false | 0 | false | ''     | '' | '' | own    | me
            restored store                          | false | 2 | false | a      | '' | '' | own    | me
            another store is served                 | false | 2 | false | a      | '' | a  | reject | a
            another store is replicated             | false | 2 | true  | a b    | '' | '' | reject | a b
            standalone copy of the replicated store | false | 1 | true  | a b    | '' | '' | reject | a b
            """)
    void decides(
            String name,
            boolean isEmpty,
            int store,
            boolean isReplicated,
            String members,
            String registered,
            String rivals,
            String decision,
            String filers) {
        FilerGroupRecord record = FilerGroupRecord.newBuilder()
                .setVersion(store == 0 ? 0 : 1)
                .setStore(store)
                .setIsReplicated(isReplicated)
                .addAllMembers(addresses(members))
                .build();
        List<RegisteredFiler> stores = addresses(registered).stream()
                .map(address -> RegisteredFiler.newBuilder()
                        .setStore(2)
                        .setAddress(address)
                        .build())
                .toList();
        GroupDecision expected = switch (decision) {
            case "own" ->
                new GroupDecision.Own(record.toBuilder()
                        .setStore(1)
                        .clearMembers()
                        .addAllMembers(addresses(filers))
                        .build());
            case "join" -> new GroupDecision.Join(addresses(filers));
            default -> new GroupDecision.Reject(GroupDecision.unrelated(addresses(filers)));
        };

        GroupDecision.Local local =
                new GroupDecision.Local(1, isEmpty, addresses("me").getFirst());
        assertThat(GroupDecision.of(local, record, stores, addresses(rivals))).isEqualTo(expected);
    }

    private static List<String> addresses(String hosts) {
        return hosts.isEmpty()
                ? List.of()
                : Stream.of(hosts.split(" ")).map(host -> host + ":8888.18888").toList();
    }
}
