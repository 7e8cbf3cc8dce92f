package dev.millrace.connector.roundtrip;

import static dev.millrace.connector.roundtrip.Database.COLUMN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.contract.TargetComparison;
import dev.millrace.connector.csv.CsvSinkConnector;
import dev.millrace.connector.elasticsearch.ElasticsearchSinkConnector;
import dev.millrace.connector.files.JsonLinesSinkConnector;
import dev.millrace.connector.files.ParquetSinkConnector;
import dev.millrace.connector.jdbc.JdbcSinkConnector;
import dev.millrace.connector.jdbc.JdbcSourceConnector;
import dev.millrace.connector.parquet.source.ParquetSourceFormat;
import dev.millrace.connector.roundtrip.Outcome.Result;
import dev.millrace.rows.connect.verify.SinkTarget;
import dev.millrace.rows.connect.verify.TargetRepair;
import dev.millrace.rows.connect.verify.VerifiableSink;
import dev.millrace.schemas.converter.AvroConverter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.Converter;

/** Takes values from a table over a {@link Way} into a new table with the same column type, and compares the two. */
final class Trip {

    /**
     * The end of a trip.
     *
     * @param field the schema in which the source has sent the first value
     * @param stored the column type or mapping in which the way has stored the first value
     */
    record Report(Map<Specimen, Outcome> outcomes, Schema field, String stored) {}

    private static final AtomicInteger TRIPS = new AtomicInteger();

    private final String name = "trip" + TRIPS.incrementAndGet();
    private final Database home;
    private final ColumnType type;
    private final Map<String, String> sourceSettings;
    private final List<Specimen> specimens;
    /** A sink may report from several threads. */
    private final Map<Integer, Outcome> refusals = new ConcurrentHashMap<>();

    private Schema field;
    private String stored;

    private Trip(Database home, ColumnType type, Map<String, String> sourceSettings, List<Specimen> specimens) {
        this.home = home;
        this.type = type;
        this.sourceSettings = sourceSettings;
        this.specimens = specimens;
    }

    /** Makes the trip. When a task fails, the values travel again in halves, until each failure has its value. */
    static Report make(Database home, ColumnType type, Map<String, String> settings, List<Specimen> specimens, Way way)
            throws Exception {
        Trip trip = new Trip(home, type, settings, specimens);
        try {
            return new Report(trip.over(way), trip.field, trip.stored);
        } catch (KafkaException failure) {
            if (specimens.size() == 1) {
                return new Report(Map.of(specimens.get(0), Outcome.refusal(failure)), trip.field, trip.stored);
            }
            int half = specimens.size() / 2;
            Report first = make(home, type, settings, specimens.subList(0, half), way);
            Report second = make(home, type, settings, specimens.subList(half, specimens.size()), way);
            Map<Specimen, Outcome> outcomes = new TreeMap<>(Comparator.comparingInt(Specimen::id));
            outcomes.putAll(first.outcomes());
            outcomes.putAll(second.outcomes());
            return new Report(outcomes, first.field(), first.stored());
        }
    }

    /** Returns the name for this trip's topic, table, folder or index. */
    String name() {
        return name;
    }

    /** Returns the number of values that have not been refused. */
    int travelling() {
        return specimens.size() - refusals.size();
    }

    void storedAs(String type) {
        stored = type;
    }

    List<SourceRecord> readTable(Database database, String table) {
        Map<String, String> settings = new HashMap<>(sourceSettings);
        settings.putAll(Map.of("name", name, "connection.url", database.url(), "table.whitelist", table));
        settings.putAll(Map.of("mode", "bulk", "poll.interval.ms", "-1"));
        return Tasks.read(new JdbcSourceConnector(), settings, travelling());
    }

    void writeTable(Database database, String table, List<SourceRecord> records, Format format) {
        write(
                new JdbcSinkConnector(),
                Map.of(
                        "name",
                        table,
                        "connection.url",
                        database.url(),
                        "table.name.format",
                        table,
                        "auto.create",
                        "true"),
                records,
                format);
    }

    /** Passes records through the converter into a sink, and notes those that either refuses. */
    void write(SinkConnector sink, Map<String, String> settings, List<SourceRecord> records, Format format) {
        if (records.isEmpty()) {
            return;
        }
        Converter converter = format.converter(name, records.get(0).valueSchema());
        List<Integer> ids = new ArrayList<>();
        List<SinkRecord> converted = new ArrayList<>();
        for (SourceRecord record : records) {
            int id = Integer.parseInt(((Struct) record.value()).get("id").toString());
            try {
                SchemaAndValue value = converter.toConnectData(
                        name, converter.fromConnectData(name, record.valueSchema(), record.value()));
                if (format.isAvro()) {
                    // Avro goes to one sink only. With the source's schema, it is the same to all others.
                    assertThat(value.schema()).isEqualTo(record.valueSchema());
                }
                converted.add(new SinkRecord(
                        name, 0, null, null, value.schema(), value.value(), ids.size(), 0L, TimestampType.CREATE_TIME));
                ids.add(id);
            } catch (DataException e) {
                refusals.put(id, Outcome.refusal(e));
            }
        }
        if (!converted.isEmpty()) {
            Map<String, String> all = new HashMap<>(Map.of("name", name, "topics", name));
            all.putAll(settings);
            Tasks.write(
                    sink,
                    all,
                    converted,
                    (record, cause) -> refusals.put(ids.get((int) record.kafkaOffset()), Outcome.refusal(cause)));
            if (sink instanceof VerifiableSink verifiable) {
                verify(
                        verifiable,
                        all,
                        converted.stream()
                                .filter(record -> !refusals.containsKey(ids.get((int) record.kafkaOffset())))
                                .toList());
            }
        }
    }

    /** No value may be a difference. A repair then writes a Parquet file again, so that the rest of the trip shows a value that it changes. */
    private void verify(VerifiableSink sink, Map<String, String> settings, List<SinkRecord> written) {
        try (var comparison = new TargetComparison(sink, settings, written)) {
            assertThat(comparison.differences()).as("%s in %s", type, sink).isEmpty();
            if (sink instanceof ParquetSinkConnector && !written.isEmpty()) {
                try (SinkTarget target = sink.openTarget(settings);
                        TargetRepair repair = target.repair()) {
                    repair.remove(target.expect(written.get(0)));
                    repair.add(written.get(0));
                    assertThat(repair.finish()).isEmpty();
                }
            }
        } catch (KafkaException e) {
            throw new AssertionError(
                    type + " can't be compared in " + sink, e); // It would count as a refusal of the sink.
        }
    }

    private Map<Specimen, Outcome> over(Way way) throws Exception {
        String origin = name + "_origin";
        String end = name + "_end";
        try (var jdbc = new LoggedWarnings(JdbcSinkConnector.class);
                var csv = new LoggedWarnings(CsvSinkConnector.class);
                var files = new LoggedWarnings(JsonLinesSinkConnector.class);
                var parquet = new LoggedWarnings(ParquetSourceFormat.class);
                var elasticsearch = new LoggedWarnings(ElasticsearchSinkConnector.class);
                var avro = new LoggedWarnings(AvroConverter.class)) {
            home.create(origin, type);
            home.create(end, type);
            home.insert(origin, specimens);
            List<SourceRecord> records = readTable(home, origin);
            field = records.get(0).valueSchema().field(COLUMN).schema();
            writeTable(home, end, way.thereAndBack(this, records), way.format());
            if (way.format() == Format.WIDENED_AVRO && travelling() > 0) {
                assertThat(avro.lines()).anyMatch(line -> line.contains(COLUMN + " has several types"));
            }
            String warning = Stream.of(jdbc, csv, files, parquet, elasticsearch)
                    .flatMap(warnings -> warnings.lines().stream())
                    .filter(line -> line.contains(COLUMN))
                    .findFirst()
                    .orElse(null);
            return compare(home.read(origin, type.kind()), home.read(end, type.kind()), warning);
        } finally {
            home.drop(origin);
            home.drop(end);
        }
    }

    private Map<Specimen, Outcome> compare(Map<Integer, Object> sent, Map<Integer, Object> arrived, String warning) {
        Map<Specimen, Outcome> outcomes = new TreeMap<>(Comparator.comparingInt(Specimen::id));
        for (Specimen specimen : specimens) {
            int id = specimen.id();
            String change = "%.80s became %.80s".formatted(sent.get(id), arrived.get(id));
            Outcome outcome;
            if (!arrived.containsKey(id)) {
                outcome = refusals.getOrDefault(id, new Outcome(Result.WRONG, "lost"));
            } else if (refusals.containsKey(id)) {
                outcome = new Outcome(Result.WRONG, "both refused and written");
            } else if (Objects.equals(sent.get(id), arrived.get(id))) {
                outcome = new Outcome(Result.EQUAL, "");
            } else {
                outcome = warning == null
                        ? new Outcome(Result.WRONG, change)
                        : new Outcome(Result.WARNED, change + ": " + warning);
            }
            outcomes.put(specimen, outcome);
        }
        return outcomes;
    }
}
