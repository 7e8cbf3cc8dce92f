package dev.millrace.connector.jdbc;

import dev.millrace.connector.contract.Connection;
import dev.millrace.connector.contract.SourceConnectorContract;
import dev.millrace.connector.contract.TcpProxy;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

@Tag("long")
class JdbcSourceContractTest extends SourceConnectorContract {

    private final String url = PostgresServer.newDatabase();
    private final int port = URI.create(url.substring("jdbc:".length())).getPort();
    private final Handle database = Jdbi.open(url);
    private TcpProxy proxy;

    @BeforeEach
    void createTable() throws IOException {
        proxy = new TcpProxy(port);
        database.execute("create table entries (id int primary key)");
    }

    @AfterEach
    void disconnect() throws IOException {
        database.close();
        proxy.close();
    }

    @Override
    protected SourceConnector connector() {
        return new JdbcSourceConnector();
    }

    @Override
    protected Map<String, String> settings() {
        return new TestSource(url.replace(":" + port, ":" + proxy.port()), "mode=incrementing", "batch.max.rows=3")
                .settings;
    }

    @Override
    protected Map<String, String> wrongSettings() {
        return Map.of(
                "mode",
                "all",
                "table.include.list",
                "*",
                "incrementing.column.mapping",
                "id",
                "topic.prefix",
                "my shop",
                "topic.name.format",
                "${topic}",
                "query.suffix",
                "where id > 1",
                "db.timezone",
                "Berlin");
    }

    @Override
    protected Connection connection() {
        return proxy;
    }

    @Override
    protected void produce(int first, int count) {
        database.execute("insert into entries select generate_series(?, ?)", first, first + count - 1);
    }

    @Override
    protected int number(SourceRecord record) {
        return ((Struct) record.value()).getInt32("id");
    }
}
