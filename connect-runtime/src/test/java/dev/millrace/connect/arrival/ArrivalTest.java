package dev.millrace.connect.arrival;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class ArrivalTest {
    private static final TopicPartition INPUT = new TopicPartition("input", 0);
    private static final TopicPartition REPARTITION = new TopicPartition("repartition", 0);

    private final Arrival arrival = new Arrival(topic -> !topic.equals(INPUT.topic()), (_, _) -> false);

    @Nested
    class Sink {
        private boolean look(long offset, long end) {
            return arrival.isComplete(new Backlog(Map.of(INPUT, offset), Map.of(INPUT, end), false));
        }

        @Test
        void is_complete_at_the_first_look_without_a_backlog() {
            assertThat(look(5, 5)).isTrue();
        }

        @Test
        void waits_for_the_first_end_and_not_for_later_records() {
            assertThat(List.of(look(0, 5), look(4, 8), look(5, 9))).containsExactly(false, false, true);
        }

        @Test
        void stays_complete() {
            look(5, 5);

            assertThat(look(5, 9)).isTrue();
        }

        @Test
        void takes_the_end_of_a_topic_that_is_created_again() {
            assertThat(List.of(look(0, 50), look(0, 3), look(3, 4))).containsExactly(false, false, true);
        }

        @Test
        void does_not_wait_for_a_deleted_topic() {
            look(0, 5);

            assertThat(arrival.isComplete(new Backlog(Map.of(), Map.of(), false)))
                    .isTrue();
        }
    }

    @Nested
    class Job {
        private Backlog backlog(long input, long inputEnd, long repartition, long repartitionEnd, boolean holds) {
            return new Backlog(
                    Map.of(INPUT, input, REPARTITION, repartition),
                    Map.of(INPUT, inputEnd, REPARTITION, repartitionEnd),
                    holds);
        }

        @Test
        void waits_for_the_records_that_its_input_has_caused_in_a_repartition_topic() {
            assertThat(List.of(
                            backlog(0, 5, 0, 0, false),
                            backlog(5, 6, 0, 5, false),
                            backlog(6, 7, 4, 6, false),
                            backlog(6, 8, 5, 6, false)))
                    .map(arrival::isComplete)
                    .containsExactly(false, false, false, true);
        }

        @Test
        void is_complete_at_the_first_look_when_it_is_at_rest() {
            assertThat(arrival.isComplete(backlog(5, 5, 5, 5, false))).isTrue();
        }

        @Test
        void keeps_the_topic_of_a_moving_task_until_that_topic_is_deleted() {
            Set<String> input = Set.of(INPUT.topic());
            Set<String> both = Set.of(INPUT.topic(), REPARTITION.topic());

            assertThat(arrival.topics(both, () -> both)).isEqualTo(both);
            assertThat(arrival.topics(Set.of(), () -> both))
                    .as("in a rebalance")
                    .isEmpty();
            assertThat(arrival.topics(input, () -> both))
                    .as("while its task moves")
                    .isEqualTo(both);
            assertThat(arrival.topics(input, () -> input)).isEqualTo(input);
        }

        @Test
        void waits_for_held_results() {
            assertThat(List.of(backlog(5, 5, 5, 5, true), backlog(5, 5, 5, 5, false)))
                    .map(arrival::isComplete)
                    .containsExactly(false, true);
        }

        @Test
        void completes_under_steady_traffic_and_never_before_the_first_records_have_passed_all_topics() {
            for (int seed = 0; seed < 2_000; seed++) {
                var random = new Random(seed);
                var chain = new Chain(1 + random.nextInt(5), random);
                var ofChain = new Arrival(topic -> !topic.equals(INPUT.topic()), (_, _) -> false);
                long first = chain.backlog().ends().get(INPUT);
                for (int looks = 0; !ofChain.isComplete(chain.backlog()); looks++) {
                    assertThat(looks).as("looks of seed %d", seed).isLessThan(100_000);
                    chain.work();
                }
                assertThat(chain.results()).as("results of seed %d", seed).isGreaterThanOrEqualTo(first);
            }
        }
    }

    /** A job that copies each record from one of its topics to the next. The first topic keeps getting records. */
    private static final class Chain {
        private final List<TopicPartition> partitions = new ArrayList<>(List.of(INPUT));
        private final Random random;

        /** The end of each topic, which is also the offset in the topic before it. The last number counts the results. */
        private final long[] ends;

        Chain(int topics, Random random) {
            this.random = random;
            this.ends = new long[topics + 1];
            for (int i = 1; i < topics; i++) {
                partitions.add(new TopicPartition("repartition-" + i, 0));
            }
            ends[0] = random.nextInt(20);
        }

        void work() {
            ends[0] += random.nextInt(2);
            int topic = random.nextInt(partitions.size());
            ends[topic + 1] = Math.min(ends[topic], ends[topic + 1] + random.nextInt(20));
        }

        long results() {
            return ends[partitions.size()];
        }

        Backlog backlog() {
            var backlog = new Backlog(new HashMap<>(), new HashMap<>(), false);
            for (int i = 0; i < partitions.size(); i++) {
                backlog.offsets().put(partitions.get(i), ends[i + 1]);
                backlog.ends().put(partitions.get(i), ends[i]);
            }
            return backlog;
        }
    }
}
