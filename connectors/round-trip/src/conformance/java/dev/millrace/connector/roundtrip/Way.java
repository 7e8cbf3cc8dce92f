package dev.millrace.connector.roundtrip;

import static dev.millrace.connector.roundtrip.Database.COLUMN;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connector.csv.CsvSinkConnector;
import dev.millrace.connector.csv.CsvSourceConnector;
import dev.millrace.connector.elasticsearch.ElasticsearchSinkConnector;
import dev.millrace.connector.elasticsearch.ElasticsearchSourceConnector;
import dev.millrace.connector.files.JsonLinesSinkConnector;
import dev.millrace.connector.files.JsonLinesSourceConnector;
import dev.millrace.connector.files.ParquetSinkConnector;
import dev.millrace.connector.files.ParquetSourceConnector;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.ValueType;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceRecord;

/** A stop between a table and its copy: a sink writes the records there, and a source reads them again. */
sealed interface Way {

    String title();

    List<SourceRecord> thereAndBack(Trip trip, List<SourceRecord> records) throws Exception;

    /** Returns the format of the last topic. */
    default Format format() {
        return Format.WITH_SCHEMAS;
    }

    /** No stop: the sink writes to a column of the source's type. */
    record Direct(String title, Format format) implements Way {
        @Override
        public List<SourceRecord> thereAndBack(Trip trip, List<SourceRecord> records) {
            return records;
        }
    }

    /** A table that the sink creates. */
    record NewTable(Database database) implements Way {
        @Override
        public String title() {
            return database.product().title;
        }

        @Override
        public List<SourceRecord> thereAndBack(Trip trip, List<SourceRecord> records) throws Exception {
            try {
                trip.writeTable(database, trip.name(), records, Format.WITH_SCHEMAS);
                trip.storedAs(database.columnType(trip.name()));
                return trip.travelling() == 0 ? List.of() : trip.readTable(database, trip.name());
            } finally {
                database.drop(trip.name());
            }
        }
    }

    /** A file, whose cells come back as text. */
    record Csv(Path folder) implements Way {
        @Override
        public String title() {
            return "CSV";
        }

        @Override
        public List<SourceRecord> thereAndBack(Trip trip, List<SourceRecord> records) {
            Path files = folder.resolve(trip.name());
            Map<String, String> sink = Map.of("output.path", files.toString(), "csv.keep.formulas", "true");
            trip.write(new CsvSinkConnector(), sink, records, Format.WITH_SCHEMAS);
            trip.storedAs("text");
            Map<String, String> source = Map.of(
                    "name",
                    trip.name(),
                    "topic",
                    trip.name(),
                    "input.path",
                    files + "/*.csv",
                    "csv.null.field.indicator",
                    "EMPTY_SEPARATORS");
            return trip.travelling() == 0 ? List.of() : Tasks.read(new CsvSourceConnector(), source, trip.travelling());
        }
    }

    /** A file whose types are detected. Only a document has its type declared, since it may look like any other value. */
    record JsonLines(Path folder) implements Way {
        @Override
        public String title() {
            return "JSON Lines";
        }

        @Override
        public List<SourceRecord> thereAndBack(Trip trip, List<SourceRecord> records) {
            String files = folder.resolve(trip.name()).toString();
            trip.write(new JsonLinesSinkConnector(), Map.of("output.path", files), records, Format.WITH_SCHEMAS);
            Map<String, String> source =
                    new HashMap<>(Map.of("name", trip.name(), "topic", trip.name(), "input.path", files));
            if (ConnectTypes.valueType(
                            records.get(0).valueSchema().field(COLUMN).schema())
                    == ValueType.JSON) {
                source.put("field." + COLUMN + ".type", "json");
            }
            return trip.travelling() == 0
                    ? List.of()
                    : Tasks.read(new JsonLinesSourceConnector(), source, trip.travelling());
        }
    }

    record Parquet(Path folder) implements Way {
        @Override
        public String title() {
            return "Parquet";
        }

        @Override
        public List<SourceRecord> thereAndBack(Trip trip, List<SourceRecord> records) {
            String files = folder.resolve(trip.name()).toString();
            trip.write(new ParquetSinkConnector(), Map.of("output.path", files), records, Format.WITH_SCHEMAS);
            Map<String, String> source = Map.of("name", trip.name(), "topic", trip.name(), "input.path", files);
            return trip.travelling() == 0
                    ? List.of()
                    : Tasks.read(new ParquetSourceConnector(), source, trip.travelling());
        }
    }

    /** An index that the sink creates. */
    record Index(String url) implements Way {

        private static final HttpClient HTTP = HttpClient.newHttpClient();

        @Override
        public String title() {
            return "Elasticsearch";
        }

        @Override
        public List<SourceRecord> thereAndBack(Trip trip, List<SourceRecord> records) throws Exception {
            String index = trip.name();
            try {
                Map<String, String> sink = Map.of("connection.url", url, "key.ignore", "true");
                trip.write(new ElasticsearchSinkConnector(), sink, records, Format.WITH_SCHEMAS);
                if (trip.travelling() == 0) {
                    return List.of();
                }
                call("POST", index + "/_refresh");
                JsonNode field = call("GET", index + "/_mapping").at("/" + index + "/mappings/properties/" + COLUMN);
                trip.storedAs(field.path("type").asText("object"));
                Map<String, String> source = new HashMap<>(Map.of("name", index, "index.names", index));
                source.putAll(Map.of("connection.url", url, "delay.interval.ms", "0", "poll.interval.ms", "10"));
                if (records.stream().anyMatch(Index::hasArray)) {
                    source.put("field.as.array.include", COLUMN);
                }
                return Tasks.read(new ElasticsearchSourceConnector(), source, trip.travelling());
            } finally {
                call("DELETE", index);
            }
        }

        private static boolean hasArray(SourceRecord record) {
            return record.valueSchema().field(COLUMN).schema().type() == Schema.Type.ARRAY;
        }

        private JsonNode call(String method, String path) throws IOException, InterruptedException {
            HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/" + path))
                    .method(method, BodyPublishers.noBody())
                    .build();
            return new ObjectMapper()
                    .readTree(HTTP.send(request, BodyHandlers.ofString()).body());
        }
    }
}
