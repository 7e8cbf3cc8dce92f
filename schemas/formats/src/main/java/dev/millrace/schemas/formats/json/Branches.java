package dev.millrace.schemas.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.rows.schema.InvalidSchemaException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Turns a schema into its alternatives. Each is an object with at most one type, and without {@code $ref}, {@code allOf}, {@code anyOf} and
 * {@code oneOf} at its top. The same schema always gives the same objects, so a caller finds cycles by identity. One thread.
 */
final class Branches {

    /** Accepts any value. */
    static final ObjectNode ANY = Trees.NODES.objectNode();

    /** Lists the schemas that a branch must also meet, since it has their keywords already with other values. */
    static final String ALSO = "millrace.also";

    private static final Set<String> JOINED = Set.of(
            "type",
            "properties",
            "required",
            "title",
            "description",
            "default",
            "$id",
            "$schema",
            "definitions",
            "$defs",
            ALSO);

    private static final int STEPS_MAX = 1_000_000;
    private static final int DEPTH_MAX = 100;
    private static final List<String> COMBINING = List.of(Links.REF, "allOf", "anyOf", "oneOf");

    private final Links links;
    private final boolean isRefAlone;
    private final IdentityHashMap<JsonNode, List<ObjectNode>> known = new IdentityHashMap<>();
    private final IdentityHashMap<JsonNode, IdentityHashMap<JsonNode, JsonNode>> intersections =
            new IdentityHashMap<>();
    private final IdentityHashMap<JsonNode, ObjectNode> joins = new IdentityHashMap<>();
    private int steps;
    private int depth;

    Branches(Links links) {
        this(links, false);
    }

    /** @param isRefAlone whether the keywords beside a {@code $ref} are ignored */
    Branches(Links links, boolean isRefAlone) {
        this.links = links;
        this.isRefAlone = isRefAlone;
    }

    /** Returns none for the schema {@code false}, and {@link #ANY} for a missing one. */
    List<ObjectNode> of(JsonNode schema) {
        if (!(schema instanceof ObjectNode object)) {
            return schema.isBoolean() && !schema.booleanValue() ? List.of() : List.of(ANY);
        }
        List<ObjectNode> branches = known.get(schema);
        if (branches == null) {
            if (++depth > DEPTH_MAX) {
                throw new InvalidSchemaException(
                        "The schema combines itself, or more than " + DEPTH_MAX + " levels of others: simplify it");
            }
            branches = expand(object);
            depth--;
            known.put(schema, branches);
        }
        return branches;
    }

    /** Returns whether a value may match two of the schemas in an array, as far as their types tell. */
    boolean mayOverlap(JsonNode alternatives) {
        Set<String> taken = new HashSet<>();
        for (JsonNode alternative : alternatives) {
            spend(of(alternative).size());
            List<String> types = of(alternative).stream()
                    .map(branch -> typeOf(branch).replace("integer", "number"))
                    .distinct()
                    .toList();
            if (!types.stream().allMatch(taken::add)) {
                return true;
            }
        }
        return alternatives.size() > 1 && taken.contains("");
    }

    /** Returns one object with the properties of all the alternatives of a schema. It requires those that each of them does, and has only the defaults on which all agree. */
    ObjectNode joined(JsonNode schema, List<ObjectNode> objects) {
        return joins.computeIfAbsent(schema, first -> {
            ObjectNode joined = copy(objects.get(0));
            ObjectNode properties = joined.putObject("properties");
            Set<String> required = new TreeSet<>(Trees.texts(joined.path("required")));
            for (ObjectNode object : objects) {
                spend(object.path("properties").size());
                required.retainAll(Trees.texts(object.path("required")));
                object.path("properties")
                        .forEachEntry((name, own) -> properties.set(name, either(properties.path(name), own)));
            }
            for (String name :
                    properties.propertyStream().map(Map.Entry::getKey).toList()) {
                if (objects.stream()
                                .map(object ->
                                        defaultOf(object.path("properties").path(name)))
                                .distinct()
                                .count()
                        > 1) {
                    ObjectNode plain = Trees.NODES.objectNode().putNull("default");
                    plain.putArray("allOf").add(properties.get(name));
                    properties.set(name, plain);
                }
            }
            required.forEach(joined.putArray("required")::add);
            return joined;
        });
    }

    /** Returns the node for null if a schema has no default. */
    JsonNode defaultOf(JsonNode schema) {
        return of(schema).stream()
                .map(branch -> branch.path("default"))
                .filter(value -> !value.isMissingNode())
                .findFirst()
                .orElse(Trees.NODES.nullNode());
    }

    private static JsonNode either(JsonNode one, JsonNode other) {
        return one.isMissingNode() || one.equals(other)
                ? other
                : Trees.NODES
                        .objectNode()
                        .set("anyOf", Trees.NODES.arrayNode().add(one).add(other));
    }

    private List<ObjectNode> expand(ObjectNode schema) {
        JsonNode target = links.target(schema);
        if (target != null && isRefAlone) {
            return of(target);
        }
        List<ObjectNode> branches = new ArrayList<>();
        for (JsonNode type :
                schema.path("type").isArray() ? Trees.items(schema.path("type")) : List.of(schema.path("type"))) {
            ObjectNode own = copy(schema).remove(COMBINING);
            branches.add(type.isTextual() ? own.set("type", type) : own);
        }
        if (target != null) {
            branches = both(branches, of(target));
        }
        for (JsonNode part : Trees.items(schema.path("allOf"))) {
            branches = both(branches, of(part));
        }
        for (String union : List.of("anyOf", "oneOf")) {
            if (schema.path(union).isArray()) {
                List<ObjectNode> alternatives = new ArrayList<>();
                schema.path(union).forEach(part -> alternatives.addAll(of(part)));
                branches = both(branches, alternatives);
            }
        }
        return branches;
    }

    private List<ObjectNode> both(List<ObjectNode> outer, List<ObjectNode> inner) {
        List<ObjectNode> branches = new ArrayList<>();
        for (ObjectNode first : outer) {
            for (ObjectNode second : inner) {
                spend(1);
                String one = typeOf(first);
                String other = typeOf(second);
                if (one.isEmpty() || other.isEmpty() || one.equals(other)) {
                    branches.add(first.isEmpty() ? second : merged(first, second));
                } else if (Set.of(one, other).equals(Set.of("integer", "number"))) {
                    branches.add(merged(first, second).put("type", "integer"));
                }
            }
        }
        return branches;
    }

    /** Joins the properties and the required names. Of any other keyword, the outer schema's comes first. */
    private ObjectNode merged(ObjectNode outer, ObjectNode inner) {
        ObjectNode merged = copy(inner).setAll(copy(outer));
        ArrayNode also =
                Trees.NODES.arrayNode().addAll(Trees.items(outer.path(ALSO))).addAll(Trees.items(inner.path(ALSO)));
        inner.forEachEntry((keyword, value) -> {
            if (outer.has(keyword)
                    && !JOINED.contains(keyword)
                    && !outer.get(keyword).equals(value)) {
                also.addObject().set(keyword, value);
            }
        });
        spend(also.size());
        if (!also.isEmpty()) {
            merged.set(ALSO, also);
        }
        if (outer.path("properties") instanceof ObjectNode own
                && inner.path("properties") instanceof ObjectNode further) {
            ObjectNode properties = copy(own);
            spend(further.size());
            further.forEachEntry((name, schema) ->
                    properties.set(name, own.has(name) ? intersection(own.get(name), schema) : schema));
            merged.set("properties", properties);
        }
        if (outer.path("required") instanceof ArrayNode own && inner.path("required") instanceof ArrayNode further) {
            spend(own.size() + further.size());
            merged.putArray("required").addAll(own).addAll(further);
        }
        return merged;
    }

    private JsonNode intersection(JsonNode one, JsonNode other) {
        return intersections
                .computeIfAbsent(one, first -> new IdentityHashMap<>())
                .computeIfAbsent(
                        other,
                        second -> Trees.NODES
                                .objectNode()
                                .set("allOf", Trees.NODES.arrayNode().add(one).add(other)));
    }

    private ObjectNode copy(ObjectNode schema) {
        spend(1 + schema.size());
        return Trees.NODES.objectNode().setAll(schema);
    }

    /** Counts steps and not time, so that all nodes of a registry decide alike. */
    void spend(int count) {
        steps += count;
        if (steps > STEPS_MAX) {
            throw new InvalidSchemaException("The schema takes more than " + STEPS_MAX
                    + " steps to expand or compare: combine fewer alternatives");
        }
    }

    /** Returns the declared type of a branch; empty if it has none. */
    static String typeOf(JsonNode branch) {
        return branch.path("type").asText("");
    }

    /** Returns the only values that a branch accepts; null if it lists none. */
    static @Nullable List<JsonNode> valuesOf(JsonNode branch) {
        if (branch.has("const")) {
            return List.of(branch.get("const"));
        }
        return branch.path("enum").isArray() ? Trees.items(branch.get("enum")) : null;
    }

    /** Returns the narrowest type of a value. */
    static String typeOfValue(JsonNode value) {
        return value.isIntegralNumber() ? "integer" : value.getNodeType().name().toLowerCase(Locale.ROOT);
    }
}
