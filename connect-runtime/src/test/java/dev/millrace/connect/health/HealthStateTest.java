package dev.millrace.connect.health;

import static dev.millrace.connect.health.HealthState.QUIET_MS;
import static dev.millrace.connect.health.HealthState.SETTLE_MS;
import static dev.millrace.connect.health.HealthState.STALL_MS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.health.Symptoms.Evidence;
import dev.millrace.connect.health.Symptoms.Standstill;
import dev.millrace.connect.health.Trouble.State;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class HealthStateTest {

    private static final long LOOK_MS = 500;
    private static final long HOUR_MS = 3_600_000;
    private static final Symptoms FAILURE =
            new Symptoms(Problem.of(Code.OTHER, "no table"), false, null, null, null, Evidence.PASSED);
    private static final Symptoms SETBACK =
            new Symptoms(null, false, null, Problem.of(Code.OTHER, "refused"), null, Evidence.NONE);
    private static final Symptoms OUTAGE =
            new Symptoms(null, false, Problem.of(Code.OTHER, "down"), null, null, Evidence.PASSED);

    private HealthState health = new HealthState(null);
    private long nowMs;

    private static Symptoms calm(Evidence evidence) {
        return new Symptoms(null, false, null, null, null, evidence);
    }

    private static Symptoms waiting(long sinceMs) {
        return new Symptoms(null, false, null, null, new Standstill("no answer", sinceMs), Evidence.NONE);
    }

    /** Shows the symptoms now, and again and again for a time. */
    private Trouble after(long durationMs, Symptoms symptoms) {
        for (long endMs = nowMs + durationMs; nowMs <= endMs; nowMs += LOOK_MS) {
            health.onLook(symptoms, nowMs);
        }
        return health.trouble();
    }

    @Nested
    class a_healthy_part {

        @Test
        void needs_no_evidence() {
            assertThat(after(HOUR_MS, calm(Evidence.NONE))).isNull();
        }

        @Test
        void does_not_show_a_retry_that_succeeds_soon() {
            assertThat(after(SETTLE_MS - LOOK_MS, SETBACK)).isNull();
            assertThat(after(0, calm(Evidence.PASSED))).isNull();
            assertThat(health.isClear()).isTrue();
        }

        @Test
        void retries_while_it_says_so_although_other_records_pass() {
            assertThat(after(HOUR_MS, OUTAGE)).isEqualTo(new Trouble(State.RETRYING, "down", 0));
            assertThat(after(SETTLE_MS, calm(Evidence.NONE))).isNull();
        }

        @Test
        void stalls_from_the_start_of_a_long_wait_until_its_end() {
            assertThat(after(STALL_MS - LOOK_MS, waiting(0))).isNull();
            assertThat(after(0, waiting(0))).isEqualTo(new Trouble(State.STALLED, "no answer", 0));
            assertThat(after(SETTLE_MS, calm(Evidence.NONE))).isNull();
        }

        @Test
        void keeps_the_start_of_a_stall_that_ends_in_an_error() {
            after(STALL_MS, waiting(0));
            after(0, SETBACK);

            assertThat(after(HOUR_MS, waiting(nowMs))).isEqualTo(new Trouble(State.RETRYING, "refused", 0));
        }
    }

    @Nested
    class a_part_that_retries {

        @BeforeEach
        void fail_a_call() {
            after(0, SETBACK);
        }

        @Test
        void stays_so_until_a_record_passes() {
            assertThat(after(HOUR_MS, calm(Evidence.NONE))).isEqualTo(new Trouble(State.RETRYING, "refused", 0));
            assertThat(after(SETTLE_MS, calm(Evidence.PASSED))).isNull();
        }

        @Test
        void recovers_without_records_when_it_reaches_its_other_end() {
            after(HOUR_MS, calm(Evidence.NONE));

            assertThat(after(SETTLE_MS, calm(Evidence.REACHED))).isNull();
        }

        @Test
        void recovers_late_if_it_only_idles() {
            assertThat(after(QUIET_MS - LOOK_MS, calm(Evidence.IDLE))).isNotNull();
            assertThat(after(0, calm(Evidence.IDLE))).isNull();
        }

        @Test
        void stays_so_between_attempts_that_are_a_minute_apart() {
            after(60_000, calm(Evidence.IDLE));
            long secondMs = nowMs;

            for (int attempt = 0; attempt < 5; attempt++) {
                after(0, SETBACK);
                assertThat(after(60_000, calm(Evidence.IDLE)))
                        .isEqualTo(new Trouble(State.RETRYING, "refused", secondMs));
            }
        }

        @Test
        void has_no_trouble_in_a_pause() {
            after(SETTLE_MS, SETBACK);

            assertThat(after(0, new Symptoms(null, true, OUTAGE.outage(), SETBACK.setback(), null, Evidence.NONE)))
                    .isNull();
        }
    }

    @Nested
    class a_part_that_has_failed {

        @BeforeEach
        void fail() {
            assertThat(after(0, FAILURE)).isEqualTo(new Trouble(State.FAILED, "no table", 0));
        }

        @Test
        void stays_in_trouble_through_its_restarts() {
            assertThat(after(HOUR_MS, calm(Evidence.NONE))).isEqualTo(new Trouble(State.RETRYING, "no table", 0));
            assertThat(after(0, FAILURE)).isEqualTo(new Trouble(State.FAILED, "no table", 0));
        }

        @Test
        void has_not_recovered_with_the_records_just_before_the_next_failure() {
            after(SETTLE_MS - LOOK_MS, calm(Evidence.PASSED));

            assertThat(after(0, FAILURE).since()).isZero();
        }

        @Test
        void stays_in_trouble_on_another_worker_until_a_record_passes() {
            health = new HealthState(health.trouble());

            assertThat(after(HOUR_MS, calm(Evidence.NONE))).isEqualTo(new Trouble(State.RETRYING, "no table", 0));
            assertThat(after(SETTLE_MS, calm(Evidence.PASSED))).isNull();
        }
    }
}
