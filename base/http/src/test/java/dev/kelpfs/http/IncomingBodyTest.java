package dev.kelpfs.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class IncomingBodyTest {
    private static final int LENGTH = 50_000;

    private final BufferBudget collecting = new BufferBudget(LENGTH - 1);
    private final IncomingBody body = new IncomingBody(collecting);

    @Test
    void chargesBudgetOnlyWhileCollecting() {
        Map<String, Consumer<IncomingBody>> ends = Map.of(
                "complete", IncomingBody::end,
                "cut", cut -> cut.abort(new RequestBodyException(400, "cut")),
                "responded early", IncomingBody::discard,
                "client disconnected", IncomingBody::releaseTargets);
        ends.forEach((how, end) -> {
            body.begin(LENGTH);
            assertThat(collecting.isExceeded()).as("length declared only").isFalse();
            body.collect(LENGTH, all -> {});
            assertThat(collecting.isExceeded()).as("before: " + how).isTrue();
            body.accept(Unpooled.wrappedBuffer(new byte[10]), UnpooledByteBufAllocator.DEFAULT, Long.MAX_VALUE, 0);
            end.accept(body);
            assertThat(collecting.isExceeded()).as(how).isFalse();
            body.releaseTargets();
        });
    }

    @Test
    void smallBodiesAreNotCharged() {
        BufferBudget nothing = new BufferBudget(0);
        IncomingBody small = new IncomingBody(nothing);
        small.begin(4096);
        small.collect(4096, all -> {});
        assertThat(nothing.isExceeded()).isFalse();
        assertThat(IncomingBody.isChargedToBudget(4096)).isFalse();
        assertThat(IncomingBody.isChargedToBudget(4097)).isTrue();
        assertThat(IncomingBody.isChargedToBudget(Request.UNKNOWN_LENGTH)).isTrue();
    }
}
