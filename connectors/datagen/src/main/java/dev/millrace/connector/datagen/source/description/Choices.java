package dev.millrace.connector.datagen.source.description;

import java.util.Arrays;
import java.util.List;
import org.apache.commons.rng.UniformRandomProvider;
import org.apache.commons.rng.sampling.distribution.GuideTableDiscreteSampler;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.SchemaBuilder;

/** The generators of listed values. */
final class Choices {

    private static final double WEIGHT_MAX = 1e15;

    private Choices() {}

    static Generator constant(YamlValue value) {
        Object constant = value.literal();
        return new Generator(schemaOf(constant), bytes(value), () -> constant);
    }

    /** Parses a list of equally likely values, or a map of values and weights. */
    static Generator choice(YamlValue options, UniformRandomProvider random) {
        if (options.isScalar()) {
            throw options.error("expected values: write [a, b], or with weights {a: 3, b: 1}");
        }
        List<YamlValue> written = options.isList()
                ? options.items()
                : options.entries().stream().map(YamlValue.Entry::key).toList();
        double[] weights = options.isList()
                ? written.stream().mapToDouble(value -> 1).toArray()
                : options.entries().stream()
                        .mapToDouble(entry -> entry.value().number(0, WEIGHT_MAX))
                        .toArray();
        if (Arrays.stream(weights).sum() == 0) {
            throw options.error("nothing to choose: add a value with a weight above 0");
        }
        List<?> values = ofOneType(written);
        var index = GuideTableDiscreteSampler.of(random, weights);
        return new Generator(
                schemaOf(values.get(0)),
                written.stream().mapToLong(Choices::bytes).max().orElseThrow(),
                () -> values.get(index.sample()));
    }

    private static List<?> ofOneType(List<YamlValue> written) {
        List<Object> literals = written.stream().map(YamlValue::literal).toList();
        if (literals.stream().allMatch(literals.get(0).getClass()::isInstance)) {
            return literals;
        }
        if (literals.stream().allMatch(Number.class::isInstance)) {
            return written.stream().map(value -> value.number().doubleValue()).toList();
        }
        return written.stream().map(YamlValue::text).toList();
    }

    private static SchemaBuilder schemaOf(Object value) {
        return SchemaBuilder.type(ConnectSchema.schemaType(value.getClass()));
    }

    private static long bytes(YamlValue value) {
        return (long) Generator.SCALAR_BYTES + value.text().length();
    }
}
