package dev.millrace.broker.network.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class RequestMemoryTest {

    private final RequestMemory memory = new RequestMemory(1000);
    private final List<String> resumed = new ArrayList<>();
    private final RequestMemory.Reader first = () -> resumed.add("first");
    private final RequestMemory.Reader second = () -> resumed.add("second");
    private final RequestMemory.Reader third = () -> resumed.add("third");

    @Test
    void lets_a_reader_continue_that_holds_less_than_is_free() {
        memory.change(600);
        assertThat(memory.mayRead(first, 0, false)).isTrue();
        assertThat(memory.mayRead(first, 399, true)).isTrue();
        assertThat(memory.hasWaiters()).isFalse();
    }

    @Test
    void always_keeps_some_memory_free() {
        int[] held = new int[99];
        boolean[] refused = new boolean[held.length];
        for (int round = 0; round < 2000; round++) {
            int i = round % held.length;
            if (!refused[i] && memory.mayRead(() -> {}, held[i], false)) {
                held[i]++;
                memory.change(1);
            } else {
                refused[i] = true;
            }
        }
        // One part each for 99 connections, and one for the next.
        assertThat(memory.bytesHeld()).isLessThan(1000);
        assertThat(held).containsOnly(10);
        assertThat(memory.mayRead(first, 9, false)).isTrue();
    }

    @Nested
    class WithLittleFreeMemory {

        WithLittleFreeMemory() {
            memory.change(900);
        }

        @Test
        void stops_a_reader_that_holds_as_much_as_is_free() {
            assertThat(memory.mayRead(first, 100, false)).isFalse();
            assertThat(memory.mayRead(second, 99, false)).isTrue();
        }

        @Test
        void always_lets_a_reader_continue_that_holds_nothing() {
            memory.change(200);
            assertThat(memory.mayRead(first, 1, false)).isFalse();
            assertThat(memory.mayRead(first, 0, false)).isTrue();
        }

        @Test
        void resumes_the_readers_with_the_fewest_bytes_first() {
            memory.mayRead(first, 300, false);
            memory.mayRead(second, 200, false);
            memory.mayRead(third, 250, false);
            memory.change(-100);
            assertThat(resumed).isEmpty();
            memory.change(-51);
            assertThat(resumed).containsExactly("second", "third");
            memory.change(-100);
            assertThat(resumed).containsExactly("second", "third", "first");
            assertThat(memory.hasWaiters()).isFalse();
        }

        @Test
        void gives_the_overdraft_to_one_reader_at_a_time() {
            assertThat(memory.mayRead(first, 200, true)).isTrue();
            assertThat(memory.mayRead(second, 200, true)).isFalse();
            assertThat(memory.mayRead(first, 300, true)).isTrue();
        }

        @Test
        void gives_no_overdraft_without_a_partial_request() {
            assertThat(memory.mayRead(first, 200, false)).isFalse();
        }

        @Test
        void covers_only_one_request_with_an_overdraft() {
            memory.mayRead(first, 200, true);
            memory.spendOverdraft(first);
            assertThat(memory.mayRead(first, 200, true)).isFalse();
            assertThat(memory.mayRead(second, 200, true)).isFalse();
        }

        @Test
        void passes_the_overdraft_to_the_longest_waiting_partial_request() {
            memory.mayRead(first, 200, true);
            memory.mayRead(third, 400, false);
            memory.mayRead(second, 300, true);
            memory.spendOverdraft(first);
            memory.endOverdraft(first);
            assertThat(resumed).containsExactly("second");
            assertThat(memory.isOverdrawing(second)).isTrue();
            assertThat(memory.mayRead(third, 200, true)).isFalse();
        }

        @Test
        void passes_the_overdraft_to_the_oldest_and_the_newest_request_in_turn() {
            RequestMemory.Reader fourth = () -> resumed.add("fourth");
            List.of(first, second, third, fourth).forEach(reader -> memory.mayRead(reader, 200, true));
            memory.mayRead(third, 300, true);

            List.of(first, second, fourth).forEach(memory::leave);

            assertThat(resumed).containsExactly("second", "fourth", "third");
        }

        @Test
        void passes_the_overdraft_on_when_its_reader_leaves() {
            memory.mayRead(first, 200, true);
            memory.mayRead(second, 200, true);
            memory.leave(first);
            assertThat(resumed).containsExactly("second");
            assertThat(memory.mayRead(second, 200, true)).isTrue();
        }

        @Test
        void does_not_resume_a_reader_that_has_left() {
            memory.mayRead(first, 200, false);
            memory.mayRead(second, 200, false);
            memory.leave(first);
            memory.change(-900);
            assertThat(resumed).containsExactly("second");
        }

        @Test
        void ignores_the_end_of_an_overdraft_from_other_readers() {
            memory.mayRead(first, 200, true);
            memory.endOverdraft(second);
            memory.spendOverdraft(second);
            assertThat(memory.isOverdrawing(first)).isTrue();
        }
    }

    @Nested
    class UsedByAConnection {

        private final ConnectionMemory share = new ConnectionMemory(memory, first);

        @Test
        void tracks_the_bytes_that_the_connection_holds() {
            share.set(70);
            share.set(30);
            assertThat(memory.bytesHeld()).isEqualTo(30);
        }

        @Test
        void leaves_the_others_their_shares_during_its_overdraft() {
            share.set(600);
            share.mayRead(true);

            share.set(5_000);

            assertThat(memory.mayRead(second, 399, true)).isTrue();
            share.set(0);
            assertThat(memory.bytesHeld()).isZero();
        }

        @Test
        void copies_a_request_a_few_times_during_its_overdraft() {
            var frames = new FrameReader(Integer.MAX_VALUE, UnpooledByteBufAllocator.DEFAULT);
            Set<Long> capacities = new HashSet<>();
            memory.change(1_000);
            frames.add(Unpooled.buffer().writeInt(1_000_000));

            for (int read = 0; read < 1_000; read++) {
                frames.setMemoryFree(share.bytesFree());
                frames.add(Unpooled.wrappedBuffer(new byte[512]));
                assertThat(frames.next()).isNull();
                share.set(frames.bytesHeld());
                assertThat(share.mayRead(true)).isTrue();
                capacities.add(frames.bytesHeld());
            }

            assertThat(capacities).hasSizeLessThan(10);
            frames.close();
        }

        @Test
        void keeps_the_overdraft_until_the_request_is_released() {
            Object request = new Object();
            share.set(600);
            share.mayRead(true);
            memory.mayRead(second, 500, true);
            share.onRequestComplete(request);
            share.onReleased(new Object());
            assertThat(resumed).isEmpty();
            share.onReleased(request);
            assertThat(resumed).containsExactly("second");
        }

        @Test
        void is_stalled_when_too_few_bytes_arrive_while_others_wait() {
            share.set(600);
            share.mayRead(true);
            long before = share.bytesReceived();
            share.onReceived(ConnectionMemory.BYTES_IN_STALL_MS_MIN - 1);
            assertThat(share.isStalled(before)).isFalse();
            memory.mayRead(second, 500, false);
            assertThat(share.isStalled(before)).isTrue();
            share.onReceived(1);
            assertThat(share.isStalled(before)).isFalse();
        }
    }
}
