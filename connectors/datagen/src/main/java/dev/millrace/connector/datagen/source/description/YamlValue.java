package dev.millrace.connector.datagen.source.description;

import java.io.StringReader;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** A value of the description with its place, for errors. Immutable. */
final class YamlValue {

    /** Also ends an alias that contains itself. */
    private static final int DEPTH_MAX = 40;

    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][\\d_]{0,30})(\\.\\d{1,30})?");

    private final Node node;
    private final String path;
    private final int line;
    private final int depth;

    private YamlValue(Node node, String path, int line, int depth) {
        this.node = node;
        this.path = path;
        this.line = line;
        this.depth = depth;
    }

    /** Parses to nodes only: tags never create objects. */
    static YamlValue parse(String text) {
        Node root;
        try {
            root = new Yaml().compose(new StringReader(text));
        } catch (MarkedYAMLException e) {
            throw new DescriptionException(
                    e.getProblemMark().getLine() + 1,
                    e.getProblem() + ": check indentation and brackets, and quote text that contains { } , : or #");
        } catch (YAMLException e) {
            throw new DescriptionException(1, e.getMessage() + ": use plain YAML");
        }
        if (root == null) {
            throw new DescriptionException(1, "empty: begin with fields: {id: {sequence: {}}}");
        }
        return new YamlValue(root, "", lineOf(root), 0);
    }

    private static int lineOf(Node node) {
        return node.getStartMark().getLine() + 1;
    }

    private YamlValue child(Node value, String name, Node place) {
        if (depth == DEPTH_MAX) {
            throw new DescriptionException(line, "nested too deeply: use fewer levels, and no alias inside its anchor");
        }
        return new YamlValue(value, path.isEmpty() ? name : path + "." + name, lineOf(place), depth + 1);
    }

    String path() {
        return path;
    }

    DescriptionException error(String reason) {
        return new DescriptionException(line, path.isEmpty() ? reason : path + ": " + reason);
    }

    boolean isScalar() {
        return node instanceof ScalarNode;
    }

    boolean isList() {
        return node instanceof SequenceNode;
    }

    /** An entry of a map. */
    record Entry(YamlValue key, YamlValue value) {}

    List<Entry> entries() {
        if (!(node instanceof MappingNode map)) {
            throw error("expected a map: write {name: value, …}");
        }
        List<Entry> entries = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (NodeTuple tuple : map.getValue()) {
            Node key = tuple.getKeyNode();
            String name = child(key, "?", key).text();
            var entry = new Entry(child(key, name, key), child(tuple.getValueNode(), name, key));
            if (!names.add(name)) {
                throw entry.key().error("appears twice: remove one");
            }
            entries.add(entry);
        }
        return entries;
    }

    /** Checks that this map has no other keys. */
    void allowOnly(List<String> keys) {
        for (Entry entry : entries()) {
            if (!keys.contains(entry.key().text())) {
                throw entry.key()
                        .error("unknown key: " + (keys.isEmpty() ? "remove it" : "use " + String.join(", ", keys)));
            }
        }
    }

    Optional<YamlValue> find(String key) {
        return entries().stream()
                .filter(entry -> entry.key().text().equals(key))
                .map(Entry::value)
                .findFirst();
    }

    YamlValue require(String key) {
        return find(key).orElseThrow(() -> error(key + " is missing: add it"));
    }

    List<YamlValue> items() {
        List<YamlValue> items = new ArrayList<>();
        for (Node item : ((SequenceNode) node).getValue()) {
            items.add(child(item, Integer.toString(items.size()), item));
        }
        return items;
    }

    String text() {
        if (!(node instanceof ScalarNode scalar)) {
            throw error("expected a single value: quote text that begins with { or [");
        }
        return scalar.getValue();
    }

    /** Returns a Long, Double, Boolean or String. Unlike in YAML 1.1, {@code NO} and {@code 0123} are text. */
    Object literal() {
        String text = text();
        if (!((ScalarNode) node).isPlain()) {
            return text;
        }
        if (NUMBER.matcher(text).matches()) {
            return text.contains(".") ? (Object) number().doubleValue() : (Object) integer();
        }
        return switch (text) {
            case "true", "false" -> bool();
            case "", "null", "~" -> throw error("has no value: give one, and use nulls for missing values");
            default -> text;
        };
    }

    boolean bool() {
        return switch (text()) {
            case "true" -> true;
            case "false" -> false;
            default -> throw error("'" + text() + "' is not a boolean: write true or false");
        };
    }

    /** Returns the number with as many decimal places as are written. */
    BigDecimal number() {
        if (!NUMBER.matcher(text()).matches()) {
            throw error("'" + text() + "' is not a number: write it like 12 or 0.5");
        }
        return new BigDecimal(text().replace("_", ""));
    }

    double number(double min, double max) {
        return between(BigDecimal.valueOf(min), BigDecimal.valueOf(max)).doubleValue();
    }

    long integer() {
        return integer(Long.MIN_VALUE, Long.MAX_VALUE);
    }

    long integer(long min, long max) {
        if (number().scale() > 0) {
            throw error(text() + " has decimal places: use a whole number");
        }
        return between(BigDecimal.valueOf(min), BigDecimal.valueOf(max)).longValueExact();
    }

    private BigDecimal between(BigDecimal min, BigDecimal max) {
        BigDecimal number = number();
        if (number.compareTo(min) < 0) {
            throw error(
                    text() + " is too small: use " + min.stripTrailingZeros().toPlainString() + " or more");
        }
        if (number.compareTo(max) > 0) {
            throw error(
                    text() + " is too large: use " + max.stripTrailingZeros().toPlainString() + " or less");
        }
        return number;
    }
}
