package dev.kelpfs.system;

import static dev.kelpfs.system.ObjectHistory.ABSENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.system.ObjectHistory.Outcome;
import org.junit.jupiter.api.Test;

/** Tests that the checker rejects the histories of a faulty store, and accepts those of a correct one. */
class ObjectHistoryTest {
    private final ObjectHistory history = new ObjectHistory();

    @Test
    void staleReadIsDetected() {
        write("v1", Outcome.APPLIED);
        write("v2", Outcome.APPLIED);
        read("v1");
        assertThat(history.violations()).singleElement().asString().startsWith("not linearizable: [5, 6] read: v1");
    }

    @Test
    void readDuringWriteMayReturnEitherValueButNotGoBack() {
        write("v1", Outcome.APPLIED);
        ObjectHistory.Request slow = history.begin("key", "write");
        read("v1");
        read("v2");
        ObjectHistory.Request late = history.begin("key", "read");
        slow.wrote("v2", _ -> true, Outcome.APPLIED);
        assertThat(history.violations()).isEmpty();

        late.read("v1");
        assertThat(history.violations()).hasSize(1);
    }

    @Test
    void earlyAcknowledgementIsDetected() {
        write("v1", Outcome.APPLIED);
        read(ABSENT);
        read("v1");
        assertThat(history.violations()).hasSize(1);
    }

    @Test
    void conditionalCreateHasOneWinner() {
        ObjectHistory.Request first = history.begin("key", "create");
        ObjectHistory.Request second = history.begin("key", "create");
        ObjectHistory.Request third = history.begin("key", "create");
        first.wrote("v1", ABSENT::equals, Outcome.CONDITION_FAILED);
        assertThat(history.violations()).as("without a winner").hasSize(1);
        second.wrote("v2", ABSENT::equals, Outcome.APPLIED);
        assertThat(history.violations()).isEmpty();
        third.wrote("v3", ABSENT::equals, Outcome.APPLIED);
        assertThat(history.violations()).as("with two winners").hasSize(1);
    }

    @Test
    void unknownWritesTakeEffectLateButOnlyOnce() {
        for (int i = 0; i < 100; i++) write("lost" + i, Outcome.UNKNOWN);
        write("v1", Outcome.APPLIED);
        read("v1");
        read("lost7");
        write("v2", Outcome.APPLIED);
        assertThat(history.violations()).isEmpty();

        read("lost7");
        assertThat(history.violations()).hasSize(1);
    }

    private void write(String content, Outcome outcome) {
        history.begin("key", "write").wrote(content, _ -> true, outcome);
    }

    private void read(String content) {
        history.begin("key", "read").read(content);
    }
}
