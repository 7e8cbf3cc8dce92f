package dev.millrace.connector.files;

import dev.millrace.connector.csv.CsvSinkConnector;
import dev.millrace.connector.csv.CsvSourceConnector;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;

/** The connectors of each format. */
enum Format {
    CSV(CsvSourceConnector::new, CsvSinkConnector::new),
    JSON_LINES(JsonLinesSourceConnector::new, JsonLinesSinkConnector::new),
    PARQUET(ParquetSourceConnector::new, ParquetSinkConnector::new);

    final Supplier<SourceConnector> source;
    final Supplier<SinkConnector> sink;

    Format(Supplier<SourceConnector> source, Supplier<SinkConnector> sink) {
        this.source = source;
        this.sink = sink;
    }

    /** Returns the records of all files below a folder, which may have none. */
    List<SourceRecord> readAll(Worker worker, Object folder) throws InterruptedException {
        return worker.read(source.get(), folder + "/**", "follow", true);
    }

    static int id(SourceRecord record) {
        return Integer.parseInt(((Struct) record.value()).get("id").toString());
    }
}
