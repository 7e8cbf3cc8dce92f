package dev.millrace.schemas.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.schemas.formats.type.Embedded;
import dev.millrace.schemas.formats.type.SizeLimit;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/** Makes the Connect schema of a JSON Schema. A value that Connect has no type for is {@link Embedded}. */
final class ConnectSchemas {

    /** The user of a schema. */
    enum Use {
        /** Has a struct with a field for each alternative, as Confluent's converter does. */
        CONVERTER,
        /** Like that, with a decimal for each integer whose declared bounds exceed 64 bits. */
        WIDE,
        /** Embeds alternatives. */
        QUERY,
        /** Also tells how each decimal is written. */
        WRITER
    }

    private final Links links;
    private final Branches branches;
    private final Use use;
    private final Set<JsonNode> enclosing = Collections.newSetFromMap(new IdentityHashMap<>());
    private final SizeLimit size = new SizeLimit();

    private ConnectSchemas(Links links, Use use) {
        this.links = links;
        this.branches = new Branches(links);
        this.use = use;
    }

    static Schema of(Links links, Use use) {
        return new ConnectSchemas(links, use).schema(links.root, false);
    }

    private Schema schema(JsonNode declared, boolean mayBeAbsent) {
        size.add(enclosing.size());
        List<ObjectNode> all = branches.of(declared);
        List<ObjectNode> values =
                all.stream().filter(branch -> !typeOf(branch).equals("null")).toList();
        SchemaBuilder schema = values.size() == 1
                ? single(values.get(0))
                : refinesObject(declared, values) ? single(branches.joined(declared, values)) : several(values);
        if (mayBeAbsent
                || values.size() < all.size()
                || Embedded.is(schema)
                || all.stream().anyMatch(ConnectSchemas::listsNull)) {
            schema.optional();
        }
        return withDefault(schema, branches.defaultOf(declared)).build();
    }

    /** Returns whether the alternatives stand beside the properties of one object, as in "mail or phone". A query keeps a nested one as JSON. */
    private boolean refinesObject(JsonNode declared, List<ObjectNode> values) {
        return (use == Use.CONVERTER || use == Use.WIDE || (use == Use.QUERY && enclosing.isEmpty()))
                && !links.keyword(declared, "properties").isEmpty()
                && !values.isEmpty()
                && values.stream().allMatch(branch -> typeOf(branch).equals("object"));
    }

    /** Ignores a default that does not fit its type, since JSON Schema allows such a default. */
    private static SchemaBuilder withDefault(SchemaBuilder schema, JsonNode value) {
        if (value.isNull()) {
            return schema;
        }
        try {
            Object converted = new JsonDecoder().toConnect(schema.build(), JsonReader.read(value.toString()));
            return schema.type().isPrimitive() && !(Embedded.is(schema) && value.isContainerNode())
                    ? schema.defaultValue(converted)
                    : schema.parameter(Keywords.DEFAULT, value.toString());
        } catch (ValueException unfit) {
            return schema;
        }
    }

    private SchemaBuilder several(List<ObjectNode> values) {
        Set<String> types = values.stream().map(ConnectSchemas::typeOf).collect(Collectors.toSet());
        if (types.isEmpty() || types.contains("")) {
            return Embedded.builder();
        } else if (values.stream().noneMatch(branch -> branch.has(Keywords.TYPE))) {
            // The alternatives may differ only in what Connect has no words for, such as their patterns or required
            // names.
            if (types.equals(Set.of("integer", "number"))) {
                return SchemaBuilder.float64();
            } else if (types.size() == 1 && Collections.disjoint(types, Set.of("object", "array"))) {
                return single(
                        Trees.NODES.objectNode().put("type", types.iterator().next()));
            } else if (types.equals(Set.of("object"))
                    && values.stream().allMatch(branch -> hasSameProperties(branch, values.get(0)))) {
                return single(Trees.NODES
                        .objectNode()
                        .<ObjectNode>setAll(values.get(0))
                        .without("required"));
            }
        }
        if (use != Use.CONVERTER && use != Use.WIDE) {
            return Embedded.builder();
        }
        SchemaBuilder union = SchemaBuilder.struct().name(Keywords.ONE_OF);
        for (ObjectNode branch : values) {
            size.add(enclosing.size());
            union.field(
                    Keywords.ONE_OF + ".field." + union.fields().size(),
                    single(branch).optional().build());
        }
        return union;
    }

    private static boolean hasSameProperties(ObjectNode one, ObjectNode other) {
        return one.path("properties").equals(other.path("properties"))
                && one.path("additionalProperties").equals(other.path("additionalProperties"));
    }

    private SchemaBuilder single(ObjectNode branch) {
        String declared = branch.path(Keywords.TYPE).asText("");
        SchemaBuilder schema = switch (declared.isEmpty() || declared.equals("map") ? typeOf(branch) : declared) {
            case "boolean" -> withValues(SchemaBuilder.bool(), Branches.valuesOf(branch));
            case "int8" -> SchemaBuilder.int8();
            case "int16" -> SchemaBuilder.int16();
            case "int32" -> SchemaBuilder.int32();
            case "int64", "integer" ->
                use == Use.WIDE && exceedsInt64(branch)
                        ? ConnectTypes.decimal(0, 0)
                        : withValues(SchemaBuilder.int64(), Branches.valuesOf(branch));
            case "float32" -> SchemaBuilder.float32();
            case "float64", "number" -> SchemaBuilder.float64();
            case "bytes" -> SchemaBuilder.bytes();
            case "string" -> withValues(SchemaBuilder.string(), Branches.valuesOf(branch));
            case "array" -> within(branch.path("items"), () -> array(branch, declared.equals("map")));
            case "object" ->
                within(
                        branch.path(branch.path("properties").isEmpty() ? "additionalProperties" : "properties"),
                        () -> object(branch));
            default -> Embedded.builder();
        };
        if (!Embedded.is(schema)) {
            describe(schema, branch);
        }
        return schema;
    }

    private static boolean exceedsInt64(ObjectNode integer) {
        return Stream.of("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum")
                .map(integer::path)
                .anyMatch(bound -> bound.isNumber() && !bound.canConvertToLong());
    }

    /** A schema within itself is embedded. Branches may be copies, so it is known by its content. */
    private SchemaBuilder within(JsonNode content, Supplier<SchemaBuilder> container) {
        if (!content.isObject()) {
            return container.get();
        } else if (!enclosing.add(content)) {
            return Embedded.builder();
        }
        SchemaBuilder schema = container.get();
        enclosing.remove(content);
        return schema;
    }

    private SchemaBuilder array(ObjectNode branch, boolean isMap) {
        JsonNode items = branch.path("items");
        if (isMap) {
            return SchemaBuilder.map(
                    schema(items.path("properties").path("key"), false),
                    schema(items.path("properties").path("value"), false));
        }
        return items.isObject() && !branch.has("prefixItems")
                ? SchemaBuilder.array(schema(items, false))
                : Embedded.builder();
    }

    private SchemaBuilder object(ObjectNode branch) {
        JsonNode properties = branch.path("properties");
        if (properties.isEmpty()) {
            JsonNode further = branch.path("additionalProperties");
            return further.isObject() && !branch.has("patternProperties")
                    ? SchemaBuilder.map(Schema.STRING_SCHEMA, schema(further, false))
                    : Embedded.builder();
        }
        Set<String> required = Trees.texts(branch.path("required"));
        SchemaBuilder struct = SchemaBuilder.struct();
        properties
                .propertyStream()
                .sorted(Comparator.comparingInt(
                        property -> property.getValue().path(Keywords.INDEX).asInt(Integer.MAX_VALUE)))
                .forEachOrdered(property -> struct.field(
                        property.getKey(), schema(property.getValue(), !required.contains(property.getKey()))));
        return struct;
    }

    private SchemaBuilder withValues(SchemaBuilder schema, @Nullable List<JsonNode> values) {
        if (values != null) {
            schema.parameter(Keywords.ENUM, "");
            values.stream()
                    .filter(value -> !value.isNull())
                    .map(JsonNode::asText)
                    .forEach(value -> {
                        size.add(enclosing.size());
                        schema.parameter(Keywords.ENUM + "." + value, value);
                    });
        }
        return schema;
    }

    /** The title of a scalar is a name only if Connect has written it. Generators give each field its own words as a title. */
    private void describe(SchemaBuilder schema, ObjectNode branch) {
        String title = branch.path("title").asText("");
        boolean isName =
                schema.type() == Schema.Type.STRUCT || branch.has(Keywords.VERSION) || title.matches("\\w+(\\.\\w+)+");
        if (isName && !title.isEmpty()) {
            schema.name(title);
        }
        if (branch.path(Keywords.VERSION).isInt()) {
            schema.version(branch.path(Keywords.VERSION).intValue());
        }
        branch.path(Keywords.PARAMETERS).forEachEntry((name, value) -> schema.parameter(name, value.asText()));
        if (ConnectTypes.logicalType(schema) == LogicalType.CONNECT_DECIMAL) {
            schema.parameter(LogicalType.SCALE, String.valueOf(ConnectTypes.scale(schema)));
            if (use == Use.WRITER && typeOf(branch).equals("number")) {
                schema.parameter(Keywords.NUMERIC, "true");
            }
        }
    }

    private static boolean listsNull(ObjectNode branch) {
        List<JsonNode> values = Branches.valuesOf(branch);
        return values != null && values.stream().anyMatch(JsonNode::isNull);
    }

    /** Returns the declared type, or else infers it from the other keywords. */
    private static String typeOf(ObjectNode branch) {
        List<JsonNode> values = Branches.valuesOf(branch);
        if (branch.has("type")) {
            return Branches.typeOf(branch);
        } else if (values != null) {
            List<String> types = values.stream()
                    .filter(value -> !value.isNull())
                    .map(Branches::typeOfValue)
                    .distinct()
                    .toList();
            return types.isEmpty() ? "null" : types.size() == 1 ? types.get(0) : "";
        }
        return branch.has("properties") ? "object" : branch.has("items") ? "array" : "";
    }
}
