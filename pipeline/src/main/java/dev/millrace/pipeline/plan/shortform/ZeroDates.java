package dev.millrace.pipeline.plan.shortform;

import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.Source;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.plan.shortform.type.Topics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Has a source send MySQL's 0000-00-00 as null if the dates of one of its targets can't hold it. Other targets get its text. */
public final class ZeroDates {

    private static final String GRANULARITY = "timestamp.granularity";
    private static final String URL = "connection.url";

    private ZeroDates() {}

    /** Returns the expansion of a pipeline with that setting. */
    public static Pipeline complete(Pipeline typed, Pipeline expanded) {
        Map<String, Map<String, String>> connectors = new LinkedHashMap<>(expanded.connectors());
        for (Source source : typed.shortForm().sources()) {
            if (!source.endpoint().config().containsKey(GRANULARITY)) {
                connectors.computeIfPresent(
                        PartNames.onWorkers(typed, source.endpoint().name()),
                        (name, config) -> complete(config, expanded));
            }
        }
        return expanded.withConnectors(connectors);
    }

    private static Map<String, String> complete(Map<String, String> source, Pipeline pipeline) {
        List<Topics> written = ShortForm.topicsOf(source);
        boolean mayBeMySql = source.containsKey(GRANULARITY)
                && !source.getOrDefault(URL, "").matches("(?s)jdbc:(postgresql|sqlite|h2):.*");
        if (!mayBeMySql
                || pipeline.connectors().values().stream()
                        .filter(sink -> Part.isSink(sink) && hasOnlyRealDates(sink))
                        .noneMatch(sink -> written.stream().anyMatch(Subscription.in(sink, written)::reads))) {
            return source;
        }
        Map<String, String> config = new LinkedHashMap<>(source);
        config.put(GRANULARITY, "exact_local_zero_null");
        return config;
    }

    private static boolean hasOnlyRealDates(Map<String, String> sink) {
        String connector = sink.getOrDefault(ConnectorDefinition.CONNECTOR_CLASS, "");
        return sink.getOrDefault(URL, "").matches("(?s)jdbc:(postgresql|h2):.*")
                || connector.endsWith(".ParquetSinkConnector")
                || connector.endsWith(".ElasticsearchSinkConnector");
    }
}
