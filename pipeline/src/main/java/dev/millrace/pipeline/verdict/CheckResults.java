package dev.millrace.pipeline.verdict;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.sql.ChecksQuery;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.sql.plan.PlanJson;
import dev.millrace.sql.plan.Table;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/** Follows the topic with the result of a {@link ChecksQuery}, and words the checks that have rows. One thread. */
public final class CheckResults implements AutoCloseable {
    private record Row(
            String check, @Nullable Long failures, @Nullable String example) {}

    private final List<String> checks;
    private final List<String> warnings;
    private final String topic;
    private final Deserializer<@Nullable Object[]> values;
    private final BoundedReader reader;
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private final Map<ByteBuffer, Row> rows = new HashMap<>();

    CheckResults(ConnectWorker worker, Map<String, String> connector) {
        JobConfig job = JobConfig.of(connector);
        Table result = PlanJson.read(job.settings().getOrDefault(SqlJob.PLAN, ""))
                .views()
                .get(0)
                .result();
        this.checks = ChecksQuery.namesIn(connector);
        this.warnings = ConnectorDefinition.list(job.settings().get(ChecksQuery.WARNINGS));
        this.topic = result.topic();
        this.values = SqlJob.rowsOn(worker, job.config()).resultRows(result).deserializer();
        this.reader = worker.worker().committedReader();
    }

    /** Returns the failed checks of a connector, some of which may be warnings; none unless it is the job of a pipeline's checks. Waits for the brokers. */
    public static List<Problem> read(ConnectWorker worker, Map<String, String> connector) {
        if (ChecksQuery.namesIn(connector).isEmpty()) {
            return List.of();
        }
        try (var results = new CheckResults(worker, connector)) {
            return results.failures();
        }
    }

    /** Reads the new records, and returns a problem for each check with rows. */
    List<Problem> failures() {
        reader.follow(
                reader.partitions(topic),
                positions,
                record -> rows.compute(ByteBuffer.wrap(record.key()), (key, old) -> rowOf(record)));
        Map<String, Problem> failed = new TreeMap<>();
        for (Row row : rows.values()) {
            if (row.failures != null && row.failures > 0) {
                Problem problem = Code.FAILED_CHECK.of(
                        "{} has {}: {}",
                        Term.table(ChecksQuery.title(row.check)),
                        Plural.of(row.failures, "row"),
                        examplesOf(row.check));
                failed.put(row.check, warnings.contains(row.check) ? problem.asWarning() : problem);
            }
        }
        return List.copyOf(failed.values());
    }

    /** Returns a problem for each check whose number of rows the records so far lack. Such a check has not passed. */
    List<Problem> pending() {
        Set<String> counted = rows.values().stream()
                .filter(row -> row.failures != null)
                .map(Row::check)
                .collect(Collectors.toSet());
        return checks.stream()
                .filter(check -> !counted.contains(check))
                .map(check -> Code.UNVERIFIED.of("{} has no result yet", Term.table(ChecksQuery.title(check))))
                .toList();
    }

    private @Nullable Row rowOf(ConsumerRecord<byte[], byte[]> record) {
        @Nullable Object[] row = values.deserialize(topic, record.headers(), record.value());
        return row == null ? null : new Row(String.valueOf(row[0]), (Long) row[1], (String) row[2]);
    }

    private String examplesOf(String check) {
        return rows.values().stream()
                .filter(row -> row.check.equals(check))
                .flatMap(row -> Stream.ofNullable(row.example))
                .sorted()
                .map(example -> "(" + Printable.line(example) + ")")
                .collect(Collectors.joining(", "));
    }

    @Override
    public void close() {
        reader.close();
    }
}
