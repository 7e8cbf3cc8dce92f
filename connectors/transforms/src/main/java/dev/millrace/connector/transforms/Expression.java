package dev.millrace.connector.transforms;

import dev.cel.bundle.Cel;
import dev.cel.bundle.CelBuilder;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelErrorCode;
import dev.cel.common.CelIssue;
import dev.cel.common.CelOptions;
import dev.cel.common.CelSourceLocation;
import dev.cel.common.CelValidationException;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.CelType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.values.NullValue;
import dev.cel.extensions.CelExtensions;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.validator.CelAstValidator;
import dev.cel.validator.CelValidatorFactory;
import dev.cel.validator.validators.DurationLiteralValidator;
import dev.cel.validator.validators.RegexLiteralValidator;
import dev.cel.validator.validators.TimestampLiteralValidator;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/** A compiled CEL expression over a record. It sees plain data only, never an object with methods. One thread only. */
final class Expression {

    private static final int ITERATIONS_MAX = 1_000_000;
    private static final Cel CEL = environment();

    private static final Map<String, CelAstValidator> LITERAL_VALIDATORS = Map.of(
            "matches", RegexLiteralValidator.INSTANCE,
            "timestamp", TimestampLiteralValidator.INSTANCE,
            "duration", DurationLiteralValidator.INSTANCE);

    private static final Map<CelType, Object> SAMPLES = Map.of(
            SimpleType.STRING,
            "",
            SimpleType.BOOL,
            false,
            SimpleType.INT,
            0L,
            SimpleType.DOUBLE,
            0.0,
            SimpleType.TIMESTAMP,
            Instant.EPOCH);

    private final String text;
    private final CelExpr root;
    private final Comparisons comparisons;
    private final CelType type;
    private final boolean readsValue;
    private final Set<String> timePaths;
    private final CelRuntime.Program program;
    private final CelRuntime.Program avoidingNull;

    /**
     * @param isTime whether the result has to be a time
     * @throws IllegalArgumentException with the position of the first mistake
     */
    Expression(String source, boolean isTime) {
        text = source.strip().replaceAll("\\s+", " ");
        try {
            CelAbstractSyntaxTree parsed = CEL.parse(source.strip()).getAst();
            root = parsed.getExpr();
            comparisons = new Comparisons(root);
            TimeOperands times = new TimeOperands(parsed, isTime);
            timePaths = times.paths();
            CelAbstractSyntaxTree tree = check(times.rewritten());
            type = tree.getResultType();
            readsValue = tree.getReferenceMap().values().stream()
                    .anyMatch(reference ->
                            Set.of("value", TimeOperands.TWIN + "value").contains(reference.name()));
            program = CEL.createProgram(checkLiterals(tree));
            avoidingNull = CEL.createProgram(check(Branches.avoidingNull(times.rewritten())));
        } catch (CelValidationException e) {
            CelIssue issue = e.getErrors().get(0);
            CelSourceLocation at = issue.getSourceLocation();
            throw new IllegalArgumentException(
                    "'" + text + "' at " + at.getLine() + ":" + (at.getColumn() + 1) + ": "
                            + SyntaxMistakes.describe(text, issue.getMessage()),
                    e);
        } catch (CelEvaluationException e) {
            throw new IllegalArgumentException("'" + text + "': " + e.getMessage(), e);
        } catch (StackOverflowError e) { // CEL's own limit on the depth assumes a larger stack.
            throw new IllegalArgumentException("The expression is nested too deeply: use fewer brackets");
        }
    }

    static Expression condition(String source) {
        Expression condition = new Expression(source, false);
        if (!condition.type.equals(SimpleType.BOOL) && !condition.type.equals(SimpleType.DYN)) {
            throw new IllegalArgumentException("'" + condition.text + "' has type " + condition.type.name()
                    + ": write a condition that is true or false");
        }
        return condition;
    }

    private static CelAbstractSyntaxTree check(CelAbstractSyntaxTree parsed) throws CelValidationException {
        return CEL.check(DecimalEquality.rewrite(Branches.widened(parsed))).getAst();
    }

    /** CEL builds its whole environment again for each validator, so only those of the called functions run. */
    private static CelAbstractSyntaxTree checkLiterals(CelAbstractSyntaxTree tree) throws CelValidationException {
        List<CelAstValidator> validators = calledFunctions(tree.getExpr())
                .map(LITERAL_VALIDATORS::get)
                .filter(Objects::nonNull)
                .toList();
        return CelValidatorFactory.standardCelValidatorBuilder(CEL)
                .addAstValidators(validators)
                .build()
                .validate(tree)
                .getAst();
    }

    private static Cel environment() {
        CelOptions options = CelOptions.current()
                .enableHeterogeneousNumericComparisons(true)
                .enableQuotedIdentifierSyntax(true)
                .comprehensionMaxIterations(ITERATIONS_MAX)
                .build();
        CelBuilder cel = CelFactory.plannerCelBuilder()
                .setOptions(options)
                .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
                .addCompilerLibraries(
                        CelExtensions.strings(),
                        CelExtensions.math(),
                        CelExtensions.regex(),
                        CelExtensions.encoders(options),
                        CelExtensions.optional(),
                        CelExtensions.bindings())
                .addRuntimeLibraries(
                        CelExtensions.strings(),
                        CelExtensions.math(),
                        CelExtensions.regex(),
                        CelExtensions.encoders(options),
                        CelExtensions.optional())
                .addVar("topic", SimpleType.STRING)
                .addVar("headers", MapType.create(SimpleType.STRING, SimpleType.DYN));
        List.of("key", "value", "partition", "timestamp").forEach(name -> cel.addVar(name, SimpleType.DYN));
        TimeOperands.VARIABLES.forEach(name -> cel.addVar(TimeOperands.TWIN + name, SimpleType.DYN));
        new NumberFunctions(cel).add();
        return cel.build();
    }

    /**
     * Returns the result; nothing if the expression needs a value and the record is a tombstone.
     *
     * @param sqlRules whether {@link Comparisons} are checked, and a failure because of a null field gives null
     * @throws DataException when the expression fails otherwise
     */
    Optional<Object> evaluate(ConnectRecord<?> record, boolean sqlRules) {
        if (sqlRules && record.value() instanceof Struct value) {
            comparisons.check(value);
        }
        try {
            return Optional.of(run(program, record));
        } catch (CelEvaluationException e) {
            if (readsValue && record.value() == null) {
                return Optional.empty();
            }
            if (sqlRules && isCausedByNull(record, e)) {
                return Optional.of(NullValue.NULL_VALUE);
            }
            throw new DataException(
                    "'" + text + "': "
                            + String.valueOf(e.getMessage())
                                    .replaceAll("^evaluation error( at <input>:\\d+)?: | Overload candidates: .*", "")
                            + hint(record, e),
                    e.getCause());
        }
    }

    private String hint(ConnectRecord<?> record, CelEvaluationException failure) {
        String fields =
                failure.getErrorCode() == CelErrorCode.OVERLOAD_NOT_FOUND && record.value() instanceof Struct value
                        ? ValueFields.describe(root, value.schema())
                        : "";
        return fields.isEmpty()
                ? ""
                : " (" + fields + "): convert the operands with string(), decimal() or timestamp()";
    }

    /** Returns null if the results are no numbers, or their type is not known. */
    @Nullable
    NumberType numberType(Schema value) {
        return NumberType.of(root, value);
    }

    /** Returns the field that the expression only names; null if it does more. */
    @Nullable
    Field field(Schema value) {
        return ValueFields.of(root, value);
    }

    boolean divides() {
        return calledFunctions(root).anyMatch("_/_"::equals);
    }

    private static Stream<String> calledFunctions(CelExpr expression) {
        return ValueFields.nodes(expression).stream()
                .filter(node -> node.getKind() == CelExpr.ExprKind.Kind.CALL)
                .map(node -> node.call().function());
    }

    private static Object run(CelRuntime.Program program, ConnectRecord<?> record) throws CelEvaluationException {
        Object result = program.eval(new RecordVariables(record));
        return result instanceof Optional<?> optional
                ? optional.<Object>map(found -> found).orElse(NullValue.NULL_VALUE)
                : result;
    }

    /** An expression that has failed for a null field behaves otherwise with a value in its place. */
    private boolean isCausedByNull(ConnectRecord<?> record, CelEvaluationException failure) {
        try {
            run(program, SampleValues.fillNulls(record));
            return true;
        } catch (CelEvaluationException e) {
            return !Objects.equals(e.getMessage(), failure.getMessage());
        }
    }

    /** Returns a value of the type that a null result for this record stands for; null if that is not known. */
    @Nullable
    Object sample(ConnectRecord<?> record) {
        try {
            Object sample = run(avoidingNull, SampleValues.fillNulls(record));
            return sample instanceof NullValue ? null : sample;
        } catch (CelEvaluationException e) {
            return SAMPLES.get(type);
        }
    }

    boolean usesAsTime(RecordPath field) {
        return timePaths.contains(field.toString());
    }

    boolean test(ConnectRecord<?> record, boolean forTombstone, boolean sqlRules) {
        Object result = evaluate(record, sqlRules).orElse(forTombstone);
        if (result instanceof Boolean holds) {
            return holds;
        }
        if (sqlRules && result instanceof NullValue) {
            return false;
        }
        throw new DataException("'" + text + "' is neither true nor false for this record: compare it with a value");
    }
}
