package dev.millrace.pipeline.plan.shortform.type;

import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Place;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the settings of one source or sink, each with the key that it comes from. Its {@code config} has the last word. */
public final class Draft {

    private static final String TRANSFORMS = "transforms";
    private static final String PREDICATES = "predicates";
    private static final String EXEMPT = "set-aside";

    private final Endpoint endpoint;
    private final String connectorName;
    private final Path directory;
    private final @Nullable String dataFolder;
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Map<String, Place> origins = new HashMap<>();
    private final List<String> transforms = new ArrayList<>();
    private final List<String> predicates = new ArrayList<>();

    /**
     * @param directory the base of relative paths, on the workers
     * @param dataFolder that of a run; null without one
     */
    public Draft(Endpoint endpoint, String connectorName, Path directory, @Nullable String dataFolder) {
        this.dataFolder = dataFolder;
        this.endpoint = endpoint;
        this.connectorName = connectorName;
        this.directory = directory;
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    public String connectorName() {
        return connectorName;
    }

    Path directory() {
        return directory;
    }

    /** Returns whether a folder may appear only with the data folder, which a run creates after its checks. */
    boolean comesWithDataFolder(Path folder) {
        return dataFolder != null
                && !directory.startsWith(folder)
                && !Path.of("").toAbsolutePath().startsWith(folder)
                && (folder.startsWith(dataFolder) || Path.of(dataFolder).startsWith(folder));
    }

    /** Sets a default of the short form. */
    public void set(String setting, String value) {
        set(setting, value, endpoint.place());
    }

    public void set(String setting, String value, Place origin) {
        settings.put(setting, value);
        origins.put(setting, origin);
    }

    /** Adds an item to a list setting, unless it is there. */
    public void add(String setting, String item, Place origin) {
        if (origins.putIfAbsent(DeclaredConnector.item(setting, item), origin) == null) {
            settings.merge(setting, item, (before, last) -> before + "," + last);
            origins.putIfAbsent(setting, origin);
        }
    }

    /** Adds a transformation after those of {@code config}, and returns the prefix of its settings. */
    public String transform(String name, String className, Place origin) {
        String alias = name;
        while (endpoint.config().containsKey(TRANSFORMS + "." + alias + ".type")) {
            alias += "_";
        }
        transforms.add(alias);
        set(TRANSFORMS + "." + alias + ".type", className, origin);
        return TRANSFORMS + "." + alias + ".";
    }

    /** Lets the records of a topic pass the transformations that are added so far. */
    public void exemptFromTransforms(String topic) {
        if (transforms.isEmpty()) {
            return;
        }
        set(PREDICATES + "." + EXEMPT + ".type", "org.apache.kafka.connect.transforms.predicates.TopicNameMatches");
        set(PREDICATES + "." + EXEMPT + ".pattern", Topics.literal(topic));
        for (String alias : transforms) {
            set(TRANSFORMS + "." + alias + ".predicate", EXEMPT);
            set(TRANSFORMS + "." + alias + ".negate", "true");
        }
        predicates.add(EXEMPT);
    }

    /** Returns the value that counts; empty without one. */
    public String get(String setting) {
        return endpoint.config().getOrDefault(setting, settings.getOrDefault(setting, ""));
    }

    /** Returns whether {@code config} has a setting. */
    public boolean isGiven(String setting) {
        return endpoint.config().containsKey(setting);
    }

    public Map<String, String> config() {
        Map<String, String> config = new LinkedHashMap<>(settings);
        config.putAll(endpoint.config());
        append(config, TRANSFORMS, transforms);
        append(config, PREDICATES, predicates);
        config.put("name", connectorName);
        return config;
    }

    private static void append(Map<String, String> config, String chain, List<String> added) {
        Set<String> aliases = new LinkedHashSet<>(ConnectorDefinition.list(config.get(chain)));
        if (aliases.addAll(added)) {
            config.put(chain, String.join(",", aliases));
        }
    }

    /** Returns the typed key for each setting, and for each item that {@link #add} has added. */
    public Map<String, Place> origins() {
        Map<String, Place> all = new HashMap<>(origins);
        endpoint.config()
                .keySet()
                .forEach(key -> all.put(key, endpoint.at("config").child(key)));
        return all;
    }
}
