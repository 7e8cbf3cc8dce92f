package dev.millrace.connector.iceberg;

import dev.millrace.connector.contract.SinkTargetContract;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.expressions.Expressions;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkConnector;
import org.junit.jupiter.api.io.TempDir;

class IcebergTargetTest extends SinkTargetContract {

    @TempDir
    Path folder;

    @Override
    protected SinkConnector connector() {
        return new IcebergSinkConnector();
    }

    @Override
    protected Map<String, String> settings() {
        return new FakeWorker(folder, "iceberg.commit.interval.ms", "0", "iceberg.partition", "region").settings;
    }

    @Override
    protected boolean replaces() {
        return true;
    }

    @Override
    protected void overwrite(List<Struct> rows) {
        try (var other = new FakeWorker(folder, "name", "other", "iceberg.table", "contract")) {
            other.lake()
                    .load("contract")
                    .newDelete()
                    .deleteFromRowFilter(Expressions.alwaysTrue())
                    .commit();
            rows.forEach(row -> other.send(null, row));
            other.flush();
        }
    }
}
