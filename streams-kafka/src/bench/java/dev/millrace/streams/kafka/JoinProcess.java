package dev.millrace.streams.kafka;

import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.serde.JsonSerde;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/** Joins orders with their customers, all in JSON. Arguments: the engine, the guarantee, the brokers, the orders, the customers, the output, a folder. */
public final class JoinProcess {

    enum Engine {
        KAFKA_STREAMS,
        OWN_DSL,
        /** Without serdes. Both sides are repartitioned, and each result carries its schema. */
        OWN_RECORDS
    }

    record Order(long id, String customer, String product, int units, BigDecimal amount) {}

    record Customer(String name, String country, int segment) {}

    record Sale(long id, String country, BigDecimal amount) {

        static Sale of(Order order, Customer customer) {
            return new Sale(order.id(), customer.country(), order.amount());
        }
    }

    private JoinProcess() {}

    public static void main(String[] arguments) throws IOException {
        java.util.logging.Logger.getLogger("").setLevel(java.util.logging.Level.WARNING);
        var config = new Properties();
        config.putAll(Map.of(
                "processing.guarantee", arguments[1],
                "bootstrap.servers", arguments[2],
                "application.id", arguments[5],
                "state.dir", arguments[6],
                "commit.interval.ms", 100));
        switch (Engine.valueOf(arguments[0])) {
            case KAFKA_STREAMS -> startKafka(arguments[3], arguments[4], arguments[5], config);
            case OWN_DSL -> startOwn(arguments[3], arguments[4], arguments[5], config);
            case OWN_RECORDS -> startRecords(arguments[3], arguments[4], arguments[5], config);
        }
        // Ends with the benchmark's process.
        System.in.readAllBytes();
        System.exit(0);
    }

    private static void startKafka(String orders, String customers, String out, Properties config) {
        var builder = new StreamsBuilder();
        builder.stream(orders, Consumed.with(Serdes.String(), JsonSerde.of(Order.class)))
                .join(builder.table(customers, Consumed.with(Serdes.String(), JsonSerde.of(Customer.class))), Sale::of)
                .to(out, Produced.with(Serdes.String(), JsonSerde.of(Sale.class)));
        new KafkaStreams(builder.build(), config).start();
    }

    private static void startOwn(String orders, String customers, String out, Properties config) {
        var builder = new dev.millrace.streams.StreamsBuilder();
        builder.stream(orders, dev.millrace.streams.kstream.Consumed.with(Serdes.String(), JsonSerde.of(Order.class)))
                .join(
                        builder.table(
                                customers,
                                dev.millrace.streams.kstream.Consumed.with(
                                        Serdes.String(), JsonSerde.of(Customer.class))),
                        Sale::of)
                .to(out, dev.millrace.streams.kstream.Produced.with(Serdes.String(), JsonSerde.of(Sale.class)));
        new StreamsApplication(builder.build(), config).start();
    }

    private static void startRecords(String orders, String customers, String out, Properties config) {
        var builder = new dev.millrace.streams.StreamsBuilder();
        builder.stream(orders, Order.class)
                .join(builder.table(customers, String.class, Customer.class), Sale::of)
                .to(out);
        config.put("format", "json");
        new StreamsApplication(builder.build(), config).start();
    }
}
