package dev.millrace.pipeline.operate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.deploy.StaleOffsets;
import dev.millrace.pipeline.Bundled;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** It is in this module because it needs the ends of the bundled plugins. */
class StaleOffsetsTest {

    private static StaleOffsets stale(Map<String, String> config, Set<String> established) {
        return new StaleOffsets(config, Bundled.ENDS.source(config), established);
    }

    private static Map<String, String> source(String className) {
        return new HashMap<>(Map.of("connector.class", className, "topic.prefix", "shop."));
    }

    @Test
    void of_any_source_all_are_stale_without_a_topic_and_none_with_one() {
        Map<String, String> file = Map.of("file", "a.csv");

        assertThat(stale(source("Files"), Set.of()).test(file)).isTrue();
        assertThat(stale(source("Files"), Set.of("a")).test(file)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "${table},           public.orders,      shop.orders,          false",
        "${table},           db.public.ORDERS,   shop.orders,          false",
        "${table},           orders,             shop.orders,          false",
        "${table},           public.Order Lines, shop.Order_Lines-1f2, false",
        "${table},           public.v1.orders,   shop.v1.orders,       false",
        "${table},           public.orders,      shop.old_orders,      true",
        "${table},           public.order,       shop.orders,          true",
        "${schema}.${table}, eu.orders,          shop.eu.orders,       false",
        "${schema}.${table}, us.orders,          shop.eu.orders,       true",
        "${schema}.${table}, orders,             shop.main.orders,     false"
    })
    void a_table_is_stale_without_its_own_topic(String format, String table, String topic, boolean stale) {
        Map<String, String> config = source("JdbcSourceConnector");
        config.put("topic.name.format", format);

        assertThat(stale(config, Set.of(topic)).test(Map.of("table", table))).isEqualTo(stale);
    }

    @Test
    void an_index_is_stale_only_if_the_source_names_it() {
        Map<String, String> config = source("ElasticsearchSourceConnector");
        config.put("index.names", "logs,users");
        var stale = stale(config, Set.of("shop.logs"));

        assertThat(stale.test(Map.of("shard", "users/0"))).isTrue();
        assertThat(stale.test(Map.of("shard", "logs/0"))).isFalse();
        assertThat(stale.test(Map.of("shard", "logs-000001/0"))).isFalse();
    }
}
