package dev.millrace.streams.chaos;

import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.Rank;
import dev.millrace.streams.kstream.Ranked;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Windowed;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;

/**
 * Joins orders with their customers, sums them by window, and ranks the sums. Refunds make the sums fall. It names no serde.
 * The topic of results has the sums too.
 */
public final class BestCustomers {

    static final Duration WINDOW = Duration.ofSeconds(20);
    static final Duration GRACE = Duration.ofSeconds(10);
    static final Duration SESSION_TIMEOUT = Duration.ofSeconds(6);
    static final int SIZE = 5;

    record Customer(String country) {}

    record Order(BigDecimal amount) {}

    record Total(String country, long orders, BigDecimal amount) {

        Total plus(Total other) {
            return new Total(country, orders + other.orders, amount.add(other.amount));
        }

        /** Returns a group that changes with each order, and has rows of all windows. */
        long league() {
            return orders % 3;
        }
    }

    record Market(String country, long startMs) {}

    record Row(String customer, long startMs, Total total) {

        static Row of(Windowed<String> customer, Total total) {
            return new Row(customer.key(), customer.window().start(), total);
        }

        String id() {
            return customer + "@" + startMs;
        }
    }

    private BestCustomers() {}

    /** Runs an instance: bootstrap servers, state folder, and the topics of customers, orders and results. */
    public static void main(String[] args) {
        instance(args).start();
    }

    static StreamsApplication instance(String... args) {
        return new StreamsApplication(
                topology(args[2], args[3], args[4]),
                Map.of(
                        "bootstrap.servers",
                        args[0],
                        "application.id",
                        "best-" + args[3],
                        "state.dir",
                        args[1],
                        "format",
                        "json",
                        "processing.guarantee",
                        "exactly_once_v2",
                        "commit.interval.ms",
                        250,
                        "state.memory.max.bytes",
                        1 << 20,
                        "consumer.session.timeout.ms",
                        (int) SESSION_TIMEOUT.toMillis(),
                        "consumer.heartbeat.interval.ms",
                        1_000));
    }

    private static Topology topology(String customers, String orders, String results) {
        var builder = new StreamsBuilder();
        KTable<Windowed<String>, Total> totals = builder.stream(orders, Order.class)
                .join(
                        builder.table(customers, String.class, Customer.class),
                        (order, customer) -> new Total(customer.country(), 1, order.amount()))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(WINDOW, GRACE))
                .reduce(Total::plus);
        Comparator<Total> highestFirst = Comparator.comparing(Total::amount).reversed();
        write(
                totals.topN(
                        SIZE,
                        (customer, total) ->
                                new Market(total.country(), customer.window().start()),
                        highestFirst),
                results);
        write(totals.topN(SIZE, (customer, total) -> total.league(), highestFirst), results);
        totals.mapValues((customer, total) -> Row.of(customer, total))
                .toStream((customer, row) -> row.id())
                .to(results);
        return builder.build();
    }

    private static <G> void write(KTable<Rank<G>, Ranked<Windowed<String>, Total>> ranks, String topic) {
        ranks.mapValues(row -> Row.of(row.key(), row.value()))
                .toStream((rank, row) -> rank.group() + "#" + rank.rank())
                .to(topic);
    }
}
