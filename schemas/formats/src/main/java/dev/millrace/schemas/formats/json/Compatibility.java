package dev.millrace.schemas.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.rows.schema.InvalidSchemaException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the values that a writer's schema allows and a reader's refuses. It follows the rules in Confluent's manual, and the names in
 * parentheses are Confluent's. It compares keyword by keyword, so it may refuse a schema that says the same in other words.
 */
final class Compatibility {

    private static final int PROBLEMS_MAX = 10;
    private static final int DEPTH_MAX = 200;

    private static final List<String> UPPER =
            List.of("maximum", "exclusiveMaximum", "maxLength", "maxItems", "maxProperties", "maxContains");
    private static final List<String> LOWER =
            List.of("minimum", "exclusiveMinimum", "minLength", "minItems", "minProperties", "minContains");

    /** The reader may have these only if the writer has the same. */
    private static final List<String> FIXED = List.of(
            "pattern",
            "not",
            "if",
            "then",
            "else",
            "contains",
            "propertyNames",
            "unevaluatedProperties",
            "unevaluatedItems");

    private final Links readerLinks;
    private final Links writerLinks;
    private final Branches readers;
    private final Branches writers;
    private final boolean lenient;
    private final IdentityHashMap<JsonNode, IdentityHashMap<JsonNode, List<String>>> verdicts = new IdentityHashMap<>();
    private int depth;

    private Compatibility(Links reader, Links writer, boolean lenient) {
        this.readerLinks = reader;
        this.writerLinks = writer;
        this.readers = new Branches(reader);
        this.writers = new Branches(writer, reader.readsBesideRef() && !writer.readsBesideRef());
        this.lenient = lenient;
    }

    static List<String> problems(Links reader, Links writer, boolean lenient) {
        return new Compatibility(reader, writer, lenient).compare(reader.root, writer.root, "#");
    }

    /** A pair counts as compatible while it is being compared, which ends the cycles of recursive schemas. */
    private List<String> compare(JsonNode reader, JsonNode writer, String path) {
        IdentityHashMap<JsonNode, List<String>> ofReader =
                verdicts.computeIfAbsent(reader, any -> new IdentityHashMap<>());
        List<String> known = ofReader.putIfAbsent(writer, List.of());
        if (known != null) {
            return known;
        } else if (++depth > DEPTH_MAX) {
            throw new InvalidSchemaException(
                    "Comparing the schemas goes deeper than " + DEPTH_MAX + " levels: nest fewer types");
        }
        List<String> problems = new ArrayList<>();
        for (ObjectNode written : writers.of(writer)) {
            problems.addAll(withAnyBranch(readers.of(reader), written, path));
        }
        if (losesToOverlap(readerLinks.keyword(reader, "oneOf"), writer)) {
            problems.add(path + " may match several alternatives, which 'oneOf' refuses (COMBINED_TYPE_CHANGED)");
        }
        depth--;
        List<String> first = problems.stream().distinct().limit(PROBLEMS_MAX).toList();
        ofReader.put(writer, first);
        return first;
    }

    /** Returns whether a written value may match two of a reader's exclusive alternatives. */
    private boolean losesToOverlap(JsonNode exclusive, JsonNode writer) {
        JsonNode before = writerLinks.keyword(writer, "oneOf");
        if (exclusive.size() < 2 || areSame(exclusive, before)) {
            return false;
        } else if (writerLinks.keyword(writer, "anyOf").size() > 1) {
            return readers.mayOverlap(exclusive);
        }
        // Like Confluent's registry, this takes a further alternative. But it must neither include a former one, nor
        // lie within it.
        List<JsonNode> former = before.isArray() ? Trees.items(before) : List.of(writer);
        List<JsonNode> kept = exclusive
                .valueStream()
                .filter(each -> former.stream().anyMatch(old -> areSame(each, old)))
                .toList();
        var own = new Compatibility(readerLinks, readerLinks, false);
        return exclusive
                .valueStream()
                .filter(each -> !kept.contains(each))
                .anyMatch(added -> kept.stream().anyMatch(old -> own.includes(added, old) || own.includes(old, added)));
    }

    private boolean includes(JsonNode wide, JsonNode narrow) {
        return !writers.of(narrow).isEmpty() && compare(wide, narrow, "#").isEmpty();
    }

    /** Returns whether two schemas are equal, and so are all that they refer to. */
    private boolean areSame(JsonNode reader, JsonNode writer) {
        if (!Trees.areEqual(reader, writer)) {
            return false;
        }
        Map<String, JsonNode> ofReader = readerLinks.reachedFrom(reader, readers::spend);
        Map<String, JsonNode> ofWriter = writerLinks.reachedFrom(writer, writers::spend);
        return Trees.areEqual(
                Trees.NODES.objectNode().setAll(ofReader),
                Trees.NODES.objectNode().setAll(ofWriter));
    }

    /** Returns the problems of the first branch that has the writer's type, unless another one has none. */
    private List<String> withAnyBranch(List<ObjectNode> branches, ObjectNode written, String path) {
        List<String> problems = null;
        for (ObjectNode read : branches) {
            readers.spend(1 + read.size());
            if (takesType(read, written)) {
                List<String> found = new Pair(read, written, path).problems();
                if (found.isEmpty()) {
                    return found;
                }
                problems = Objects.requireNonNullElse(problems, found);
            }
        }
        String type = Branches.typeOf(written);
        return Objects.requireNonNullElse(
                problems,
                List.of(path + " may be " + (type.isEmpty() ? "of any type" : "of type " + type)
                        + ", which is not read (" + (branches.size() > 1 ? "SUM_TYPE_NARROWED" : "TYPE_CHANGED")
                        + ")"));
    }

    private static boolean takesType(ObjectNode read, ObjectNode written) {
        List<JsonNode> values = Branches.valuesOf(written);
        String wanted = Branches.typeOf(read);
        return (values == null
                        ? Stream.of(Branches.typeOf(written))
                        : values.stream().map(Branches::typeOfValue))
                .allMatch(type ->
                        wanted.isEmpty() || wanted.equals(type) || (wanted.equals("number") && type.equals("integer")));
    }

    /** Compares two branches of the same type. */
    private final class Pair {
        private final ObjectNode read;
        private final ObjectNode written;
        private final String path;
        private final Set<String> requiredOfWriter;
        private final List<String> problems = new ArrayList<>();

        Pair(ObjectNode read, ObjectNode written, String path) {
            this.read = read;
            this.written = written;
            this.path = path;
            this.requiredOfWriter = Trees.texts(written.path("required"));
        }

        List<String> problems() {
            if (Branches.typeOf(written).equals("null") && Branches.valuesOf(read) == null) {
                return problems;
            }
            values();
            UPPER.forEach(keyword -> bound(keyword, 1));
            LOWER.forEach(keyword -> bound(keyword, -1));
            if (read.path("multipleOf").isNumber()
                    && !isMultiple(written.path("multipleOf"), read.path("multipleOf"))) {
                narrowed("multipleOf");
            }
            if (read.path("uniqueItems").asBoolean()
                    && !written.path("uniqueItems").asBoolean()) {
                narrowed("uniqueItems");
            }
            FIXED.stream()
                    .filter(keyword -> !keyword.startsWith("unevaluated") || !isPlain(read) || !isPlain(written))
                    .filter(keyword -> read.has(keyword) && !areSame(read.get(keyword), written.path(keyword)))
                    .forEach(this::narrowed);
            Trees.items(read.path(Branches.ALSO)).forEach(this::further);
            if (mayBe("object")) {
                properties();
                required();
            }
            if (mayBe("array")) {
                items();
            }
            return problems;
        }

        /** Checks a further constraint of the reader, which any of the writer's constraints may satisfy. */
        private void further(JsonNode constraint) {
            List<JsonNode> promises = Stream.concat(
                            Stream.<JsonNode>of(written), Trees.items(written.path(Branches.ALSO)).stream())
                    .toList();
            readers.spend(promises.size());
            if (promises.stream()
                    .noneMatch(promise -> new Pair((ObjectNode) constraint, (ObjectNode) promise, path)
                            .problems()
                            .isEmpty())) {
                narrowed(constraint.fieldNames().next());
            }
        }

        private boolean mayBe(String type) {
            return Branches.typeOf(written).equals(type)
                    || (Branches.typeOf(written).isEmpty() && Branches.valuesOf(written) == null);
        }

        private void values() {
            List<JsonNode> accepted = Branches.valuesOf(read);
            List<JsonNode> sent = Branches.typeOf(written).equals("null")
                    ? List.of(Trees.NODES.nullNode())
                    : Branches.valuesOf(written);
            if (accepted == null) {
                return;
            }
            Set<JsonNode> exact = new HashSet<>(accepted);
            readers.spend(accepted.size());
            if (sent == null || !sent.stream().allMatch(value -> exact.contains(value) || isAmong(value, accepted))) {
                problems.add(path + " may have a value that the enum lacks (ENUM_ARRAY_NARROWED)");
            }
        }

        private boolean isAmong(JsonNode value, List<JsonNode> accepted) {
            readers.spend(accepted.size());
            return accepted.stream().anyMatch(each -> Trees.areEqual(each, value));
        }

        /** In draft 4, the exclusive bounds are flags. */
        private void bound(String keyword, int sign) {
            JsonNode limit = read.path(keyword);
            JsonNode given = written.path(keyword);
            boolean holds = limit.isNumber()
                    ? given.isNumber()
                            && sign * Integer.signum(limit.decimalValue().compareTo(given.decimalValue())) >= 0
                    : !limit.asBoolean() || given.asBoolean();
            if (!holds) {
                narrowed(keyword);
            }
        }

        private boolean isMultiple(JsonNode given, JsonNode divisor) {
            // A remainder takes as long as the exponents are far apart.
            return given.isNumber()
                    && divisor.decimalValue().signum() > 0
                    && Math.abs((long) given.decimalValue().scale()
                                    - divisor.decimalValue().scale())
                            < 1_000
                    && given.decimalValue().remainder(divisor.decimalValue()).signum() == 0;
        }

        private void narrowed(String keyword) {
            problems.add(path + " is read with a stricter '" + keyword + "' than it is written with");
        }

        private void properties() {
            Set<String> names = new LinkedHashSet<>();
            read.path("properties").fieldNames().forEachRemaining(names::add);
            written.path("properties").fieldNames().forEachRemaining(names::add);
            readers.spend(names.size());
            names.forEach(this::property);
            read.path("patternProperties")
                    .forEachEntry((pattern, schema) -> rest(
                            schema,
                            written.path("patternProperties").has(pattern)
                                    ? written.path("patternProperties").get(pattern)
                                    : restOf(written)));
            written.path("patternProperties").forEachEntry((pattern, schema) -> {
                if (!read.path("patternProperties").has(pattern)) {
                    rest(restOf(read), schema);
                }
            });
            rest(restOf(read), restOf(written));
        }

        private void property(String name) {
            JsonNode accepted = schemaOf(read, name);
            JsonNode sent = schemaOf(written, name);
            String place = path + "/properties/" + name;
            boolean isUndeclared = !written.path("properties").has(name) && isOpen(sent);
            boolean isOptional = !requiredOfWriter.contains(name);
            if (lenient
                    && (isUndeclared || (isOptional && !read.path("properties").has(name)))) {
                return;
            }
            List<String> found = compare(accepted, sent, place);
            // A pattern also applies to the declared properties.
            read.path("patternProperties").forEachEntry((pattern, schema) -> {
                if (!isUndeclared
                        && matches(pattern, name)
                        && !areSame(schema, written.path("patternProperties").path(pattern))) {
                    problems.addAll(compare(schema, sent, place));
                }
            });
            if (!found.isEmpty() && isUndeclared) {
                problems.add(
                        place
                                + " may have been written with any value, since the object is open: set \"additionalProperties\": false in"
                                + " all versions, or the subject's compatibilityPolicy to LENIENT (PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL)");
            } else if (!found.isEmpty() && !read.path("properties").has(name) && accepted.isBoolean()) {
                problems.add(
                        place
                                + " is written, and the reader's object is closed (PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL)");
            } else {
                problems.addAll(found);
            }
        }

        private void rest(JsonNode accepted, JsonNode sent) {
            if (!(lenient && isOpen(sent))
                    && !compare(accepted, sent, path + "/additionalProperties").isEmpty()) {
                problems.add(path + " may have further properties that are not read (ADDITIONAL_PROPERTIES_NARROWED)");
            }
        }

        private void required() {
            for (String name : Trees.texts(read.path("required"))) {
                if (!requiredOfWriter.contains(name)
                        && readers.of(read.path("properties").path(name)).stream()
                                .noneMatch(branch -> branch.has("default"))) {
                    problems.add(path + "/properties/" + name
                            + " is required, has no default, and is not always written (REQUIRED_ATTRIBUTE_ADDED)");
                }
            }
            for (String keyword : List.of("dependencies", "dependentRequired", "dependentSchemas")) {
                read.path(keyword).forEachEntry((name, needed) -> {
                    JsonNode given = written.path(keyword).path(name);
                    if (needed.isArray()
                            ? !Trees.texts(given).containsAll(Trees.texts(needed))
                            : !compare(needed, given, path).isEmpty()) {
                        narrowed(keyword + "/" + name);
                    }
                });
            }
        }

        private void items() {
            int places = Math.max(tupleOf(read).size(), tupleOf(written).size());
            for (int index = 0; index <= places; index++) {
                problems.addAll(compare(
                        itemOf(read, index),
                        itemOf(written, index),
                        path + "/items" + (index < places ? "/" + index : "")));
            }
        }
    }

    private static boolean isOpen(JsonNode schema) {
        return schema.isMissingNode() || schema.asBoolean() || (schema.isObject() && schema.isEmpty());
    }

    private JsonNode schemaOf(ObjectNode object, String property) {
        if (object.path("properties").has(property)) {
            return object.path("properties").get(property);
        }
        readers.spend(100 * object.path("patternProperties").size());
        return object.path("patternProperties")
                .propertyStream()
                .filter(each -> matches(each.getKey(), property))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(restOf(object));
    }

    /** A pattern that needs backtracking counts as no match, since it could take any time. */
    private static boolean matches(String pattern, String name) {
        try {
            return com.google.re2j.Pattern.compile(pattern).matcher(name).find();
        } catch (com.google.re2j.PatternSyntaxException unsupported) {
            return false;
        }
    }

    private static JsonNode tupleOf(ObjectNode array) {
        return array.path(array.path("items").isArray() ? "items" : "prefixItems");
    }

    private static JsonNode itemOf(ObjectNode array, int index) {
        return index < tupleOf(array).size()
                ? tupleOf(array).path(index)
                : restOf(array, array.path("items").isArray() ? "additionalItems" : "items", "unevaluatedItems");
    }

    private static JsonNode restOf(ObjectNode object) {
        return restOf(object, "additionalProperties", "unevaluatedProperties");
    }

    /** Returns the schema for the members that no other keyword names. */
    private static JsonNode restOf(ObjectNode schema, String additional, String unevaluated) {
        return schema.path(schema.has(additional) || !isPlain(schema) ? additional : unevaluated);
    }

    /** Returns whether no condition evaluates further members. */
    private static boolean isPlain(ObjectNode schema) {
        return Stream.of("if", "dependentSchemas", "contains").noneMatch(schema::has);
    }
}
