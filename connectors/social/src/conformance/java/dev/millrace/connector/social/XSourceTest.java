package dev.millrace.connector.social;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class XSourceTest extends NetworkContract<LocalX> {

    XSourceTest() throws IOException {
        super(new LocalX());
    }

    @Test
    void replaces_its_own_rules_and_leaves_others() {
        var foreign = new LocalX.Rule("1", "cats", "another program");
        var kept = new LocalX.Rule("2", "#java", "millrace:news");
        server.rules.addAll(List.of(foreign, kept, new LocalX.Rule("3", "#old", "millrace:news")));

        connected("name=news", "x.rules=#java\n\n \"one, two\" lang:en");

        assertThat(server.rules)
                .containsExactly(foreign, kept, new LocalX.Rule("new", "\"one, two\" lang:en", "millrace:news"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x.rules=a AND b    | X refuses the rule 'a AND b' (Ambiguous AND): correct x.rules
            x.rules=           | x.rules is empty and the app has no other rules
            access.token=wr0ng | answered 401 (Invalid: Bearer [hidden]): set access.token
            """)
    void fails_with_the_reason(String setting, String message) {
        assertThatThrownBy(() -> started(setting).read(1)).hasMessageContaining(message);
    }

    @Test
    void backs_off_by_the_kind_of_error_and_asks_for_the_missed_minutes() {
        List.of(503, 500, 429, 429).forEach(status -> server.refuse(status, Map.of()));

        assertThat(connected().delaysMs).containsExactly(5_000L, 10_000L, 60_000L, 120_000L);
        assertThat(server.streamRequests()).singleElement().asString().endsWith("backfill_minutes=4");
    }

    @Test
    void reconnects_at_once_after_an_operational_disconnect_and_asks_for_no_backfill_without_the_setting() {
        RunningTask task = connected("x.backfill.minutes=0");
        server.publish(1);
        server.send("{\"errors\":[{\"title\":\"operational-disconnect\"}]}");

        RunningTask.waitUntil(() -> server.streamRequests().size() == 2);

        assertThat(task.delaysMs).containsExactly(0L);
        assertThat(server.streamRequests()).noneMatch(request -> request.contains("backfill"));
    }

    @Test
    void backs_off_from_a_stream_that_ends_in_its_first_message() {
        RunningTask task = connected("malformed.messages=fail");
        server.write("{\"data\":{\"id");
        server.endStreams();
        server.publish(1);

        assertThat(task.numbers(1)).containsExactly(1);
        assertThat(task.delaysMs).containsExactly(250L);
    }
}
