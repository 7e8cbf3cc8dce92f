package dev.millrace.connect.task.error;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.Stage;
import dev.millrace.connect.task.TaskCounters;
import dev.millrace.connect.task.TaskStoppingException;
import dev.millrace.connect.task.VirtualClock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.junit.jupiter.api.Test;

class ErrorHandlerTest {

    private static final RetriableException OUTAGE =
            new RetriableException("the registry is unavailable", new NetworkException());

    private final VirtualClock clock = new VirtualClock();
    private final TaskCounters counters = new TaskCounters();
    private final List<FailedRecord> reported = new ArrayList<>();
    private final Queue<RuntimeException> failures = new ArrayDeque<>();
    private final Function<String, String> step = input -> {
        RuntimeException failure = failures.poll();
        if (failure != null) {
            throw failure;
        }
        return input.toUpperCase(Locale.ROOT);
    };
    private CompletableFuture<Void> report = CompletableFuture.completedFuture(null);

    private ErrorHandler handler(Map<String, String> config) {
        return new ErrorHandler(
                new TaskId("c", 0),
                ErrorPolicy.of(config),
                List.of(failed -> {
                    reported.add(failed);
                    return report;
                }),
                clock,
                counters);
    }

    private String run(ErrorHandler handler) throws RecordSkippedException {
        return handler.run(Stage.TRANSFORMATION, String.class, step, "x");
    }

    private String convert(ErrorHandler handler) throws RecordSkippedException {
        return handler.run(Stage.VALUE_CONVERTER, String.class, step, "x");
    }

    @Test
    void lets_what_works_through() throws RecordSkippedException {
        assertThat(run(handler(Map.of()))).isEqualTo("X");
    }

    @Test
    void tolerates_nothing_by_default() {
        failures.add(new IllegalStateException("odd"));

        assertThatThrownBy(() -> run(handler(Map.of())))
                .isInstanceOf(ConnectException.class)
                .hasStackTraceContaining("Tolerance exceeded")
                .hasMessageContaining("odd");
        assertThat(reported).isEmpty();
    }

    @Test
    void waits_out_the_outage_of_a_converter_and_shows_why() throws RecordSkippedException {
        failures.addAll(Collections.nCopies(8, OUTAGE));

        assertThat(convert(handler(Map.of("errors.tolerance", "all")))).isEqualTo("X");
        assertThat(clock.pauses).hasSize(8).startsWith(300L, 600L).endsWith(5_000L);
        assertThat(counters.vitals().takeSetback()).asString().startsWith("the registry is unavailable");
        assertThat(counters.lastError()).isNull();
        assertThat(counters.failed()).isZero();
    }

    @Test
    void fails_after_half_a_minute_of_a_converters_outage_unless_it_retries_for_ever() throws RecordSkippedException {
        failures.addAll(Collections.nCopies(100, OUTAGE));

        assertThatThrownBy(() -> convert(handler(Map.of("errors.tolerance", "all"))))
                .isExactlyInstanceOf(ConnectException.class)
                .hasMessage("the registry is unavailable");
        assertThat(failures).hasSize(90);
        assertThat(convert(handler(Map.of("errors.retry.timeout", "-1")))).isEqualTo("X");
    }

    @Test
    void stops_during_the_outage_of_a_converter() {
        failures.add(OUTAGE);
        clock.stopping = true;

        assertThatThrownBy(() -> convert(handler(Map.of()))).isInstanceOf(TaskStoppingException.class);
    }

    @Test
    void fails_and_skips_no_record_when_the_outage_of_a_converter_outlasts_a_limit() {
        failures.addAll(Collections.nCopies(100, OUTAGE));

        assertThatThrownBy(() -> convert(handler(Map.of("errors.tolerance", "all", "errors.retry.timeout", "1000"))))
                .isExactlyInstanceOf(ConnectException.class)
                .hasMessage("the registry is unavailable");
        assertThat(clock.pauses).containsExactly(300L, 600L);
        assertThat(reported).isEmpty();
    }

    @Test
    void never_skips_a_record_for_a_converter_whose_settings_are_refused() {
        failures.add(new ConnectException("the login is wrong", new ConfigException("refused")));

        assertThatThrownBy(() -> convert(handler(Map.of("errors.tolerance", "all"))))
                .hasMessage("the login is wrong");
        assertThat(reported).isEmpty();
    }

    @Test
    void follows_the_policy_for_other_failures_of_converters_and_for_transforms() {
        ErrorHandler handler = handler(Map.of("errors.tolerance", "all"));
        failures.addAll(List.of(
                OUTAGE,
                new RetriableException("busy", new TimeoutException()),
                new DataException("odd", new ConfigException("odd"))));

        assertThatThrownBy(() -> run(handler)).isInstanceOf(RecordSkippedException.class);
        assertThatThrownBy(() -> convert(handler)).isInstanceOf(RecordSkippedException.class);
        assertThatThrownBy(() -> convert(handler)).isInstanceOf(RecordSkippedException.class);
        assertThat(clock.pauses).isEmpty();
    }

    @Test
    void neither_retries_nor_tolerates_a_full_heap() {
        failures.add(new RetriableException("busy", new OutOfMemoryError("Java heap space")));

        assertThatThrownBy(() -> run(handler(Map.of("errors.tolerance", "all", "errors.retry.timeout", "-1"))))
                .hasRootCauseInstanceOf(OutOfMemoryError.class);
        assertThat(reported).isEmpty();
    }

    @Test
    void retries_nothing_by_default() {
        failures.add(new RetriableException("busy"));

        assertThatThrownBy(() -> run(handler(Map.of()))).isInstanceOf(ConnectException.class);
        assertThat(clock.pauses).isEmpty();
    }

    @Test
    void retries_with_growing_delays_while_there_is_time() throws RecordSkippedException {
        for (int i = 0; i < 4; i++) {
            failures.add(new RetriableException("busy"));
        }

        assertThat(run(handler(Map.of("errors.retry.timeout", "60000", "errors.retry.delay.max.ms", "1000"))))
                .isEqualTo("X");
        assertThat(clock.pauses).containsExactly(300L, 600L, 1_000L, 1_000L);
        assertThat(counters.retried()).isEqualTo(4);
    }

    @Test
    void ends_retrying_when_the_time_is_over() {
        for (int i = 0; i < 100; i++) {
            failures.add(new RetriableException("busy"));
        }

        assertThatThrownBy(() -> run(handler(Map.of("errors.retry.timeout", "1000"))))
                .isInstanceOf(ConnectException.class);
        assertThat(clock.pauses).containsExactly(300L, 600L);
    }

    @Test
    void retries_without_end_when_told_so() throws RecordSkippedException {
        for (int i = 0; i < 50; i++) {
            failures.add(new RetriableException("busy"));
        }

        assertThat(run(handler(Map.of("errors.retry.timeout", "-1")))).isEqualTo("X");
    }

    @Test
    void ends_retrying_when_the_task_is_to_stop() {
        failures.add(new RetriableException("busy"));
        failures.add(new RetriableException("busy"));
        clock.stopping = true;

        assertThatThrownBy(() -> run(handler(Map.of("errors.retry.timeout", "-1"))))
                .isInstanceOf(ConnectException.class);
    }

    @Test
    void does_not_retry_what_cannot_pass() {
        failures.add(new IllegalStateException("odd"));

        assertThatThrownBy(() -> run(handler(Map.of("errors.retry.timeout", "-1"))))
                .isInstanceOf(ConnectException.class);
        assertThat(clock.pauses).isEmpty();
    }

    @Test
    void reports_and_counts_what_it_tolerates() {
        failures.add(new IllegalStateException("odd"));

        assertThatThrownBy(() -> run(handler(Map.of("errors.tolerance", "all"))))
                .isInstanceOf(RecordSkippedException.class);
        assertThat(reported).hasSize(1);
        assertThat(counters.failed()).isEqualTo(1);
        assertThat(counters.lastError()).asString().contains("odd");
    }

    @Test
    void does_not_lose_a_report_that_could_not_be_made() {
        failures.add(new IllegalStateException("odd"));
        report = CompletableFuture.failedFuture(new IllegalStateException("no leader"));
        ErrorHandler handler = handler(Map.of("errors.tolerance", "all"));
        assertThatThrownBy(() -> run(handler)).isInstanceOf(RecordSkippedException.class);

        assertThatThrownBy(handler::awaitReports)
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining("no leader");
    }
}
