package dev.millrace.connect.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KnownSecretsTest {

    private final KnownSecrets known = new KnownSecrets();

    @Test
    void a_short_secret_is_hidden_as_a_whole_word_only() {
        known.add(KnownSecrets.Use.RUNNING, List.of("postgres\n", "long-enough-secret"));

        assertThat(known.hide("org.postgresql: 'postgres', Xlong-enough-secretX"))
                .isEqualTo("org.postgresql: '[hidden]', X[hidden]X");
    }

    @Test
    void a_secret_that_contains_another_is_hidden_whole() {
        known.add(KnownSecrets.Use.RUNNING, List.of("open", "open-sesame", "hidden"));

        assertThat(known.hide("open-sesame")).isEqualTo("[hidden]");
    }

    @Test
    void validations_displace_only_each_other() {
        known.add(KnownSecrets.Use.RUNNING, List.of("running"));
        known.add(
                KnownSecrets.Use.VALIDATION,
                IntStream.range(0, 20_000).mapToObj(i -> "typed" + i).toList());

        assertThat(known.hide("running typed0 typed19999")).isEqualTo("[hidden] typed0 [hidden]");
    }
}
