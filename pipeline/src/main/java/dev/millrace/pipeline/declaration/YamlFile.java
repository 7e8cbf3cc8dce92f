package dev.millrace.pipeline.declaration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Reads YAML with each value as the text in the file: YAML's own types would turn the password {@code 0123456} into 42798
 * and the country {@code NO} into false. Aliases are replaced by their targets.
 */
public final class YamlFile {

    /** Ends the expansion of an alias that contains itself. */
    private static final int DEPTH_MAX = 50;

    /** The key below a value in the style {@code |}, which has the line of the text's start. */
    static final String LITERAL_TEXT = "|";

    private final Path file;
    private final Predicate<List<String>> holdsSettings;

    private final Map<List<String>, Integer> lines;

    private YamlFile(Path file, Predicate<List<String>> holdsSettings, Map<List<String>, Integer> lines) {
        this.lines = lines;
        this.file = file;
        this.holdsSettings = holdsSettings;
    }

    /**
     * Returns the nodes of a file, which tell quoted values from plain ones; null if the file is empty.
     *
     * @throws PipelineException naming the file, the line and the cause
     */
    public static @Nullable Node nodes(Path file) {
        return read(file, path -> false, new HashMap<>()) == null
                ? null
                : new Yaml().compose(new StringReader(TextFile.read(file)));
    }

    /**
     * Returns the tree in a file; null if the file is empty.
     *
     * @param lines receives the line of each path of keys and list indexes
     * @param holdsSettings whether the map at a path of keys holds settings. There an empty value, {@code ~} and {@code
     *     null} are text; elsewhere they mean null
     * @throws PipelineException naming the file, the line and the cause
     */
    static @Nullable JsonNode read(Path file, Predicate<List<String>> holdsSettings, Map<List<String>, Integer> lines) {
        try {
            var options = new LoaderOptions();
            options.setNestingDepthLimit(DEPTH_MAX);
            Node root = new Yaml(options).compose(new StringReader(TextFile.read(file)));
            return root == null ? null : new YamlFile(file, holdsSettings, lines).value(root, List.of());
        } catch (MarkedYAMLException e) {
            throw new PipelineException(
                    Text.of(at(file, e.getProblemMark()), ": not YAML: " + YamlMistakes.describe(e)), e);
        } catch (YAMLException e) {
            throw new PipelineException(
                    file + ": not YAML: " + String.valueOf(e.getMessage()).replaceAll("\\s+", " "), e);
        }
    }

    private JsonNode value(Node node, List<String> path) {
        if (path.size() > DEPTH_MAX) {
            throw PipelineException.at(at(file, node.getStartMark()), "an alias contains itself: remove it");
        }
        if (node instanceof MappingNode mapping) {
            return map(mapping, path);
        }
        if (node instanceof SequenceNode sequence) {
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            for (Node element : sequence.getValue()) {
                List<String> place = with(path, Integer.toString(list.size()));
                lines.put(place, element.getStartMark().getLine() + 1);
                list.add(value(element, place));
            }
            return list;
        }
        var scalar = (ScalarNode) node;
        if (scalar.getScalarStyle() == ScalarStyle.LITERAL) {
            lines.put(with(path, LITERAL_TEXT), scalar.getStartMark().getLine() + 2);
        }
        boolean isNothing = scalar.getTag().equals(Tag.NULL) && scalar.getScalarStyle() == ScalarStyle.PLAIN;
        return isNothing ? JsonNodeFactory.instance.nullNode() : JsonNodeFactory.instance.textNode(text(scalar));
    }

    /** YAML takes the word after a leading exclamation mark for a tag, which would leave nothing of the condition !value.paid. */
    private String text(ScalarNode scalar) {
        Mark start = scalar.getStartMark();
        int[] window = start.getBuffer();
        int first = start.getPointer();
        if (first + 1 < window.length && window[first] == '!' && window[first + 1] != '!') {
            throw PipelineException.at(
                    at(file, start), "a value that begins with ! is a tag in YAML: put the whole value in quotes");
        }
        return scalar.getValue();
    }

    private ObjectNode map(MappingNode mapping, List<String> path) {
        ObjectNode map = JsonNodeFactory.instance.objectNode();
        for (NodeTuple entry : mapping.getValue()) {
            if (!(entry.getKeyNode() instanceof ScalarNode key)) {
                throw PipelineException.at(
                        at(file, entry.getKeyNode().getStartMark()),
                        "a key is no plain text: put a value with ${...} in quotes");
            }
            if (map.has(key.getValue())) {
                throw PipelineException.at(
                        at(file, key.getStartMark()), "the key '" + key.getValue() + "' is there twice: remove one");
            }
            lines.put(with(path, key.getValue()), key.getStartMark().getLine() + 1);
            boolean isSetting = holdsSettings.test(path) && entry.getValueNode() instanceof ScalarNode;
            map.set(
                    key.getValue(),
                    isSetting
                            ? JsonNodeFactory.instance.textNode(text((ScalarNode) entry.getValueNode()))
                            : value(entry.getValueNode(), with(path, key.getValue())));
        }
        return map;
    }

    static List<String> with(List<String> path, String key) {
        List<String> longer = new ArrayList<>(path);
        longer.add(key);
        return longer;
    }

    private static Term at(Path file, @Nullable Mark mark) {
        return Term.line(file, mark == null ? 1 : mark.getLine() + 1);
    }
}
