package dev.millrace.streams.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.TimeWindows;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutputKeysTest {

    record Order(String id, String customer) {}

    private static final Duration HOUR = Duration.ofHours(1);

    private final StreamsBuilder builder = new StreamsBuilder();
    private final KStream<String, Order> orders = builder.stream("orders", Order.class);
    private final KStream<String, Order> byCustomer = orders.selectKey((key, order) -> order.customer());
    private final KTable<String, String> countries = builder.table("countries", String.class, String.class);

    private int outputs;

    private OutputKeys keysOf(KStream<?, ?> stream) {
        String topic = "out-" + outputs++;
        stream.to(topic);
        return OutputKeys.of(topic, builder.build().plan());
    }

    @Test
    void the_updates_of_a_table_stay_so_until_a_record_may_become_several() {
        KStream<String, Long> counts = byCustomer.groupByKey().count().toStream();

        assertThat(keysOf(counts)).isEqualTo(OutputKeys.TABLE);
        assertThat(keysOf(counts.map(KeyValue::pair).repartition())).isEqualTo(OutputKeys.REKEYED_TABLE);
        assertThat(keysOf(counts.join(countries, (count, country) -> country))).isEqualTo(OutputKeys.TABLE);
        assertThat(keysOf(counts.flatMapValues(count -> List.of(count, count)))).isEqualTo(OutputKeys.GIVEN);
    }

    @Test
    void windows_are_a_table_only_with_their_own_keys() {
        var hours = byCustomer
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(HOUR, HOUR))
                .onLate(late -> assertThat(keysOf(late)).isEqualTo(OutputKeys.PARTITIONING))
                .count()
                .toStream();

        assertThat(keysOf(hours.mapValues(count -> count))).isEqualTo(OutputKeys.TABLE);
        assertThat(keysOf(hours.selectKey((hour, count) -> hour.key()))).isEqualTo(OutputKeys.GIVEN);
    }

    @Test
    void a_key_that_is_selected_for_a_join_identifies_no_row() {
        KStream<String, Order> joined = byCustomer
                .join(countries, (order, country) -> order)
                .onUnmatched(unmatched -> assertThat(keysOf(unmatched)).isEqualTo(OutputKeys.PARTITIONING));
        var soon = JoinWindows.ofTimeDifferenceAndGrace(HOUR, HOUR);

        assertThat(keysOf(joined.filter((key, order) -> true))).isEqualTo(OutputKeys.PARTITIONING);
        assertThat(keysOf(byCustomer.join(byCustomer, (one, other) -> one, soon)))
                .isEqualTo(OutputKeys.PARTITIONING);
        assertThat(keysOf(joined.selectKey((key, order) -> order.id()))).isEqualTo(OutputKeys.GIVEN);
    }

    @Test
    void events_have_the_keys_of_their_input_unless_the_program_sets_others() {
        assertThat(keysOf(byCustomer)).isEqualTo(OutputKeys.GIVEN);
        assertThat(keysOf(orders.join(countries, (order, country) -> order)))
                .isEqualTo(OutputKeys.INHERITED_BY_SEVERAL);
        assertThat(keysOf(orders.mapValues(order -> order))).isEqualTo(OutputKeys.INHERITED);
        assertThat(keysOf(orders.flatMapValues(order -> List.of(order, order))))
                .isEqualTo(OutputKeys.INHERITED_BY_SEVERAL);
        assertThat(keysOf(orders.merge(orders.mapValues(order -> order)))).isEqualTo(OutputKeys.INHERITED_BY_SEVERAL);
    }
}
