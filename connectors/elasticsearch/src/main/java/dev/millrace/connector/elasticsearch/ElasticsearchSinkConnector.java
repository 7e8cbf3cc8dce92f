package dev.millrace.connector.elasticsearch;

import dev.millrace.connector.elasticsearch.sink.ElasticsearchSinkConfig;
import dev.millrace.connector.elasticsearch.sink.SinkSettings;
import dev.millrace.connector.elasticsearch.sink.VersionBase;
import dev.millrace.connector.elasticsearch.sink.document.ChangeMaker;
import dev.millrace.connector.elasticsearch.sink.verify.IndexTarget;
import dev.millrace.connector.support.CheckedSink;
import dev.millrace.connector.support.Translation;
import dev.millrace.rows.connect.verify.SinkTarget;
import dev.millrace.rows.contract.TableSink;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Writes records as documents of Elasticsearch indexes or data streams. */
public class ElasticsearchSinkConnector extends CheckedSink implements TableSink {

    private final Translation translation;

    public ElasticsearchSinkConnector() {
        this(Translation.none(SinkSettings.DEFINITION));
    }

    /** Creates a connector that takes the settings of another product's. */
    protected ElasticsearchSinkConnector(Translation translation) {
        this.translation = translation;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return ElasticsearchSinkTask.class;
    }

    @Override
    public ConfigDef config() {
        return translation.definition();
    }

    /** Checks the settings without a connection. */
    @Override
    public Config validate(Map<String, String> settings) {
        return translation.validate(settings, ElasticsearchSinkConfig::new);
    }

    @Override
    protected Map<String, String> checked(Map<String, String> settings) {
        Map<String, String> own = translation.applyAndWarn(settings);
        new ElasticsearchSinkConfig(own);
        return own;
    }

    @Override
    public SinkTarget openTarget(Map<String, String> settings) {
        return new IndexTarget(new ElasticsearchSinkConfig(translation.apply(settings)));
    }

    @Override
    public Function<SinkRecord, @Nullable Object> recordIdentity(Map<String, String> settings) {
        return new ChangeMaker(new ElasticsearchSinkConfig(translation.apply(settings)).documentRules())::identity;
    }

    @Override
    public List<String> endTopics(Map<String, String> settings, Consumer<Predicate<SinkRecord>> records) {
        var config = new ElasticsearchSinkConfig(translation.apply(settings));
        if (config.documentRules().versionsAreOffsets()) {
            VersionBase.raise(config, records);
        }
        return List.of();
    }
}
