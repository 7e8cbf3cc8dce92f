package dev.millrace.connector.elasticsearch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connector.contract.Connection;
import dev.millrace.connector.contract.Entry;
import dev.millrace.connector.contract.SinkConnectorContract;
import dev.millrace.connector.contract.TcpProxy;
import dev.millrace.connector.contract.Tombstones;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

@Tag("long")
class ElasticsearchSinkContractTest extends SinkConnectorContract {

    private static final ObjectMapper JSON = new ObjectMapper();

    private FakeElasticsearch cluster;
    private TcpProxy proxy;

    @BeforeEach
    void startCluster() throws IOException {
        cluster = new FakeElasticsearch();
        proxy = new TcpProxy(URI.create(cluster.url()).getPort());
    }

    @AfterEach
    void stopCluster() throws IOException {
        proxy.close();
        cluster.close();
    }

    @Override
    protected SinkConnector connector() {
        return new ElasticsearchSinkConnector();
    }

    @Override
    protected Map<String, String> settings() {
        return Map.of(
                "connection.url", "http://127.0.0.1:" + proxy.port(),
                "behavior.on.null.values", "delete",
                "retry.backoff.ms", "1",
                "linger.ms", "1");
    }

    @Override
    protected Map<String, String> wrongSettings() {
        return Map.of(
                "connection.url", "ftp://search",
                "write.method", "append",
                "behavior.on.null.values", "keep",
                "data.stream.type", "films");
    }

    @Override
    protected Connection connection() {
        return proxy;
    }

    @Override
    protected List<Entry> read() throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (String document : cluster.documents("contract").values()) {
            JsonNode fields = JSON.readTree(document);
            entries.add(new Entry(fields.get("id").asInt(), fields.get("text").asText()));
        }
        return entries;
    }

    @Override
    protected SinkRecord poison(TopicPartition partition, long offset) {
        return new SinkRecord(partition.topic(), partition.partition(), null, 3, null, Map.of("bad", true), offset);
    }

    @Override
    protected Tombstones tombstones() {
        return Tombstones.DELETE;
    }
}
