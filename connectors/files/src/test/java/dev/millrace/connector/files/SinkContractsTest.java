package dev.millrace.connector.files;

import dev.millrace.connector.contract.Connection;
import dev.millrace.connector.contract.Entry;
import dev.millrace.connector.contract.SinkConnectorContract;
import dev.millrace.connector.contract.Tombstones;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

class SinkContractsTest {

    @Nested
    class JsonLines extends Contract {
        JsonLines(@TempDir Path folder) {
            super(Format.JSON_LINES, Place.local(folder));
        }
    }

    @Nested
    class Parquet extends Contract {
        Parquet(@TempDir Path folder) {
            super(Format.PARQUET, Place.local(folder));
        }
    }

    @Nested
    @Tag("long")
    class ParquetInS3 extends Contract {
        ParquetInS3() throws IOException {
            super(Format.PARQUET, Place.bucket());
        }
    }

    abstract static class Contract extends SinkConnectorContract {

        private final Format format;
        private final Place place;

        Contract(Format format, Place place) {
            this.format = format;
            this.place = place;
        }

        @AfterEach
        void closePlace() throws IOException {
            place.close();
        }

        @Override
        protected SinkConnector connector() {
            return format.sink.get();
        }

        @Override
        protected Map<String, String> settings() {
            return new Worker(place.tested())
                    .settings("output.path", place.folder(), "file.max.records", 4, "rotate.interval.ms", 50);
        }

        @Override
        protected Map<String, String> wrongSettings() {
            return Map.of("path.format", "day=YYYY", "store.url", "localhost", "output.path", "gs://bucket");
        }

        @Override
        protected Connection connection() {
            return place.proxy();
        }

        /** The first call loads the libraries, beside other tests. */
        @Override
        protected Duration patience() {
            return Duration.ofSeconds(30);
        }

        @Override
        protected boolean replaces() {
            return false;
        }

        @Override
        protected Tombstones tombstones() {
            return Tombstones.REFUSE;
        }

        @Override
        protected SinkRecord poison(TopicPartition partition, long offset) {
            return record(partition, offset, new Entry(3, "__debezium_unavailable_value"));
        }

        @Override
        protected List<Entry> read() throws InterruptedException {
            return format.readAll(new Worker(place.direct()), place.folder()).stream()
                    .map(record -> new Entry(Format.id(record), ((Struct) record.value()).getString("text")))
                    .toList();
        }
    }
}
