package dev.millrace.connector.contract;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.BeforeEach;

/** A right connector keeps the contract. {@link SourceContractFaultsTest} runs it with faults. */
class LittleSourceContractTest extends SourceConnectorContract {

    @BeforeEach
    void clear() {
        LittleSourceConnector.entries = List.of();
        LittleSourceConnector.line = new Line();
    }

    @Override
    protected SourceConnector connector() {
        return new LittleSourceConnector();
    }

    @Override
    protected Map<String, String> settings() {
        return Map.of("topic", "numbers");
    }

    @Override
    protected Connection connection() {
        return LittleSourceConnector.line;
    }

    @Override
    protected void produce(int first, int count) {
        List<Integer> entries = new ArrayList<>(LittleSourceConnector.entries);
        entries.addAll(range(first, count));
        LittleSourceConnector.entries = entries;
    }

    @Override
    protected int number(SourceRecord record) {
        return (Integer) record.value();
    }

    @Override
    protected Duration patience() {
        return ContractRun.patience;
    }
}
