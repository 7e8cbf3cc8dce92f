package dev.millrace.schemas.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.AbsoluteIri;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.Specification;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.keyword.AnnotationKeyword;
import com.networknt.schema.path.PathType;
import com.networknt.schema.regex.RegularExpression;
import com.networknt.schema.resource.InputStreamSource;
import com.networknt.schema.resource.SchemaLoader;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.schema.InvalidSchemaException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks JSON against a schema. Any thread. */
final class Validator {

    private static final String DRAFTS_IN_JAR = "classpath:draft";

    private static final SchemaRegistryConfig CONFIG = SchemaRegistryConfig.builder()
            .pathType(PathType.JSON_POINTER)
            .preloadSchema(false)
            .formatAssertionsEnabled(false)
            .regularExpressionFactory(Validator::pattern)
            .build();

    private static final Map<SpecificationVersion, Validator> DRAFTS = new ConcurrentHashMap<>();

    private final Schema schema;

    private Validator(Schema schema) {
        this.schema = schema;
    }

    /** Refuses a schema that its draft does not allow. */
    static void requireValid(JsonNode schema) {
        Validator draft = DRAFTS.computeIfAbsent(
                draftOf(schema),
                version -> new Validator(registry(version).getSchema(SchemaLocation.of(version.getDialectId()))));
        try {
            draft.schema.validate(schema).stream().findFirst().ifPresent(fault -> {
                throw new InvalidSchemaException(
                        "The schema is not valid JSON Schema: " + Printable.line(fault.toString()));
            });
        } catch (StackOverflowError e) {
            throw new InvalidSchemaException("The schema is too deep to be checked: nest fewer types");
        }
    }

    /** The library gets one document, in which each {@code $ref} names a place. So it resolves them as {@link Links} does. */
    static Validator of(Links links) {
        ArrayNode parts = Trees.NODES.arrayNode();
        IdentityHashMap<JsonNode, Integer> indexes = new IdentityHashMap<>();
        indexes.put(links.root, 0);
        List<JsonNode> originals = new ArrayList<>(List.of(links.root));
        for (int i = 0; i < originals.size(); i++) {
            JsonNode copy = originals.get(i).deepCopy();
            relink(
                    originals.get(i),
                    copy,
                    links,
                    target -> indexes.computeIfAbsent(target, added -> {
                        originals.add(added);
                        return originals.size() - 1;
                    }));
            parts.add(copy instanceof ObjectNode object ? object.put(StepLimit.KEYWORD, true) : copy);
        }
        ObjectNode bundle = Trees.NODES.objectNode().put(Links.REF, "#/definitions/0");
        for (int i = 0; i < parts.size(); i++) {
            bundle.withObjectProperty("definitions").set(String.valueOf(i), parts.get(i));
        }
        try {
            return new Validator(registry(draftOf(links.root)).getSchema(bundle));
        } catch (SchemaException e) {
            throw unusable(e);
        }
    }

    private static void relink(JsonNode original, JsonNode copy, Links links, Function<JsonNode, Integer> indexOf) {
        if (copy instanceof ObjectNode object) {
            object.remove(List.of("$id", "id", "$schema", Links.REF, "$dynamicRef", "$recursiveRef"));
            JsonNode target = links.target(original);
            if (target != null) {
                object.put(Links.REF, "#/definitions/" + indexOf.apply(target));
            }
            Iterator<JsonNode> copies = Links.subschemas(copy).iterator();
            for (JsonNode inner : Links.subschemas(original)) {
                relink(inner, copies.next(), links, indexOf);
            }
        }
    }

    void check(String json) throws ValueException {
        com.networknt.schema.Error fault;
        try {
            fault =
                    schema
                            .validate(Trees.record(json), (execution, _) -> StepLimit.begin(execution, json.length()))
                            .stream()
                            .findFirst()
                            .orElse(null);
        } catch (SchemaException | java.util.regex.PatternSyntaxException | StackOverflowError e) {
            throw unusable(e);
        }
        if (fault != null) {
            String name = fault.getProperty() == null ? "" : " for " + Printable.line(fault.getProperty());
            var broken = new ValueException("breaks the schema's keyword '" + fault.getKeyword() + "'" + name);
            String place = fault.getInstanceLocation().toString();
            throw place.isEmpty() ? broken : broken.in(place.substring(1).replace('/', '.'));
        }
    }

    private static InvalidSchemaException unusable(Throwable cause) {
        return new InvalidSchemaException(
                "The schema can't check a record: correct its patterns and references", cause);
    }

    /** RE2 takes linear time and no stack. Only a pattern that it lacks the means for, such as a lookahead, is left to Java. */
    private static RegularExpression pattern(String text) {
        try {
            var linear = com.google.re2j.Pattern.compile(text);
            return value -> linear.matcher(value).find();
        } catch (com.google.re2j.PatternSyntaxException unsupported) {
            return Pattern.compile(text).asPredicate()::test;
        }
    }

    /** The library would warn of each keyword that the draft lacks, such as {@code connect.type}. */
    private static SchemaRegistry registry(SpecificationVersion draft) {
        Dialect silent = Dialect.builder(Specification.getDialect(draft))
                .unknownKeywordFactory((keyword, _) ->
                        keyword.equals(StepLimit.KEYWORD) ? new StepLimit() : new AnnotationKeyword(keyword))
                .build();
        var drafts = new SchemaLoader(Validator::draft) {
            @Override
            protected InputStreamSource getClasspathResource(AbsoluteIri iri) {
                return draft(iri);
            }
        };
        return SchemaRegistry.withDefaultDialect(
                silent, builder -> builder.schemaRegistryConfig(CONFIG).schemaLoader(drafts));
    }

    /** Opens the library's copy of a draft. Its own loader would open any resource, and look in the thread's class loader, which lacks its jar. */
    private static InputStreamSource draft(AbsoluteIri iri) {
        if (!iri.toString().startsWith(DRAFTS_IN_JAR)) {
            throw new InvalidSchemaException(
                    "The schema needs " + iri + ", which is no known draft: remove that reference");
        }
        return () -> SchemaRegistry.class.getResourceAsStream(iri.toString().replace("classpath:", "/"));
    }

    /** Confluent's default is draft 7. */
    private static SpecificationVersion draftOf(JsonNode schema) {
        String declared =
                schema.path("$schema").asText("").replaceFirst("^https?:", "").replace("#", "");
        return Stream.of(SpecificationVersion.values())
                .filter(draft -> draft.getDialectId()
                        .replaceFirst("^https?:", "")
                        .replace("#", "")
                        .equals(declared))
                .findFirst()
                .orElse(SpecificationVersion.DRAFT_7);
    }
}
