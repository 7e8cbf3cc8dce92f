package dev.millrace.connect.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StaleOffsetsTest {

    private static Map<String, String> source(String className) {
        return new HashMap<>(Map.of("connector.class", "a." + className, "topic.prefix", "shop."));
    }

    @Test
    void of_any_source_all_are_stale_without_a_topic_and_none_with_one() {
        Map<String, String> file = Map.of("file", "a.csv");

        assertThat(new StaleOffsets(source("Files"), List.of("a"), Set.of()).test(file))
                .isTrue();
        assertThat(new StaleOffsets(source("Files"), List.of("a", "b"), Set.of("a")).test(file))
                .isFalse();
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

        assertThat(new StaleOffsets(config, List.of("shop.*"), Set.of(topic)).test(Map.of("table", table)))
                .isEqualTo(stale);
    }

    @Test
    void an_index_is_stale_only_if_the_source_names_it() {
        var stale = new StaleOffsets(
                source("ElasticsearchSourceConnector"), List.of("shop.logs", "shop.users"), Set.of("shop.logs"));

        assertThat(stale.test(Map.of("shard", "users/0"))).isTrue();
        assertThat(stale.test(Map.of("shard", "logs/0"))).isFalse();
        assertThat(stale.test(Map.of("shard", "logs-000001/0"))).isFalse();
    }
}
