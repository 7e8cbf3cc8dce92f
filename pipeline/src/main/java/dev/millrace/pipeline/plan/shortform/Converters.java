package dev.millrace.pipeline.plan.shortform;

import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.pipeline.declaration.Format;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.Place;
import dev.millrace.rows.contract.end.Topics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides the converters of the short form. A part has those of the entries of {@code connectors:} with which it shares
 * topics, also through other parts, because these keep theirs. All others have the pipeline's format, by default Avro.
 */
final class Converters {

    private static final Pattern SETTING = Pattern.compile("(key|value)\\.converter(\\..*)?");

    /** A part, and the topics that it writes or reads. A job reads any format, so only its outputs count. */
    private record Part(Place place, List<Topics> topics) {

        boolean shares(Part other) {
            return topics.stream().anyMatch(topic -> other.topics.stream().anyMatch(topic::overlaps));
        }
    }

    private final Pipeline pipeline;
    private final List<Part> parts = new ArrayList<>();

    Converters(Pipeline pipeline) {
        this.pipeline = pipeline;
    }

    void add(Place place, List<Topics> topics) {
        parts.add(new Part(place, topics));
    }

    /** Returns the format of all topics; unset if connectors keep the worker's converters. */
    Format ofPipeline() {
        return pipeline.connectors().isEmpty() ? format() : pipeline.format();
    }

    /** Returns the format in which a job writes. */
    Format ofJob(Place job) {
        return connectorsWith(job).isEmpty() ? format() : pipeline.format();
    }

    void addTo(Draft<?> draft) {
        Map<String, String> config = draft.config();
        List<String> connectors = connectorsWith(draft.place());
        for (String converter : List.of(WorkerConfig.KEY_CONVERTER, WorkerConfig.VALUE_CONVERTER)) {
            if (!connectors.isEmpty() && !draft.isGiven(converter)) {
                shared(converter, connectors, draft).forEach(config::putIfAbsent);
            }
        }
        (connectors.isEmpty() ? format() : Format.UNSET)
                .applyTo(config, pipeline.shortForm().registryUrl());
        config.forEach((setting, value) -> {
            if (SETTING.matcher(setting).matches()) {
                draft.set(setting, value);
            }
        });
    }

    private Map<String, String> shared(String converter, List<String> connectors, Draft<?> draft) {
        Map<String, String> first = settings(connectors.get(0), converter);
        for (String other : connectors) {
            if (!Objects.equals(first.get(converter), settings(other, converter).get(converter))) {
                throw draft.place()
                        .error("shares topics with the connectors " + connectors.get(0) + " and " + other
                                + ", which differ in " + converter + ": give them the same, or set it under config:");
            }
        }
        return first;
    }

    private Map<String, String> settings(String connector, String converter) {
        Map<String, String> settings = new LinkedHashMap<>(pipeline.connectors().getOrDefault(connector, Map.of()));
        settings.keySet().removeIf(setting -> !setting.equals(converter) && !setting.startsWith(converter + "."));
        return settings;
    }

    /** Returns the format of the parts that share no topic with a connector. */
    Format format() {
        return pipeline.format() == Format.UNSET ? Format.AVRO : pipeline.format();
    }

    /** Returns the names of the entries of {@code connectors:} that shared topics lead to. */
    private List<String> connectorsWith(Place start) {
        if (pipeline.connectors().isEmpty()) {
            return List.of();
        }
        List<Part> reached = parts.stream()
                .filter(part -> part.place().path().equals(start.path()))
                .collect(Collectors.toCollection(ArrayList::new));
        for (int i = 0; i < reached.size(); i++) {
            for (Part other : parts) {
                if (!isConnector(reached.get(i))
                        && !reached.contains(other)
                        && reached.get(i).shares(other)) {
                    reached.add(other);
                }
            }
        }
        return reached.stream()
                .filter(Converters::isConnector)
                .map(part -> part.place().name())
                .toList();
    }

    private static boolean isConnector(Part part) {
        return part.place().path().get(0).equals("connectors");
    }
}
