package dev.millrace.sql.planner.syntax;

import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.calcite.avatica.util.Casing;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.impl.ParseException;
import org.apache.calcite.sql.parser.impl.SqlParserImpl;
import org.apache.calcite.sql.parser.impl.SqlParserImplTokenManager;
import org.apache.calcite.sql.parser.impl.Token;
import org.apache.calcite.sql.validate.SqlConformanceEnum;
import org.jspecify.annotations.Nullable;

/**
 * A parsed query or view.
 *
 * @param view null for a plain query
 * @param columns the names that a view gives to its first columns
 */
public record Statement(@Nullable String view, List<String> columns, SqlNode query, int line) {
    private static final int NAME_LENGTH_MAX = 255;
    private static final int VIEWS_MAX = 1_000;

    /**
     * Parses one query, several views, or the files of a folder.
     *
     * @param refused gets the mistake of each statement that is left out, with the name of its view or an empty one
     */
    public static List<Statement> parse(String sql, BiConsumer<String, SqlException> refused) {
        List<SqlFile> files = SqlFile.split(sql);
        if (files.isEmpty()) {
            return parse(new Words(sql, 1), refused);
        }
        if (files.size() > VIEWS_MAX || sql.length() > Words.CHARACTERS_MAX) {
            throw new SqlException("the folder has too much SQL: split it into several jobs");
        }
        List<Statement> views = new ArrayList<>();
        for (SqlFile file : files) {
            List<Statement> own = parse(
                    new Words(file.text(), file.firstLine()),
                    (view, mistake) -> refused.accept(view.isEmpty() ? file.view() : view, mistake));
            own.forEach(one -> views.add(new Statement(
                    Objects.requireNonNullElse(one.view, file.view()), one.columns, one.query, one.line)));
        }
        return views;
    }

    private static List<Statement> parse(Words words, BiConsumer<String, SqlException> refused) {
        List<Statement> statements = new ArrayList<>();
        for (boolean isEmpty = true; isEmpty || !words.peek(0).isEmpty(); ) {
            if (words.skip(";")) {
                continue;
            }
            if (statements.size() == VIEWS_MAX) {
                throw new SqlException(
                        "a job has at most " + VIEWS_MAX + " views: move the others to another job",
                        words.line(),
                        null);
            }
            isEmpty = false;
            String view = null;
            try {
                int line = words.skip("create") ? words.line() : 0;
                view = line > 0 ? nameOfView(words) : null;
                statements.add(view == null ? query(words) : view(view, words, line));
            } catch (SqlException e) {
                refused.accept(Objects.requireNonNullElse(view, ""), e.at(words.line()));
                while (!words.peek(0).isEmpty() && !words.peek(-1).equals(";")) {
                    words.take();
                }
            }
        }
        for (Statement statement : statements) {
            if (statement.view == null && statements.size() > 1) {
                throw new SqlException(
                        "one of several queries has no name: write CREATE VIEW name AS before it",
                        statement.line,
                        null);
            }
        }
        return statements;
    }

    private static Statement query(Words words) {
        Tokens tokens = tokensOfQuery(words);
        return new Statement(null, List.of(), parseQuery(tokens), tokens.get(0).beginLine);
    }

    private static String nameOfView(Words words) {
        words.skip("or", "replace");
        words.skip("materialized");
        if (!words.take().equals("view")) {
            throw new SqlException("a job creates only views: write CREATE VIEW name AS SELECT ...");
        }
        words.skip("if", "not", "exists");
        return words.takeLastName();
    }

    private static Statement view(String view, Words words, int line) {
        List<String> columns = new ArrayList<>();
        if (words.skip("(")) {
            do {
                columns.add(words.takeName());
            } while (words.skip(","));
            words.expect(")");
        }
        if (words.skip("with", "(")) {
            // The options are about PostgreSQL's storage and privileges.
            while (!words.peek(0).matches("[);]?")) {
                words.take();
            }
            words.expect(")");
        }
        words.expect("as");
        return new Statement(view, columns, parseQuery(tokensOfQuery(words)), line);
    }

    private static Tokens tokensOfQuery(Words words) {
        if (!Set.of("select", "with", "values", "table", "(").contains(words.peek(0))) {
            String first = words.take();
            throw first.equals("{")
                    ? words.unexpectedAt(words.position(), words.line())
                    : new SqlException("'%.40s' starts no query: write SELECT or CREATE VIEW".formatted(first));
        }
        return new Tokens(words);
    }

    @SuppressWarnings("NullAway") // The manager gets its tokens from a list, and reads no characters.
    private static SqlNode parseQuery(Tokens tokens) {
        var source = new SqlParserImplTokenManager(null) {
            int taken;

            @Override
            public Token getNextToken() {
                return tokens.get(taken++);
            }
        };
        SqlParserImpl parser = new SqlParserImpl(source) {
            @Override
            public ParseException generateParseException() {
                // The grammar looks ahead, so the fault is at the last token that it has seen.
                throw tokens.unexpected(tokens.get(source.taken - 1));
            }
        };
        parser.setQuotedCasing(Casing.UNCHANGED);
        parser.setUnquotedCasing(Casing.UNCHANGED);
        parser.setIdentifierMaxLength(NAME_LENGTH_MAX);
        parser.setConformance(SqlConformanceEnum.LENIENT);
        try {
            return parser.SqlStmtEof();
        } catch (SqlException e) {
            throw e;
        } catch (ParseException | RuntimeException | AssertionError e) {
            // Calcite throws any of these for operators in a wrong order.
            throw new SqlException(
                    String.valueOf(tokens.unexpected(parser.token).getMessage()), parser.token.beginLine, e);
        } catch (StackOverflowError e) {
            // Calcite's parser also recurses without parentheses, as for CASE and LIKE.
            throw new SqlException(
                    "an expression is too large: compute its parts in a subquery", tokens.get(0).beginLine, e);
        }
    }
}
