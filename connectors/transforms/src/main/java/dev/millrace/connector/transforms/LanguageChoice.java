package dev.millrace.connector.transforms;

import dev.millrace.rows.contract.SqlExpression;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/**
 * Decides an expression's language: valid CEL is CEL, and other text is SQL. A mistake in a text with CEL's own spelling is CEL's to report.
 *
 * @param sql null for CEL
 */
record LanguageChoice(String text, @Nullable SqlExpression sql) {

    static final LanguageChoice CEL = new LanguageChoice("", null);

    private static final Pattern QUOTED_OR_COMMENT =
            Pattern.compile("'[^']*+'|\"[^\"]*+\"|`[^`]*+`|--.*|(?s:/\\*.*?\\*/)");

    /** A field of a variable, a method, or an operator that SQL lacks. */
    private static final Pattern SPELLING_OF_CEL =
            Pattern.compile("(?<![\\p{L}\\w.])(value|key|headers)[.\\[]|\\.\\w+\\(|==|&&(?!\\s*((?i)array|''))");

    /** A text in single quotes, or a word that is a column in SQL and something else in CEL. */
    private static final Pattern TEXT_OR_NAME = Pattern.compile("'[^']*+'|(\"[^\"]++\"|\\p{L}\\w*+(?!\\())");

    /**
     * @param compileCel throws an {@link IllegalArgumentException} unless the text is valid CEL
     * @throws IllegalArgumentException for a mistake in SQL
     */
    static LanguageChoice of(String text, boolean isCondition, Runnable compileCel) {
        if (!mayBeSql(text)) {
            return CEL;
        }
        try {
            compileCel.run();
            return new LanguageChoice(text, null);
        } catch (IllegalArgumentException notCel) {
            SqlExpression.Parser parser = ServiceLoader.load(
                            SqlExpression.Parser.class, SqlExpression.class.getClassLoader())
                    .findFirst()
                    .orElseThrow(() -> notCel);
            return new LanguageChoice(text, parser.parse(text, isCondition));
        }
    }

    static boolean mayBeSql(String text) {
        return !text.isBlank()
                && !SPELLING_OF_CEL
                        .matcher(QUOTED_OR_COMMENT.matcher(text).replaceAll("''"))
                        .find();
    }

    /** Finds a mistake in SQL, or warns of CEL that looks like SQL over this table, such as {@code "Status" != 'paid'}. */
    Map<String, Problem> check(Table table, String setting) {
        Schema rows = table.record().valueSchema();
        if (rows == null || rows.type() != Schema.Type.STRUCT || rows.fields().isEmpty()) {
            return Map.of();
        }
        if (sql == null) {
            return TEXT_OR_NAME
                    .matcher(text)
                    .results()
                    .map(found -> found.group(1))
                    .filter(name -> name != null && rows.field(name.replace("\"", "")) != null)
                    .findFirst()
                    .map(name -> Map.of(
                            setting,
                            Problem.of(
                                            Code.INVALID_SETTING,
                                            "this is valid CEL, in which ",
                                            name,
                                            " is not the column: for SQL, add /* sql */ at its end")
                                    .asWarning()))
                    .orElse(Map.of());
        }
        try {
            sql.schemaFor(rows, table.untyped());
            return Map.of();
        } catch (DataException e) {
            return Map.of(
                    setting, Problem.of(Code.INVALID_SETTING, "in ", Term.table(table.topic()), ", ", e.getMessage()));
        }
    }
}
