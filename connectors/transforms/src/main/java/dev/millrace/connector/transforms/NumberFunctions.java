package dev.millrace.connector.transforms;

import dev.cel.bundle.CelBuilder;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelFunctionOverload;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.DoubleBinaryOperator;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds decimals to CEL, and arithmetic between ints and doubles: JSON without a schema has both 10 and 10.5 in one field. */
@SuppressWarnings("Immutable") // The captured operators have no state.
final class NumberFunctions {

    private static final Map<Class<?>, CelType> TYPES = Map.of(
            DecimalValue.class,
            DecimalValue.TYPE,
            Long.class,
            SimpleType.INT,
            Double.class,
            SimpleType.DOUBLE,
            String.class,
            SimpleType.STRING,
            Boolean.class,
            SimpleType.BOOL,
            Instant.class,
            SimpleType.TIMESTAMP,
            Object.class,
            SimpleType.DYN);
    private static final List<Class<?>> NUMBERS = List.of(DecimalValue.class, Long.class, Double.class);

    private final CelBuilder cel;
    private final Map<String, List<CelFunctionBinding>> overloads = new LinkedHashMap<>();

    NumberFunctions(CelBuilder cel) {
        this.cel = cel;
    }

    void add() {
        arithmetic("_+_", BigDecimal::add, Double::sum);
        arithmetic("_-_", BigDecimal::subtract, (a, b) -> a - b);
        arithmetic("_*_", BigDecimal::multiply, (a, b) -> a * b);
        arithmetic("_/_", (a, b) -> a.divide(b, MathContext.DECIMAL128), (a, b) -> a / b);
        order("_<_", sign -> sign < 0);
        order("_<=_", sign -> sign <= 0);
        order("_>_", sign -> sign > 0);
        order("_>=_", sign -> sign >= 0);
        function(DecimalEquality.FUNCTION, Object.class, args -> DecimalEquality.comparable(args[0]), Object.class);
        conversions();
        unary("-_", BigDecimal::negate);
        mathExtension();
        overloads.forEach(this::bind);
    }

    private void mathExtension() {
        unary("math.abs", BigDecimal::abs);
        unary("math.ceil", number -> number.setScale(0, RoundingMode.CEILING));
        unary("math.floor", number -> number.setScale(0, RoundingMode.FLOOR));
        unary("math.round", number -> number.setScale(0, RoundingMode.HALF_UP));
        unary("math.trunc", number -> number.setScale(0, RoundingMode.DOWN));
        unary("math.sign", number -> BigDecimal.valueOf(number.signum()));
        function(
                "math.sqrt",
                Double.class,
                args -> Math.sqrt(DecimalValue.exact(args[0]).doubleValue()),
                DecimalValue.class);
        binary("math.@max", BigDecimal::max);
        binary("math.@min", BigDecimal::min);
    }

    private void unary(String name, UnaryOperator<BigDecimal> exact) {
        function(
                name,
                DecimalValue.class,
                args -> new DecimalValue(exact.apply(DecimalValue.exact(args[0]))),
                DecimalValue.class);
    }

    private void binary(String name, BinaryOperator<BigDecimal> exact) {
        withDecimal(
                name,
                DecimalValue.class,
                args -> new DecimalValue(exact.apply(DecimalValue.exact(args[0]), DecimalValue.exact(args[1]))));
    }

    private void bind(String name, List<CelFunctionBinding> bindings) {
        if (bindings.size() == 1) {
            // The library merges groups of overloads with its own, but refuses a single one. No value has the type
            // Void.
            bindings.add(CelFunctionBinding.from(name + "_never", Void.class, none -> false));
        }
        cel.addFunctionBindings(CelFunctionBinding.fromOverloads(name, bindings));
    }

    private void conversions() {
        for (Class<?> type : List.of(DecimalValue.class, Long.class, Double.class, String.class)) {
            function("decimal", DecimalValue.class, args -> new DecimalValue(DecimalValue.exact(args[0])), type);
            function(
                    "decimal",
                    DecimalValue.class,
                    args -> new DecimalValue(DecimalValue.exact(args[0])
                            .setScale(DecimalValue.checkedScale((Long) args[1]), RoundingMode.HALF_UP)),
                    type,
                    Long.class);
        }
        function("string", String.class, args -> args[0].toString(), DecimalValue.class);
        function("double", Double.class, args -> DecimalValue.exact(args[0]).doubleValue(), DecimalValue.class);
        function(
                "int",
                Long.class,
                args -> DecimalValue.exact(args[0]).toBigInteger().longValueExact(),
                DecimalValue.class);
        function("fromMillis", Instant.class, args -> Instant.ofEpochMilli((Long) args[0]), Long.class);
        function("toMillis", Long.class, args -> ((Instant) args[0]).toEpochMilli(), Instant.class);
        function("startOfDay", Instant.class, args -> ((Instant) args[0]).truncatedTo(ChronoUnit.DAYS), Instant.class);
        function(
                "timeOfDay",
                Instant.class,
                args -> ((Instant) args[0])
                        .atOffset(ZoneOffset.UTC)
                        .with(LocalDate.EPOCH)
                        .toInstant(),
                Instant.class);
    }

    private void arithmetic(String operator, BinaryOperator<BigDecimal> exact, DoubleBinaryOperator approximate) {
        binary(operator, exact);
        CelFunctionOverload mixed =
                args -> approximate.applyAsDouble(((Number) args[0]).doubleValue(), ((Number) args[1]).doubleValue());
        function(operator, Double.class, mixed, Long.class, Double.class);
        function(operator, Double.class, mixed, Double.class, Long.class);
    }

    private void order(String operator, IntPredicate holds) {
        withDecimal(
                operator,
                Boolean.class,
                args -> holds.test(DecimalValue.exact(args[0]).compareTo(DecimalValue.exact(args[1]))));
    }

    private void withDecimal(String operator, Class<?> result, CelFunctionOverload body) {
        for (Class<?> other : NUMBERS) {
            function(operator, result, body, DecimalValue.class, other);
            if (other != DecimalValue.class) {
                function(operator, result, body, other, DecimalValue.class);
            }
        }
    }

    private void function(String name, Class<?> result, CelFunctionOverload body, Class<?>... parameters) {
        String id = name + Stream.of(parameters).map(Class::getSimpleName).collect(Collectors.joining("_", "_", ""));
        cel.addFunctionDeclarations(CelFunctionDecl.newFunctionDeclaration(
                name,
                CelOverloadDecl.newGlobalOverload(
                        id,
                        TYPES.get(result),
                        Stream.of(parameters).map(TYPES::get).toList())));
        overloads
                .computeIfAbsent(name, first -> new ArrayList<>())
                .add(
                        parameters.length == 1
                                ? CelFunctionBinding.from(id, parameters[0], a -> body.apply(new Object[] {a}))
                                : CelFunctionBinding.from(
                                        id, parameters[0], parameters[1], (a, b) -> body.apply(new Object[] {a, b})));
    }
}
