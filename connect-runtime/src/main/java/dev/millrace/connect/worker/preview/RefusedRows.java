package dev.millrace.connect.worker.preview;

import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.task.RecordPosition;
import dev.millrace.connect.task.RowName;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.rows.connect.TableDescription;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names the rows that a sink has refused. Its messages go to logs, so they have a record's position and no values. This class reads
 * the record again, with the sink's rights: only a caller who may see the sink's messages may get the result. Any thread.
 */
public record RefusedRows(ConnectWorker worker, String sink) {

    private static final Logger LOG = LoggerFactory.getLogger(RefusedRows.class);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);
    private static final int ROWS_MAX = 5;

    /** Returns the positions that the sink's status names. */
    public List<RecordPosition> positions() {
        return worker.views()
                .measuredDetails(sink)
                .problems()
                .flatMap(RecordPosition::in)
                .distinct()
                .limit(ROWS_MAX)
                .toList();
    }

    /** Returns the name of each row that can be read, by the text of its position. */
    public Map<String, String> names(List<RecordPosition> positions) {
        Map<String, String> names = new HashMap<>();
        positions.forEach(position ->
                read(position).ifPresent(row -> names.put(position.toString(), name(row, row.topic()))));
        return names;
    }

    /**
     * Like {@link #names}, with the file and line of a row that one of these sources has read. That may take seconds.
     *
     * @param topic the user's words for the row's topic
     */
    public Map<String, String> withLine(RecordPosition position, String topic, List<Map<String, String>> sources) {
        return read(position)
                .map(row -> new LineSearch(
                                worker.worker().plugins(), worker.worker().secrets())
                        .find(row, sources)
                        .map(line -> "row at " + line)
                        .orElseGet(() -> name(row, topic)))
                .map(name -> Map.of(position.toString(), name))
                .orElse(Map.of());
    }

    private String name(SinkRecord row, String topic) {
        return TableDescription.isAllOf(row)
                ? "empty table " + row.topic()
                : worker.worker().secrets().hide("row of " + topic + " with " + RowName.of(row));
    }

    /** Returns nothing for a record that has expired or can't be converted: its position then names it. */
    private Optional<SinkRecord> read(RecordPosition position) {
        ConfiguredPlugins plugins = worker.worker().plugins();
        try {
            Map<String, String> config = worker.worker().secrets().resolve(worker.config(sink));
            try (ContextClassLoader ignored =
                    ContextClassLoader.use(plugins.connector(config).loader())) {
                return SinkSample.at(worker.settings(), config, position, READ_TIMEOUT)
                        .map(record -> plugins.converters(config).fromBroker(record));
            }
        } catch (RuntimeException e) {
            LOG.debug(
                    "A refused record is not read: position={} error={}",
                    position,
                    e.getClass().getName());
            return Optional.empty();
        }
    }
}
