package dev.millrace.connect.worker.preview;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.task.PlainValues;
import dev.millrace.connect.task.convert.Transformations;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.rows.contract.end.SettingRole;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the file and line of a row by reading its source again, so that no record has to carry them. The row must be the only one with
 * its values in all files.
 */
record LineSearch(ConfiguredPlugins plugins, Secrets secrets) {

    private static final Logger LOG = LoggerFactory.getLogger(LineSearch.class);

    /** The user waits for an error meanwhile. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Returns {@code file:line}; nothing unless the row's topic has one source, which reads files and keeps them. */
    Optional<String> find(SinkRecord row, List<Map<String, String>> sources) {
        List<Map<String, String>> writers = sources.stream()
                .filter(source -> plugins.source(source).topics(source).contains(Topics.one(row.topic())))
                .toList();
        if (writers.size() != 1 || row.value() == null) {
            return Optional.empty();
        }
        try {
            return search(row, new HashMap<>(secrets.resolve(writers.get(0))));
        } catch (KafkaException e) {
            LOG.info("The line of a refused row is not found: topic={} error={}", row.topic(), e.getMessage());
            return Optional.empty();
        }
    }

    private Optional<String> search(SinkRecord row, Map<String, String> config) {
        Plugin plugin = plugins.connector(config);
        SourceEnd end = plugins.source(config);
        Map<String, String> readOnly = new HashMap<>(config);
        end.prepare(SourceEnd.Use.SAMPLE, readOnly);
        if (!end.traits(config).containsAll(Set.of(Trait.FILES, Trait.STORED)) || !readOnly.equals(config)) {
            return Optional.empty();
        }
        end.settings(SettingRole.MALFORMED).forEach(setting -> {
            config.put(setting, "skip");
            config.remove(setting + ".topic");
        });
        JsonNode wanted = PlainValues.json(row.valueSchema(), row.value());
        try (ContextClassLoader ignored = ContextClassLoader.use(plugin.loader());
                Transformations<SourceRecord> chain = plugins.transformations(config)) {
            return new SourceSample(plugins, config, 2, true)
                    .only(record -> becomes(record, chain, wanted), TIMEOUT)
                    .map(record -> String.valueOf(record.sourceOffset()));
        }
    }

    private static boolean becomes(SourceRecord record, Transformations<SourceRecord> chain, JsonNode wanted) {
        SourceRecord sent;
        try {
            sent = chain.apply(record);
        } catch (DataException e) {
            return false; // This row has reached no sink.
        }
        return sent != null
                && sent.value() instanceof Struct values
                && values.schema().fields().stream()
                        .allMatch(field -> PlainValues.json(field.schema(), values.getWithoutDefault(field.name()))
                                .equals(
                                        LineSearch::compare,
                                        wanted.has(field.name()) ? wanted.get(field.name()) : NullNode.getInstance()))
                && wanted.propertyStream().allMatch(field -> values.schema().field(field.getKey()) != null);
    }

    /** A converter may change the scale of a number. */
    private static int compare(JsonNode one, JsonNode other) {
        return one.isNumber() && other.isNumber()
                ? one.decimalValue().compareTo(other.decimalValue())
                : one.toString().compareTo(other.toString());
    }
}
