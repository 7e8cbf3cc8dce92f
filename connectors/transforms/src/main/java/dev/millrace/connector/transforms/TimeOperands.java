package dev.millrace.connector.transforms;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelMutableExpr;
import dev.cel.common.ast.CelMutableExpr.CelMutableCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the fields that an expression uses as times. Debezium's times are numbers or text, and expressions may use them as such.
 * Where only a time makes sense, the field is read from a twin of its variable, in which they are timestamps and durations.
 */
final class TimeOperands {

    /** Begins the name of a twin. No expression can spell it. */
    static final String TWIN = "@";

    static final List<String> VARIABLES = List.of("key", "value", "headers");

    private static final Set<String> RETURN_TIMES =
            Set.of("timestamp", "duration", "fromMillis", "startOfDay", "timeOfDay");
    private static final Set<String> TAKE_TIMES = Set.of(
            "timestamp",
            "duration",
            "toMillis",
            "startOfDay",
            "timeOfDay",
            "getFullYear",
            "getMonth",
            "getDate",
            "getDayOfMonth",
            "getDayOfWeek",
            "getDayOfYear",
            "getHours",
            "getMinutes",
            "getSeconds",
            "getMilliseconds");
    private static final Set<String> SUMS = Set.of("_+_", "_-_");
    private static final Set<String> COMPARISONS = Set.of("_==_", "_!=_", "_<_", "_<=_", "_>_", "_>=_", "@in");

    /** Their result is their first operand, or a part of it. */
    private static final Set<String> ACCESSES = Set.of("_[_]", "_[?_]", "_?._", "orValue", "value", "dyn");

    private final CelAbstractSyntaxTree rewritten;

    /** The origins of the variables of loops and of cel.bind, by name. */
    private final Map<String, List<CelMutableExpr>> locals = new HashMap<>();

    private final Set<String> paths = new HashSet<>();

    /** @param isTime whether the result has to be a time */
    TimeOperands(CelAbstractSyntaxTree parsed, boolean isTime) {
        TreeEdit edit = new TreeEdit(parsed);
        List<CelMutableExpr> nodes = edit.nodes();
        for (CelMutableExpr node : nodes) {
            if (node.getKind() == Kind.COMPREHENSION) {
                addLocal(node.comprehension().iterVar(), node.comprehension().iterRange());
                addLocal(node.comprehension().accuVar(), node.comprehension().accuInit());
            }
        }
        nodes.stream().filter(node -> node.getKind() == Kind.CALL).forEach(node -> visit(node.call()));
        if (isTime) {
            mark(edit.root(), "");
        }
        rewritten = edit.result();
    }

    CelAbstractSyntaxTree rewritten() {
        return rewritten;
    }

    /** Returns the paths of the fields that are used as times, such as {@code value.at}. */
    Set<String> paths() {
        return Set.copyOf(paths);
    }

    private void addLocal(String name, CelMutableExpr origin) {
        locals.computeIfAbsent(name, first -> new ArrayList<>()).add(origin);
    }

    private void visit(CelMutableCall call) {
        String function = call.function();
        if (TAKE_TIMES.contains(function)) {
            markFirstOperand(call, "");
        } else if ((SUMS.contains(function) || COMPARISONS.contains(function))
                && call.args().stream().anyMatch(TimeOperands::isTime)) {
            call.args().forEach(operand -> mark(operand, ""));
        }
    }

    private static boolean isTime(CelMutableExpr node) {
        return switch (node.getKind()) {
            case IDENT -> node.ident().name().equals("timestamp");
            case LIST -> node.list().elements().stream().anyMatch(TimeOperands::isTime);
            case CALL ->
                RETURN_TIMES.contains(node.call().function())
                        || (SUMS.contains(node.call().function())
                                && node.call().args().stream().anyMatch(TimeOperands::isTime));
            default -> false;
        };
    }

    /** Makes the fields that a node's result comes from times. */
    private void mark(CelMutableExpr node, String selection) {
        switch (node.getKind()) {
            case IDENT -> markVariable(node, selection);
            case SELECT -> mark(node.select().operand(), "." + node.select().field() + selection);
            case LIST -> node.list().elements().forEach(element -> mark(element, ""));
            case CALL -> {
                CelMutableCall call = node.call();
                if (ACCESSES.contains(call.function())) {
                    markFirstOperand(call, "[]");
                } else if (SUMS.contains(call.function())) {
                    call.args().forEach(operand -> mark(operand, ""));
                } else if (call.function().equals("_?_:_")) {
                    call.args().stream().skip(1).forEach(branch -> mark(branch, selection));
                }
            }
            default -> {}
        }
    }

    private void markFirstOperand(CelMutableCall call, String selection) {
        call.target().or(() -> call.args().stream().findFirst()).ifPresent(operand -> mark(operand, selection));
    }

    private void markVariable(CelMutableExpr node, String selection) {
        String name = node.ident().name();
        if (locals.containsKey(name)) {
            // An origin may use another variable of this name.
            List<CelMutableExpr> origins = locals.get(name);
            locals.put(name, List.of());
            origins.forEach(origin -> mark(origin, "[]"));
        } else if (VARIABLES.contains(name)) {
            paths.add(name + selection);
            node.ident().setName(TWIN + name);
        }
    }
}
