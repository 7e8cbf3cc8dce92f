package dev.millrace.cli.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.report.RunReport;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopySummaryTest {

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            true  ; false ; 1200 ; 1 ; Copied 1,200 rows in 2.5 s, 1 row filtered
            true  ; false ; 0    ; 0 ; Nothing copied: --fresh reads all rows again
            false ; true  ; 7    ; 0 ; Stopped after about 7 rows in 2.5 s: the same command continues
            false ; false ; 7    ; 0 ; Incomplete after 7 rows in 2.5 s
            """)
    void has_the_outcome_the_warnings_and_the_data_folder(
            boolean through, boolean stopped, long written, long filtered, String outcome) {
        List<Account> parts = List.of(
                new Account(
                        "a",
                        Account.Kind.SOURCE,
                        written + filtered,
                        written,
                        filtered,
                        0,
                        List.of(Problem.of(Code.OTHER, "late")),
                        0,
                        0,
                        0),
                new Account("b", Account.Kind.SINK, written, written, 0, 0, List.of(), 0, 0, 0));
        var report = new RunReport(
                "copy-1",
                through,
                stopped,
                2.5,
                parts,
                Map.of(),
                Map.of(),
                List.of(),
                "data/copy-1",
                "",
                List.of(),
                List.of());

        assertThat(CopySummary.lines(report, false))
                .containsExactly(outcome, "  warning: late", "  data in data/copy-1");
    }

    @Test
    void says_that_no_rows_are_new_only_without_a_warning() {
        List<Account> parts = List.of(new Account("a", Account.Kind.SOURCE, 0, 0, 0, 0, List.of(), 0, 0, 0));
        var report = new RunReport(
                "copy-1", true, false, 2.5, parts, Map.of(), Map.of(), List.of(), "", "", List.of(), List.of());

        assertThat(CopySummary.lines(report, false)).startsWith("No new rows: --fresh reads all rows again");
    }
}
