package dev.millrace.connector.elasticsearch.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.elasticsearch.Worker;
import dev.millrace.connector.elasticsearch.sink.ElasticsearchSinkConfig.Malformed;
import dev.millrace.connector.elasticsearch.sink.document.Change;
import dev.millrace.connector.elasticsearch.sink.document.Change.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ConflictsTest {

    private static final long NONE = Long.MAX_VALUE;

    private final List<Long> reported = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final AtomicLong freeBytes = new AtomicLong(10_000);
    private final Conflicts conflicts = new Conflicts(
            new Refusals(
                    (record, error) -> {
                        reported.add(record.kafkaOffset());
                        return CompletableFuture.completedFuture(null);
                    },
                    Malformed.FAIL),
            warning -> warnings.add(warning.toString()),
            freeBytes);

    private static Change change(String id, long offset) {
        return new Change(Worker.record(offset, id, Map.of()), "orders", id, Action.INDEX, offset, true, null);
    }

    @Test
    void a_conflict_holds_its_offset_until_the_record_of_the_stored_version_comes() {
        conflicts.add(change("a", 3), 20);
        conflicts.onFinished(change("b", 19));
        conflicts.judge(20, 21, false, 0);
        assertThat(conflicts.firstHeldOffset()).isEqualTo(3);
        conflicts.onFinished(change("a", 20));
        conflicts.judge(21, 21, true, 0);
        assertThat(conflicts.firstHeldOffset()).isEqualTo(NONE);
        assertThat(reported).isEmpty();
        assertThat(warnings).isEmpty();
        assertThat(freeBytes).hasValue(10_000);
    }

    @Test
    void a_change_is_lost_when_the_partition_passes_the_stored_version_without_its_document() {
        conflicts.add(change("a", 3), 20);
        conflicts.onFinished(change("b", 20));
        conflicts.judge(21, 21, false, 0);
        assertThat(reported).containsExactly(3L);
        assertThat(warnings).singleElement().asString().contains("external.version.header");
        assertThat(conflicts.firstHeldOffset()).isEqualTo(NONE);
    }

    @Test
    void a_change_is_lost_when_the_input_ends_and_all_changes_are_finished() {
        conflicts.add(change("a", 3), 20);
        conflicts.judge(4, 10, true, 0);
        assertThat(reported).isEmpty();
        conflicts.judge(10, 10, true, 0);
        assertThat(reported).containsExactly(3L);
    }

    @Test
    void the_user_is_warned_when_the_partition_is_too_slow_for_a_repeat() {
        conflicts.add(change("a", 3), 1_000_000);
        conflicts.judge(4, 4, false, 0);
        conflicts.judge(50_000, 50_000, false, Conflicts.PERIOD_MS);
        assertThat(warnings).isEmpty();
        conflicts.judge(50_010, 50_010, false, 2 * Conflicts.PERIOD_MS);
        assertThat(warnings).singleElement().asString().contains("topic orders", "external.version.header");
        assertThat(conflicts.firstHeldOffset()).isEqualTo(NONE);
        assertThat(reported).isEmpty();
    }

    @Test
    void conflicts_beyond_the_memory_are_warned_of_with_the_others() {
        for (int offset = 0; offset < 1000; offset++) {
            conflicts.add(change("k" + offset, offset), 5000 + offset);
        }
        conflicts.judge(1000, 1000, true, 0);
        assertThat(reported).hasSizeBetween(1, 100);
        assertThat(warnings).anyMatch(warning -> warning.contains("more changes than can be set aside"));
    }

    @Test
    void a_lost_change_that_fails_the_task_keeps_holding_its_offset() {
        Conflicts strict = new Conflicts(
                new Refusals(null, Malformed.FAIL), warning -> warnings.add(warning.toString()), freeBytes);
        strict.add(change("a", 3), 20);
        assertThatThrownBy(() -> strict.judge(4, 4, true, 0)).hasMessageContainingAll("offset 3", "version 20");
        assertThat(strict.firstHeldOffset()).isEqualTo(3);
    }
}
