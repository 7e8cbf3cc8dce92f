package dev.millrace.pipeline.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.secret.LiteralSecrets;
import dev.millrace.pipeline.declaration.Pipeline;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OutlineTest {

    private static final Map<String, String> JOB =
            Map.of("job.class", "Sales", "job.code", "abc", "job.settings.api.token", "s3cret");

    private final Outline outline = new Outline(
            Map.of(
                    "shop-sales",
                    new Outline.Job(
                            Outline.fingerprint(JOB),
                            List.of("orders"),
                            List.of("eu\\..*"),
                            List.of("sales"),
                            List.of())),
            List.of(
                    new Pipeline.View("One", "jdbc:h2:a;PASSWORD=s3cret", null, null, "SELECT 1", null),
                    new Pipeline.View("Two", "jdbc:h2:b", "sa", "s3cret", "SELECT 2", null)),
            Map.of("shop-orders", "sources.orders", "shop-db", "sinks.db"),
            600_000L);

    @Test
    void returns_from_its_stored_form() {
        assertThat(Outline.of(outline.toAnnotations())).isEqualTo(outline);
    }

    @Test
    void workers_recognize_the_secrets_of_its_stored_form() {
        assertThat(LiteralSecrets.BY_NAME.mask(outline.toAnnotations()).toString())
                .doesNotContain("s3cret");
    }

    @Test
    void has_the_topics_of_a_job_whose_secret_is_encrypted_and_none_for_other_code() {
        assertThat(outline.job("shop-sales", LiteralSecrets.BY_NAME.replace(JOB, secret -> "${encrypted:1}")))
                .isPresent();
        assertThat(outline.job("shop-sales", Map.of("job.class", "Sales", "job.code", "older")))
                .isEmpty();
    }
}
