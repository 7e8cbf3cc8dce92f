package dev.millrace.connect.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.task.error.Failures;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.net.ConnectException;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WarningsTest {

    private final Warnings warnings = new Warnings();

    @Test
    void a_note_replaces_only_that_of_its_own_task() {
        warnings.addNote("a", Code.LEFT_OUT.note("Left out:", List.of("view v")));
        warnings.addNote("b", Code.LEFT_OUT.note("Left out:", List.of("check\nc")));
        warnings.addNote("a", Code.LEFT_OUT.note("Left out:", List.of("view v, w")));

        assertThat(lines()).containsExactly("Left out:\nview v, w", "Left out:\ncheck c");
    }

    @Test
    void keeps_a_long_warning_with_a_code_whole_and_once() {
        String list = "table, ".repeat(200);

        warnings.add("a", Problem.of(Code.LEFT_OUT, list), null);
        add("a", list, null);

        assertThat(lines()).containsExactly(list);
    }

    @Test
    void other_warnings_do_not_crowd_out_one_that_decides_a_verdict() {
        IntStream.range(0, 30).forEach(number -> add("logger " + number, "warning " + number, null));

        warnings.add("a", Problem.of(Code.UNCERTAIN_ROWS, "early values"), null);

        assertThat(lines()).contains("early values");
    }

    @Test
    void keeps_each_text_once() {
        add("a", "first", null);
        add("b", "second", null);
        add("a", "first", null);

        assertThat(lines()).containsExactly("first", "second");
    }

    @Test
    void leaves_room_beside_a_logger_that_warns_of_each_record() {
        IntStream.range(0, 1_000).forEach(row -> add("noisy", "row " + row, null));
        add("quiet", "check the zone", null);

        assertThat(lines()).hasSize(10).endsWith("check the zone", Warnings.MORE);
    }

    @Test
    void an_outage_takes_only_its_own_warnings_with_it() {
        add("a", "Will reconnect", new ConnectException());
        add("a", "No luck with the query (Connection refused), will retry", null);
        add("a", "12 records are lost", null);
        add("a", "A value is rounded", new ArithmeticException());

        warnings.endOutage(List.of(
                Failures.problem(new SQLException("can't read orders", new ConnectException("Connection refused")))));

        assertThat(lines()).containsExactly("12 records are lost", "A value is rounded");
    }

    @Test
    void is_bounded_in_number_and_length() {
        IntStream.range(0, 1_000).forEach(logger -> add("l" + logger, logger + "x".repeat(10_000), null));

        assertThat(lines()).hasSize(21).allMatch(line -> line.length() < 510);
    }

    @Test
    void an_outage_ends_a_raised_warning_by_its_code_and_not_by_its_words() {
        warnings.add("a", Code.UNREACHABLE.of("Files given up"), null);
        warnings.add("a", Code.INCOMPLETE_TARGET.of("Rows are lost: Connection refused"), null);

        warnings.endOutage(List.of(Code.UNREACHABLE.of("Connection refused")));

        assertThat(lines()).containsExactly("Rows are lost: Connection refused");
    }

    @Test
    void withdraws_the_warnings_with_a_code_and_a_subject() {
        warnings.add("a", Code.MISSING_TABLE.of("{} is gone", Term.table("x")), null);
        warnings.add("a", Code.MISSING_TABLE.of("{} is gone", Term.table("y")), null);
        warnings.add("a", Code.MISSING_KEY.of("{} has no key", Term.table("x")), null);

        warnings.withdraw(Problem.of(Code.MISSING_TABLE, Term.table("x")));

        assertThat(lines()).containsExactly("y is gone", "x has no key");
    }

    private void add(String logger, String line, Throwable thrown) {
        warnings.add(logger, Problem.of(Code.OTHER, line), thrown);
    }

    private List<String> lines() {
        return warnings.all().stream().map(Problem::toString).toList();
    }

    @Test
    void warnings_that_decide_verdicts_have_more_room() {
        var all = new Warnings();
        for (int table = 0; table < 60; table++) {
            all.add("counts", Code.NEEDS_REPAIR.of("table {} was emptied", table), null);
        }
        assertThat(all.all()).hasSize(60);
    }
}
