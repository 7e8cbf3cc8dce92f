package dev.millrace.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

class QueryTest extends BrowserCase {

    @Test
    void shows_a_mistake_at_its_line_then_answers_and_follows() throws Exception {
        server.send(
                "query-sales", sale("DE", "0.10"), sale(HOSTILE + "\\u001b", "9007199254740993.5"), sale("DE", "0.20"));
        browser.open("#/query");
        browser.fill("Find a table", "query-sales");
        browser.click("query-sales");
        browser.until(() -> assertThat(browser.text(".cm-line")).isEqualTo("SELECT * FROM \"query-sales\""));

        browser.press(" WHERE 1/amo");
        browser.awaitTextIn(".cm-tooltip-autocomplete", "amount");
        browser.press(Keys.ESCAPE, "unt > 0 ORDER BY");
        browser.click("Columns of query-sales");
        browser.click("country");
        browser.awaitTextIn(".cm-line", "WHERE 1/amount > 0 ORDER BY country");

        run("SELECT country,\nsum(amuont) FROM \"query-sales\" GROUP BY 1");
        browser.awaitTextIn("[role=alert]", "Line 2", "did you mean 'amount'?", "sum(amuont)");
        assertThat(browser.texts(".sql-keyword")).containsExactly("SELECT", "FROM", "GROUP", "BY");

        run("SELECT country, sum(amount) FROM \"query-sales\"\nGROUP BY 1 ORDER BY 2");
        awaitRows("DE\t0.30", HOSTILE + "\\u001b\t9007199254740993.5");
        String[] command = server.arguments(browser.text(".command code")).toArray(String[]::new);
        assertThat(server.millrace(command).lines().map(line -> line.strip().replaceAll("  +", "|")))
                .containsSubsequence("country|sum", "DE|0.30", HOSTILE + "\\u001b|9007199254740993.5", "2 rows");
        assertThat(server.millrace(Stream.concat(Stream.of(command), Stream.of("--output", "json"))
                        .toArray(String[]::new)))
                .startsWith("{\"country\":\"DE\",\"sum\":0.30}\n");

        browser.click("Follow");
        browser.awaitText("2 rows, following");
        server.send("query-sales", sale("NL", "0.05"));
        awaitRows("NL\t0.05", "DE\t0.30", HOSTILE + "\\u001b\t9007199254740993.5");
        browser.click("Stop");
        browser.awaitText("3 rows, stopped");
    }

    @Test
    void refuses_the_topic_of_secrets_and_outlasts_a_row_larger_than_its_heap() throws Exception {
        server.send("query-large", "{\"n\": 1000000}");
        server.send("query-connect-configs", "{\"password\": 1}");
        browser.open("#/query");

        run("SELECT * FROM \"query-connect-configs\"");
        browser.awaitTextIn("[role=alert]", "holds the connectors' settings with their secrets");

        run(IntStream.range(0, 200)
                .mapToObj(number -> "repeat('x', n::int - " + number + ")")
                .collect(Collectors.joining(", ", "SELECT ", " FROM \"query-large\"")));
        browser.awaitTextIn("[role=alert]", "MB of memory", "make it a job");
        assertThat(Files.readString(server.log())).doesNotContain("OutOfMemoryError");
    }

    private static String sale(String country, String amount) {
        return "{\"country\": \"" + country + "\", \"amount\": " + amount + "}";
    }

    private static void run(String sql) {
        browser.fill("SQL", sql);
        browser.click("Run");
    }

    private static void awaitRows(String... rows) {
        browser.until(() -> assertThat(browser.texts("tbody tr")).containsExactly(rows));
    }
}
