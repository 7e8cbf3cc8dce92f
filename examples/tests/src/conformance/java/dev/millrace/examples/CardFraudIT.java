package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class CardFraudIT {

    /** A payment more than two minutes after the one before begins a burst. The count of these numbers the bursts. */
    private static final String EXPECTED = """
            WITH payments AS (
                SELECT DISTINCT id, card, CAST(amount AS DECFLOAT) AS amount, CAST(paid_at AS TIMESTAMP WITH TIME ZONE) AS paid_at
                FROM %s),
            gaps AS (
                SELECT *, paid_at > LAG(paid_at) OVER (PARTITION BY card ORDER BY paid_at) + INTERVAL '2' MINUTE AS begins
                FROM payments),
            bursts AS (
                SELECT *, SUM(CASE WHEN begins THEN 1 ELSE 0 END) OVER (PARTITION BY card ORDER BY paid_at) AS burst
                FROM gaps)
            SELECT card, MIN(paid_at) AS first, MAX(paid_at) AS last, COUNT(*) AS payments, SUM(amount) AS amount
            FROM bursts GROUP BY card, burst HAVING COUNT(*) >= 4
            """;

    private static final String ALERTS = """
            SELECT card, CAST(first AS TIMESTAMP WITH TIME ZONE) AS first, CAST(last AS TIMESTAMP WITH TIME ZONE) AS last,
                CAST(payments AS BIGINT) AS payments, CAST(amount AS DECFLOAT) AS amount
            FROM %s
            """;

    @Test
    void the_file_has_one_alert_for_each_burst_that_sql_finds(@TempDir Path folder) throws IOException {
        try (var terminal = new Terminal(folder)) {
            Path example = terminal.resolve("examples/card-fraud");
            Readme readme = Readme.of(example);

            terminal.run(readme.command("bin/millrace run .*"));

            assertThat(Sql.rows(Sql.H2, ALERTS.formatted(Sql.csv(terminal.resolve("data/card-fraud/alerts.csv")))))
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(
                            Sql.rows(Sql.H2, EXPECTED.formatted(Sql.csv(example.resolve("payments.csv")))));
            assertThat(terminal.run(readme.command("cat .*")))
                    .isEqualToNormalizingNewlines(readme.outputs().get(0));
            terminal.run(readme.command("bin/millrace test .*"));
        }
    }
}
