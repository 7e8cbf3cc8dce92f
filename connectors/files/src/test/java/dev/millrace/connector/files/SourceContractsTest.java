package dev.millrace.connector.files;

import dev.millrace.connector.contract.Connection;
import dev.millrace.connector.contract.SourceConnectorContract;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

class SourceContractsTest {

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
    class JsonLinesInS3 extends Contract {
        JsonLinesInS3() throws IOException {
            super(Format.JSON_LINES, Place.bucket());
        }
    }

    /** A source that follows a folder. */
    abstract static class Contract extends SourceConnectorContract {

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
        protected SourceConnector connector() {
            return format.source.get();
        }

        @Override
        protected Map<String, String> settings() {
            return new Worker(place.tested())
                    .settings("input.path", place.folder(), "batch.size", 3, "follow", true, "s3.timeout.ms", 600_000);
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
        protected void produce(int first, int count) {
            new Worker(place.direct())
                    .write(
                            format.sink.get(),
                            place.folder(),
                            IntStream.range(0, first + count)
                                    .mapToObj(id -> Map.of("id", id))
                                    .toList());
        }

        @Override
        protected int number(SourceRecord record) {
            return Format.id(record);
        }
    }
}
