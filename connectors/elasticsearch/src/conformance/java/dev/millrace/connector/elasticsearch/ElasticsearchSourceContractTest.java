package dev.millrace.connector.elasticsearch;

import dev.millrace.connector.contract.Connection;
import dev.millrace.connector.contract.SourceConnectorContract;
import dev.millrace.connector.contract.TcpProxy;
import java.io.IOException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** Runs the source on a real node. */
@Tag("long")
class ElasticsearchSourceContractTest extends SourceConnectorContract {

    private TestIndex index;
    private TcpProxy proxy;

    @BeforeEach
    void createIndex() throws IOException {
        index = new TestIndex(TestIndex.newName("contract"), 1, "\"number\":{\"type\":\"integer\"}");
        proxy = new TcpProxy(URI.create(RealElasticsearch.url()).getPort());
    }

    @AfterEach
    void deleteIndex() throws IOException {
        proxy.close();
        index.close();
    }

    @Override
    protected SourceConnector connector() {
        return new ElasticsearchSourceConnector();
    }

    @Override
    protected Map<String, String> settings() {
        return Map.of(
                "connection.url", "http://127.0.0.1:" + proxy.port(),
                "index.names", index.name,
                "delay.interval.ms", "0",
                "poll.interval.ms", "10",
                "retry.backoff.ms", "1");
    }

    @Override
    protected Map<String, String> wrongSettings() {
        return Map.of(
                "connection.url", "ftp://search",
                "query", "status:paid",
                "output.format.value", "xml",
                "document.metadata", "topic");
    }

    @Override
    protected Connection connection() {
        return proxy;
    }

    @Override
    protected void produce(int first, int count) throws IOException {
        Map<String, String> documents = new LinkedHashMap<>();
        for (int number = first; number < first + count; number++) {
            documents.put("d" + number, "{\"number\":" + number + "}");
        }
        index.put(documents);
    }

    @Override
    protected int number(SourceRecord record) {
        return ((Struct) record.value()).getInt32("number");
    }
}
