package dev.millrace.connector.datagen.source.description;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.commons.rng.UniformRandomProvider;
import org.apache.commons.rng.sampling.distribution.RejectionInversionZipfSampler;
import org.apache.commons.rng.sampling.distribution.UniformLongSampler;
import org.apache.commons.rng.sampling.distribution.ZigguratSampler;
import org.apache.kafka.connect.data.SchemaBuilder;

/** The generators of numbers. Results have as many decimal places as the most precise parameter. */
final class Numbers {

    /** A double keeps 15 digits. */
    private static final long UNSCALED_MAX = 999_999_999_999_999L;

    private Numbers() {}

    static Generator sequence(YamlValue options, Context context) {
        options.allowOnly(List.of("start", "step", "cycle"));
        long start = options.find("start").map(YamlValue::integer).orElse(1L);
        long step = options.find("step").map(YamlValue::integer).orElse(1L);
        long cycle = options.find("cycle")
                .map(value -> value.integer(1, Long.MAX_VALUE))
                .orElse(Long.MAX_VALUE);
        return scaled(0, () -> term(options, start, step, context.number() % cycle));
    }

    /** Returns {@code start + step * index}, or fails at an overflow. */
    static long term(YamlValue options, long start, long step, long index) {
        try {
            return Math.addExact(start, Math.multiplyExact(step, index));
        } catch (ArithmeticException e) {
            throw options.error("exceeds 64 bits after " + index + " steps: use a smaller start or step");
        }
    }

    static Generator uniform(YamlValue options, UniformRandomProvider random) {
        options.allowOnly(List.of("min", "max"));
        int scale = scale(options);
        long min = unscaled(options.require("min"), scale);
        long max = unscaled(options.require("max"), scale);
        requireOrdered(options, min, max);
        return scaled(scale, UniformLongSampler.of(random, min, max)::sample);
    }

    static Generator normal(YamlValue options, UniformRandomProvider random) {
        options.allowOnly(List.of("mean", "stddev", "min", "max"));
        int scale = scale(options);
        double mean = (double) unscaled(options.require("mean"), scale);
        double stddev = (double) unscaled(options.require("stddev"), scale);
        if (stddev <= 0) {
            throw options.require("stddev").error("is not positive: use more than 0");
        }
        long min = options.find("min").map(value -> unscaled(value, scale)).orElse(Long.MIN_VALUE);
        long max = options.find("max").map(value -> unscaled(value, scale)).orElse(Long.MAX_VALUE);
        requireOrdered(options, min, max);
        var gaussian = ZigguratSampler.NormalizedGaussian.of(random);
        return scaled(scale, () -> Math.max(min, Math.min(max, Math.round(mean + stddev * gaussian.sample()))));
    }

    static Generator zipf(YamlValue options, UniformRandomProvider random) {
        options.allowOnly(List.of("max", "exponent"));
        int max = (int) options.require("max").integer(1, Integer.MAX_VALUE);
        double exponent =
                options.find("exponent").map(value -> value.number(0, 100)).orElse(1.0);
        return scaled(0, RejectionInversionZipfSampler.of(random, max, exponent)::sample);
    }

    private static void requireOrdered(YamlValue options, long min, long max) {
        if (min > max) {
            throw options.error("min is above max: swap them");
        }
    }

    private static int scale(YamlValue options) {
        return options.entries().stream()
                .mapToInt(entry -> entry.value().number().scale())
                .max()
                .orElse(0);
    }

    private static long unscaled(YamlValue value, int scale) {
        if (scale == 0) {
            return value.integer();
        }
        BigDecimal unscaled = value.number().movePointRight(scale);
        if (unscaled.abs().compareTo(BigDecimal.valueOf(UNSCALED_MAX)) > 0) {
            throw value.error("needs more than 15 digits: use fewer decimal places");
        }
        return unscaled.longValueExact();
    }

    private static Generator scaled(int scale, LongSupplier unscaled) {
        double divisor = Math.pow(10, scale);
        return scale == 0
                ? new Generator(SchemaBuilder.int64(), unscaled::getAsLong)
                : new Generator(SchemaBuilder.float64(), () -> unscaled.getAsLong() / divisor);
    }
}
