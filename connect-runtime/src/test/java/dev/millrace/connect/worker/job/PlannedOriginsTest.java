package dev.millrace.connect.worker.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.task.FakePositions;
import dev.millrace.rows.position.Position;
import dev.millrace.rows.position.Positions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** A job reads the topic "in", and writes "out". */
class PlannedOriginsTest {
    private static PlannedOrigins.Writer mirror(String topics, boolean isAwaited) {
        return new PlannedOrigins.Writer(
                true, List.of(topics), Map::of, read -> isAwaited, () -> false, topic -> false);
    }

    /** @param inputs null for a job that has not started */
    private static PlannedOrigins.Writer job(String inputs, String output, boolean isAwaited) {
        return new PlannedOrigins.Writer(
                false,
                List.of(output),
                () -> inputs == null ? Map.of() : Map.of("inputs", new Positions.Note(0, inputs)),
                read -> isAwaited,
                () -> false,
                topic -> false);
    }

    private static Set<String> search(PlannedOrigins.Writer... writers) {
        return PlannedOrigins.search(Set.of("in"), Set.of("out"), List.of(writers));
    }

    @Test
    void a_job_waits_for_the_claims_of_its_mirrors_and_of_the_jobs_between() {
        assertThat(search(mirror("i*", true))).isNull();
        assertThat(search(job(null, "in", true))).isNull();
        assertThat(search(mirror("shop.*", false), job("shop.a,events", "in", true)))
                .isNull();
        assertThat(search(mirror("shop.*", false), job("shop.a,events", "in", false)))
                .containsOnly("shop.a", "events");
    }

    @Test
    void it_waits_for_the_claim_of_a_table_that_is_added_to_a_mirror() {
        var mirror = new PlannedOrigins.Writer(
                true, List.of("shop.*"), Map::of, read -> read.contains("shop.added"), () -> false, topic -> false);

        assertThat(search(mirror, job("shop.a,shop.added", "in", false))).isNull();
        assertThat(search(mirror, job("shop.a", "in", false))).containsOnly("shop.a");
    }

    @Test
    void it_waits_neither_for_other_mirrors_nor_for_plain_jobs_nor_in_a_loop() {
        assertThat(search(mirror("shop.*", true), job("events", "in", true))).containsOnly("events");
        assertThat(search(mirror("shop.*", false), job("shop.a,out", "in", true)))
                .contains("out");
    }

    @Test
    void a_position_is_outdated_until_it_has_the_ends_at_which_the_mirror_has_caught_up() {
        var positions = new FakePositions();
        var isCatchingUp = new AtomicBoolean(true);
        var mirror = new PlannedOrigins.Writer(
                true, List.of("in"), Map::of, read -> false, isCatchingUp::get, topic -> false);
        var origins = new PlannedOrigins(positions, Set.of("in"), Set.of("out"), () -> List.of(mirror));
        positions.ends = at(1).ends();
        assertThat(origins.isOutdated(at(1))).isTrue();

        positions.ends = at(2).ends();
        isCatchingUp.set(false);
        assertThat(origins.isOutdated(at(1))).isTrue();

        positions.ends = at(3).ends();
        assertThat(origins.isOutdated(at(2))).isFalse();
    }

    private static Position at(long end) {
        var ends = Map.of(new TopicPartition("in", 0), end);
        return new Position(end, ends, ends);
    }
}
