package dev.millrace.pipeline.declaration.dbt;

import java.util.stream.Stream;

/**
 * A data test as a check: a query that has rows while the test fails.
 *
 * @param file has the compiled test, with the same lines
 * @param sql blank if dbt has not compiled it
 * @param onlyWarns whether its rows are a warning, and no trouble
 */
public record DataTest(String name, String file, String sql, boolean onlyWarns) {
    private static final String COUNT = "count(*)";
    private static final String ANY = "!= 0";

    /** Returns two checks for a test that warns at another limit than it fails. Its {@code where} is a part of its compiled SQL. */
    static Stream<DataTest> of(Node test) {
        String name = test.name().replaceAll("[^\\w.-]", "_");
        String errorIf = test.config("error_if").asText(ANY);
        String warnIf = test.config("warn_if").asText(ANY);
        if (test.config("severity").asText().equalsIgnoreCase("warn")) {
            return Stream.of(of(test, name, warnIf, true));
        }
        DataTest error = of(test, name, errorIf, false);
        DataTest warning = of(test, name + ".warn", warnIf, true);
        return error.sql.equals(warning.sql) ? Stream.of(error) : Stream.of(error, warning);
    }

    /** With the usual settings, the check has the test's own rows, which its message then shows. */
    private static DataTest of(Node test, String name, String condition, boolean onlyWarns) {
        String sql = test.get("compiled_code");
        String failures = test.config("fail_calc").asText(COUNT);
        int limit = test.config("limit").asInt(-1);
        boolean failsAtAnyRow = failures.equals(COUNT) && condition.strip().matches("(!=|<>|>) *0") && limit != 0;
        if (!failsAtAnyRow && !sql.isBlank()) {
            sql = "SELECT * FROM (SELECT " + failures + " AS failures FROM (SELECT * FROM (" + sql + "\n) test"
                    + (limit < 0 ? "" : " LIMIT " + limit) + ") test) test WHERE failures " + condition;
        }
        return new DataTest(name, test.compiledFile(), sql, onlyWarns);
    }
}
