package dev.millrace.pipeline.plan.shortform.type;

import dev.millrace.pipeline.declaration.Sink;
import java.util.Set;

/** Any other sink connector. It gets its topics under their own names, and all else from {@code config}. */
record PluginSink(String connectorClass) implements SinkType {

    @Override
    public String name() {
        return connectorClass;
    }

    @Override
    public Set<String> keys() {
        return Set.of();
    }

    @Override
    public void translate(Sink sink, Input input, Draft draft) {}

    @Override
    public boolean namesTargetsByTopic(Sink sink) {
        return false;
    }
}
