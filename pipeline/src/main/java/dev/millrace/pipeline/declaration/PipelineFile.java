package dev.millrace.pipeline.declaration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.millrace.pipeline.Hints;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A pipeline file before its variables have their values. */
public final class PipelineFile {

    /** The file name that is looked for in a folder. */
    public static final String NAME = "pipeline.yaml";

    /** The sections and keys with maps of settings, in addition to connectors. */
    private static final Set<String> SETTINGS_OF =
            Set.of("topics config", "jobs config", "jobs settings", "sources config", "sinks config");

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
        this.variables = declaredVariables(root(tree).get("variables"));
        this.name = nameIn(root(tree).get("name"));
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
            throw PipelineException.at(
                    Term.line(file, 1),
                    "empty, or no map: a pipeline has sources: and sinks:, connectors:, jobs: or topics:");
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

    private Entry root(JsonNode node) {
        return new Entry(places.place(), node);
    }

    /** Returns the name in the file, or that of its folder. */
    public String name() {
        return name;
    }

    private String nameIn(Entry entry) {
        String given = entry.text();
        if (given != null) {
            TopicNames.requirePart(given, Text.of(entry.place().at(), ": name: '" + given + "'"));
            return given;
        }
        if (directory.getFileName() == null) {
            return "pipeline";
        }
        String folder = directory.getFileName().toString();
        TopicNames.requirePart(
                folder, Text.of(entry.place().at(), ": name: is not set, and the folder's name '" + folder + "'"));
        return folder;
    }

    /** Returns the variables with their defaults. One without a default has to be set. */
    public Map<String, @Nullable String> variables() {
        return variables;
    }

    private static Map<String, @Nullable String> declaredVariables(Entry declared) {
        Map<String, @Nullable String> defaults = new LinkedHashMap<>();
        for (Entry variable : declared.entries("{input: orders.csv}")) {
            defaults.put(variable.name(), variable.text());
        }
        return defaults;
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
        fill(filled, places.place(), values);
        return new Sections(root(filled), directory, layouts, values).pipeline(name);
    }

    private Map<String, String> values(Map<String, String> settings, Map<String, String> given) {
        Map<String, @Nullable String> defaults = variables;
        for (String name : new TreeSet<>(settings.keySet())) {
            if (!defaults.containsKey(name)) {
                throw PipelineException.at(
                        places.at("variables"),
                        "--set " + name + ": no such variable"
                                + Hints.didYouMean(name, defaults.keySet()) + "; this pipeline has "
                                + (defaults.isEmpty() ? "none" : String.join(", ", defaults.keySet())));
            }
        }
        Map<String, String> values = new LinkedHashMap<>(given);
        values.putAll(settings);
        defaults.forEach((name, value) -> {
            if (!settings.containsKey(name)) {
                if (value == null) {
                    throw PipelineException.at(
                            places.at("variables", name),
                            "variable '" + name + "' has no default: pass --set " + name + "=…");
                }
                values.put(name, Variables.fill(value, values, places.place("variables", name)));
            }
        });
        return values;
    }

    private static JsonNode fill(JsonNode node, Place place, Map<String, String> values) {
        if (node instanceof ObjectNode object) {
            object.properties()
                    .forEach(field -> field.setValue(fill(field.getValue(), place.child(field.getKey()), values)));
        } else if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, fill(array.get(i), place.child(Integer.toString(i)), values));
            }
        }
        return node.isTextual() ? TextNode.valueOf(Variables.fill(node.textValue(), values, place)) : node;
    }
}
