package dev.millrace.cli.command.server;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.millrace.streams.Job;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.serde.JsonSerde;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** The job of the {@link WarmUpPipeline}: aggregates with and without a window, and a ranking, in JSON. Its results mean nothing. */
public final class WarmUpJob implements Job {

    private static final Comparator<Basket> BY_ITEMS = Comparator.<Basket>comparingLong(
                    basket -> basket.orders().get(0).items())
            .thenComparingLong(basket -> basket.orders().get(0).id())
            .reversed();

    record Order(long id, String customer, long items) {}

    record Basket(List<Order> orders) {}

    record Total(
            String customer, @JsonProperty("items_ordered") long items) {}

    @Override
    public Topology build(JobContext job) {
        Serde<Order> order = JsonSerde.of(Order.class);
        Serde<Total> total = JsonSerde.of(Total.class);
        var builder = new StreamsBuilder();
        builder.stream("plain-orders", Consumed.with(Serdes.ByteArray(), order))
                .filter((key, value) -> value != null)
                .map((key, value) -> KeyValue.pair(value.customer(), value))
                .groupByKey(Grouped.with(Serdes.String(), order))
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), TimeWindows.UNLIMITED_GRACE))
                .aggregate(
                        () -> new Basket(List.of()),
                        (customer, value, basket) -> new Basket(List.of(value)),
                        Materialized.<String, Basket>as("baskets").withValueSerde(JsonSerde.of(Basket.class)))
                .topN(10, (customer, basket) -> customer.window().start(), BY_ITEMS)
                .mapValues(row -> row.value())
                .toStream()
                .filter((rank, basket) -> basket != null)
                .flatMap((rank, basket) -> basket.orders().stream()
                        .map(last -> KeyValue.pair(last.customer(), last.items()))
                        .toList())
                .groupByKey(Grouped.with(Serdes.String(), Serdes.Long()))
                .aggregate(
                        () -> new Total("", 0),
                        (customer, items, sum) -> new Total(customer, sum.items() + items),
                        Materialized.<String, Total>as("totals").withValueSerde(total))
                .toStream()
                .to("totals", Produced.with(Serdes.String(), total));
        return builder.build();
    }
}
