package dev.millrace.connect.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TopicKindTest {

    @ParameterizedTest
    @EnumSource
    void shows_in_the_settings_of_a_topic_beside_others(TopicKind kind) {
        Map<String, String> config = new HashMap<>(kind.config());
        config.put("max.message.bytes", "5");

        assertThat(TopicKind.of(config)).contains(kind);
        assertThat(kind.replaces(config)).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void replaces_the_defaults_of_the_broker(TopicKind kind) {
        assertThat(kind.replaces(Map.of("max.message.bytes", "5"))).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void leaves_the_choice_of_the_user(TopicKind kind) {
        Map<String, String> limited = new HashMap<>(TopicKind.EVENTS.config());
        limited.put("retention.bytes", "1000");

        assertThat(kind.replaces(limited)).isFalse();
        assertThat(kind.replaces(Map.of("retention.ms", "1000"))).isFalse();
        assertThat(kind.replaces(Map.of("retention.ms", Long.toString(Long.MAX_VALUE))))
                .isFalse();
    }

    @Test
    void a_topic_that_the_user_keeps_for_good_loses_no_record() {
        assertThat(TopicKind.values())
                .filteredOn(kind -> kind.replaces(Map.of("retention.ms", "-1")))
                .containsExactly(TopicKind.ARCHIVE);
    }

    @Test
    void follows_a_changed_pipeline_but_a_table_does_not_wait_for_its_keys_again() {
        assertThat(TopicKind.ARCHIVE.replaces(TopicKind.TABLE.config())).isTrue();
        assertThat(TopicKind.TABLE.replaces(TopicKind.EVENTS.config())).isTrue();
        assertThat(TopicKind.ROWS.replaces(TopicKind.TABLE.config())).isFalse();
    }
}
