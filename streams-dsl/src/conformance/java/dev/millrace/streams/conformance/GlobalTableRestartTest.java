package dev.millrace.streams.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.GlobalKTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Global tables whose program has changed since their rows were stored. */
@Tag("long")
class GlobalTableRestartTest {

    private static final int PRODUCTS = 1_000;

    private static TestCluster cluster;

    private final String products = cluster.newTopic("products", 2);
    private final String orders = cluster.newTopic("orders", 1);

    record Product(int id, int code) {}

    @BeforeAll
    static void startBroker() {
        cluster = new TestCluster();
    }

    @AfterAll
    static void stopBroker() {
        cluster.close();
    }

    @BeforeEach
    void writeProducts() {
        cluster.produce(
                products,
                IntStream.range(0, PRODUCTS)
                        .mapToObj(id -> new Event("" + id, "{\"id\":" + id + ",\"code\":" + (id + 1) + "}", 1))
                        .toList());
    }

    @Test
    void the_rows_are_read_again_for_another_class_of_keys() {
        assertThat(find(7, builder -> builder.globalTable(products, Integer.class, Product.class)))
                .hasValue(new Product(7, 8));
        assertThat(find(7L, builder -> builder.globalTable(products, Long.class, Product.class)))
                .hasValue(new Product(7, 8));
    }

    @Test
    void the_rows_are_read_again_only_if_their_values_have_other_keys() {
        assertThat(findBy(7, Product::id)).hasValue(new Product(7, 8));
        assertThat(findBy(7, Product::code)).hasValue(new Product(6, 7));
        assertThat(findBy(7L, product -> (long) product.code())).hasValue(new Product(6, 7));

        var calls = new AtomicInteger();
        assertThat(findBy(7L, product -> {
                    calls.incrementAndGet();
                    return (long) product.code();
                }))
                .hasValue(new Product(6, 7));
        assertThat(calls).hasValueLessThan(PRODUCTS);
    }

    private <K> Optional<Product> findBy(K key, Function<Product, K> keyOfValue) {
        return find(key, builder -> builder.globalTable(products, Product.class, keyOfValue));
    }

    /** Starts the application with its local state, and has it look up one key. */
    private <K> Optional<Product> find(K key, Function<StreamsBuilder, GlobalKTable<K, Product>> table) {
        var found = new CompletableFuture<Optional<Product>>();
        var builder = new StreamsBuilder();
        builder.stream(orders, String.class)
                .leftJoin(table.apply(builder), (id, order) -> key, (order, product) -> Optional.ofNullable(product))
                .foreach((id, product) -> found.complete(product));
        cluster.produce(orders, List.of(new Event("order", "text", 1)));
        try (var instances = new Instances(cluster, builder.build(), Map.of("application.id", orders))) {
            instances.start("a");
            Awaitility.await().until(found::isDone);
        }
        return found.join();
    }
}
