package dev.millrace.pipeline.graph;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PlannedTopicsTest {

    @Test
    void are_those_that_settings_name() {
        assertThat(PlannedTopics.of(Map.of("topic", "rows", "malformed.rows.topic", "bad"), Set.of(), Set.of("rows")))
                .containsExactlyInAnyOrder("rows", "bad");
        assertThat(PlannedTopics.of(Map.of("topic.prefix", "s_", "table.whitelist", "a, b"), Set.of(), Set.of("s_a")))
                .contains("s_a", "s_b")
                .doesNotContain("s_");
        assertThat(PlannedTopics.of(Map.of("topic.prefix", "all", "query", "SELECT 1"), Set.of(), Set.of()))
                .containsExactly("all");
    }

    @Test
    void follow_a_router() {
        Map<String, String> config = Map.of(
                "transforms", "route",
                "transforms.route.type", "org.apache.kafka.connect.transforms.RegexRouter",
                "transforms.route.regex", "shop_(.*)",
                "transforms.route.replacement", "copy_$1");

        assertThat(PlannedTopics.of(config, Set.of("shop_a", "other"), Set.of()))
                .containsExactlyInAnyOrder("copy_a", "other");
    }

    @Test
    void are_the_written_ones_when_the_source_names_topics_in_an_unknown_way() {
        assertThat(PlannedTopics.of(Map.of("topic", "rows"), Set.of(), Set.of("rows-2024")))
                .containsExactly("rows-2024");
    }
}
