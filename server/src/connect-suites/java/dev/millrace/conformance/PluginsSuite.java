package dev.millrace.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Moves data through third-party plugins, all installed side by side in one worker. */
class PluginsSuite {

    private static final List<String> LINES =
            IntStream.range(0, 500).mapToObj(i -> "line " + i).toList();

    private static Server server;
    private static Rest rest;

    @BeforeAll
    static void start() throws Exception {
        server = Server.millrace(
                "plugins",
                """
                connect.plugin.path=%s
                connect.offset.flush.interval.ms=1000
                connect.config.providers=strimzi
                connect.config.providers.strimzi.class=io.strimzi.kafka.EnvVarConfigProvider
                """.formatted(Artifacts.pluginPath("")),
                "--add-opens=java.base/java.lang=ALL-UNNAMED"); // For the Guice 4 of the simulator.
        rest = server.rest();
    }

    @AfterEach
    void deleteConnectors() throws IOException {
        for (JsonNode name : rest.get("/connectors")) {
            rest.call("DELETE", "/connectors/" + name.asText(), "");
        }
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void debezium_copies_a_postgresql_table_through_a_crash() throws Exception {
        try (var postgres = EmbeddedPostgres.builder()
                        .setPort(Server.nextPort())
                        .setServerConfig("wal_level", "logical")
                        .start();
                Connection connection = postgres.getPostgresDatabase().getConnection();
                Statement sql = connection.createStatement()) {
            sql.execute("create table orders (id int primary key, item text, price numeric(8,2), day date)");
            String insert =
                    "insert into orders select i, 'größe ' || i, i / 4.0, date '2020-01-01' + i from generate_series(%d, %d) i";
            sql.execute(insert.formatted(1, 1000));
            rest.put("postgres", """
                    connector.class=io.debezium.connector.postgresql.PostgresConnector
                    database.hostname=127.0.0.1
                    database.port=%d
                    database.user=postgres
                    database.password=${strimzi:SUITE_SECRET}
                    database.dbname=postgres
                    plugin.name=pgoutput
                    topic.prefix=shop
                    table.include.list=public.orders
                    exactly.once.support=required
                    """.formatted(postgres.getPort()));
            rest.put("jdbc", """
                    connector.class=io.debezium.connector.jdbc.JdbcSinkConnector
                    topics=shop.public.orders
                    connection.url=jdbc:postgresql://127.0.0.1:%d/postgres
                    connection.username=postgres
                    connection.password=not-checked
                    insert.mode=upsert
                    delete.enabled=true
                    primary.key.mode=record_key
                    schema.evolution=basic
                    """.formatted(postgres.getPort()));
            awaitCopy(sql, 1000);
            sql.execute("update orders set price = 0 where id <= 100; delete from orders where id > 950");
            awaitCopy(sql, 950);

            server.close();
            sql.execute(insert.formatted(2001, 2200));
            server.crash();

            awaitCopy(sql, 1150);
            assertThat(server.topics().values("shop.public.orders").size()).isEqualTo(1000 + 100 + 50 + 200);
            deleteConnectors();
        }
    }

    private static void awaitCopy(Statement sql, int count) {
        Wait.until(
                () -> assertThat(rows(sql, "shop_public_orders")).hasSize(count).isEqualTo(rows(sql, "orders")));
    }

    private static List<String> rows(Statement sql, String table) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (ResultSet result =
                sql.executeQuery("select (id, item, price, day)::text from " + table + " order by id")) {
            while (result.next()) {
                rows.add(result.getString(1));
            }
        }
        return rows;
    }

    @Test
    void mirror_maker_copies_in_both_directions_with_group_offsets_and_heartbeats() throws Exception {
        try (Server kafka = Server.kafkaBroker("mirror-kafka");
                Admin there = kafka.topics().admin();
                Admin here = server.topics().admin()) {
            kafka.topics().write("inbound", LINES);
            server.topics().write("outbound", LINES);
            there.alterConsumerGroupOffsets(
                            "readers", Map.of(new TopicPartition("inbound", 0), new OffsetAndMetadata(500)))
                    .all()
                    .get();
            String inbound = mirror("kafka", kafka, "millrace", server) + "topics=inbound\n";

            rest.put("inbound", inbound + "connector.class=MirrorSourceConnector");
            rest.put(
                    "outbound",
                    mirror("millrace", server, "kafka", kafka)
                            + "connector.class=MirrorSourceConnector\ntopics=outbound\nproducer.override.bootstrap.servers="
                            + kafka.bootstrap());
            server.topics().await("kafka.inbound", LINES);
            kafka.topics().await("millrace.outbound", LINES);

            rest.put(
                    "checkpoints",
                    inbound + "connector.class=MirrorCheckpointConnector\nsync.group.offsets.enabled=true");
            rest.put("heartbeats", inbound + "connector.class=MirrorHeartbeatConnector");
            // Transaction markers between the copies may add to the offset.
            Wait.until(() -> assertThat(here.listConsumerGroupOffsets("readers")
                            .partitionsToOffsetAndMetadata()
                            .get()
                            .get(new TopicPartition("kafka.inbound", 0))
                            .offset())
                    .isBetween(500L, 520L));
            Wait.until(() -> assertThat(server.topics().values("heartbeats")).hasSizeGreaterThan(1));

            server.crash();
            kafka.topics().write("inbound", List.of("last"));
            server.topics().write("outbound", List.of("last"));
            List<String> all = Stream.concat(LINES.stream(), Stream.of("last")).toList();
            server.topics().await("kafka.inbound", all);
            kafka.topics().await("millrace.outbound", all);
            deleteConnectors();
        }
    }

    private static String mirror(String from, Server source, String to, Server target) {
        return """
                source.cluster.alias=%s
                source.cluster.bootstrap.servers=%s
                target.cluster.alias=%s
                target.cluster.bootstrap.servers=%s
                key.converter=org.apache.kafka.connect.converters.ByteArrayConverter
                value.converter=org.apache.kafka.connect.converters.ByteArrayConverter
                replication.factor=1
                offset-syncs.topic.replication.factor=1
                checkpoints.topic.replication.factor=1
                heartbeats.topic.replication.factor=1
                offset.lag.max=0
                emit.checkpoints.interval.seconds=1
                sync.group.offsets.interval.seconds=1
                """.formatted(from, source.bootstrap(), to, target.bootstrap());
    }

    @Test
    void camel_emits_each_tick_of_a_timer() throws Exception {
        rest.put("camel", """
                connector.class=org.apache.camel.kafkaconnector.timer.CamelTimerSourceConnector
                topics=ticks
                camel.source.path.timerName=clock
                camel.source.endpoint.period=20
                camel.source.endpoint.repeatCount=25
                value.converter=StringConverter
                """);

        Wait.until(() -> assertThat(server.topics().headers("ticks", "CamelProperty.CamelTimerCounter"))
                .isEqualTo(
                        IntStream.rangeClosed(1, 25).mapToObj(String::valueOf).toList()));
    }

    @Test
    void apicurio_converts_to_avro_and_back() throws Exception {
        try (var registry = new SchemaRegistry()) {
            String avro = """
                    value.converter=io.apicurio.registry.utils.converter.AvroConverter
                    value.converter.apicurio.registry.url=%s
                    value.converter.apicurio.registry.auto-register=true
                    """.formatted(registry.url());
            readLines("avro", avro + "transforms=wrap");
            rest.put("avro-out", avro + "connector.class=FileStreamSink\ntopics=avro\nfile=avro.out");

            server.topics()
                    .await(
                            "avro",
                            LINES.stream()
                                    .map(line -> (char) (2 * line.length()) + line)
                                    .toList()); // Avro's string.
            Wait.until(() ->
                    assertThat(Files.readAllLines(server.file("avro.out"))).isEqualTo(each("Struct{first_field=%s}")));
        }
    }

    @Test
    void transformations_of_two_packages_use_a_value_of_strimzis_provider() throws Exception {
        readLines("chain", """
                value.converter=StringConverter
                transforms=wrap,case,copy
                transforms.case.type=com.github.jcustenborder.kafka.connect.transform.common.ChangeCase$Value
                transforms.case.from=LOWER_UNDERSCORE
                transforms.case.to=LOWER_CAMEL
                transforms.copy.type=org.apache.iceberg.connect.transforms.CopyValue
                transforms.copy.source.field=firstField
                transforms.copy.target.field=${strimzi:SUITE_SECRET}
                """);

        server.topics().await("chain", each("Struct{firstField=%1$s," + Server.ENVIRONMENT_SECRET + "=%1$s}"));
    }

    @Test
    void the_simulator_invents_people() throws Exception {
        rest.put("people", """
                connector.class=com.github.jcustenborder.kafka.connect.simulator.SimulatorSourceConnector
                topic=people
                key.schema.fields=email
                value.schema.fields=email,age
                value.converter=StringConverter
                """);

        Wait.until(() -> assertThat(server.topics().values("people"))
                .hasSizeGreaterThan(50)
                .allMatch(person -> person.matches("Struct\\{email=.+@.+,age=\\d+}")));
    }

    private static void readLines(String topic, String settings) throws IOException {
        Files.write(server.file(topic), LINES);
        rest.put(topic, """
                connector.class=FileStreamSource
                file=%1$s
                topic=%1$s
                transforms.wrap.type=org.apache.kafka.connect.transforms.HoistField$Value
                transforms.wrap.field=first_field
                """.formatted(topic) + settings);
    }

    private static List<String> each(String format) {
        return LINES.stream().map(format::formatted).toList();
    }
}
