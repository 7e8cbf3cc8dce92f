package dev.millrace.connector.transforms;

import dev.cel.bundle.Cel;
import dev.cel.bundle.CelBuilder;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelIssue;
import dev.cel.common.CelOptions;
import dev.cel.common.CelSourceLocation;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.values.NullValue;
import dev.cel.extensions.CelExtensions;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.validator.CelValidatorFactory;
import dev.cel.validator.validators.DurationLiteralValidator;
import dev.cel.validator.validators.RegexLiteralValidator;
import dev.cel.validator.validators.TimestampLiteralValidator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/** A compiled CEL expression over a record. It sees plain data only, never an object with methods. Thread-safe. */
final class Expression {

    private static final int ITERATIONS_MAX = 1_000_000;
    private static final Cel CEL = environment();

    private final String text;
    private final CelType type;
    private final boolean readsValue;
    private final Set<String> timePaths;
    private final CelRuntime.Program program;

    /**
     * @param isTime whether the result has to be a time
     * @throws IllegalArgumentException with the position of the first mistake
     */
    Expression(String source, boolean isTime) {
        text = source.strip().replaceAll("\\s+", " ");
        try {
            TimeOperands times = new TimeOperands(CEL.parse(source.strip()).getAst(), isTime);
            timePaths = times.paths();
            CelAbstractSyntaxTree tree =
                    CEL.check(DecimalEquality.rewrite(times.rewritten())).getAst();
            type = tree.getResultType();
            readsValue = tree.getReferenceMap().values().stream()
                    .anyMatch(reference ->
                            Set.of("value", TimeOperands.TWIN + "value").contains(reference.name()));
            program = CEL.createProgram(checkLiterals(tree));
        } catch (CelValidationException e) {
            CelIssue issue = e.getErrors().get(0);
            CelSourceLocation at = issue.getSourceLocation();
            throw new IllegalArgumentException(
                    "'" + text + "' at " + at.getLine() + ":" + (at.getColumn() + 1) + ": "
                            + issue.getMessage()
                                    .replace(" (in container '')", "")
                                    .replaceAll("\\s+", " "),
                    e);
        } catch (CelEvaluationException e) {
            throw new IllegalArgumentException("'" + text + "': " + e.getMessage(), e);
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

    private static CelAbstractSyntaxTree checkLiterals(CelAbstractSyntaxTree tree) throws CelValidationException {
        return CelValidatorFactory.standardCelValidatorBuilder(CEL)
                .addAstValidators(
                        RegexLiteralValidator.INSTANCE,
                        TimestampLiteralValidator.INSTANCE,
                        DurationLiteralValidator.INSTANCE)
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
     * @param propagatesNulls whether a failure because of a null field gives {@link NullOperands.Unknown}
     * @throws DataException when the expression fails otherwise
     */
    Optional<Object> evaluate(ConnectRecord<?> record, boolean propagatesNulls) {
        try {
            return Optional.of(run(record));
        } catch (CelEvaluationException e) {
            if (readsValue && record.value() == null) {
                return Optional.empty();
            }
            NullOperands.Unknown unknown = propagatesNulls ? withoutNulls(record, e) : null;
            if (unknown != null) {
                return Optional.of(unknown);
            }
            throw new DataException(
                    "'" + text + "': "
                            + String.valueOf(e.getMessage())
                                    .replaceAll("^evaluation error( at <input>:\\d+)?: | Overload candidates: .*", ""),
                    e.getCause());
        }
    }

    private Object run(ConnectRecord<?> record) throws CelEvaluationException {
        Object result = program.eval(new RecordVariables(record));
        return result instanceof Optional<?> optional
                ? optional.<Object>map(found -> found).orElse(NullValue.NULL_VALUE)
                : result;
    }

    /** Returns null if the failure has another cause than a null field. */
    private NullOperands.@Nullable Unknown withoutNulls(ConnectRecord<?> record, CelEvaluationException failure) {
        try {
            return new NullOperands.Unknown(run(NullOperands.replace(record)));
        } catch (CelEvaluationException e) {
            return Objects.equals(e.getMessage(), failure.getMessage()) ? null : new NullOperands.Unknown(null);
        }
    }

    boolean usesAsTime(RecordPath field) {
        return timePaths.contains(field.toString());
    }

    boolean test(ConnectRecord<?> record, boolean forTombstone, boolean propagatesNulls) {
        Object result = evaluate(record, propagatesNulls).orElse(forTombstone);
        if (result instanceof Boolean holds) {
            return holds;
        }
        if (propagatesNulls && (result instanceof NullOperands.Unknown || result instanceof NullValue)) {
            return false;
        }
        throw new DataException("'" + text + "' is neither true nor false for this record");
    }
}
