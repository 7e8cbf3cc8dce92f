package dev.millrace.pipeline.plan.shortform;

import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Names the parts of a pipeline on the workers. */
final class PartNames {

    private PartNames() {}

    /** Returns the name of a source's or sink's connector. */
    static String onWorkers(Pipeline pipeline, String part) {
        return Objects.requireNonNullElse(pipeline.shortForm().connectorPrefix(), pipeline.name() + "-") + part;
    }

    /** Refuses two parts that the workers, or the output of a run, could not tell apart. */
    static void requireDistinct(Pipeline pipeline) {
        Map<String, Place> names = new HashMap<>();
        for (String connector : pipeline.connectors().keySet()) {
            names.put(connector, pipeline.places().place("connectors", connector));
        }
        List<Place> parts = new ArrayList<>();
        pipeline.shortForm().sources().forEach(source -> parts.add(source.place()));
        pipeline.jobs().keySet().forEach(job -> parts.add(pipeline.places().place("jobs", job)));
        pipeline.shortForm().sinks().forEach(sink -> parts.add(sink.place()));
        Map<String, Place> connectors = new HashMap<>(names);
        for (Place part : parts) {
            boolean isJob = part.path().get(0).equals("jobs");
            String connector = isJob ? pipeline.name() + "-" + part.name() : onWorkers(pipeline, part.name());
            Place other = connectors.getOrDefault(connector, names.getOrDefault(connector, names.get(part.name())));
            if (other != null) {
                throw part.error("its name is taken by " + other + ": rename one of them");
            }
            names.put(part.name(), part);
            connectors.put(connector, part);
        }
    }
}
