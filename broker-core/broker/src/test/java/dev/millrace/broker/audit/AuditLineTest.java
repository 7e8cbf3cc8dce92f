package dev.millrace.broker.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.audit.AuditLog.Kind;
import org.junit.jupiter.api.Test;

class AuditLineTest {

    @Test
    void quotes_values_and_leaves_out_missing_ones() {
        assertThat(AuditLine.of(Kind.LOGIN, new Object[] {"user", null, "from", "10.0.0.7", "port", 5}))
                .isEqualTo("kind=login from=\"10.0.0.7\" port=\"5\"");
    }

    @Test
    void keeps_a_value_from_ending_its_field_or_its_line() {
        assertThat(AuditLine.of(Kind.HTTP, new Object[] {"user", "Zoë\\\" from=\"x\n\u001b\u202e"}))
                .isEqualTo("kind=http user=\"Zoë\\\\\\\" from=\\\"x\\u000a\\u001b\\u202e\"");
    }

    @Test
    void cuts_a_long_value() {
        assertThat(AuditLine.of(Kind.HTTP, new Object[] {"path", "a".repeat(100_000)}))
                .isEqualTo("kind=http path=\"" + "a".repeat(AuditLine.VALUE_CHARS_MAX) + "...\"");
    }

    @Test
    void takes_the_user_for_a_part_of_the_source_only_after_a_login() {
        Object[] fields = {"user", "ann", "from", "10.0.0.7", "reason", "none"};

        assertThat(AuditLine.source(Kind.REQUEST, fields)).isEqualTo("kind=request user=\"ann\" from=\"10.0.0.7\"");
        assertThat(AuditLine.source(Kind.LOGIN, fields)).isEqualTo("kind=login from=\"10.0.0.7\"");
    }
}
