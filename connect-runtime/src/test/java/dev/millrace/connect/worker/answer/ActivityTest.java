package dev.millrace.connect.worker.answer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.json.LenientJson;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ActivityTest {
    private final Activity published = new Activity(
            RunState.RUNNING,
            7,
            new Activity.Flow(400, 200, 1, 30L, 1_000L, null, null),
            0,
            null,
            null,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            null,
            List.of(),
            null,
            null,
            null,
            Map.of(),
            Map.of());

    @Test
    void a_recent_rate_is_shown() {
        assertThat(published.at(4_000)).isEqualTo(published);
    }

    @Test
    void the_rate_of_a_silent_worker_falls_to_zero() {
        assertThat(published.at(12_000).flow()).isEqualTo(new Activity.Flow(400, 0, 1, 30L, 1_000L, null, null));
    }

    @Test
    void has_no_warnings_when_an_earlier_release_has_published_it() throws IOException {
        assertThat(new ObjectMapper()
                        .readValue("{\"state\": \"RUNNING\", \"failures\": []}", Activity.class)
                        .warnings())
                .isEmpty();
    }

    @Test
    void a_trouble_keeps_its_problem_as_json() {
        Problem problem = Code.BAD_ROW.of("{}: no key; set {pk.mode=none}", Term.row("t", 1, 2));
        var trouble = new Trouble(Trouble.State.FAILED, problem, 7);

        assertThat(LenientJson.read(LenientJson.bytes(trouble), Trouble.class)).isEqualTo(trouble);
        assertThat(LenientJson.JSON.valueToTree(problem).toString())
                .contains("\"remedy\":\"set pk.mode=none\"", "\"transient\":false");
    }

    @Test
    void a_trouble_of_an_earlier_release_has_the_general_code() {
        assertThat(LenientJson.read("{\"state\": \"FAILED\", \"cause\": \"down\", \"since\": 7}", Trouble.class)
                        .problem())
                .isEqualTo(Problem.of(Code.OTHER, "down"));
    }
}
