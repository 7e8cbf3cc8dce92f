package dev.millrace.connect.worker.answer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connect.health.Trouble;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WithoutMessagesTest {

    private static final String RECORD = "4111-1111";
    private static final String TRACE = """
            org.apache.kafka.connect.errors.ConnectException: Tolerance exceeded for %1$s
            \tat dev.millrace.Task.run(Task.java:1)
            Caused by: java.lang.NumberFormatException: For input string: "%1$s"
            and com.shop.CardError in a second line
            \t... 3 more
            """.formatted(RECORD);

    @Test
    void keeps_only_the_class_of_the_innermost_exception() {
        assertThat(WithoutMessages.text(TRACE))
                .startsWith("java.lang.NumberFormatException [hidden")
                .doesNotContain(RECORD, "CardError", "\n");
    }

    @Test
    void keeps_nothing_of_a_text_without_an_exception() {
        assertThat(WithoutMessages.text("ada.example.Org: " + RECORD)).startsWith("[hidden");
    }

    @Test
    void leaves_no_message_in_a_status() {
        var status = new ConnectorStatus(
                "sink",
                new ConnectorStatus.Connector(RunState.FAILED, "w:1", TRACE, null),
                List.of(
                        new ConnectorStatus.Task(0, RunState.FAILED, "w:1", TRACE, null),
                        new ConnectorStatus.Task(1, RunState.RUNNING, "w:1", null, null)),
                ConnectorType.SINK);

        ConnectorStatus shown = WithoutMessages.of(status);

        assertThat(shown.toString()).doesNotContain(RECORD);
        assertThat(shown.tasks().get(1)).isEqualTo(status.tasks().get(1));
    }

    @Test
    void leaves_no_message_in_the_details_of_a_status() {
        Problem problem = Problem.of(Code.BAD_ROW, TRACE, Term.column(RECORD));
        var trouble = new Trouble(Trouble.State.RETRYING, problem, 1);
        var activity = new Activity(
                RunState.FAILED,
                1,
                new Activity.Flow(77, 0, 1, null, null, TRACE, null),
                0,
                null,
                null,
                List.of(new Activity.Failure(1, "w:1", TRACE, problem)),
                List.of("Rounded " + RECORD),
                List.of(1L),
                List.of(problem),
                trouble,
                List.of(),
                null,
                null,
                null,
                Map.of(),
                Map.of());
        var part = new StatusDetails.Part(0, RunState.FAILED, "w:1", null, activity);

        StatusDetails shown = WithoutMessages.of(
                new StatusDetails("sink", ConnectorType.SINK, true, part, List.of(part), null, trouble));

        assertThat(shown.toString()).doesNotContain(RECORD);
        assertThat(new ObjectMapper().valueToTree(shown).toString())
                .doesNotContain(RECORD)
                .contains("BAD_ROW");
        assertThat(shown.records()).isEqualTo(77);
    }
}
