package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.concat;

import dev.millrace.rows.NearestName;
import dev.millrace.rows.contract.problem.HelpPage;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.SqlException;
import java.util.Locale;
import java.util.regex.Pattern;

/** Refuses the calls for which there is a better hint than an unknown function. */
final class Unsupported {
    private static final Pattern AGGREGATE = Pattern.compile("\\w+agg|percentile_\\w*|bit_(and|or|xor)");

    private Unsupported() {}

    static void refuse(String function) {
        if (function.equalsIgnoreCase("cast")) {
            throw new SqlException("a cast needs a value and a type: write CAST(x AS type) or x::type");
        } else if (!function.equals(function.toLowerCase(Locale.ROOT))
                || function.equals("rollup")
                || function.equals("cube")) {
            throw new SqlException(Text.of(function, " is not supported here: ", HelpPage.SQL_QUERIES.advice()));
        } else if (WindowFunctions.ARGUMENTS.containsKey(function)) {
            throw new SqlException(function + "() needs an order: add OVER (ORDER BY ...)");
        } else if (TableFunctions.WINDOWS.containsKey(function)) {
            throw new SqlException(function + " is a table: write FROM " + TableFunctions.WINDOWS.get(function));
        } else if (function.equals("median")) {
            throw new SqlException("median() is not supported: write percentile_cont(0.5) WITHIN GROUP (ORDER BY x)");
        } else if (AGGREGATE.matcher(function).matches()) {
            throw new SqlException(
                    Text.of("the aggregate " + function + " is not supported: ", HelpPage.SQL_QUERIES.advice()));
        } else if (NearestName.of(function, AggregateCalls.NAMES).isPresent()
                && NearestName.of(function, concat(Functions.names(), AggregateCalls.NAMES))
                        .filter(AggregateCalls.NAMES::contains)
                        .isPresent()) {
            throw Names.unknown("function", function, AggregateCalls.NAMES);
        }
    }
}
