package dev.millrace.pipeline.declaration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.millrace.connect.worker.WorkerConfig;
import dev.millrace.pipeline.PipelineException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads a pipeline file: checks its keys, fills in variables, and merges layouts into the connectors that name one. The
 * connector's own settings win over the layout's.
 */
public final class PipelineFile {

    /** The file name that is looked for in a folder. */
    public static final String NAME = "pipeline.yaml";

    /** The key of a connector that runs only if this value is not empty: {@code run.if: ${variable}}. */
    private static final String CONDITION = "run.if";

    /** The key of a connector that runs only if this value is empty. */
    private static final String NEGATED_CONDITION = "run.unless";

    /** The sections and keys with maps of settings, in addition to connectors. */
    private static final Set<String> SETTINGS_OF = Set.of("topics config", "jobs config", "jobs settings");

    private final Path file;
    private final Path directory;
    private final Layouts layouts;
    private final Map<String, @Nullable String> variables;
    private final ObjectNode tree;
    private final String name;
    private final Places places;

    private PipelineFile(Path file, List<Path> layoutDirectories, ObjectNode tree, Map<List<String>, Integer> lines) {
        this.places = new Places(file, lines);
        this.file = file;
        this.directory =
                Objects.requireNonNullElse(file.toAbsolutePath().normalize().getParent(), Path.of("/"));
        this.layouts = new Layouts(directory, layoutDirectories);
        this.tree = tree;
        this.variables = declaredVariables(tree.get("variables"));
        this.name = nameIn(tree);
    }

    /**
     * Reads a file.
     *
     * @param path the file, or a folder with a {@value #NAME}
     * @param layoutDirectories folders of shared layouts, searched after the pipeline's own folder
     * @throws PipelineException when the file is missing or is no pipeline
     */
    public static PipelineFile read(Path path, List<Path> layoutDirectories) {
        Path file = Files.isDirectory(path) ? path.resolve(NAME) : path;
        if (!Files.isRegularFile(file)) {
            throw new PipelineException(
                    "no pipeline at " + path + ": expected a YAML file, or a folder with a " + NAME);
        }
        Map<List<String>, Integer> lines = new HashMap<>();
        if (!(YamlFile.read(file, PipelineFile::holdsSettings, lines) instanceof ObjectNode tree)) {
            throw new PipelineException(file + ": empty: a pipeline has at least one of topics:, connectors:, jobs:");
        }
        return new PipelineFile(file, layoutDirectories, tree, lines);
    }

    private static boolean holdsSettings(List<String> path) {
        return switch (path.size()) {
            case 2 -> path.get(0).equals("connectors");
            case 3 -> SETTINGS_OF.contains(path.get(0) + " " + path.get(2));
            default -> false;
        };
    }

    public Path file() {
        return file;
    }

    /** Returns a copy of the file's tree. Values are text or null, and variables are not filled in. */
    public ObjectNode tree() {
        return tree.deepCopy();
    }

    private String at(List<String> path) {
        return places.at(path.toArray(String[]::new));
    }

    /** Returns the name in the file, or that of its folder. */
    public String name() {
        return name;
    }

    private String nameIn(ObjectNode tree) {
        if (tree.hasNonNull("name")) {
            String given = tree.get("name").asText();
            TopicNames.requirePart(given, file + ": name: '" + given + "'");
            return given;
        }
        if (directory.getFileName() == null) {
            return "pipeline";
        }
        String folder = directory.getFileName().toString();
        TopicNames.requirePart(folder, file + ": name: is not set, and the folder's name '" + folder + "'");
        return folder;
    }

    /** Returns the variables with their defaults. One without a default has to be set. */
    public Map<String, @Nullable String> variables() {
        return variables;
    }

    private Map<String, @Nullable String> declaredVariables(@Nullable JsonNode declared) {
        Map<String, @Nullable String> names = new LinkedHashMap<>();
        if (declared == null || declared.isNull()) {
            return names;
        }
        if (!declared.isObject()) {
            throw new PipelineException(file + ": variables: a map of names and defaults is expected");
        }
        declared.properties().forEach(variable -> {
            if (variable.getValue().isContainerNode()) {
                throw new PipelineException(file + ": variables." + variable.getKey() + ": a default is a plain value");
            }
            names.put(
                    variable.getKey(),
                    variable.getValue().isNull() ? null : variable.getValue().asText());
        });
        return names;
    }

    /**
     * Returns the pipeline for these settings.
     *
     * @param settings values of declared variables
     * @param given further variables of the caller, such as {@code data.dir}
     * @throws PipelineException naming the wrong variable, key or value
     */
    public Pipeline resolve(Map<String, String> settings, Map<String, String> given) {
        Map<String, String> values = values(settings, given);
        ObjectNode filled = tree.deepCopy();
        filled.remove("variables");
        filled.remove("tests");
        fill(filled, List.of(), values);
        PipelineKeys bound = PipelineKeys.in(this::at, filled);
        Format format = Format.of(bound.format(), at(List.of("format")));
        String registryUrl = isEmpty(bound.registryUrl()) ? null : bound.registryUrl();

        Map<String, Pipeline.Topic> topics = new LinkedHashMap<>();
        orEmpty(bound.topics()).forEach((name, topic) -> {
            TopicNames.require(name, at(List.of("topics", name)) + ": topics: '" + name + "'");
            topics.put(name, topic(topic));
        });
        Map<String, Map<String, String>> connectors = new LinkedHashMap<>();
        orEmpty(bound.connectors()).forEach((name, config) -> {
            if (config == null) {
                throw new PipelineException(at(List.of("connectors", name)) + ": connectors." + name
                        + " is empty: indent its settings below it");
            }
            if (holds(config.get(CONDITION)) && isEmpty(config.get(NEGATED_CONDITION))) {
                Map<String, String> complete = connector(name, config, values);
                format.applyTo(complete, registryUrl);
                connectors.put(name, complete);
            }
        });
        Map<String, Pipeline.Job> jobs = new LinkedHashMap<>();
        orEmpty(bound.jobs()).forEach((name, job) -> jobs.put(name, job(name, job, registryUrl)));
        if (topics.isEmpty() && connectors.isEmpty() && jobs.isEmpty()) {
            throw new PipelineException(file + ": nothing to run: declare topics:, connectors: or jobs:");
        }
        List<Pipeline.View> show = new ArrayList<>();
        for (PipelineKeys.View view : bound.show() == null ? List.<PipelineKeys.View>of() : bound.show()) {
            if (holds(view.condition())) {
                show.add(view(view, connectors));
            }
        }
        return new Pipeline(
                name(),
                directory,
                Map.copyOf(values),
                Boolean.TRUE.equals(bound.finite()),
                format,
                (bound.classpath() == null ? List.<String>of() : bound.classpath())
                        .stream().map(directory::resolve).toList(),
                topics,
                connectors,
                jobs,
                errors(bound.errors()),
                List.copyOf(show),
                places);
    }

    private static boolean holds(@Nullable String condition) {
        return condition == null || !condition.isBlank();
    }

    private static boolean isEmpty(@Nullable String value) {
        return value == null || value.isBlank();
    }

    private Map<String, String> values(Map<String, String> settings, Map<String, String> given) {
        Map<String, @Nullable String> defaults = variables;
        for (String name : new TreeSet<>(settings.keySet())) {
            if (!defaults.containsKey(name)) {
                throw new PipelineException(file + ": --set " + name + ": no such variable"
                        + Variables.nearest(name, defaults.keySet()) + "; this pipeline has "
                        + (defaults.isEmpty() ? "none" : String.join(", ", defaults.keySet())));
            }
        }
        Map<String, String> values = new LinkedHashMap<>(given);
        values.putAll(settings);
        defaults.forEach((name, value) -> {
            if (!settings.containsKey(name)) {
                if (value == null) {
                    throw new PipelineException(
                            file + ": variable '" + name + "' has no default: pass --set " + name + "=…");
                }
                values.put(name, Variables.fill(value, values, at(List.of("variables", name)) + ": variables." + name));
            }
        });
        return values;
    }

    private void fill(JsonNode node, List<String> path, Map<String, String> values) {
        if (node instanceof ObjectNode object) {
            object.properties().forEach(field -> {
                List<String> place = YamlFile.with(path, field.getKey());
                if (field.getValue() instanceof TextNode text) {
                    field.setValue(TextNode.valueOf(
                            Variables.fill(text.textValue(), values, at(place) + ": " + field.getKey())));
                } else {
                    fill(field.getValue(), place, values);
                }
            });
        } else if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                List<String> place = YamlFile.with(path, Integer.toString(i));
                if (array.get(i) instanceof TextNode text) {
                    array.set(i, TextNode.valueOf(Variables.fill(text.textValue(), values, at(place))));
                } else {
                    fill(array.get(i), place, values);
                }
            }
        }
    }

    private static Pipeline.Topic topic(PipelineKeys.@Nullable Topic topic) {
        return topic == null
                ? new Pipeline.Topic(null, null, Map.of())
                : new Pipeline.Topic(
                        topic.partitions(),
                        topic.replicationFactor(),
                        topic.config() == null ? Map.of() : Map.copyOf(topic.config()));
    }

    private Map<String, String> connector(String name, Map<String, String> config, Map<String, String> values) {
        Map<String, String> complete = new LinkedHashMap<>();
        String layout = config.get("layout");
        if (layout != null) {
            complete.putAll(layouts.read(
                    layout, at(List.of("connectors", name, "layout")) + ": connectors." + name + ".layout", values));
        }
        complete.putAll(config);
        complete.remove("layout");
        complete.remove(CONDITION);
        complete.remove(NEGATED_CONDITION);
        complete.put("name", name);
        if (!complete.containsKey("connector.class")) {
            throw new PipelineException(
                    at(List.of("connectors", name)) + ": connectors." + name + ": connector.class is missing");
        }
        return complete;
    }

    private Pipeline.Job job(String name, PipelineKeys.@Nullable Job job, @Nullable String registryUrl) {
        if (job == null || (job.className() == null && job.source() == null)) {
            throw new PipelineException(at(List.of("jobs", name)) + ": jobs." + name
                    + ": class is missing: name the job's Java file in source:, or its class in class:");
        }
        int instances = Objects.requireNonNullElse(job.instances(), 1);
        if (instances < 1) {
            throw new PipelineException(places.at("jobs", name, "instances") + ": jobs." + name + ".instances is "
                    + instances + ": set it to 1 or more");
        }
        TopicNames.requirePart(name, file + ": jobs: '" + name + "'");
        Map<String, String> config = new HashMap<>(orEmpty(job.config()));
        if (registryUrl != null) {
            config.putIfAbsent(WorkerConfig.SCHEMA_REGISTRY_URL, registryUrl);
        }
        return new Pipeline.Job(
                job.className(),
                job.source() == null ? null : directory.resolve(job.source()),
                instances,
                Map.copyOf(config),
                Map.copyOf(orEmpty(job.settings())));
    }

    private Pipeline.Errors errors(PipelineKeys.@Nullable Errors errors) {
        if (errors == null) {
            return new Pipeline.Errors(false, List.of());
        }
        String tolerance = Objects.requireNonNullElse(errors.tolerance(), "none");
        if (!tolerance.equals("none") && !tolerance.equals("all")) {
            throw new PipelineException(at(List.of("errors", "tolerance")) + ": errors.tolerance: '" + tolerance
                    + "' is neither none nor all");
        }
        return new Pipeline.Errors(
                tolerance.equals("all"),
                errors.deadLetterTopics() == null ? List.of() : List.copyOf(errors.deadLetterTopics()));
    }

    private Pipeline.View view(PipelineKeys.View view, Map<String, Map<String, String>> connectors) {
        if (view.url() == null || view.query() == null) {
            throw new PipelineException(file + ": show: each entry needs connection.url and query");
        }
        var resolved = new Pipeline.View(
                view.title() == null ? view.query() : view.title(),
                view.url(),
                view.user(),
                view.password(),
                view.query(),
                view.intervalMs());
        if (view.intervalMs() != null && view.intervalMs() < 1) {
            throw new PipelineException(file + ": show: interval.ms is " + view.intervalMs() + ": set it to 1 or more");
        }
        if (view.intervalMs() != null && connectors.values().stream().noneMatch(resolved::sharesDatabaseWith)) {
            throw new PipelineException(
                    file + ": show: interval.ms needs a sink with the same connection.url: copy it from there");
        }
        return resolved;
    }

    private static <V> Map<String, V> orEmpty(@Nullable Map<String, V> map) {
        return map == null ? Map.of() : map;
    }
}
