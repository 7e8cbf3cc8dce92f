package dev.millrace.pipeline.plan.shortform.type;

import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Place;
import dev.millrace.pipeline.declaration.Source;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Generated records. Their description is the file at {@code path}, or the setting {@code description}. */
final class DatagenSource implements SourceType {

    private static final String TOPIC = "kafka.topic";

    @Override
    public String name() {
        return "datagen";
    }

    @Override
    public String connectorClass() {
        return "dev.millrace.connector.datagen.DatagenSourceConnector";
    }

    @Override
    public Set<String> keys() {
        return Set.of("path");
    }

    @Override
    public void translate(Source source, Draft draft) {
        Endpoint endpoint = source.endpoint();
        Place path = endpoint.at("path");
        if (endpoint.paths().size() > 1) {
            throw path.error("is a list: name the one file that describes the records");
        }
        for (String file : endpoint.paths()) {
            draft.set("description.file", FilePath.resolve(draft.directory(), file, path), path);
        }
        draft.set(TOPIC, source.topicName(), endpoint.at("topic"));
        SourceType.keyFromValue(source, draft);
        draft.set("exactly.once.support", "required");
    }

    @Override
    public List<Topics> topics(Map<String, String> config) {
        return PluginSource.topicIn(config, TOPIC);
    }
}
