package dev.millrace.sql.expression;

import java.util.Set;
import java.util.stream.Stream;

/** The tables of functions. Each is a switch, so that a query loads only its own tables and links only its own lambdas. */
enum Family {
    LOGIC(LogicFunctions.NAMES),
    NUMBERS(NumberFunctions.NAMES),
    TEXT(TextFunctions.NAMES),
    PATTERNS(PatternFunctions.NAMES),
    TIMES(TimeFunctions.NAMES),
    JSON(JsonFunctions.NAMES),
    DOCUMENTS(JsonForms.NAMES),
    NESTED(NestedFunctions.NAMES);

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<String> names;

    Family(String names) {
        this.names = Set.of(names.split(",\\s"));
    }

    static Stream<String> names() {
        return Stream.of(values()).flatMap(family -> family.names.stream());
    }

    boolean has(String name) {
        return names.contains(name);
    }

    void declare(String name, Overloads overloads) {
        if (has(name)) {
            switch (this) {
                case LOGIC -> LogicFunctions.declare(name, overloads);
                case NUMBERS -> NumberFunctions.declare(name, overloads);
                case TEXT -> TextFunctions.declare(name, overloads);
                case PATTERNS -> PatternFunctions.declare(name, overloads);
                case TIMES -> TimeFunctions.declare(name, overloads);
                case JSON -> JsonFunctions.declare(name, overloads);
                case DOCUMENTS -> JsonForms.declare(name, overloads);
                case NESTED -> NestedFunctions.declare(name, overloads);
            }
        }
    }
}
