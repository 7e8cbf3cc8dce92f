package dev.millrace.connector.datagen.source.description;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.rng.UniformRandomProvider;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/** Builds the generators of fields, lists and nested fields. */
final class FieldParser {

    static final int RECORD_BYTES_MAX = 8 << 20;

    /** Aliases can multiply the fields of a short text. */
    private static final int FIELDS_MAX = 10_000;

    private static final List<String> KINDS = List.of(
            "sequence", "uniform", "normal", "zipf", "choice", "template", "letters", "uuid", "time", "list", "fields");
    private static final List<String> ELEMENT_KEYS =
            Stream.concat(KINDS.stream(), Stream.of("nulls")).toList();
    private static final List<String> FIELD_KEYS =
            Stream.concat(ELEMENT_KEYS.stream(), Stream.of("hidden")).toList();

    private final Context context;
    private int fieldCount;

    FieldParser(Context context) {
        this.context = context;
    }

    /** @param scope the fields that templates can use; receives the fields of this struct */
    Generator struct(YamlValue fields, Map<String, Variable> scope) {
        SchemaBuilder builder = SchemaBuilder.struct();
        List<Variable> all = new ArrayList<>();
        List<Variable> visible = new ArrayList<>();
        for (YamlValue.Entry field : fields.entries()) {
            String name = field.key().text();
            if (name.isBlank()) {
                throw field.key().error("has no name: give it one");
            }
            var variable = new Variable(value(field.value(), FIELD_KEYS, scope));
            scope.put(name, variable);
            all.add(variable);
            if (!isHidden(field.value())) {
                builder.field(name, variable.schema());
                visible.add(variable);
            }
        }
        if (visible.isEmpty()) {
            throw fields.error("has no visible field: add one, such as id: {sequence: {}}");
        }
        return bounded(
                fields,
                new Generator(
                        builder,
                        all.stream().mapToLong(Variable::bytesMax).sum(),
                        new StructValues(builder, all, visible)));
    }

    private static boolean isHidden(YamlValue field) {
        return !field.isScalar() && field.find("hidden").map(YamlValue::bool).orElse(false);
    }

    private Generator value(YamlValue field, List<String> keys, Map<String, Variable> scope) {
        if (++fieldCount > FIELDS_MAX) {
            throw field.error("more than " + FIELDS_MAX + " fields: use fewer");
        }
        if (field.isScalar()) {
            return Choices.constant(field);
        }
        if (field.isList()) {
            throw field.error("a list is not a generator: write {choice: [a, b]}");
        }
        field.allowOnly(keys);
        List<String> kinds =
                KINDS.stream().filter(kind -> field.find(kind).isPresent()).toList();
        if (kinds.size() != 1) {
            throw field.error("has " + kinds.size() + " generators: use one of "
                    + String.join(", ", kinds.isEmpty() ? KINDS : kinds));
        }
        Generator generator = bounded(field, generator(kinds.get(0), field.require(kinds.get(0)), scope));
        return field.find("nulls").map(share -> withNulls(generator, share)).orElse(generator);
    }

    private Generator generator(String kind, YamlValue options, Map<String, Variable> scope) {
        UniformRandomProvider random = context.randomFor(options);
        return switch (kind) {
            case "sequence" -> Numbers.sequence(options, context);
            case "uniform" -> Numbers.uniform(options, random);
            case "normal" -> Numbers.normal(options, random);
            case "zipf" -> Numbers.zipf(options, random);
            case "choice" -> Choices.choice(options, random);
            case "template" -> Texts.template(options, scope);
            case "letters" -> Texts.letters(options, random);
            case "uuid" -> Texts.uuid(options, random);
            case "time" -> Times.time(options, context, random);
            case "list" -> list(options, scope, random);
            case "fields" -> struct(options, new LinkedHashMap<>(scope));
            default -> throw new AssertionError(kind);
        };
    }

    private Generator list(YamlValue options, Map<String, Variable> scope, UniformRandomProvider random) {
        options.allowOnly(List.of("of", "min", "max"));
        int min = options.find("min")
                .map(value -> (int) value.integer(0, RECORD_BYTES_MAX))
                .orElse(0);
        int max = (int) options.require("max").integer(Math.max(min, 1), RECORD_BYTES_MAX);
        Generator element = value(options.require("of"), ELEMENT_KEYS, scope);
        return new Generator(SchemaBuilder.array(element.schema().build()), max * element.bytesMax(), () -> {
            int size = random.nextInt(min, max + 1);
            List<@Nullable Object> list = new ArrayList<>(size);
            for (int i = 0; i < size; i++) {
                list.add(element.next());
            }
            return list;
        });
    }

    private Generator withNulls(Generator generator, YamlValue share) {
        double probability = share.number(0, 1);
        UniformRandomProvider random = context.randomFor(share);
        return new Generator(
                generator.schema().optional(),
                generator.bytesMax(),
                () -> random.nextDouble() < probability ? null : generator.next());
    }

    private static Generator bounded(YamlValue field, Generator generator) {
        if (generator.bytesMax() > RECORD_BYTES_MAX) {
            throw field.error("can exceed " + (RECORD_BYTES_MAX >> 20) + " MiB: use shorter lists and texts");
        }
        return generator;
    }
}
