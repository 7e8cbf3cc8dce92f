package dev.millrace.streams.operator.window;

import static dev.millrace.streams.operator.window.WindowedJob.ms;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.kstream.EmitStrategy;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.kstream.SessionWindows;
import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.testing.TopologyDriver;
import java.util.Comparator;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

class SessionAggregateOperatorTest {

    private static final SessionWindows SESSIONS = SessionWindows.ofInactivityGapAndGrace(ms(10), ms(20));

    private final WindowedJob job = new WindowedJob();

    @Test
    void a_record_between_two_sessions_merges_them() {
        TopologyDriver driver = job.start(job.grouped.windowedBy(SESSIONS).count(Materialized.as("visits")));

        job.pipe("a", 0, 20, 10);

        assertThat(job.results())
                .containsExactly("a[0,0]=1", "a[20,20]=1", "a[0,0]=null", "a[20,20]=null", "a[0,20]=3");
        assertThat(driver.<String, Long>getSessionStore("visits").fetchSession("a", 0, 20))
                .isEqualTo(3);
    }

    @Test
    void a_cache_leaves_out_the_sessions_between_two_commits() {
        TopologyDriver driver = job.start(job.grouped.windowedBy(SESSIONS).count());
        driver.commitWhenTold();

        job.pipe("a", 0, 20, 10);
        driver.commit();

        assertThat(job.results()).containsExactly("a[0,20]=3");
    }

    @Test
    void a_session_is_open_exactly_a_gap_after_its_end() {
        job.start(job.grouped
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(ms(10)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count());

        job.pipe("a", 10);
        job.pipe("b", 20);
        job.pipe("a", 20, 31);

        assertThat(job.results()).containsExactly("a[10,20]=2", "b[20,20]=1");
    }

    @Test
    void a_session_that_idle_input_has_closed_is_not_extended() {
        job.builder.closeWindowsWhenIdle(ms(100));
        TopologyDriver driver = job.start(job.grouped
                .windowedBy(SESSIONS)
                .emitStrategy(EmitStrategy.onWindowClose())
                .count());
        job.pipe("a", 0, 5);
        driver.advanceWallClockTime(ms(100));

        job.pipe("a", 4, 6);
        driver.endInput();

        assertThat(job.results()).containsExactly("a[0,5]=2", "a[6,6]=1");
        assertThat(driver.counters().droppedLate.sum()).isEqualTo(1);
    }

    @Test
    void closed_sessions_leave_the_store_and_the_changelog() {
        TopologyDriver driver = job.start(job.grouped.windowedBy(SESSIONS).count(Materialized.as("visits")));

        job.pipe("a", 0, 5, 1000);
        driver.crash();

        assertThat(driver.getSessionStore("visits").all())
                .containsExactly(KeyValue.pair(new Windowed<>("a", new Window(1000, 1000)), 1L));
    }

    @Test
    void sessions_can_be_ranked() {
        KTable<Windowed<String>, Long> visits = job.grouped.windowedBy(SESSIONS).count();
        visits.topN(1, Comparator.<Long>reverseOrder())
                .toStream()
                .map((rank, best) -> KeyValue.pair(
                        best.key().key() + best.key().window().end(),
                        best.value().toString()))
                .to("best", Produced.with(Serdes.String(), Serdes.String()));
        TopologyDriver driver = job.start(visits);
        driver.commitWhenTold();

        job.pipe("a", 0);
        job.pipe("b", 1, 7);
        driver.commit();

        assertThat(job.lines("best")).last().isEqualTo("b7=2");
    }
}
