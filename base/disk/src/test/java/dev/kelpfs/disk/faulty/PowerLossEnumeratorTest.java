package dev.kelpfs.disk.faulty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class PowerLossEnumeratorTest {
    @Test
    void enumeratesEachSequenceOnce() {
        List<String> seen = new ArrayList<>();
        PowerLossEnumerator losses = new PowerLossEnumerator();
        do {
            int first = losses.choose(2);
            // The number of choices may depend on earlier ones.
            seen.add(first == 0 ? "0" + losses.choose(3) : "1" + losses.choose(2) + losses.choose(2));
        } while (losses.next());
        assertThat(seen).containsExactly("00", "01", "02", "100", "101", "110", "111");
    }

    @Test
    void startsWithNoLoss() {
        PowerLossEnumerator losses = new PowerLossEnumerator();
        assertThat(losses.choose(5)).isZero();
        assertThat(losses.choose(2)).isZero();
    }

    @Test
    void tearsAtBothEndsAndInTheMiddle() {
        assertThat(tears(2)).containsExactly(1);
        assertThat(tears(3)).containsExactly(1, 2);
        assertThat(tears(4)).containsExactly(1, 2, 3);
        assertThat(tears(100)).containsExactly(1, 50, 99);
    }

    @Test
    void canTearAtEveryByte() {
        assertThat(tears(PowerLossEnumerator.tearingAtEveryByte(), 5)).containsExactly(1, 2, 3, 4);
        assertThat(tears(PowerLossEnumerator.tearingAtEveryByte(), 2)).containsExactly(1);
    }

    @Test
    void enumeratesSmallPageSetsAndSamplesLargeOnes() {
        assertThat(pages(2)).containsExactlyInAnyOrder("x-", "-x");
        assertThat(pages(3)).containsExactlyInAnyOrder("x--", "-x-", "xx-", "--x", "x-x", "-xx");
        assertThat(pages(4))
                .doesNotHaveDuplicates()
                .hasSize(14)
                .allMatch(text -> text.contains("x") && text.contains("-"));
        assertThat(pages(5))
                .containsExactlyInAnyOrder("x----", "-xxxx", "--x--", "xx-xx", "----x", "xxxx-", "x-x-x", "-x-x-");
        assertThat(pages(300))
                .hasSize(8)
                .doesNotHaveDuplicates()
                .allMatch(text -> text.contains("x") && text.contains("-"));
    }

    private static List<String> pages(int count) {
        List<String> seen = new ArrayList<>();
        PowerLossEnumerator losses = new PowerLossEnumerator();
        do {
            BitSet kept = losses.pages(count);
            assertThat(kept.length()).isLessThanOrEqualTo(count);
            StringBuilder text = new StringBuilder();
            for (int page = 0; page < count; page++) text.append(kept.get(page) ? 'x' : '-');
            seen.add(text.toString());
        } while (losses.next());
        return seen;
    }

    @Test
    void detectsNondeterministicRun() {
        PowerLossEnumerator losses = new PowerLossEnumerator();
        losses.choose(2);
        assertThat(losses.next()).isTrue();
        assertThatIllegalStateException().isThrownBy(() -> losses.choose(3));
    }

    private static TreeSet<Integer> tears(int length) {
        return tears(new PowerLossEnumerator(), length);
    }

    private static TreeSet<Integer> tears(PowerLossEnumerator losses, int length) {
        TreeSet<Integer> seen = new TreeSet<>();
        do {
            seen.add(losses.tear(length));
        } while (losses.next());
        return seen;
    }
}
