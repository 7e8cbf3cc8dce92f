package dev.millrace.connector.jdbc;

import dev.millrace.connector.contract.Connection;
import dev.millrace.connector.contract.Entry;
import dev.millrace.connector.contract.SinkConnectorContract;
import dev.millrace.connector.contract.TcpProxy;
import dev.millrace.connector.contract.Tombstones;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

class JdbcSinkContractTest extends SinkConnectorContract {

    private static final AtomicInteger DATABASES = new AtomicInteger();
    private static final Schema WRONG =
            SchemaBuilder.struct().field("text", Schema.OPTIONAL_STRING_SCHEMA).build();

    private static H2Server server;

    private final String name = "contract" + DATABASES.incrementAndGet();
    private TcpProxy proxy;
    private Handle database;

    @BeforeAll
    static void startServer() throws IOException {
        server = H2Server.start();
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    @BeforeEach
    void createTable() throws IOException {
        proxy = new TcpProxy(server.port);
        database = Jdbi.open(url(server.port)); // The database exists as long as this connection.
        database.execute("create table contract (id int primary key, text varchar(100) not null)");
    }

    @AfterEach
    void disconnect() throws IOException {
        database.close();
        proxy.close();
    }

    private String url(int port) {
        return "jdbc:h2:tcp://127.0.0.1:" + port + "/mem:" + name;
    }

    @Override
    protected SinkConnector connector() {
        return new JdbcSinkConnector();
    }

    @Override
    protected Map<String, String> settings() {
        return Map.of(
                "connection.url", url(proxy.port()) + ";NETWORK_TIMEOUT=500",
                "connection.attempts", "10", // A slow machine may exceed the network timeout.
                "connection.backoff.ms", "1",
                "insert.mode", "upsert",
                "pk.mode", "record_key",
                "pk.fields", "id",
                "delete.enabled", "true",
                "retry.backoff.ms", "1");
    }

    @Override
    protected Map<String, String> wrongSettings() {
        return Map.of(
                "connection.url", "jdbc:unknown:shop",
                "insert.mode", "append",
                "pk.mode", "header",
                "db.timezone", "Atlantis");
    }

    @Override
    protected Connection connection() {
        return proxy;
    }

    @Override
    protected List<Entry> read() {
        return database.createQuery("select id, text from contract")
                .map((row, context) -> new Entry(row.getInt("id"), row.getString("text")))
                .list();
    }

    @Override
    protected SinkRecord poison(TopicPartition partition, long offset) {
        return new SinkRecord(
                partition.topic(), partition.partition(), Schema.INT32_SCHEMA, 3, WRONG, new Struct(WRONG), offset);
    }

    @Override
    protected Tombstones tombstones() {
        return Tombstones.DELETE;
    }
}
