package dev.millrace.connector.contract;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;

/** A right connector keeps the contract. {@link SinkContractFaultsTest} runs it with faults. */
class LittleSinkContractTest extends SinkConnectorContract {

    @BeforeEach
    void clear() {
        LittleSinkConnector.target = new TargetInMemory();
    }

    @Override
    protected SinkConnector connector() {
        return new LittleSinkConnector();
    }

    @Override
    protected Map<String, String> settings() {
        return Map.of("table", "entries");
    }

    @Override
    protected Connection connection() {
        return LittleSinkConnector.target.line;
    }

    @Override
    protected List<Entry> read() {
        return LittleSinkConnector.target.entries();
    }

    @Override
    protected SinkRecord poison(TopicPartition partition, long offset) {
        return new SinkRecord(partition.topic(), partition.partition(), null, 3, null, "no struct", offset);
    }

    @Override
    protected Tombstones tombstones() {
        return Tombstones.DELETE;
    }

    @Override
    protected Duration patience() {
        return ContractRun.patience;
    }
}
